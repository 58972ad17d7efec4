import { beforeAll, expect, it, vi } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside } from '../support/cloud/google.ts';
import { folder } from '../support/cloud/playbooks.ts';
import { ensureBuilt } from '../support/program/cli-process.ts';
import { heldClock, interrupt } from '../support/time-limits.ts';

beforeAll(ensureBuilt);

/** Two nested folders, planned. */
async function slowCloud(clock = heldClock()): Promise<{ readonly cloud: Cloud; readonly digest: string }> {
  const cloud = await openCloudInside({ clock });
  cloud.write({
    steps: [
      folder('outer', { parent: ORG, display_name: 'outer one' }),
      folder('inner', { parent: '{{ steps.outer.resource.name }}', display_name: 'inner one' }),
    ],
  });
  const { plan } = await cloud.plan();
  return { cloud, digest: plan.digest ?? '' };
}

it.concurrent('SIGTERM: requests in flight finish and are recorded, nothing new starts, exit 143', async () => {
  const clock = heldClock();
  const { cloud, digest } = await slowCloud(clock);
  cloud.emulator.addFault({ method: 'POST', path: '^/v3/folders$', action: { kind: 'delay', delayMs: 1 } });
  const running = cloud.start(['apply', 'playbook.yaml', '--confirm', digest]);
  await vi.waitFor(() => expect(cloud.writes).toHaveLength(1), { timeout: 45_000, interval: 10 });
  await interrupt(running, 'SIGTERM');
  clock.release();
  const { code, stderr } = await running.ended;
  expect(code).toBe(143);
  expect(stderr).toContain('outer');
  expect(cloud.writes).toHaveLength(1);
  const facts = cloud.rows.filter((row) => row['type'] === 'provider.fact');
  expect(facts).toMatchObject([{ provider_fact: { step: 'outer', outcome: 'changed' } }]);
  // The lock is released, and the same digest resumes the apply.
  cloud.emulator.clearFaults();
  expectExit(await cloud.apply(digest), 0);
  expect(cloud.folderNamed('inner one').parent).toBe(cloud.folderNamed('outer one').name);
});

it.concurrent('the second interrupt records "uncertain", unlocks and exits; the next run settles the intent by reading', async () => {
  const { cloud, digest } = await slowCloud();
  cloud.emulator.addFault({ method: 'POST', path: '^/v3/folders$', action: { kind: 'hangAfter' } });
  const { child, ended } = cloud.start(['apply', 'playbook.yaml', '--confirm', digest]);
  let said = '';
  child.stderr?.on('data', (text: string) => {
    said += text;
  });
  await vi.waitFor(() => expect(cloud.writes).toHaveLength(1), { timeout: 45_000, interval: 10 });
  const before = said.length;
  child.kill('SIGINT');
  // It says what it waits for.
  await vi.waitFor(() => expect(said.slice(before)).toContain('outer'), { timeout: 45_000, interval: 10 });
  child.kill('SIGINT');
  const { code } = await ended;
  expect(code).toBe(7);
  expect(cloud.rows.at(-1)).toMatchObject({ type: 'provider.outcome', status: 'uncertain' });
  cloud.emulator.clearFaults();
  const next = await cloud.apply(digest);
  expectExit(next, 0);
  expect(Object.values(cloud.state.folders)).toHaveLength(2);
  expect(cloud.writes).toHaveLength(2);
});

it.concurrent("reports a dead process's lock, with the command that removes it", async () => {
  const { cloud, digest } = await slowCloud();
  cloud.emulator.addFault({ method: 'POST', path: '^/v3/folders$', action: { kind: 'hang' } });
  const { child, ended } = cloud.start(['apply', 'playbook.yaml', '--confirm', digest]);
  await vi.waitFor(() => expect(cloud.writes).toHaveLength(1), { timeout: 45_000, interval: 10 });
  child.kill('SIGKILL');
  await ended;
  cloud.emulator.clearFaults();
  const people = await cloud.run(['apply', 'playbook.yaml', '--confirm', digest]);
  expect(people.code).toBe(5);
  expect(people.stderr).toContain(String(child.pid));
  expect(people.stderr).toMatch(/infra unlock [0-9a-f]+/);
  expectExit(await cloud.run(['unlock', /infra unlock ([0-9a-f]+)/.exec(people.stderr)?.[1] ?? '']), 0);
  expectExit(await cloud.apply(digest), 0);
});
