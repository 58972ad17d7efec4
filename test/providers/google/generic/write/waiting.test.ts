import { expect, it } from 'vitest';
import { pollLimits } from '../../../../../src/apply/time-limit.ts';
import { DEFAULT_POLL, type Step } from '../../../../../src/core/steps/step.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { apply, type Cloud, cloudOf, make, ORG, operationOf, see, sent } from '../../support/cloud.ts';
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
])('waits out %i "%s" %s', async (status, message, reason) => {
  const cloud = await open();
  refuse(cloud, 40, status, message, reason);
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
  expect(cloud.progress.join()).toContain('busy');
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

it('locks only kinds that exist, by a collection in their names', () => {
  const wrong = GENERIC_KINDS.refinements.flatMap(({ kind, lock }) => {
    if (lock === undefined) return [];
    const hasScope = (pattern: string) => ['run', 'parent'].includes(lock.per) || pattern.includes(`${lock.per}/*`);
    const collections = GENERIC_KINDS.named(kind)?.api.collections() ?? [];
    const isOwner = (other: string) => other.split('.')[0] === kind.split('.')[0] && other.endsWith(`.${lock.with}`);
    const hasOwner = GENERIC_KINDS.refinements.some((other) => isOwner(other.kind) && other.lock?.per === lock.per);
    const exists = collections.some((one) => `${one.service}.${one.kind}` === kind && hasScope(one.pattern));
    return exists && (lock.with === undefined || hasOwner) ? [] : kind;
  });
  expect(wrong).toEqual([]);
});

it.each([
  ['sqladmin.instances', 'instances/a', 'sqladmin.instances.users', 'instances/a/users/u', true],
  ['sqladmin.instances', 'instances/a', 'sqladmin.instances', 'instances/b', false],
  [
    'container.clusters',
    'zones/z/clusters/c',
    'container.clusters.nodePools',
    'locations/z/clusters/c/nodePools/p',
    true,
  ],
  ['compute.routers', 'regions/r/routers/a', 'compute.routers.nats', 'regions/r/routers/a/nats/n', true],
  ['compute.routes', 'global/routes/r', 'compute.networks.peerings', 'global/networks/n/peerings/p', true],
  ['file.backups', 'locations/a/backups/b', 'file.instances.snapshots', 'locations/b/instances/i/snapshots/s', true],
])('%s %s and %s %s share a lock: %s', (kind, name, otherKind, otherName, isShared) => {
  const lock = (of: string, at: string) => declared(stepOf('it', `${of}.delete`, { name: `${P}/${at}` })).batchKey;
  expect(lock(kind, name)).not.toBeNull();
  expect(lock(kind, name) === lock(otherKind, otherName)).toBe(isShared);
});
