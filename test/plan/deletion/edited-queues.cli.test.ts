import { expect, it } from 'vitest';
import { type Cloud, expectExit } from '../../support/cloud/google.ts';
import { planSteps } from '../../support/cloud/outcomes.ts';
import { google, type Step } from '../../support/cloud/playbooks.ts';
import { openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const topic = (name: string, more = {}, step = 'it') =>
  google(step, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${name}`, ...more });
const queue = (name: string, beside = {}, tool = {}) =>
  google('it', 'cloudtasks.queues.ensure', { name: `${PROJECT}/locations/europe-west1/queues/${name}` }, tool, beside);
const EVENTS = topic('events', {}, 'events');

const KINDS: Readonly<Record<string, (name: string) => Step>> = {
  queue,
  subscription: (name) =>
    google('it', 'pubsub.subscriptions.ensure', {
      name: `${PROJECT}/subscriptions/${name}`,
      topic: `${PROJECT}/topics/events`,
    }),
  'retaining topic': (name) => topic(name, { messageRetentionDuration: '86400s' }),
};

/** The hold of each delete, or null. */
async function deletesOf(cloud: Cloud, step?: Step, ...flags: readonly string[]) {
  const { steps } = await planSteps(cloud, step ? [EVENTS, step] : [EVENTS], ...flags);
  return steps.filter(({ change }) => change === 'delete').map(({ held }) => held);
}

/** Applies the playbook twice, which must hold the old resource, and then pastes the printed block. */
async function expectHeldUntilListed(cloud: Cloud): Promise<void> {
  const deletes = () => cloud.writes.filter((write) => write.startsWith('DELETE'));
  expectExit(await cloud.converge(), 2);
  expectExit(await cloud.converge('--prune'), 2);
  expect(deletes()).toEqual([]);
  const orphans = (await cloud.run(['orphans', 'playbook.yaml'])).stdout;
  expect(orphans).toContain('1 orphaned (1 protected)');
  expect(orphans).toContain('To see that plan:');
  const cleanUp = await cloud.run(['orphans', 'playbook.yaml', '--plan-destroy', 'clean-up.yaml']);
  expect(cleanUp.stdout).toContain('clean-up.yaml was not written');
  expect((await cloud.run(['plan', 'playbook.yaml', '--prune'])).stdout).toContain('unprotect:');
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).not.toMatch(/^(?= +#).{81}/m);
  expect(stdout).not.toContain('--prune');
  const [, urn] = /unprotect:\n(?: +#.*\n)+ +- (\S+\/old)\s/.exec(stdout) ?? [];
  expect(urn, stdout).toBeDefined();
  cloud.writeText('playbook.yaml', `${cloud.readText('playbook.yaml')}unprotect: ["${urn}"]\n`);
  await cloud.applied();
  expect(deletes()).toEqual([expect.stringMatching(/\/old$/)]);
}

it.each(Object.entries(KINDS))('holds a %s whose step has a new name, and prunes it with its step', async (_, of) => {
  const cloud = await openProjectWith([EVENTS, of('old')]);
  expect(await deletesOf(cloud)).toEqual([null]);
  expect((await cloud.report('orphans playbook.yaml')).orphans).toMatchObject([{ protected: false }]);
  expect(await deletesOf(cloud, of('new'))).toEqual(['protected']);
  await expectHeldUntilListed(cloud);
});

it('prunes a renamed topic that retains nothing, and a queue that was applied with protect: false', async () => {
  expect(await deletesOf(await openProjectWith([EVENTS, topic('old')]), topic('new'))).toEqual([null]);
  const cloud = await openProjectWith([EVENTS, queue('old', {}, { protect: false })]);
  expect(await deletesOf(cloud, queue('new'))).toEqual([null]);
});

it("holds the queue of a loop's edited element, and prunes that of a removed one", async () => {
  const queues = (...names: readonly string[]) => queue('{{ iter.one }}', { loop: { in: names, iterator: 'one' } });
  const cloud = await openProjectWith([EVENTS, queues('kept', 'old')]);
  expect(await deletesOf(cloud, queues('kept'))).toEqual([null]);
  expect(await deletesOf(cloud, queues('kept', 'new'))).toEqual(['protected']);
  await expectHeldUntilListed(cloud);
});

it('prunes the queue of a removed element whose position another one takes', async () => {
  const queues = (...names: readonly string[]) =>
    queue('{{ iter.one.queue }}', { loop: { in: names.map((name) => ({ queue: name })), iterator: 'one' } });
  const cloud = await openProjectWith([EVENTS, queues('old', 'kept')]);
  expect(await deletesOf(cloud, queues('kept'))).toEqual([null]);
});
