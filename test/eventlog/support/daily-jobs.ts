import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { FakeClock } from '../../support/fake-clock.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { type Objects, repeatsOfLastRun } from '../../support/scenes/old-log.ts';
import type { Variables } from '../../support/scenes/team.ts';
import { playbookOf, topic } from '../../support/scenes/team-project.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { memoryBucket } from './memory-bucket.ts';

interface Team<Cost> {
  readonly cloudUrl: string;
  readonly log: Variables;
  readonly clock?: FakeClock;
  objects(): Promise<Objects>;
  add(objects: Objects): Promise<unknown>;
  measure(job: () => Promise<unknown>): Promise<Cost>;
}

/**
 * The cost of each daily job on a fresh machine, after 500 and after 5,000 applies, with equal tails. The stack `base`
 * was applied only once, before all those, and shares a topic with `shop`.
 */
export async function costsByAge<Cost>(team: Team<Cost>): Promise<readonly Record<string, Cost>[]> {
  const { cloudUrl, clock } = team;
  const env = { ...team.log, INFRA_TEAM_TOKEN: 'test', INFRA_ALLOW_ENDPOINT: cloudUrl, INFRA_LEASE_TTL: '2h' };
  let release = 0;
  const run = async (line: string) => {
    const cwd = temporaryFolder();
    const { step, tool } = topic('orders');
    const orders = { step, tool: { ...tool, input: { ...tool.input, labels: { release: `r${release}` } } } };
    writeFileSync(join(cwd, 'infra.yaml'), 'exclusive: false');
    writeFileSync(join(cwd, 'base.yaml'), playbookOf(cloudUrl, 'base', [topic('shared')]));
    writeFileSync(join(cwd, 'shop.yaml'), playbookOf(cloudUrl, 'shop', [topic('shared'), orders]));
    const time = clock && { now: clock.now, timing: clock.timing };
    clock?.advance(60_000);
    const { code, stdout } = await infraInside([...line.split(' '), '--format', 'json'], { cwd, env, ...time });
    expect(code, `${line}: ${stdout}`).toBe(0);
    return JSON.parse(stdout);
  };
  const nextApply = async (file = 'shop.yaml') => {
    release += 1;
    return `apply ${file} --confirm ${(await run(`plan ${file}`)).digest}`;
  };
  for (const file of ['base.yaml', 'shop.yaml', 'shop.yaml']) await run(await nextApply(file));
  const costs: Record<string, Cost>[] = [];
  for (const repeats of [496, 4498]) {
    await team.add(await olderBy(await team.objects(), repeats));
    await run(await nextApply());
    const cost: Record<string, Cost> = {};
    for (const job of ['plan shop.yaml', 'drift --stack base', 'orphans --stack base', 'show', 'history --limit 5'])
      cost[job] = await team.measure(() => run(job));
    const apply = await nextApply();
    costs.push({ ...cost, apply: await team.measure(() => run(apply)) });
  }
  return costs;
}

/** The new segments, and the checkpoint that a run writes after them. In memory, it needs no request for each. */
async function olderBy(before: Objects, applies: number): Promise<Objects> {
  const { put, objects, open } = memoryBucket(1000);
  for (const [name, bytes] of [...before, ...repeatsOfLastRun(before, applies)]) put(name, bytes);
  await (await open({ mayIgnoreConditions: false }).lock(['shop'], 0)).release();
  return new Map([...objects].flatMap(([name, { bytes }]) => (before.has(name) ? [] : [[name, bytes] as const])));
}
