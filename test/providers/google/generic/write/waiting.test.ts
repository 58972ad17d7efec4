import { expect, it } from 'vitest';
import { pollLimits } from '../../../../../src/apply/time-limit.ts';
import { DEFAULT_POLL, type Step } from '../../../../../src/core/steps/step.ts';
import { apply, type Cloud, cloudOf, justMade, make, ORG, operationOf, see, sent } from '../../support/cloud.ts';
import { declared, stepOf } from '../../support/steps.ts';

const P = 'projects/acme-logs';
const open = (operationPolls = 0) =>
  cloudOf({ operationPolls, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const network = stepOf('it', 'compute.networks.ensure', {
  name: `${P}/global/networks/n`,
  autoCreateSubnetworks: false,
});
const UNSTATED = { poll: {}, timeoutMs: null };
const poll = pollLimits(UNSTATED, declared(network).action, 'plan');
const sleptSecs = ({ sleeps }: Cloud) => sleeps.reduce((sum, ms) => sum + ms, 0) / 1000;

function refuse(cloud: Cloud, times: number, status: number, message: string, reason = '', method = 'POST'): void {
  const body = { error: { code: status, message, errors: [{ reason }] } };
  cloud.emulator.addFault({ method, times, action: { kind: 'respond', status, body } });
}

it('waits two hours for an operation, with growing pauses', async () => {
  const cloud = await open(1000);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('pending');
  expect(cloud.sleeps.slice(0, 3)).toEqual([500, 750, 1125]);
  expect(sleptSecs(cloud)).toBeCloseTo(7200);
});

it('leaves an operation to the next run after 30 failed polls in a row', async () => {
  const cloud = await open(1000);
  const body = { error: { code: 404, message: 'No.' } };
  cloud.emulator.addFault({ method: 'GET', path: '/operations/', action: { kind: 'respond', status: 404, body } });
  expect((await apply(cloud, network, { poll }))?.kind).toBe('pending');
  expect(sent(cloud, 'GET', /operations/)).toHaveLength(30);
});

it.each([
  [{ poll: { intervalMs: 5 } }, { intervalMs: 5, maxWaitSecs: 7200 }],
  [{ poll: { maxAttempts: 3, maxWaitSecs: 9 } }, { maxAttempts: 3, maxWaitSecs: 9 }],
  [{ timeoutMs: 10_800_000 }, { maxWaitSecs: 10_800 }],
])('takes stated limits over the default: %j', (stated, limits) => {
  expect(pollLimits({ ...UNSTATED, ...stated }, declared(network).action, 'plan')).toMatchObject(limits);
});

it("gives a folder the long wait too, but under exec NoETL's short one", () => {
  const { action } = declared(
    stepOf('it', 'cloudresourcemanager.folders.ensure', { parent: ORG, display_name: 'shared' }),
  );
  expect(pollLimits(UNSTATED, action, 'plan')).toEqual(poll);
  expect(pollLimits(UNSTATED, action, 'exec')).toEqual(DEFAULT_POLL);
  expect(pollLimits(UNSTATED, declared(network).action, 'exec')).toEqual(poll);
});

it.each([
  [409, 'Refused.', 'operationInProgress'],
  [409, 'Refused.', 'invalidState'],
  [409, 'unable to queue the operation', ''],
  [400, 'Operation op-1 is currently upgrading cluster prod.', ''],
  [400, 'Cluster is running incompatible operation op-1.', ''],
  [400, 'There is a peering operation in progress.', ''],
  [400, 'The resource is not ready', ''],
  [400, 'Cannot update environment in state UPDATING.', ''],
  [400, 'The version is not enabled, current state is: PENDING_GENERATION.', ''],
  [409, 'Please retry, underlying data changed.', ''],
  [409, 'The service could not fulfill the request.', ''],
])('waits out %i "%s" %s', async (status, message, reason) => {
  const cloud = await open();
  refuse(cloud, 40, status, message, reason);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
  expect(cloud.progress.join()).toContain('busy');
});

it.each([
  ['Exceeded rate limits: too many dataset metadata update operations for this dataset.', ''],
  ['Slow down.', 'rateLimitExceeded'],
])('takes 403 "%s" %s for a rate limit', async (message, reason) => {
  const cloud = await open();
  refuse(cloud, 3, 403, message, reason);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
});

it('waits as long as a refusal asks for', async () => {
  const cloud = await open();
  const details = [{ '@type': 'type.googleapis.com/google.rpc.RetryInfo', retryDelay: '30s' }];
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Refused.', details } };
  cloud.emulator.addFault({ method: 'POST', times: 1, action: { kind: 'respond', status: 400, body } });
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
  expect(cloud.sleeps).toContain(30_000);
});

it.each([
  [2, 'done'],
  [1000, 'failed'],
])("after %i activations that end with Google's internal error, the step is %s", async (times, outcome) => {
  const cloud = await open();
  const message =
    'The service encountered internal error: type: internal subject: "160009" with failed services [pubsub]';
  const body = { name: 'operations/one', done: true, error: { code: 13, message } };
  cloud.emulator.addFault({ method: 'POST', times, action: { kind: 'respond', status: 200, body } });
  const step = stepOf('it', 'serviceusage.services.enable', {
    project_id: 'acme-logs',
    service: 'pubsub.googleapis.com',
  });
  expect((await apply(cloud, step, { poll }))?.kind).toBe(outcome);
  expect(sleptSecs(cloud)).toBeLessThan(130);
});

it.each([
  ['the project in which the run enabled it', true, 'done'],
  ['another project', false, 'failed'],
])('where a refusal says that an API is off in %s (%s), the step is %s', async (_, isOwn, outcome) => {
  const projects = [
    { projectId: 'acme-logs', parent: ORG },
    { projectId: 'acme-robots', parent: ORG },
  ];
  const cloud = await cloudOf({ seed: { projects } });
  const { observation } = await see(
    cloud,
    stepOf('own', 'cloudresourcemanager.projects.ensure', { project_id: 'acme-robots', parent: ORG }),
  );
  const own = observation.kind === 'present' ? String(observation.id) : '';
  const service = 'compute.googleapis.com';
  const metadata = { service, consumer: isOwn ? own : 'projects/78' };
  const details = [{ '@type': 'type.googleapis.com/google.rpc.ErrorInfo', reason: 'SERVICE_DISABLED', metadata }];
  const body = { error: { code: 403, message: 'The API is disabled.', details } };
  cloud.emulator.addFault({ method: 'POST', times: 3, action: { kind: 'respond', status: 403, body } });
  const enabled = justMade(['service', { project_id: 'acme-robots', service }]);
  expect(own).toMatch(/^projects\/\d+$/);
  expect((await apply(cloud, network, { poll, ...enabled }))?.kind).toBe(outcome);
});

it.each([
  [409, 'Refused.', 'instanceAlreadyExists'],
  [400, 'Cannot update environment in state ERROR.', ''],
  [400, "Revision 'r' is not ready and cannot serve traffic.", ''],
  [400, 'The network is already being used.', 'resourceInUseByAnotherResource'],
])('does not wait for %i "%s" %s', async (status, message, reason) => {
  const cloud = await open();
  refuse(cloud, 1, status, message, reason);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('failed');
  expect(sent(cloud, 'POST', /networks/)).toHaveLength(1);
});

it.each([
  ['RESOURCE_NOT_READY', 'done'],
  ['NODES_UNHEALTHY', 'failed'],
])('after an operation that ends with %s, the step is %s', async (code, outcome) => {
  const cloud = await open();
  const body = { status: 'DONE', error: { errors: [{ code, message: 'It is not ready.' }] } };
  cloud.emulator.addFault({ method: 'POST', nth: 1, action: { kind: 'respond', status: 200, body } });
  expect((await apply(cloud, network, { poll }))?.kind).toBe(outcome);
});

it("fails with Google's words when the step's time is over", async () => {
  const cloud = await open();
  refuse(cloud, 1000, 409, 'Another operation is in progress.');
  expect(await apply(cloud, network, { poll, timeoutMs: 30_000 })).toMatchObject({
    kind: 'failed',
    why: { detail: expect.stringContaining('Another operation'), retryable: true },
  });
  expect(sleptSecs(cloud)).toBeCloseTo(30);
});

/** Google is busy once, because somebody else applies `theirs`. */
async function writeAfter(cloud: Cloud, ours: Step, theirs: () => Promise<unknown>) {
  const { declaration, desired, observation } = await see(cloud, ours);
  refuse(cloud, 1, 400, 'The resource is not ready', '', 'PATCH');
  const operation = operationOf(
    declaration,
    desired,
    observation,
    observation.kind === 'present' ? 'update' : 'create',
  );
  const idle = async () => void (await theirs());
  return (await cloud.provider.write([operation], { signal: new AbortController().signal, onOperation() {}, idle }))[0];
}

it.each([
  [{ theirs: 'x' }, { kind: 'done', resource: { labels: { team: 'new', theirs: 'x' } } }],
  [{ team: 'theirs' }, { kind: 'stale' }],
])('reads again after waiting, while somebody sets the labels %j', async (labels, result) => {
  const cloud = await open();
  const topic = (step: string, own: Record<string, string>) =>
    stepOf(step, 'pubsub.topics.ensure', { name: `${P}/topics/audit`, labels: own });
  await make(cloud, topic('it', { team: 'old' }));
  expect(
    await writeAfter(cloud, topic('it', { team: 'new' }), () => make(cloud, topic('other', labels))),
  ).toMatchObject(result);
});
