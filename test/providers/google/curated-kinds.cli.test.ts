import { expect, test } from 'vitest';
import { CURATED, findAction, GENERIC_KINDS } from '../../../src/providers/google/actions.ts';
import type { PlanDocument } from '../../support/cloud/contract.ts';
import { selectionOf } from '../../support/cloud/fixtures.ts';
import { type Cloud, expectExit, ORG, openCloudInside } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../support/cloud/realistic.ts';
import { applySteps } from '../../support/cloud/resources.ts';
import { applyInOneRun } from '../../support/scenes/realistic.ts';

const nameOf = (kind: string) => kind.replaceAll('.', '_');
const madeBy = (kind: string) => `{{ steps.${nameOf(kind)}.resource.name }}`;

/** The example of a Firestore index lies in this database. */
const DATABASE = { name: 'projects/acme-web/databases/main', locationId: 'eur3', type: 'FIRESTORE_NATIVE' };

/** A step for each refinement's example. Names that Google gives become references. */
function examples(edits: Record<string, object> = {}) {
  const steps = GENERIC_KINDS.refinements
    .filter(({ example }) => example !== undefined)
    .map(({ kind, example }) => {
      const input = JSON.stringify({ ...example, ...edits[kind] })
        .replace(/(tagKeys|tagValues)\/\d+/, (_, word) => madeBy(`cloudresourcemanager.${word}`))
        .replace(/groups\/01\w+/, madeBy('cloudidentity.groups'))
        .replace(/accessPolicies\/\d+/, madeBy('accesscontextmanager.accessPolicies'));
      return google(nameOf(kind), `${kind}.ensure`, JSON.parse(input), { protect: false });
    });
  return [
    ...steps,
    google('database', 'firestore.databases.ensure', DATABASE, { protect: false }),
    google('host', 'compute.sharedVpcHosts.ensure', { project: 'acme-net' }),
    google('guest', 'compute.sharedVpcServiceProjects.ensure', { host_project: 'acme-net', project: 'acme-data' }),
  ];
}

function openOrganization() {
  const services = [...new Set(CURATED.map((kind) => `${kind.split('.')[0]}.googleapis.com`))];
  const projects = ['ci', 'logs', 'net', 'data', 'web'].map((name) => ({
    projectId: `acme-${name}`,
    parent: ORG,
    services,
  }));
  const folders = [{ id: '1001', displayName: 'platform', parent: ORG }];
  return openCloudInside({ operationPolls: 1, knobs: { strictResources: true }, seed: { projects, folders } });
}

async function destroy(cloud: Cloud) {
  const { digest } = await cloud.json('destroy', 'playbook.yaml');
  return await cloud.run(['destroy', 'playbook.yaml', '-q', '--confirm', digest]);
}

/** Imports the organisation, and expects a plan that has every applied resource and no change. */
async function expectImported(cloud: Cloud, ofApplied: PlanDocument) {
  cloud.writeText(
    '.config/infra/config.yaml',
    'credentials: { reader: { type: bearer, token_env: INFRA_TEST_TOKEN } }',
  );
  const flags = ['--credential', 'reader', '--endpoint', cloud.emulator.url, '--format', 'json'];
  const imported = JSON.parse((await cloud.run(['import', '--no-short', '--from', ORG, ...flags])).stdout);
  expect(imported.diagnostics).toEqual([]);
  expect(imported.playbook).not.toMatch(/parent: tagKeys|nameServers/);
  cloud.writeText('imported.yaml', imported.playbook);
  const { steps } = (await cloud.planOf('imported.yaml')).plan;
  expect(steps.filter(({ change }) => change !== 'none').map(({ urn, diff }) => ({ urn, diff }))).toEqual([]);
  const urns = new Set(steps.map(({ urn }) => urn));
  const applied = ofApplied.steps.map(({ urn }) => urn);
  // Google has no list of service identities, and a Firestore database is not among the import's default kinds.
  // The import writes a perimeter with its elements, and no private services connection.
  const unlisted = /serviceIdentities|firestore:databases:|servicePerimeters\.|services\.connections/;
  const ofAgent = /@gcp-sa-logging\./;
  const missing = applied.filter((urn) => !urns.has(urn)).map(String);
  expect(missing.filter((urn) => !unlisted.test(urn) && !ofAgent.test(urn))).toEqual([]);
}

const EDITS = {
  'billingbudgets.budgets': { amount: { lastPeriodAmount: {} } },
  'compute.firewallPolicies.rules': { action: 'allow' },
  'compute.firewalls': { allowed: [{ IPProtocol: 'tcp' }] },
  'compute.networks.peerings': { exportCustomRoutes: false },
  'compute.routers.nats': { minPortsPerVm: 128 },
  'dns.managedZones.rrsets': { ttl: 60 },
  'iam.roles': { includedPermissions: ['storage.buckets.get'] },
  'logging.buckets': { locked: true },
  'orgpolicy.customConstraints': { actionType: 'ALLOW' },
};

test('the example of every curated kind is created, changed and destroyed under a guard', async () => {
  const cloud = await openOrganization();
  const defaults = { guard: { require_org: ORG } };
  await applySteps(cloud, examples(), defaults);
  const { plan, writes } = await applySteps(cloud, examples(EDITS), defaults);
  const updated = plan.steps.filter(({ change }) => change === 'update').map(({ address }) => address);
  expect(updated.sort()).toEqual(Object.keys(EDITS).map(nameOf));
  expect(writes.find(({ path }) => path.includes('customConstraints'))?.body).toHaveProperty('condition');
  expectExit(await cloud.run(['drift', 'playbook.yaml']), 0);
  await expectImported(cloud, plan);
  expectExit(await destroy(cloud), 0);
  expect((await cloud.plan()).plan.summary.create).toBe(examples().length);
});

test("Google's spellings are no change, and fixed fields block the plan", async () => {
  const cloud = await openOrganization();
  await applySteps(cloud, examples(EDITS));
  const fixed = {
    'artifactregistry.repositories': { format: 'NPM' },
    'compute.routes': { destRange: '10.0.0.0/8' },
    'dns.managedZones': { dnsName: 'other.example.' },
    'logging.buckets': { locked: false },
    'pubsub.subscriptions': { filter: 'attributes:a' },
  };
  const respelled = {
    'compute.firewalls': { allowed: [{ IPProtocol: '6' }] },
    'compute.routers.nats': { minPortsPerVm: 100 },
  };
  cloud.write({ steps: examples({ ...EDITS, ...fixed, ...respelled }), defaults: { stack: 'prod' } });
  const differing = (await cloud.plan()).plan.steps.filter(({ diff }) => Object.keys(diff).length > 0);
  expect(differing.map(({ address, change }) => `${address} ${change}`).sort()).toEqual(
    Object.keys(fixed).map((kind) => `${nameOf(kind)} blocked`),
  );
});

test.each(['landing-zone', 'identities-and-tags'])('the import finds all that %s has made', async (name) => {
  const cloud = await openRealisticCloud({ operationPolls: 0, knobs: { realistic: false, strictResources: true } });
  cloud.useFixture(name);
  await applyInOneRun(cloud, selectionOf(name));
  const { plan } = await cloud.planOf(selectionOf(name));
  cloud.writeText('infra.yaml', 'playbooks: [imported.yaml]\n');
  await expectImported(cloud, plan);
});

test.each([
  [
    'networks',
    'compute.networks compute.subnetworks compute.firewalls compute.routers compute.routers.nats compute.addresses',
  ],
  ['VPN', 'compute.vpnGateways compute.vpnTunnels compute.externalVpnGateways'],
  ['service accounts, and who may use them', 'iam.serviceAccounts iam.bindings'],
  ['buckets and their grants', 'storage.buckets iam.bindings'],
  ['workload identity', 'iam.workloadIdentityPools iam.workloadIdentityPools.providers'],
  ['log sinks', 'logging.sinks'],
  [
    'VPC service controls',
    'accesscontextmanager.accessPolicies.accessLevels accesscontextmanager.accessPolicies.servicePerimeters',
  ],
  ['custom roles', 'iam.roles'],
  ['organisation policies', 'orgpolicy.policies'],
  ['Shared VPC', 'compute.sharedVpcHosts compute.sharedVpcServiceProjects'],
  ['service identities', 'serviceusage.serviceIdentities'],
  ['audit log configuration', 'iam.auditConfigs'],
  ['tags', 'cloudresourcemanager.tagKeys cloudresourcemanager.tagValues cloudresourcemanager.tagBindings'],
  ['budgets and contacts', 'billingbudgets.budgets essentialcontacts.contacts'],
])('public organisation repositories use %s, which can be declared', (_, kinds) => {
  const actions = kinds.split(' ').flatMap((kind) => [`google.${kind}.ensure`, `google.${kind}.delete`]);
  expect(actions.filter((action) => findAction(action, null) === null)).toEqual([]);
});
