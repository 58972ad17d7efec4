import { expect, it } from 'vitest';
import { DEFAULT_POLL, type Step } from '../../../../../src/core/steps/step.ts';
import { apply, type Cloud, justMade, make, operationOf, see, sent, writeAll } from '../../support/cloud.ts';
import { stepOf } from '../../support/steps.ts';
import { answerOnce, open, P } from '../support/writing.ts';

const topic = (fields = {}) => stepOf('topic', 'pubsub.topics.ensure', { name: `${P}/topics/audit`, ...fields });
const role = (fields = {}, verb = 'ensure') =>
  stepOf('role', `iam.roles.${verb}`, { name: `${P}/roles/auditor`, title: 'Auditor', ...fields });
const network = stepOf('network', 'compute.networks.ensure', {
  name: `${P}/global/networks/shared`,
  autoCreateSubnetworks: false,
});
const channel = stepOf('channel', 'monitoring.notificationChannels.ensure', { parent: P, displayName: 'on call' });

/** Plans a step, lets somebody else apply another one, and then writes the first. */
async function overtaken(cloud: Cloud, ours: Step, theirs: Step) {
  const { declaration, desired, observation } = await see(cloud, ours);
  await make(cloud, theirs);
  const change = observation.kind === 'present' ? 'update' : 'create';
  return (await writeAll(cloud, [operationOf(declaration, desired, observation, change)]))[0];
}

it.each([
  ['resetAfter', 'PUT', 'done', 1, topic()],
  ['reset', 'PUT', 'done', 2, topic()],
  ['resetAfter', 'POST', 'done', 1, channel],
  ['reset', 'POST', 'uncertain', 1, channel],
] as const)('after a %s of its %s, a create is %s with %i requests', async (kind, method, outcome, requests, step) => {
  const cloud = await open();
  cloud.emulator.addFault({ method, nth: 1, action: { kind } });
  expect((await apply(cloud, step))?.kind).toBe(outcome);
  expect(sent(cloud, method, /./)).toHaveLength(requests);
});

it('leaves a slow operation pending, and the next run waits for it', async () => {
  const cloud = await open(3);
  const { declaration, desired, observation } = await see(cloud, network);
  const write = async (more: object) =>
    (await writeAll(cloud, [operationOf(declaration, desired, observation, 'create', more)]))[0];
  const first = await write({ poll: { ...DEFAULT_POLL, maxAttempts: 1 } });
  expect(first?.kind).toBe('pending');
  expect((await write({ pendingOperation: first?.kind === 'pending' && first.operation }))?.kind).toBe('done');
  expect(sent(cloud, 'POST', /networks/)).toHaveLength(1);
});

it('reports the errors inside a Compute operation', async () => {
  const cloud = await open();
  answerOnce(cloud, 'POST', 200, {
    status: 'DONE',
    error: { errors: [{ code: 'INVALID_USAGE', message: 'no such profile' }] },
  });
  expect(await apply(cloud, network)).toMatchObject({
    kind: 'failed',
    why: { detail: expect.stringContaining('no such profile') },
  });
});

it("waits out Compute's 403 for a rate limit", async () => {
  const cloud = await open();
  answerOnce(cloud, 'POST', 403, { message: 'Slow down', errors: [{ reason: 'rateLimitExceeded' }] });
  expect((await apply(cloud, network))?.kind).toBe('done');
});

it.each([
  ['app', 'done'],
  ['other', 'failed'],
])('waits for a missing service account only if it is the new one (%s)', async (id, outcome) => {
  const cloud = await open();
  answerOnce(cloud, 'POST', 400, { message: 'Service account app@acme-logs.iam.gserviceaccount.com does not exist' });
  const name = `${P}/serviceAccounts/${id}@acme-logs.iam.gserviceaccount.com`;
  expect((await apply(cloud, network, justMade(['iam.serviceAccounts', { name }])))?.kind).toBe(outcome);
});

it.each([
  [{ description: 'theirs' }, 'done'],
  [{ title: 'Theirs' }, 'stale'],
])('after a stale etag, goes on only if the difference is the planned one (%j)', async (theirs, outcome) => {
  const cloud = await open();
  await make(cloud, role());
  expect((await overtaken(cloud, role({ title: 'Ours' }), role(theirs)))?.kind).toBe(outcome);
});

it('does not update a resource that somebody else created after the plan', async () => {
  const cloud = await open();
  expect(await overtaken(cloud, topic({ labels: { a: 'ours' } }), topic())).toMatchObject({
    why: { code: 'ALREADY_EXISTS' },
  });
  expect(sent(cloud, 'PATCH', /./)).toEqual([]);
});

it('restores a soft-deleted resource, and says so in the plan', async () => {
  const cloud = await open();
  await make(cloud, role());
  await make(cloud, role({}, 'delete'));
  expect((await see(cloud, role())).observation).toMatchObject({ kind: 'absent', warnings: [{ code: 'RESTORES' }] });
  expect((await make(cloud, role({ title: 'Again' }))).resource).toMatchObject({ title: 'Again' });
  expect(sent(cloud, 'POST', /:undelete/)).toHaveLength(1);
});

it('leaves the intent open if an undelete loses its answer, and the update after it is refused', async () => {
  const cloud = await open();
  await make(cloud, role());
  await make(cloud, role({}, 'delete'));
  cloud.emulator.addFault({ method: 'POST', times: 1, action: { kind: 'resetAfter' } });
  answerOnce(cloud, 'PATCH', 400, { message: 'No.' });
  expect((await apply(cloud, role({ title: 'Again' })))?.kind).toBe('uncertain');
});

it('pauses before it repeats an update that met a conflict', async () => {
  const cloud = await open();
  await make(cloud, role());
  const earlier = cloud.sleeps.length;
  answerOnce(cloud, 'PATCH', 412, { status: 'FAILED_PRECONDITION', message: 'The etag does not match.' });
  expect((await apply(cloud, role({ title: 'Again' })))?.kind).toBe('done');
  expect(cloud.sleeps.slice(earlier)).toHaveLength(1);
});

it('sends an ignored field once more, then fails and reports the resource as made', async () => {
  const cloud = await open();
  cloud.emulator.addFault({
    method: 'GET',
    nth: 2,
    times: 20,
    action: { kind: 'respond', status: 200, body: { name: `${P}/topics/audit` } },
  });
  expect(await apply(cloud, topic({ labels: { a: 'b' } }))).toMatchObject({
    kind: 'failed',
    why: { code: 'VALUE_NOT_KEPT' },
    reached: { name: `${P}/topics/audit` },
  });
  expect(sent(cloud, 'PATCH', /./)).toHaveLength(1);
});

it('updates a singleton that comes with a new project', async () => {
  const cloud = await open();
  const { declaration, desired } = await see(
    cloud,
    stepOf('sink', 'logging.sinks.ensure', { name: `${P}/sinks/_Default`, disabled: true }),
  );
  answerOnce(cloud, 'GET', 200, { name: '_Default', filter: 'all' });
  await writeAll(cloud, [operationOf(declaration, desired, { kind: 'absent' }, 'create')]);
  expect(cloud.emulator.requests.find(({ method }) => method !== 'GET')).toMatchObject({
    method: 'PATCH',
    query: { updateMask: ['disabled'] },
  });
});

it('names the dropped field that a refused update kept', async () => {
  const cloud = await open();
  const recorded = { name: `${P}/topics/audit`, messageRetentionDuration: '600s' };
  const history = { memory: {}, isOurs: true, prunes: false };
  await make(cloud, topic(recorded));
  answerOnce(cloud, 'PATCH', 400, { message: 'These do not go together.' });
  expect(await apply(cloud, topic({ labels: { a: 'b' } }), {}, { recorded, history })).toMatchObject({
    why: { hint: expect.stringContaining('kept messageRetentionDuration') },
  });
});

it('keeps the unmanaged fields where a PATCH replaces the resource', async () => {
  const cloud = await open();
  const job = (fields: object) =>
    stepOf('job', 'run.jobs.ensure', { name: `${P}/locations/eu/jobs/nightly`, ...fields });
  await make(cloud, job({ template: { taskCount: 2 } }));
  await make(cloud, job({ labels: { team: 'data' } }));
  expect(sent(cloud, 'PATCH', /./)[0]?.body).toMatchObject({ template: { taskCount: 2 }, labels: { team: 'data' } });
});
