import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { expectExit, openCloudInside } from '../../support/cloud/google.ts';
import { infraInside } from '../../support/program/cli-host.ts';

const GUIDE = readFileSync(new URL('../../../docs/reference/terraform-equivalents.md', import.meta.url), 'utf8');
const PLAYBOOK = /## In place of commands and triggers.*?```yaml\n(.*?)```/s.exec(GUIDE)?.[1] ?? '';

test("each trigger of the manual's playbook changes its own step, and no other", async () => {
  const cloud = await openCloudInside();
  const run = (...words: string[]) =>
    infraInside([...words, '--workload', 'found.json', '--emulator'], { cwd: cloud.folder, env: {} });
  const find = (version: string) =>
    cloud.writeText('found.json', JSON.stringify({ image: `europe-docker.pkg.dev/acme-shop/app/shop:${version}` }));
  async function plan(): Promise<{ digest: string; steps: { address: string; change: string; diff: object }[] }> {
    const ended = await run('plan', 'shop.yaml', '--prune', '--format', 'json');
    expectExit(ended, 0);
    return JSON.parse(ended.stdout);
  }
  const apply = (digest: string) => run('apply', 'shop.yaml', '--prune', '--confirm', digest);
  async function applyForChanges() {
    const { digest, steps } = await plan();
    expectExit(await apply(digest), 0);
    return steps.filter(({ change }) => change !== 'none');
  }
  cloud.writeText('shop.yaml', PLAYBOOK);
  cloud.writeText('startup.sh', 'echo one\n');
  find('1.4.0');
  expect(await applyForChanges()).toHaveLength(4);
  expect(await applyForChanges()).toEqual([]);

  const reviewed = await plan();
  find('1.5.0');
  expectExit(await apply(reviewed.digest), 5);
  const migration = await applyForChanges();
  expect(migration).toMatchObject([{ address: 'migrate', change: 'update' }]);
  expect(JSON.stringify(migration[0]?.diff)).toContain('runExecutionToken');

  cloud.writeText('startup.sh', 'echo two\n');
  expect(await applyForChanges()).toMatchObject([{ address: 'workers', change: 'create' }, { change: 'delete' }]);
  expect((await run('output', 'shop.yaml', 'template')).stdout).toMatch(/^workers-[0-9a-f]{8}\n$/);

  cloud.writeText('shop.yaml', PLAYBOOK.replace('2026-q4', '2027-q1'));
  expect(await applyForChanges()).toMatchObject([{ address: 'session', change: 'update' }]);
});
