import { expect, it } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { google, type Step } from '../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../support/cloud/resources.ts';

/** The most steps that were between their intent and their outcome at one time. */
async function mostInFlight(steps: readonly Step[], parallelism: number, intervalMs: number): Promise<number> {
  const cloud = await openProject(2);
  cloud.write({ steps, defaults: { poll: { interval_ms: intervalMs } } });
  expectExit(await cloud.converge('--parallelism', String(parallelism)), 0);
  let [open, most] = [0, 0];
  for (const [, type] of cloud.readText('.infra/eventlog.jsonl').matchAll(/"type":"provider\.(intent|outcome)"/g)) {
    open += type === 'intent' ? 1 : -1;
    most = Math.max(most, open);
  }
  return most;
}

const addresses = ['a', 'b', 'c', 'd'].map((name) =>
  google(name, 'compute.addresses.ensure', { name: `${PROJECT}/global/addresses/${name}` }),
);

it('starts further steps while others sleep between polls', async () => {
  expect(await mostInFlight(addresses, 2, 300)).toBeGreaterThan(2);
});

it('runs one step at a time with --parallelism 1', async () => {
  expect(await mostInFlight(addresses, 1, 10)).toBe(1);
});

it("queues the writes of one instance, and logs each before the next one's intent", async () => {
  const name = `${PROJECT}/instances/main`;
  const databases = ['a', 'b', 'c'].map((id) =>
    google(id, 'sqladmin.instances.databases.ensure', { name: `${name}/databases/${id}` }),
  );
  expect(await mostInFlight([google('main', 'sqladmin.instances.ensure', { name }), ...databases], 10, 10)).toBe(1);
});
