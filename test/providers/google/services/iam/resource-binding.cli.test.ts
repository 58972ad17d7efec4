import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { declared, linked, stepOf } from '../../support/steps.ts';
import { BUCKET } from '../support/inputs.ts';
import { ensure } from '../support/one-step.ts';

const GRANT = { role: 'roles/viewer', member: 'group:ops@acme.example' };
const seed = { projects: [{ projectId: 'acme-logs', parent: ORG }, { projectId: 'no-parent' }] };
const defaults = { guard: { require_org: ORG } };
const grantOn = (resource: string) => google('g', 'iam.bindings.ensure', { resource, ...GRANT });

it.each([
  [
    'pubsub.topics',
    { name: 'projects/acme-logs/topics/audit' },
    '//pubsub.googleapis.com/projects/acme-logs/topics/audit',
  ],
  [
    'iam.serviceAccounts',
    { name: 'projects/acme-logs/serviceAccounts/deployer@acme-logs.iam.gserviceaccount.com' },
    '{{ steps.it.resource }}',
  ],
  ['compute.images', { name: 'projects/acme-logs/global/images/base' }, '{{ steps.it.resource.selfLink }}'],
  ['cloudresourcemanager.tagKeys', { parent: ORG, shortName: 'env' }, '{{ steps.it.resource.name }}'],
  ['cloudresourcemanager.folders', { parent: ORG, display_name: 'prod' }, '{{ steps.it.resource }}'],
  ['cloudresourcemanager.projects', { parent: ORG, project_id: 'acme-new' }, '{{ steps.it.resource }}'],
])('grants on %s of the same run, and destroys both', async (kind, input, resource) => {
  const cloud = await openCloudInside({ seed });
  cloud.write({ defaults, steps: [grantOn(resource), google('it', `${kind}.ensure`, input, { protect: false })] });
  await cloud.applied();
  expect(cloud.writes.at(-1)).toMatch(/setIamPolicy$/);
  expectExit(await cloud.plan('--detailed-exitcode'), 0);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  expectExit(await cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]), 0);
  expect((await cloud.json('log', 'owned')).owned).toEqual([]);
});

it("writes a bucket's policy, if the guard covers the bucket's project", async () => {
  const cloud = await openCloudInside({ seed });
  await cloud.outOfBand('POST', '/storage/v1/b?project=acme-logs', { name: 'ours' });
  await cloud.outOfBand('POST', '/storage/v1/b?project=no-parent', { name: 'theirs' });
  cloud.write({ defaults, steps: [grantOn('gs://ours')] });
  expect(stepAt((await cloud.converge()).report, 'g').outcome).toBe('changed');
  expect(cloud.writes).toEqual(['PUT /storage/v1/b/ours/iam']);
  cloud.write({ defaults, steps: [grantOn('//storage.googleapis.com/theirs')] });
  const refused = await cloud.fail(['plan', 'playbook.yaml']);
  expectExit(refused, 5);
  expect(refused.failure.diagnostics).toMatchObject([{ code: 'GUARD' }]);
});

it("keeps a container's URN", () => {
  const { urn } = declared(
    stepOf('g', 'iam.bindings.ensure', { resource: `//cloudresourcemanager.googleapis.com/${ORG}`, ...GRANT }),
  );
  expect(urn).toBe(`google:iam:binding:${ORG}/${GRANT.role}/${GRANT.member}`);
});

it.each([
  ['projects/p/topics/t', 'not a full resource name'],
  ['//logging.googleapis.com/projects/p/sinks/s', 'no getIamPolicy'],
])('refuses %s', (resource, detail) => {
  expect(linked([stepOf('g', 'iam.bindings.ensure', { resource, ...GRANT })]).diagnostics).toMatchObject([
    { detail: expect.stringContaining(detail) },
  ]);
});

it('takes its role and its pool from other steps', async () => {
  const cloud = await openCloudInside({ seed });
  cloud.write({
    steps: [
      google('role', 'iam.roles.ensure', {
        parent: ORG,
        name: 'lister',
        includedPermissions: ['storage.buckets.list'],
      }),
      google('pool', 'iam.workloadIdentityPools.ensure', { project: 'acme-logs', name: 'github' }),
      google('g', 'iam.bindings.ensure', {
        resource: 'projects/acme-logs',
        roles: ['{{ steps.role.resource.name }}'],
        member: 'principalSet://iam.googleapis.com/{{ steps.pool.resource.name }}/*',
      }),
    ],
  });
  await cloud.applied();
  const pool = `${cloud.projectOf('acme-logs').name}/locations/global/workloadIdentityPools/github`;
  expect(cloud.policyOf('projects/acme-logs')?.bindings).toMatchObject([
    { role: `${ORG}/roles/lister`, members: [`principalSet://iam.googleapis.com/${pool}/*`] },
  ]);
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
