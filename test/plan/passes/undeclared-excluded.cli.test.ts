import { expect, test } from 'vitest';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (step: string) => ({
  step,
  action: 'google.pubsub.topics.ensure',
  input: { name: `${PROJECT}/topics/${step}` },
});
const worker = (name: string, more = {}) => ({
  step: 'worker',
  action: 'google.pubsub.subscriptions.ensure',
  protect: false,
  input: { name: `${PROJECT}/subscriptions/${name}`, topic: '{{ steps.orders.resource.name }}' },
  ...more,
});
const OLD = `google:pubsub:subscriptions:${PROJECT}/subscriptions/old`;

/** The subscription is renamed, and the topic `spare` has left the playbook. */
async function prunedWith(flags: string, steps = [worker('old'), worker('new')]) {
  const cloud = await openProjectWith([topic('orders'), topic('other'), topic('spare'), ...steps.slice(0, 1)]);
  cloud.declare([topic('orders'), topic('other'), ...steps.slice(1)]);
  const { plan } = await cloud.plan('--prune', ...flags.split(' '));
  return plan.steps.flatMap(({ change, urn }) => (change === 'delete' ? (urn?.split('/').at(-1) ?? []) : [])).sort();
}

test.each([
  ['--exclude orders', ['spare']],
  ['--exclude worker', ['spare']],
  ['--target worker --exclude orders', []],
  ['--exclude other', ['old', 'spare']],
  [`--target ${OLD} --exclude other`, ['old']],
])('a prune with %s deletes %j', async (flags, deleted) => {
  expect(await prunedWith(flags)).toEqual(deleted);
});

test("a prune keeps the former element of a loop whose step's dependency is excluded", async () => {
  const steps = ['old', 'new'].map((name) => worker('{{ item }}', { loop: [name] }));
  expect(await prunedWith('--exclude orders', steps)).toEqual(['spare']);
});
