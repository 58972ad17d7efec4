import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { startRace } from '../support/cloud/race.ts';
import { topicWrites } from '../support/scenes/team.ts';
import { BUCKET, topic } from '../support/scenes/team-project.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const LOGS = {
  file: () => ({ INFRA_EVENTLOG: join(temporaryFolder(), 'log.jsonl') }),
  bucket: () => (origin: string) => ({ INFRA_EVENTLOG: `gs://${BUCKET}/team`, STORAGE_EMULATOR_HOST: origin }),
};

/** `base` is applied, and `app` is planned. Each has its own machine. */
async function open(log: keyof typeof LOGS) {
  const { cloud, gate, stack } = await startRace(LOGS[log]());
  const base = stack('base', [topic('events')]);
  const app = stack('app', [{ ...topic('{{ needs.base.outputs.name }}'), step: 'own' }]);
  for (const { cwd } of [base, app])
    writeFileSync(join(cwd, 'infra.yaml'), 'stacks: { base: {}, app: { needs: [base] } }');
  const playbook = JSON.parse(readFileSync(join(base.cwd, 'p.yaml'), 'utf8'));
  writeFileSync(join(base.cwd, 'p.yaml'), JSON.stringify({ ...playbook, outputs: { name: 'blue' } }));
  expect((await base.apply()).code).toBe(0);
  return { cloud, gate, base, app, digest: await app.plan('--stack', 'app') };
}

test.each(['file', 'bucket'] as const)(
  'an apply stops if its needed stack is destroyed meanwhile (%s)',
  async (log) => {
    const { cloud, gate, base, app, digest } = await open(log);
    const held = gate.hold('GET', '/topics/blue');
    const applying = app.run('apply', '--confirm', digest);
    await held.reached;
    expect((await base.destroy()).code).toBe(0);
    held.open();
    const { code, text } = await applying;
    expect([code, text]).toEqual([5, expect.stringContaining('which stack app needs, is destroying it')]);
    expect(topicWrites(cloud)).toEqual(['events']);
  },
);

test.each(['file', 'bucket'] as const)('a destroy stops if a stack starts to build on it (%s)', async (log) => {
  const { cloud, gate, base, app, digest } = await open(log);
  const destroy = (await base.run('destroy', 'p.yaml')).json.digest;
  const held = gate.hold('GET', '/topics/events');
  const destroying = base.run('destroy', 'p.yaml', '--confirm', destroy);
  await held.reached;
  expect((await app.run('apply', '--confirm', digest)).code).toBe(0);
  held.open();
  const { code, text } = await destroying;
  expect([code, text]).toEqual([5, expect.stringContaining('which needs stack base, has started since the plan')]);
  expect(cloud.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
  expect((await app.run('plan', 'p.yaml', '--stack', 'app', '--detailed-exitcode')).code).toBe(0);
});

test('a destroy stops even if the first create of that stack has no response yet', async () => {
  const { cloud, gate, base, app, digest } = await open('file');
  const destroy = (await base.run('destroy', 'p.yaml')).json.digest;
  const [read, create] = [gate.hold('GET', '/topics/events'), gate.hold('PUT', '/topics/blue')];
  const destroying = base.run('destroy', 'p.yaml', '--confirm', destroy);
  await read.reached;
  const applying = app.run('apply', '--confirm', digest);
  await create.reached;
  read.open();
  const { code, text } = await destroying;
  create.open();
  expect((await applying).code).toBe(0);
  expect([code, text]).toEqual([5, expect.stringContaining('which needs stack base, has started since the plan')]);
  expect(cloud.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
});

test('an apply that waits for its lock is refused if the values that it read have changed', async () => {
  const { cloud, gate, base, app, digest } = await open('bucket');
  const held = gate.hold('GET', '/topics/blue');
  const first = app.run('apply', '--confirm', digest);
  await held.reached;
  const waiting = app.run('apply', '--confirm', digest, '--lock-timeout', '60s');
  expect((await base.destroy()).code).toBe(0);
  held.open();
  await first;
  expect((await waiting).text).toContain('Stack base has changed its outputs since this run read them');
  expect(topicWrites(cloud)).toEqual(['events']);
});
