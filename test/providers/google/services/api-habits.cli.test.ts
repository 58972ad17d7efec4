import { expect, it } from 'vitest';
import { ACCOUNT, expectExit, ORG, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';

const ensure = (kind: string, input: Record<string, unknown>) => [google('it', `${kind}.ensure`, input)];

it('does not print a secret that Google issues', async () => {
  const cloud = await openProject();
  const keys = `${PROJECT}/locations/global/keys`;
  const body = { name: `${keys}/k`, keyString: 'issued-by-google' };
  cloud.emulator.addFault({ method: 'GET', path: `/v2/${keys}/k`, action: { kind: 'respond', status: 200, body } });
  cloud.write({ steps: ensure('apikeys.keys', { name: `${keys}/k` }) });
  const applied = await cloud.converge();
  expect(applied.stdout).toContain('keyString');
  expect(applied.stdout).not.toContain('issued-by-google');
});

it("does not print the data of Composer's secrets", async () => {
  const cloud = await openProject();
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [DB]\n');
  const name = `${PROJECT}/locations/eu/environments/e/userWorkloadsSecrets/s`;
  cloud.write({ steps: ensure('composer.environments.userWorkloadsSecrets', { name, data: { db: '{{ env.DB }}' } }) });
  const planned = await cloud.run(['plan', 'playbook.yaml', '--offline', '--format', 'json'], { DB: 'aHVudGVyMg' });
  expectExit(planned, 0);
  expect(planned.stdout).not.toContain('aHVudGVyMg');
});

it("never sends a policy's rules together with reset", async () => {
  const cloud = await openProject();
  const apply = async (spec: object) => {
    const { writes } = await applySteps(cloud, ensure('orgpolicy.policies', { name: `${PROJECT}/policies/a.b`, spec }));
    return writes[0]?.body;
  };
  await apply({ rules: [{ enforce: true }] });
  expect(await apply({ reset: true })).not.toHaveProperty('spec.rules');
  expect(await apply({ rules: [{ enforce: false }] })).not.toHaveProperty('spec.reset');
});

it("names a tag binding's project by its number", async () => {
  const cloud = await openProject();
  const input = { parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`, tagValue: 'tagValues/1' };
  await applySteps(cloud, ensure('cloudresourcemanager.tagBindings', input));
  const sent = JSON.stringify(cloud.emulator.requests.filter(({ path }) => path.includes('tagBindings')));
  expect(sent).toMatch(/projects\/\d+/);
  expect(sent).not.toContain('acme-logs');
});

const KEY = `${PROJECT}/locations/eu/keyRings/r/cryptoKeys/k`;
const BUCKET = { name: 'logs', project: 'acme-logs' };
const disk = (kmsKeyName: string) => ({ name: `${PROJECT}/zones/z/disks/d`, diskEncryptionKey: { kmsKeyName } });
const locked = (retentionPeriod: number) => ({ ...BUCKET, retentionPolicy: { isLocked: true, retentionPeriod } });
const proxy = (service: string) => ({ name: `${PROJECT}/global/targetTcpProxies/p`, service });
const dataset = (location: string) => ({ name: `${PROJECT}/datasets/d`, location });

it.each([
  ['compute.disks', 'none', disk(`${KEY}/cryptoKeyVersions/1`), disk(KEY)],
  ['compute.targetTcpProxies', 'update', proxy('a'), proxy('b')],
  ['bigquery.datasets', 'blocked', dataset('US'), dataset('EU')],
])('plans an edit of %s as %s', async (kind, change, live, declared) => {
  const cloud = await openProject();
  await applySteps(cloud, ensure(kind, live));
  cloud.write({ steps: ensure(kind, declared), defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe(change);
});

it.each([
  [5, 'blocked'],
  [200, 'update'],
])('plans a period of %i for a locked policy of 100 as %s', async (period, change) => {
  const cloud = await openProject();
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { ...locked(100), project: undefined });
  cloud.write({ steps: ensure('storage.buckets', locked(period)), defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe(change);
});

const DENIALS = 'policies/cloudresourcemanager.googleapis.com%2Ffolders%2F1/denypolicies';

it.each([
  ['iam.policies.denypolicies.ensure', { name: `${DENIALS}/d` }, `/v2/${DENIALS}?policyId=d`],
  ['dataflow.jobs.ensure', { name: `${PROJECT}/jobs/j` }, `/v1b3/${PROJECT}/jobs`],
  [
    'sqladmin.instances.users.describe',
    { name: `${PROJECT}/instances/i/users/u`, host: 'office' },
    `/v1/${PROJECT}/instances/i/users/u?host=office`,
  ],
])('plans the request of %s', async (action, input, path) => {
  const cloud = await openProject();
  cloud.write({ steps: [google('it', action, input)] });
  const { plan } = await cloud.plan('--offline');
  expect(stepAt(plan, 'it').would_call).toMatchObject([{ url: cloud.emulator.url + path }]);
});

it("leaves somebody else's budget that has the name of a deleted one", async () => {
  const cloud = await openProject();
  await applySteps(cloud, ensure('billingbudgets.budgets', { parent: ACCOUNT, displayName: 'all' }));
  const body = { budgets: [{ name: `${ACCOUNT}/budgets/theirs`, displayName: 'all' }] };
  const path = `/v1/${ACCOUNT}/budgets`;
  cloud.emulator.addFault({ method: 'GET', path, action: { kind: 'respond', status: 200, body } });
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).summary.delete).toBe(0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
});

it("does not take Compute's 403 for a used-up quota as a missing permission", async () => {
  const cloud = await openProject();
  const errors = [{ code: 'QUOTA_EXCEEDED', message: "Quota 'NETWORKS' exceeded. Limit: 5.0 globally." }];
  const body = { status: 'DONE', httpErrorStatusCode: 403, error: { errors } };
  const path = `/compute/v1/${PROJECT}/global/networks`;
  cloud.emulator.addFault({ method: 'POST', path, action: { kind: 'respond', status: 200, body } });
  cloud.write({ steps: ensure('compute.networks', { project: 'acme-logs', name: 'n' }) });
  expectExit(await cloud.converge(), 6);
});

it("grants on a URL with a bucket step's name, and subscribes to a topic by its short name", async () => {
  const grant = { resource: 'gs://{{ steps.it.resource.name }}', role: 'roles/viewer', member: 'user:a@acme.example' };
  const { plan } = await applySteps(await openProject(), [
    ...ensure('storage.buckets', BUCKET),
    google('grant', 'iam.bindings.ensure', grant),
    google('topic', 'pubsub.topics.ensure', { project: 'acme-logs', name: 'audit' }),
    google('siem', 'pubsub.subscriptions.ensure', { project: 'acme-logs', name: 'siem', topic: 'audit' }),
  ]);
  expect(stepAt(plan, 'grant').urn).toContain('/buckets/logs/');
  expect(stepAt(plan, 'siem')).toMatchObject({ depends_on: ['topic'], desired: { topic: `${PROJECT}/topics/audit` } });
});

it('sees no drift in grants that use the name of a bucket or pool as Google spells it', async () => {
  const cloud = await openProject();
  const grant = (step: string, resource: string, member: string) =>
    google(step, 'iam.bindings.ensure', { resource, role: 'roles/viewer', member });
  await applySteps(cloud, [
    ...ensure('storage.buckets', BUCKET),
    google('pool', 'iam.workloadIdentityPools.ensure', { project: 'acme-logs', name: 'github' }),
    grant(
      'owners',
      '//storage.googleapis.com/projects/_/buckets/{{ steps.it.resource.name }}',
      'projectOwner:acme-logs',
    ),
    grant('ci', PROJECT, 'principalSet://iam.googleapis.com/{{ steps.pool.resource.name }}/*'),
  ]);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  expectExit(await cloud.run(['orphans', 'playbook.yaml']), 0);
});

it('does not say that contents have no step when their name comes from another step', async () => {
  const cloud = await openProject();
  await applySteps(cloud, [
    ...ensure('cloudresourcemanager.tagKeys', { parent: PROJECT, shortName: 'env' }),
    google('prod', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.it.resource.name }}',
      shortName: 'prod',
    }),
  ]);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).toContain('2 to delete');
  expect(stdout).not.toContain('CONTENTS_GO');
});

it.each([
  [true, 0],
  [false, 3],
])('with protect: %s on a tag binding, destroy deletes %i resources and can be repeated', async (protect, deletes) => {
  const cloud = await openProject();
  const bound = {
    parent: `//cloudresourcemanager.googleapis.com/${PROJECT}`,
    tagValue: '{{ steps.prod.resource.name }}',
  };
  await applySteps(cloud, [
    ...ensure('cloudresourcemanager.tagKeys', { parent: PROJECT, shortName: 'env' }),
    google('prod', 'cloudresourcemanager.tagValues.ensure', {
      parent: '{{ steps.it.resource.name }}',
      shortName: 'prod',
    }),
    google('bound', 'cloudresourcemanager.tagBindings.ensure', bound, { protect }),
  ]);
  const { summary, digest } = await cloud.json('destroy', 'playbook.yaml');
  expect(summary.delete).toBe(deletes);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), protect ? 2 : 0);
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), protect ? 2 : 0);
});

it('names a resource in the apply report by the values that became known', async () => {
  const cloud = await openProject();
  const grant = { resource: '{{ steps.it.resource.name }}', role: 'roles/viewer', member: 'group:ops@acme.example' };
  const folder = ensure('cloudresourcemanager.folders', { parent: ORG, display_name: 'top' });
  const sink = { name: '{{ steps.it.resource.name }}/sinks/audit', destination: 'storage.googleapis.com/logs' };
  cloud.write({
    steps: [...folder, google('ops', 'iam.bindings.ensure', grant), google('sink', 'logging.sinks.ensure', sink)],
  });
  const applied = await cloud.run(['apply', 'playbook.yaml', '--confirm', (await cloud.plan()).plan.digest ?? '']);
  expectExit(applied, 0);
  expect(applied.stdout).toMatch(/on\s+folders\/\d+/);
  expect(applied.stdout).toMatch(/folders\/\d+\/sinks\/audit/);
});

it("explains that a bucket's short inputs include its project", async () => {
  const cloud = await openProject();
  expect((await cloud.run(['explain', 'google.storage.buckets'])).stdout).toContain('Short inputs: name + project');
});

it('creates a Cloud Build trigger under the last part of its name', async () => {
  const parent = `${PROJECT}/locations/global`;
  const steps = ensure('cloudbuild.triggers', { name: `${parent}/triggers/deploy`, filename: 'build.yaml' });
  const { writes } = await applySteps(await openProject(), steps);
  expect(writes.map(({ path, body }) => [path, body])).toEqual([
    [`/v1/${parent}/triggers`, { name: 'deploy', filename: 'build.yaml' }],
  ]);
});
