// No write that a policy forbids is sent, whichever way leads to it.
import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, stepAt } from '../support/cloud/google.ts';
import { google, grant, project } from '../support/cloud/playbooks.ts';
import { EMPTY, openYcCloudInside, outcomes, type YcCloud } from '../support/cloud/yandex.ts';
import {
  bucket,
  EU_ONLY,
  ensure,
  findings,
  openEmptyShop,
  PROJECT,
  policy,
  setPolicies,
} from '../support/scenes/policies.ts';

const KEEP = policy('keep', 'google.storage.buckets', "resource.location == 'US'", { methodTypes: ['DELETE'] });
const topic = (step: string, input: object = {}) => ensure(step, 'pubsub.topics', input);

async function expectRefused(cloud: Cloud, argv: readonly string[]) {
  cloud.resetRequests();
  const refused = await cloud.fail(argv);
  expectExit(refused, 5);
  expect(refused.stdout).toContain('POLICY_VIOLATED');
  expect(cloud.writes).toEqual([]);
}

async function expectPlanRefused(cloud: Cloud, expected: readonly string[], ...flags: readonly string[]) {
  const planned = await cloud.plan(...flags);
  expectExit(planned, 5);
  expect(findings(planned.plan)).toEqual(expected);
  await expectRefused(cloud, ['apply', 'playbook.yaml', '--confirm', planned.plan.digest ?? '', ...flags]);
}

it("refuses a stored plan by today's policies, which enter no digest", async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [topic('news'), bucket('logs')] });
  const { digest } = (await cloud.plan()).plan;
  setPolicies(cloud, [EU_ONLY]);
  await expectRefused(cloud, ['apply', '--confirm', digest ?? '']);
  expect((await cloud.plan()).plan.digest).toBe(digest);
});

it('refuses the rest of a run that is resumed', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [topic('news'), bucket('logs')] });
  const { digest } = (await cloud.plan()).plan;
  const body = { error: { code: 400, status: 'INVALID_ARGUMENT', message: 'no' } };
  cloud.emulator.addFault({ method: 'POST', path: '/storage/v1/b', action: { kind: 'respond', status: 400, body } });
  expectExit(await cloud.apply(digest), 7);
  setPolicies(cloud, [EU_ONLY]);
  await expectRefused(cloud, ['apply', '--confirm', digest ?? '']);
});

it('refuses a prune and a destroy', async () => {
  const cloud = await openEmptyShop();
  setPolicies(cloud, [KEEP]);
  cloud.write({ steps: [topic('news'), bucket('logs')] });
  await cloud.applied();
  const destroy = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expectExit(destroy, 5);
  await expectRefused(cloud, ['destroy', 'playbook.yaml', '--confirm', JSON.parse(destroy.stdout).digest]);
  cloud.write({ steps: [topic('news')] });
  await expectPlanRefused(cloud, ['google:storage:buckets:b/acme-logs VIOLATED keep'], '--prune');
});

it.each([
  ['delete', KEEP, 'keep'],
  [
    'create',
    policy('no-asia', 'google.storage.buckets', "resource.location == 'ASIA' && !has(resource.labels)", {
      methodTypes: ['CREATE'],
    }),
    'no-asia',
  ],
])('refuses a replacement whose %s is forbidden', async (_, forbidding, name) => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('logs', { labels: { a: 'b' } })] });
  await cloud.converge();
  setPolicies(cloud, [forbidding]);
  cloud.write({ steps: [bucket('logs', { location: 'ASIA' })] });
  await expectPlanRefused(cloud, [`logs VIOLATED ${name}`], '--replace', 'logs');
});

const ACCOUNT = google('robot', 'iam.serviceAccounts.ensure', { project: PROJECT, account_id: 'robot-one' });
const LATE_LABEL = { labels: { owner: '{{ steps.robot.resource.uniqueId }}' } };
const NO_NUMBER = policy(
  'no-number',
  'google.storage.buckets',
  "has(resource.labels.owner) && resource.labels.owner.matches('^[0-9]+$')",
);

it.each([
  ['create', null, ['--no-prune']],
  ['update', {}, []],
  ['replacement', { location: 'EU' }, ['--replace', 'logs']],
])('checks a late value just before the %s', async (_, before, flags) => {
  const cloud = await openEmptyShop();
  setPolicies(cloud, [NO_NUMBER]);
  cloud.write({ steps: [before === null ? topic('news') : bucket('logs', before)] });
  await cloud.converge();
  cloud.write({ steps: [ACCOUNT, bucket('logs', LATE_LABEL)] });
  const planned = await cloud.plan(...flags);
  expectExit(planned, 0);
  expect(findings(planned.plan)).toEqual(['logs deferred no-number']);
  expect((await cloud.run(['plan', 'playbook.yaml', ...flags])).stdout).toContain('POLICY_DEFERRED');
  cloud.resetRequests();
  const applied = await cloud.apply(planned.plan.digest, ...flags);
  expectExit(applied, 5);
  expect(stepAt(applied.report, 'logs').outcome).toBe('refused');
  expect(findings(applied.report)).toContain('logs VIOLATED no-number');
  expect(cloud.writes.filter((write) => write.includes('/storage/'))).toEqual([]);
});

it('sends a write whose late value passes', async () => {
  const cloud = await openEmptyShop();
  setPolicies(cloud, [policy('owned', 'google.storage.buckets', "resource.labels.owner == ''")]);
  cloud.write({ steps: [ACCOUNT, bucket('logs', LATE_LABEL)] });
  await cloud.applied();
});

it('judges an update with the live values that stay, and leaves unchanged steps alone', async () => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [bucket('logs', { labels: { a: '1' } })] });
  await cloud.converge();
  await cloud.outOfBand('PATCH', '/storage/v1/b/acme-logs', { labels: { legal: 'hold' } });
  const condition =
    "resource.labels.legal == 'hold' && resource.labels.a != oldResource.labels.a && resource.name == 'acme-logs'";
  setPolicies(cloud, [
    EU_ONLY.replace('DENY', 'DENY\nmethodTypes: [CREATE]'),
    policy('held', 'storage.googleapis.com/Bucket', condition),
  ]);
  expectExit(await cloud.plan(), 0);
  cloud.write({ steps: [bucket('logs', { labels: { a: '2' } })] });
  await expectPlanRefused(cloud, ['logs VIOLATED held']);
});

it.each(['CREATE', 'UPDATE'])('refuses an undelete that a policy of %s forbids', async (method) => {
  const cloud = await openEmptyShop();
  cloud.write({ steps: [project('web', { project_id: 'acme-web', parent: ORG, undelete: true })] });
  await cloud.applied();
  await cloud.outOfBand('DELETE', `/v3/${cloud.projectOf('acme-web').name}`);
  const condition = "step.change == 'undelete'";
  setPolicies(cloud, [
    policy('stay-deleted', 'google.cloudresourcemanager.projects', condition, { methodTypes: [method] }),
  ]);
  await expectPlanRefused(cloud, ['web VIOLATED stay-deleted']);
});

it('refuses a step of exec, and warns of a dry one', async () => {
  const cloud = await openEmptyShop();
  setPolicies(cloud, [EU_ONLY]);
  cloud.write({ steps: [bucket('logs', {}, { dry_run: false })] });
  const refused = await cloud.exec();
  expectExit(refused, 5);
  expect(refused.lines[0]?.error?.code).toBe('POLICY_VIOLATED');
  cloud.write({ steps: [bucket('logs', {}, { dry_run: true })] });
  expect(await cloud.exec()).toMatchObject({ code: 0, stderr: expect.stringContaining('eu-only') });
  expect(cloud.writes).toEqual([]);
});

it('warns of an adoption, which writes nothing', async () => {
  const cloud = await openEmptyShop();
  await cloud.outOfBand('POST', `/storage/v1/b?project=${PROJECT}`, { name: 'acme-logs', location: 'US' });
  setPolicies(cloud, [EU_ONLY]);
  cloud.write({ steps: [bucket('logs')] });
  const adopted = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
  expectExit(adopted, 0);
  expect(findings(JSON.parse(adopted.stdout))).toEqual(['logs violated eu-only']);
});

it('refuses one grant of a batch, and so all', async () => {
  const cloud = await openEmptyShop();
  const to = (step: string, role: string) => grant(step, { project_id: PROJECT, role, member: 'user:eve@gmail.com' });
  cloud.write({ steps: [to('fine', 'roles/browser'), to('owner', 'roles/owner')] });
  await expectPlanRefused(cloud, ['owner VIOLATED no-basic-role'], '--policy', 'infra/baseline');
});

it('keeps a resource that a rollback may not delete', async () => {
  const cloud = await openYcCloudInside();
  setPolicies(cloud, [policy('keep', 'yandex.vpc.network', 'true', { methodTypes: ['DELETE'] })]);
  cloud.fake.addFaults({ match: 'vpc security-group create', action: { kind: 'fail', failure: 'unknown_flag' } });
  expect(outcomes(await cloud.converge())).toMatchObject({ firewall: 'failed', network: 'changed' });
  expect(cloud.counts).toEqual({ ...EMPTY, network: 1 });
});

async function interrupted() {
  const cloud = await openYcCloudInside();
  cloud.fake.addFaults({ match: 'vpc subnet create', action: { kind: 'exit', when: 'after' } });
  const targets = ['--target', 'network', '--target', 'subnet'];
  expectExit(await cloud.apply((await cloud.plan(...targets)).plan.digest, ...targets), 7);
  cloud.fake.clearFaults();
  cloud.fake.clearCommands();
  return cloud;
}

const KEEP_HELD = policy('keep', 'yandex.vpc.*', "'held' in resource.labels", { methodTypes: ['DELETE'] });

it.each<[string, (cloud: YcCloud) => void, string[]]>([
  ['infra.yaml', (cloud) => setPolicies(cloud, [KEEP_HELD]), []],
  [
    'its stack',
    (cloud) => setPolicies(cloud, [KEEP_HELD], { policies: [], stacks: { gateway: { policies: ['policies'] } } }),
    [],
  ],
  ['--policy', (cloud) => cloud.writeText('keep.yaml', KEEP_HELD), ['--policy', 'keep.yaml']],
])('recover --rollback judges each live resource by the policies of %s', async (_, setUp, flags) => {
  const cloud = await interrupted();
  for (const network of Object.values(cloud.fake.state().resources.network)) {
    const labels = Object.entries({ ...network.labels, held: 'yes' }).map((pair) => pair.join('='));
    await cloud.yc('vpc', 'network', 'update', '--id', network.id, '--labels', labels.join(','));
  }
  setUp(cloud);
  const { code, document } = await cloud.recover('--rollback', ...flags);
  expect(document.diagnostics).toMatchObject([{ code: 'POLICY_VIOLATED', address: 'network' }]);
  expect(document.unresolved).toMatchObject([{ address: 'network', verdict: 'conflict' }]);
  expect(cloud.writes.filter((words) => words.endsWith('delete'))).toEqual(['vpc subnet delete']);
  expect(code).toBe(7);
});

it('recover --rollback leaves the interrupted run open while a policy is broken', async () => {
  const cloud = await interrupted();
  setPolicies(cloud, [policy('broken', '*', '1 +')]);
  expectExit(await cloud.run(['recover', '--rollback']), 3);
  expect(cloud.writes).toEqual([]);
  setPolicies(cloud, [KEEP_HELD]);
  expectExit(await cloud.recover('--rollback'), 0);
  expect(cloud.counts).toEqual(EMPTY);
});

it("repeats the caller's policies in the hint of a rollback", async () => {
  const cloud = await openYcCloudInside();
  cloud.writeText('keep.yaml', KEEP_HELD);
  cloud.fake.addFaults({ match: 'vpc network create', action: { kind: 'exit', when: 'after' } });
  const { stdout } = await cloud.converge('--policy', 'keep.yaml');
  expect(stdout).toMatch(/infra recover --rollback[^,]* --policy keep.yaml/);
});

it("an apply's report has a warning that only a late value gives, also at a step with a note", async () => {
  const cloud = await openEmptyShop();
  const description = '{{ steps.first.resource.creationTimestamp }}';
  cloud.declare([ensure('first', 'compute.networks', {}), ensure('second', 'compute.networks', { description })]);
  setPolicies(cloud, [
    policy('terse', 'google.compute.networks', 'size(resource.description) > 5', { severity: 'warning' }),
  ]);
  const { report } = await cloud.converge();
  const codes = stepAt(report, 'second').diagnostics.map(({ code }) => code);
  expect(codes).toEqual(['POLICY_DEFERRED', 'REQUEST_OPTION', 'POLICY_VIOLATED']);
});
