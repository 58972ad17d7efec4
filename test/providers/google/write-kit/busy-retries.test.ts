import { expect, it } from 'vitest';
import { open } from '../generic/support/writing.ts';
import { apply, sent } from '../support/cloud.ts';
import { network, poll, refuse, sleptSecs } from '../support/waiting.ts';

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

it('waits as long as a refusal asks for', async () => {
  const cloud = await open();
  const details = [{ '@type': 'type.googleapis.com/google.rpc.RetryInfo', retryDelay: '30s' }];
  const body = { error: { code: 400, status: 'FAILED_PRECONDITION', message: 'Refused.', details } };
  cloud.emulator.addFault({ method: 'POST', times: 1, action: { kind: 'respond', status: 400, body } });
  expect((await apply(cloud, network, { poll }))?.kind).toBe('done');
  expect(cloud.sleeps).toContain(30_000);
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
