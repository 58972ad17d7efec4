import { expect, it } from 'vitest';
import { type Cloud, codesOf, expectExit, stepAt } from '../../support/cloud/google.ts';
import { google, grant } from '../../support/cloud/playbooks.ts';
import { applySteps, openProjectWith, PROJECT } from '../../support/cloud/resources.ts';

const NAME = 'acme-files';
const bucket = (input = {}, tool = {}) =>
  google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: NAME, location: 'EU', ...input }, tool);
const object = (id: string) =>
  google(id, 'storage.buckets.objects.ensure', { bucket: NAME, name: `${id}.txt`, content: id });
const FILLED = [bucket(), object('a'), object('b')];
const DELETE = google('old', 'storage.buckets.delete', { name: NAME });
const TOPIC = { name: `${PROJECT}/topics/files` };

const deleted = ({ writes }: Cloud) =>
  writes.filter((write) => write.startsWith('DELETE')).map((write) => write.split('/').at(-1));
const deleteStep = async (cloud: Cloud, ...flags: string[]) =>
  stepAt((await cloud.plan('--prune', ...flags)).plan, 'old');

// With these steps, the loss of the objects' steps is no mix-up.
const STAYING = ['one', 'two'].map((id) => google(id, 'pubsub.topics.ensure', { name: `${PROJECT}/topics/${id}` }));
const IN_ORDER = [expect.stringContaining('.txt'), expect.stringContaining('.txt'), NAME];

it("deletes a bucket's objects and then the bucket in one apply", async () => {
  const cloud = await openProjectWith([...STAYING, ...FILLED]);
  cloud.declare([...STAYING, DELETE]);
  await cloud.applied();
  expect(deleted(cloud)).toEqual(IN_ORDER);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it.each([
  ['pruning is off', { prune: false }],
  ['the objects are leftovers', {}],
])('advises a prune if %s', async (_, defaults) => {
  const cloud = await openProjectWith([...STAYING, ...FILLED]);
  await applySteps(cloud, [...STAYING, bucket()], { prune: false });
  cloud.declare([...STAYING, DELETE], defaults);
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(stdout).toContain("hint: Set prune: true in the playbook's defaults");
  expect(stdout).not.toContain('gcloud');
  cloud.declare([...STAYING, DELETE], { prune: true });
  await cloud.applied();
  expect(deleted(cloud)).toEqual(IN_ORDER);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
});

it('deletes its other pruned contents first too, and frees the delete steps behind it', async () => {
  const notification = { bucket: NAME, topic: `//pubsub.googleapis.com/${TOPIC.name}`, payload_format: 'NONE' };
  const cloud = await openProjectWith([
    ...FILLED,
    google('topic', 'pubsub.topics.ensure', TOPIC),
    google('news', 'storage.buckets.notificationConfigs.ensure', notification),
  ]);
  cloud.declare([DELETE, { ...google('topic', 'pubsub.topics.delete', TOPIC), depends_on: ['old'] }]);
  await cloud.applied('--prune');
  expect(deleted(cloud).slice(3)).toEqual([NAME, 'files']);
  expectExit(await cloud.plan('--prune', '--detailed-exitcode'), 0);
});

it('is blocked by an object that the plan does not delete, and names only that one', async () => {
  const cloud = await openProjectWith(FILLED);
  const urn = String(stepAt((await cloud.plan()).plan, 'b').urn);
  const blocked = {
    change: 'blocked',
    diagnostics: [{ code: 'NOT_EMPTY', detail: "It can't be deleted while it contains the object b.txt." }],
  };
  cloud.declare([DELETE]);
  expect(await deleteStep(cloud, '--exclude', urn)).toMatchObject(blocked);
  await cloud.confirm(`forget ${urn}`);
  expect(await deleteStep(cloud)).toMatchObject(blocked);
  expect((await cloud.plan('--no-prune')).stdout).not.toContain('Set prune: true in');
});

it('does not advise to empty a protected bucket', async () => {
  const cloud = await openProjectWith([bucket({}, { protect: true }), object('a')]);
  cloud.declare([DELETE]);
  const step = stepAt((await cloud.plan()).plan, 'old');
  expect(step.held).toBe('protected');
  expect(codesOf(step.diagnostics)).not.toContain('NOT_EMPTY');
});

it('stays blocked if a revocation depends on it, which the checks of access have passed over', async () => {
  const access = { project_id: 'acme-logs', role: 'roles/viewer', member: 'user:ann@acme.example' };
  const cloud = await openProjectWith([...FILLED, grant('ann', access)]);
  const revoke = google('revoke', 'cloudresourcemanager.projects.iam.remove_binding', access);
  cloud.declare([DELETE, { ...revoke, depends_on: ['old'] }]);
  const { plan } = await cloud.plan('--prune');
  expect(['old', 'revoke'].map((address) => stepAt(plan, address).change)).toEqual(['blocked', 'blocked']);
});

it('is blocked under versioning, where a deleted object stays', async () => {
  const cloud = await openProjectWith([bucket({ versioning: { enabled: true } }), object('a')]);
  cloud.declare([DELETE]);
  expect((await deleteStep(cloud)).change).toBe('blocked');
});

it('stays blocked if it would take along a content that the prune keeps', async () => {
  const notification = { bucket: NAME, topic: `//pubsub.googleapis.com/${TOPIC.name}`, payload_format: 'NONE' };
  const topic = google('topic', 'pubsub.topics.ensure', TOPIC);
  const cloud = await openProjectWith([
    ...FILLED,
    topic,
    google('news', 'storage.buckets.notificationConfigs.ensure', notification),
  ]);
  const heldSuccessor = google('news', 'pubsub.topics.ensure', { name: `${TOPIC.name}-2` }, { dry_run: true });
  cloud.declare([DELETE, topic, heldSuccessor]);
  expect((await deleteStep(cloud)).change).toBe('blocked');
});

it('stays blocked while a resource whose update is held still needs the bucket', async () => {
  const topic = google('topic', 'pubsub.topics.ensure', TOPIC);
  const sink = (target: string, keys = {}) => {
    const input = { name: `${PROJECT}/subscriptions/sink`, topic: TOPIC.name, cloudStorageConfig: { bucket: target } };
    return google('sink', 'pubsub.subscriptions.ensure', input, keys);
  };
  const cloud = await openProjectWith([...FILLED, topic, sink(NAME)]);
  cloud.declare([DELETE, topic, sink('acme-other', { dry_run: true })]);
  expect((await deleteStep(cloud)).change).toBe('blocked');
});

it("sends no delete of the bucket if an object's delete fails", async () => {
  const cloud = await openProjectWith([bucket(), object('a')]);
  cloud.declare([DELETE]);
  expect((await deleteStep(cloud)).change).toBe('delete');
  const action = { kind: 'respond', status: 400, body: { error: { code: 400, message: 'No.' } } } as const;
  cloud.emulator.addFault({ method: 'DELETE', path: `/storage/v1/b/${NAME}/o/a.txt`, action });
  await cloud.converge('--prune');
  expect(deleted(cloud)).toEqual(['a.txt']);
});

it('keeps a delete step behind it blocked while a held update still needs its resource', async () => {
  const events = { name: `${PROJECT}/topics/events` };
  const users = (deadLetterTopic: string, keys = {}) => {
    const input = { name: `${PROJECT}/subscriptions/sink`, topic: events.name, deadLetterPolicy: { deadLetterTopic } };
    return [
      google('events', 'pubsub.topics.ensure', events),
      google('sink', 'pubsub.subscriptions.ensure', input, keys),
    ];
  };
  const cloud = await openProjectWith([
    ...FILLED,
    google('topic', 'pubsub.topics.ensure', TOPIC),
    ...users(TOPIC.name),
  ]);
  const behind = { ...google('topic', 'pubsub.topics.delete', TOPIC), depends_on: ['old'] };
  cloud.declare([DELETE, behind, ...users(`${TOPIC.name}-2`, { dry_run: true })]);
  const { plan } = await cloud.plan('--prune');
  expect(['old', 'topic'].map((address) => stepAt(plan, address).change)).toEqual(['delete', 'blocked']);
});
