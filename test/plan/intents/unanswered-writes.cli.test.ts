import { expect, test } from 'vitest';
import { bucket, openStacks, type Stacks, topic } from '../../support/cloud/stacks.ts';

const BUCKET = 'acme-files';
const TOPIC = 'projects/acme-dev/topics/jobs';
const DISK = 'projects/acme-dev/zones/europe-west1-b/disks/data';

async function expectBucketNotEmptied(stacks: Stacks): Promise<void> {
  await stacks.upload(BUCKET, 'data.csv');
  stacks.cloud.resetRequests();
  await stacks.confirmFlat('destroy --stack pr-1', 2);
  expect(stacks.cloud.writes).toEqual([]);
}

test('a torn fact does not make the bucket of an unanswered create disposable', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([bucket(BUCKET)]);
  stacks.cloud.emulator.addFault({ method: 'POST', times: 1, action: { kind: 'resetAfter' } });
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.cutLastRow();
  await expectBucketNotEmptied(stacks);
});

test('a torn settlement does not make it disposable either', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([bucket(BUCKET)]);
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.cutAfterCreateIntent();
  await stacks.runFlat('recover --stack pr-1');
  stacks.cutLastRow();
  await expectBucketNotEmptied(stacks);
});

test('a disk that a read shows with another id than its operation is a namesake', async () => {
  const stacks = await openStacks();
  const input = { name: DISK, sizeGb: 10 };
  stacks.writeWorkflow([{ step: 'disk', action: 'google.compute.disks.ensure', input }]);
  await stacks.cloud.outOfBand('POST', `/compute/v1/${DISK.replace('/data', '')}`, { name: 'data', sizeGb: 10 });
  const missing = { kind: 'respond', status: 404, body: { error: { code: 404, message: 'not found' } } } as const;
  const operation = { status: 'DONE', targetLink: `https://www.googleapis.com/compute/v1/${DISK}`, targetId: '7' };
  stacks.cloud.emulator.addFault({ method: 'GET', path: 'disks/data$', times: 2, action: missing });
  stacks.cloud.emulator.addFault({ method: 'POST', action: { kind: 'respond', status: 200, body: operation } });
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.cloud.resetRequests();
  expect(await stacks.confirmFlat('destroy --stack pr-1')).toContain('NAMESAKE');
  expect(stacks.cloud.writes).toEqual([]);
});

test.each(['destroy app.yaml --stack pr-1', 'destroy --stack pr-1'])(
  'a create that lands just after %s is not forgotten',
  async (line) => {
    const stacks = await openStacks();
    stacks.writeWorkflow([topic('jobs')]);
    await stacks.confirmFlat('apply --stack pr-1');
    stacks.cutAfterCreateIntent();
    await stacks.cloud.outOfBand('DELETE', `/v1/${TOPIC}`);
    await stacks.confirmFlat(line);
    await stacks.cloud.outOfBand('PUT', `/v1/${TOPIC}`, { labels: { of: 'pr-1' } });
    expect(await stacks.confirmFlat(line)).toContain('1 deleted');
  },
);

test.each([
  ['a topic', (labels: object) => topic('jobs', { protect: true, input: { name: TOPIC, labels } })],
  ['a bucket', (labels: object) => ({ ...bucket(BUCKET), input: { ...bucket(BUCKET).input, labels } })],
])('a destroy does not take the unsent removal of a label from %s for done', async (_, labelled) => {
  const stacks = await openStacks();
  stacks.writeWorkflow([labelled({ team: 'a', tier: 'b' })]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.writeWorkflow([labelled({ team: 'a' })]);
  stacks.cloud.emulator.addFault({ method: 'PATCH', times: 20, action: { kind: 'reset' } });
  await stacks.confirmFlat('apply --stack dev', 7);
  await stacks.confirmFlat('destroy --stack dev', 2);
  expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([{ change: 'update' }]);
});

test('a disk that differs from an unanswered create does not pass for the earlier one after its update', async () => {
  const stacks = await openStacks();
  const input = { name: DISK, sizeGb: 10, labels: { team: 'a' } };
  stacks.writeWorkflow([{ step: 'disk', action: 'google.compute.disks.ensure', protect: false, input }]);
  await stacks.confirmFlat('apply --stack dev');
  await stacks.cloud.outOfBand('DELETE', `/compute/v1/${DISK}`);
  await stacks.confirmFlat('apply --stack dev');
  // The log keeps only the intent, so nothing proves who made the new disk.
  stacks.cutLastRow();
  stacks.cutLastRow();
  const { labelFingerprint } = Object(await stacks.cloud.outOfBand('GET', `/compute/v1/${DISK}`));
  await stacks.cloud.outOfBand('POST', `/compute/v1/${DISK}/setLabels`, { labels: { team: 'b' }, labelFingerprint });
  await stacks.confirmFlat('apply --stack dev');
  stacks.cloud.resetRequests();
  await stacks.confirmFlat('destroy --stack dev', 2);
  expect(stacks.cloud.writes).toEqual([]);
});

test('a hidden resource that refuses the repeat of its create as "already exists" is not forgotten', async () => {
  const stacks = await openStacks();
  const input = { name: 'projects/acme-dev/serviceAccounts/worker@acme-dev.iam.gserviceaccount.com' };
  stacks.writeWorkflow([{ step: 'worker', action: 'google.iam.serviceAccounts.ensure', input }]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  const error = {
    code: 403,
    status: 'PERMISSION_DENIED',
    message: "Permission 'iam.serviceAccounts.get' denied on resource (or it may not exist).",
  };
  const action = { kind: 'respond', status: 403, body: { error } } as const;
  stacks.cloud.emulator.addFault({ method: 'GET', path: 'serviceAccounts/worker', times: 99, action });
  expect(await stacks.confirmFlat('apply --stack dev', 6)).toContain('exists already');
  stacks.cloud.emulator.clearFaults();
  await stacks.confirmFlat('apply --stack dev');
  expect(await stacks.confirmFlat('destroy --stack dev')).toContain('1 deleted');
});

test('a create that lands just after an exec has found nothing to adopt is not forgotten', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('jobs')]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  await stacks.cloud.outOfBand('DELETE', `/v1/${TOPIC}`);
  stacks.writeWorkflow([topic('jobs', { reconcile: 'adopt', dry_run: false })]);
  await stacks.runFlat('exec app.yaml --stack dev');
  await stacks.cloud.outOfBand('PUT', `/v1/${TOPIC}`, { labels: { of: 'dev' } });
  expect(await stacks.confirmFlat('destroy --stack dev')).toContain('1 deleted');
});

test('forget names recover for a resource that is only in an open intent', async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('jobs')]);
  await stacks.confirmFlat('apply --stack dev');
  stacks.cutAfterCreateIntent();
  const forget = `forget google:pubsub:topics:${TOPIC} --stack dev`;
  expect((await stacks.runFlat(forget)).output).toContain('infra recover');
  await stacks.runFlat('recover --stack dev');
  expect((await stacks.runFlat(forget)).code).toBe(0);
});

test("a step that another stack's open request blocks names the recover of that stack", async () => {
  const stacks = await openStacks();
  stacks.writeWorkflow([topic('jobs')]);
  await stacks.confirmFlat('apply --stack pr-1');
  stacks.cutAfterCreateIntent();
  const action = { kind: 'respond', status: 400, body: { error: { code: 400, message: 'No.' } } } as const;
  stacks.cloud.emulator.addFault({ method: 'GET', path: 'topics', times: 99, action });
  const hint = expect.stringContaining('infra recover --stack pr-1');
  expect((await stacks.cloud.json('plan --stack dev')).steps).toMatchObject([
    { diagnostics: [{ code: 'OUTCOME_UNKNOWN', hint }] },
  ]);
});
