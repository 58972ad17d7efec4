import { expect, it } from 'vitest';
import { actionNamed } from '../../../../src/providers/google/actions.ts';
import { type Cloud, codesOf, expectExit, ORG, openCloudInside, stepAt } from '../../../support/cloud/google.ts';
import { google, type Step } from '../../../support/cloud/playbooks.ts';
import { applySteps, PROJECT } from '../../../support/cloud/resources.ts';
import { byHand } from '../../../support/scenes/watching.ts';

type Input = Record<string, unknown>;

const REGION = `${PROJECT}/locations/europe-west1`;
const GLOBAL = `${PROJECT}/locations/global`;
const NETWORK = `${PROJECT}/global/networks/main`;
const OF_PROJECT = `//cloudresourcemanager.googleapis.com/${PROJECT}`;
const BOUNDARY = `${ORG}/locations/global/principalAccessBoundaryPolicies/ours`;

const VALKEY = {
  name: `${REGION}/instances/cache`,
  shardCount: 1,
  engineVersion: 'VALKEY_8_0',
  endpoints: [{ connections: [{ pscAutoConnection: { network: NETWORK, projectId: 'acme-logs' } }] }],
};
const ENTITLEMENT = {
  name: `${GLOBAL}/entitlements/on-call`,
  maxRequestDuration: '3600s',
  eligibleUsers: [{ principals: ['group:sre@acme.example'] }],
  privilegedAccess: {
    gcpIamAccess: {
      resource: OF_PROJECT,
      resourceType: 'cloudresourcemanager.googleapis.com/Project',
      roleBindings: [{ role: 'roles/compute.admin' }],
    },
  },
  approvalWorkflow: {
    manualApprovals: { steps: [{ approvalsNeeded: 1, approvers: [{ principals: ['user:ann@acme.example'] }] }] },
  },
  requesterJustificationConfig: { unstructured: {} },
};
const BINDING = { name: `${GLOBAL}/policyBindings/fence`, policy: BOUNDARY, target: { principalSet: OF_PROJECT } };
const QUOTA = {
  name: `${GLOBAL}/quotaPreferences/cpus`,
  service: 'compute.googleapis.com',
  quotaId: 'CPUS-per-project-region',
  dimensions: { region: 'europe-west1' },
  quotaConfig: { preferredValue: 100 },
  contactEmail: 'ann@acme.example',
  justification: 'A launch',
};

const ensure = (kind: string, input: Input, tool: Input = {}) => [google('it', `${kind}.ensure`, input, tool)];
const openStrict = () =>
  openCloudInside({
    operationPolls: 1,
    knobs: { strictWorkloads: true },
    seed: {
      organizations: [{ id: '123456789012', displayName: 'acme.example' }],
      projects: [{ projectId: 'acme-logs', parent: ORG }],
    },
  });

async function destroy(cloud: Cloud) {
  const planned = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  const { digest } = JSON.parse(planned.stdout);
  return planned.code === 0 ? cloud.run(['destroy', 'playbook.yaml', '--confirm', digest]) : planned;
}

/** The names of the plan's dangers, and then the printed plan on one line. */
async function dangersOf(cloud: Cloud, steps: readonly Step[]) {
  cloud.write({ steps, defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--out', 'markdown=plan.md');
  return `[${stepAt(plan, 'it').dangers}] ${cloud.readText('plan.md').replaceAll('&#64;', '@').replace(/\s+/g, ' ')}`;
}

const boundary = (resource: string) => ({ details: { rules: [{ effect: 'ALLOW', resources: [resource] }] } });

it.each<[kind: string, version: string, input: Input, edit: Input, drift: Input]>([
  ['memorystore.instances', 'v1', VALKEY, { shardCount: 3, replicaCount: 1 }, { shardCount: 5 }],
  [
    'privilegedaccessmanager.entitlements',
    'v1',
    ENTITLEMENT,
    { maxRequestDuration: '7200s' },
    { maxRequestDuration: '60s' },
  ],
  ['iam.policyBindings', 'v3', BINDING, { displayName: 'Fence' }, { displayName: 'Gate' }],
  [
    'iam.principalAccessBoundaryPolicies',
    'v3',
    { name: BOUNDARY, ...boundary(OF_PROJECT) },
    { displayName: 'Ours' },
    boundary('//x/y'),
  ],
  [
    'lustre.instances',
    'v1',
    { name: `${REGION}-b/instances/fs`, capacityGib: 18_000, network: NETWORK },
    { description: 'a' },
    { description: 'b' },
  ],
  [
    'modelarmor.templates',
    'v1',
    { name: `${REGION}/templates/t` },
    { labels: { team: 'a' } },
    { labels: { team: 'b' } },
  ],
])('%s is created, edited, watched and destroyed', async (kind, version, input, edit, drift) => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure(kind, input, { protect: false }));
  await applySteps(cloud, ensure(kind, { ...input, ...edit }, { protect: false }));
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const call = `PATCH ${kind.split('.')[0]} ${version}/${input['name']}?updateMask=${Object.keys(drift)}`;
  await byHand(cloud, 'ann', call, drift);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  expectExit(await destroy(cloud), 0);
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('create');
});

it('protects a Valkey instance, and tells it from a later one of its name', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('memorystore.instances', VALKEY));
  expectExit(await destroy(cloud), 2);
  await applySteps(cloud, ensure('memorystore.instances', VALKEY, { protect: false }));
  await byHand(cloud, 'ann', `DELETE memorystore v1/${VALKEY.name}`);
  await byHand(cloud, 'ann', `POST memorystore v1/${REGION}/instances?instanceId=cache`, VALKEY);
  cloud.resetRequests();
  await destroy(cloud);
  expect(cloud.emulator.requests.filter(({ method }) => method === 'DELETE')).toEqual([]);
});

it("lists an entitlement's roles as gained and lost, and a dropped approval as a danger", async () => {
  const cloud = await openStrict();
  const steps = (edit: Input) => ensure('privilegedaccessmanager.entitlements', { ...ENTITLEMENT, ...edit });
  expect(await dangersOf(cloud, steps({}))).toMatch(/role-gained.*group:sre@acme.example.*roles\/compute.admin/);
  await applySteps(cloud, steps({}));
  const moved = await dangersOf(cloud, steps({ eligibleUsers: [{ principals: ['user:bob@acme.example'] }] }));
  expect(moved).toMatch(/role-gained,role-lost.*user:bob@.*compute.admin.*group:sre@/);
  expect(await dangersOf(cloud, steps({ approvalWorkflow: null }))).toMatch(/protection-off.*approvalsNeeded/);
});

it('says whose access a policy binding changes', async () => {
  const cloud = await openStrict();
  const access = { ...BINDING, policy: `${GLOBAL}/accessPolicies/readers`, target: { resource: OF_PROJECT } };
  expect(await dangersOf(cloud, ensure('iam.policyBindings', access))).toMatch(/role-gained.*readers apply to/);
  expect(await dangersOf(cloud, ensure('iam.policyBindings', BINDING))).toMatch(/role-lost.*lose access outside/);
  await applySteps(cloud, ensure('iam.policyBindings', BINDING));
  expect(await dangersOf(cloud, ensure('iam.policyBindings', { ...BINDING, displayName: 'Fence' }))).toMatch(/^\[\]/);
  const removal = [google('it', 'iam.policyBindings.delete', { name: BINDING.name })];
  expect(await dangersOf(cloud, removal)).toMatch(/protection-off.*no longer limits/);
});

it("lists an access policy's permissions as gained", async () => {
  const rule = { effect: 'ALLOW', principals: ['principal://goog/subject/ann@acme.example'] };
  const rules = [{ ...rule, operation: { permissions: ['eventarc.googleapis.com/messageBuses.publish'] } }];
  const steps = ensure('iam.accessPolicies', { name: `${GLOBAL}/accessPolicies/readers`, details: { rules } });
  expect(await dangersOf(await openStrict(), steps)).toMatch(/role-gained.*ann@acme.example.*messageBuses.publish/);
});

it('repeats the quota and the contact when it asks for more, and can only forget a preference', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('cloudquotas.quotaPreferences', QUOTA));
  const more = ensure('cloudquotas.quotaPreferences', { ...QUOTA, quotaConfig: { preferredValue: 200 } });
  const { writes } = await applySteps(cloud, more);
  expect(writes).toMatchObject([{ body: { quotaId: QUOTA.quotaId, contactEmail: QUOTA.contactEmail } }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const lower = { quotaConfig: { preferredValue: '8' } };
  await byHand(cloud, 'ann', `PATCH cloudquotas v1/${QUOTA.name}?updateMask=quotaConfig`, lower);
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  const { stdout, code } = await destroy(cloud);
  expect([code, stdout]).toEqual([5, expect.stringMatching(/Remove its delete step.*infra forget/s)]);
});

it('offers no replacement of a quota preference, which has no delete', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, ensure('cloudquotas.quotaPreferences', QUOTA));
  const steps = ensure('cloudquotas.quotaPreferences', { ...QUOTA, dimensions: { region: 'us-west1' } });
  cloud.write({ steps, defaults: { stack: 'prod' } });
  expect(stepAt((await cloud.plan()).plan, 'it').diagnostics[0]?.hint).toBe(
    "Keep the live value. Google can't delete this resource, so it can't be replaced. A new one needs another name.",
  );
});

it("writes each of IAP's settings by a mask of its own, and leaves them at a destroy", async () => {
  const cloud = await openStrict();
  const owner = `${PROJECT}/iap_web/compute/services/web`;
  const steps = (maxAge: string) =>
    ensure('iap.iap_web.services.iapSettings', {
      name: `${owner}/iapSettings`,
      accessSettings: { reauthSettings: { method: 'LOGIN', maxAge, policyType: 'DEFAULT' } },
      applicationSettings: { cookieDomain: 'acme.example' },
    });
  await applySteps(cloud, steps('3600s'));
  const { writes } = await applySteps(cloud, steps('600s'));
  expect(JSON.stringify(writes)).toContain('iapSettings.accessSettings.reauthSettings');
  expect(writes).toMatchObject([{ method: 'PATCH', path: `/v1/${owner}:iapSettings` }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  const call = `PATCH iap v1/${owner}:iapSettings?updateMask=iapSettings.applicationSettings.cookieDomain`;
  await byHand(cloud, 'ann', call, { applicationSettings: { cookieDomain: 'other.example' } });
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 2);
  cloud.resetRequests();
  expect((await destroy(cloud)).stdout).toContain('found as declared');
  expect(cloud.emulator.requests.filter(({ method }) => method !== 'GET')).toEqual([]);
});

it('offers forget, not --include-found, for found settings that Google cannot delete', async () => {
  const cloud = await openStrict();
  const name = `${PROJECT}/iap_web/compute/services/web/iapSettings`;
  const settings = { name, applicationSettings: { cookieDomain: 'acme.example' } };
  await applySteps(cloud, ensure('iap.iap_web.services.iapSettings', settings));
  const topic = google('topic', 'pubsub.topics.ensure', { name: `${PROJECT}/topics/news` });
  cloud.write({ steps: [topic], defaults: { stack: 'prod' } });
  const { plan } = await cloud.plan('--prune');
  const kept = plan.steps.flatMap(({ diagnostics }) => diagnostics).filter(({ code }) => code === 'NOT_PRUNED');
  expect(kept).toMatchObject([{ hint: expect.stringMatching(/no way to delete it.*infra forget .*iapSettings/) }]);
});

it('finds a domain mapping by its name, on the host of its region', async () => {
  const cloud = await openStrict();
  const spec = { routeName: 'web' };
  cloud.write({ steps: ensure('run.domainmappings', { parent: REGION, metadata: { name: 'acme.example' }, spec }) });
  expect((await cloud.run(['plan', 'playbook.yaml'])).stderr).toContain('/domainmappings/{domainmapping}');
  const input = { name: `${REGION}/domainmappings/acme.example`, metadata: { namespace: 'acme-logs' }, spec };
  const { writes } = await applySteps(cloud, ensure('run.domainmappings', input));
  expect(writes).toMatchObject([{ body: { kind: 'DomainMapping', metadata: { name: 'acme.example' } } }]);
  const read = actionNamed('google.run.domainmappings.describe')?.action.request?.({ name: input.name });
  expect(read?.service).toBe('europe-west1-run.googleapis.com');
  expectExit(await destroy(cloud), 0);
});

it('keeps the service of a protected domain mapping', async () => {
  const cloud = await openStrict();
  const template = { containers: [{ image: 'docker.io/acme/app:1' }] };
  const mapping = { name: `${REGION}/domainmappings/acme.example`, spec: { routeName: 'web' } };
  await applySteps(cloud, [
    google('service', 'run.services.ensure', { name: `${REGION}/services/web`, template }),
    google('mapping', 'run.domainmappings.ensure', mapping, { protect: true }),
  ]);
  cloud.resetRequests();
  expectExit(await destroy(cloud), 2);
  expect(cloud.writes).toEqual([]);
});

it.each([
  ['calendar.calendars', { name: 'calendars/on-call' }],
  ['tagmanager.accounts.containers', { name: 'accounts/1/containers/2' }],
  ['monitoring.metricDescriptors', { name: `${PROJECT}/metricDescriptors/custom.googleapis.com/orders` }],
])("says that %s can't be rehearsed", async (kind, input) => {
  const cloud = await openStrict();
  cloud.write({ steps: ensure(kind, input) });
  const { plan, stdout } = await cloud.plan('--emulator');
  expect(stdout).not.toContain('proxy');
  expect(codesOf(plan.diagnostics)).toContain('NOT_EMULATED');
  expect(codesOf((await cloud.plan('--offline')).plan.diagnostics)).not.toContain('NOT_EMULATED');
});
