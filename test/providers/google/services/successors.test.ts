import { expect, test } from 'vitest';
import { RELATED } from '../../../../src/core/steps/replacement-conflicts.ts';
import type { JsonObject } from '../../../../src/core/values/value.ts';
import { definitionOf, GENERIC_KINDS, SUCCESSORS } from '../../../../src/providers/google/actions.ts';
import { Resource } from '../../../../src/providers/google/generic/model/resource.ts';
import { ORG, PEOPLED, startEmulator } from '../../../emulator/google/support.ts';

const P = 'projects/acme-web';
const [GLOBAL, REGION] = [`${P}/global`, `${P}/regions/r`];
const [HERE, EVERYWHERE] = [`${P}/locations/r`, `${P}/locations/global`];
const [NETWORK, OTHER_NETWORK] = [`${GLOBAL}/networks/main`, `${GLOBAL}/networks/other`];
const RANGE = '10.0.0.0/28';
const ALL = { sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES' };
const SOME = { sourceSubnetworkIpRangesToNat: 'LIST_OF_SUBNETWORKS' };
const bound = (networkUrl: string) => ({ networks: [{ networkUrl }] });
const inPlace = (parent: string) => ({ parent });
const ELSEWHERE = inPlace('projects/acme-other/locations/r');
const RUNS = `${HERE}/tensorboards/t/experiments/e`;

/** A kind, a parent, fields that two resources can't both have, and an edit with which they can. */
type Row = readonly [kind: string, parent: string, fields: JsonObject, edit: JsonObject];

/** The emulator refuses the second one too. */
const EMULATED: readonly Row[] = [
  ['accesscontextmanager.accessPolicies.accessLevels', 'accessPolicies/1', { title: 'A' }, { title: 'B' }],
  ['accesscontextmanager.accessPolicies.servicePerimeters', 'accessPolicies/1', { title: 'A' }, { title: 'B' }],
  [
    'accesscontextmanager.accessPolicies.servicePerimeters',
    'accessPolicies/1',
    { status: { resources: ['projects/1'] } },
    { perimeterType: 'PERIMETER_TYPE_BRIDGE' },
  ],
  ['alloydb.clusters.instances', `${HERE}/clusters/c`, { instanceType: 'PRIMARY' }, { instanceType: 'READ_POOL' }],
  [
    'bigqueryreservation.reservations.assignments',
    `${HERE}/reservations/a`,
    { assignee: P, jobType: 'QUERY' },
    { jobType: 'PIPELINE' },
  ],
  ['compute.addresses', REGION, { address: '10.0.0.5', subnetwork: 'apps' }, { subnetwork: 'other' }],
  ['compute.addresses', GLOBAL, { address: '10.8.0.0', prefixLength: 16, network: NETWORK }, { address: '10.9.0.0' }],
  ['compute.autoscalers', REGION, { target: 'group' }, { target: 'other-group' }],
  ['compute.forwardingRules', GLOBAL, { IPAddress: '203.0.113.1', portRange: '443' }, { portRange: '80' }],
  ['compute.forwardingRules', GLOBAL, { IPAddress: '203.0.113.1', ports: ['53'] }, { IPProtocol: 'UDP' }],
  ['compute.forwardingRules', GLOBAL, { IPAddress: '0.0.0.0', network: NETWORK }, { network: OTHER_NETWORK }],
  ['compute.forwardingRules', REGION, { IPAddress: '203.0.113.1' }, { sourceIpRanges: ['198.51.100.0/24'] }],
  ['compute.networkEdgeSecurityServices', REGION, {}, inPlace(`${P}/regions/other`)],
  ['compute.networks', GLOBAL, { internalIpv6Range: 'fd20:1::/48' }, { internalIpv6Range: 'fd20:2::/48' }],
  ['compute.routers', REGION, { network: NETWORK, nats: [ALL] }, { network: OTHER_NETWORK }],
  ['compute.serviceAttachments', REGION, { natSubnets: ['a'] }, { natSubnets: ['b'] }],
  ['compute.subnetworks', REGION, { network: NETWORK, ipCidrRange: RANGE }, { ipCidrRange: '10.0.0.16/28' }],
  ['compute.subnetworks', REGION, { network: NETWORK, ipCidrRange: RANGE }, { network: OTHER_NETWORK }],
  [
    'compute.subnetworks',
    REGION,
    { network: NETWORK, purpose: 'REGIONAL_MANAGED_PROXY', role: 'ACTIVE' },
    { role: 'BACKUP' },
  ],
  ['dns.managedZones', P, { dnsName: 'a.', privateVisibilityConfig: bound(NETWORK) }, { dnsName: 'b.' }],
  ['dns.policies', P, bound(NETWORK), bound(OTHER_NETWORK)],
  ['dns.responsePolicies', P, bound(NETWORK), bound(OTHER_NETWORK)],
  ['dns.responsePolicies.rules', `${P}/responsePolicies/p`, { dnsName: 'a.' }, { dnsName: 'b.' }],
  ['eventarc.googleApiSources', HERE, {}, inPlace(`${P}/locations/other`)],
  ['eventarc.messageBuses', HERE, {}, inPlace(`${P}/locations/other`)],
  [
    'file.instances',
    HERE,
    { networks: [{ network: 'main', reservedIpRange: RANGE }] },
    { networks: [{ network: 'other', reservedIpRange: RANGE }] },
  ],
  [
    'firestore.databases.backupSchedules',
    `${P}/databases/d`,
    { dailyRecurrence: {} },
    { dailyRecurrence: null, weeklyRecurrence: { day: 'MONDAY' } },
  ],
  ['logging.buckets.links', `${HERE}/buckets/a`, {}, inPlace(`${HERE}/buckets/b`)],
  [
    'networkconnectivity.internalRanges',
    EVERYWHERE,
    { network: NETWORK, ipCidrRange: RANGE },
    { network: OTHER_NETWORK },
  ],
  [
    'networkconnectivity.serviceConnectionPolicies',
    HERE,
    { network: NETWORK, serviceClass: 'a' },
    { serviceClass: 'b' },
  ],
  [
    'networkconnectivity.spokes',
    EVERYWHERE,
    { linkedVpcNetwork: { uri: NETWORK } },
    { linkedVpcNetwork: { uri: OTHER_NETWORK } },
  ],
  ['networksecurity.firewallEndpointAssociations', HERE, { network: NETWORK }, { network: OTHER_NETWORK }],
  ...['Edge', 'Route', 'Traffic'].map(
    (kind): Row => [
      `networkservices.lb${kind}Extensions`,
      HERE,
      { forwardingRules: ['a'] },
      { forwardingRules: ['b'] },
    ],
  ),
  ['redis.instances', HERE, { reservedIpRange: RANGE }, { authorizedNetwork: OTHER_NETWORK }],
  ['vmwareengine.networkPolicies', HERE, { vmwareEngineNetwork: 'a' }, { vmwareEngineNetwork: 'b' }],
  ['vpcaccess.connectors', HERE, { network: 'main', ipCidrRange: RANGE }, { ipCidrRange: '10.0.1.0/28' }],
  ['vpcaccess.connectors', HERE, { subnet: { name: 'a' } }, { subnet: { name: 'b' } }],
  ['aiplatform.tensorboards.experiments.runs', RUNS, { displayName: 'a' }, { displayName: 'b' }],
  ['aiplatform.tensorboards.experiments.runs.timeSeries', `${RUNS}/runs/r`, { displayName: 'a' }, { displayName: 'b' }],
  ['apigeeregistry.instances', HERE, {}, ELSEWHERE],
  ['apihub.apiHubInstances', HERE, {}, ELSEWHERE],
  ['apihub.apis', HERE, { fingerprint: 'a' }, { fingerprint: 'b' }],
  ['backupdr.managementServers', HERE, {}, ELSEWHERE],
  ['container.clusters', HERE, { privateClusterConfig: { masterIpv4CidrBlock: RANGE } }, { network: 'other' }],
  ['datafusion.instances', HERE, { networkConfig: { network: 'main', ipAllocation: RANGE } }, ELSEWHERE],
  ['dlp.discoveryConfigs', HERE, { targets: [{ bigQueryTarget: {} }] }, { targets: [{ cloudSqlTarget: {} }] }],
  [
    'firestore.databases.changeStreams',
    `${P}/databases/d`,
    { collectionGroupScope: { collectionGroupId: 'a' } },
    { collectionGroupScope: null },
  ],
  [
    'managedidentities.domains',
    EVERYWHERE,
    { authorizedNetworks: [NETWORK], reservedIpRange: RANGE },
    { authorizedNetworks: [OTHER_NETWORK] },
  ],
  ['netapp.backupVaults', HERE, {}, ELSEWHERE],
  ['netapp.kmsConfigs', HERE, {}, ELSEWHERE],
  ['networksecurity.dnsThreatDetectors', EVERYWHERE, {}, ELSEWHERE],
  ['oracledatabase.autonomousDatabases', HERE, { database: 'a' }, { database: 'b' }],
  [
    'securityposture.postureDeployments',
    `${ORG}/locations/global`,
    { targetResource: 'folders/1' },
    { targetResource: 'folders/2' },
  ],
  ['spanner.instances', P, { displayName: 'Orders' }, { displayName: 'Other' }],
  ['tpu.nodes', HERE, { cidrBlock: RANGE }, { networkConfig: { network: 'other' } }],
];

const natOf = (network: string) => ({ [RELATED]: { network } });
const translating = (...sourceIpRangesToNat: string[]) => ({ subnetworks: [{ name: 'apps', sourceIpRangesToNat }] });

/** These are parts of other resources, have no name of their own, or belong to a service that is not emulated. */
const OTHERS: readonly Row[] = [
  ['accesscontextmanager.accessPolicies', '', { parent: 'organizations/1' }, { scopes: ['folders/2'] }],
  ['cloudidentity.groups', '', { groupKey: { id: 'a@acme.example' } }, { groupKey: { id: 'b@acme.example' } }],
  [
    'cloudresourcemanager.tagBindings',
    '',
    { parent: P, tagValueNamespacedName: '1/stage/a' },
    { tagValueNamespacedName: '1/team/a' },
  ],
  [
    'compute.firewallPolicies.associations',
    `${GLOBAL}/firewallPolicies/p`,
    { attachmentTarget: NETWORK },
    inPlace(`${REGION}/firewallPolicies/p`),
  ],
  [
    'compute.networks.peerings',
    NETWORK,
    { network: OTHER_NETWORK },
    { network: 'projects/other/global/networks/other' },
  ],
  ['compute.routers.nats', `${REGION}/routers/r`, ALL, { type: 'PRIVATE' }],
  [
    'compute.routers.nats',
    `${REGION}/routers/r`,
    { ...ALL, ...natOf(NETWORK) },
    { parent: `${REGION}/routers/other`, ...natOf(OTHER_NETWORK) },
  ],
  ['compute.routers.nats', `${REGION}/routers/r`, { ...SOME, natIps: ['a'] }, { natIps: ['b'] }],
  [
    'compute.routers.nats',
    `${REGION}/routers/r`,
    translating('PRIMARY_IP_RANGE'),
    translating('LIST_OF_SECONDARY_IP_RANGES'),
  ],
  ['sharedVpcServiceProjects', '', { project_id: 'a' }, { project_id: 'b' }],
  ['datalabeling.evaluationJobs', P, { modelVersion: 'a' }, { modelVersion: 'b' }],
];

function resourceOf([kind, parent, fields]: Row, id: string, edit: JsonObject = {}): JsonObject {
  const { parent: moved = parent, ...edited } = edit;
  return { ...fields, ...edited, name: `${moved}/${kind.replace(/.*\./, '')}/${id}`.replace(/^\//, '') };
}

const clashesOf = (kind: string, old: JsonObject, next: JsonObject) =>
  (SUCCESSORS.get(kind)?.clashes ?? []).filter(({ between }) => between(old, next));

test.each([...EMULATED, ...OTHERS])('two of %s in %s clash with %j, and not after %j', (...row) => {
  const [kind, , fields, edit] = row;
  const old = resourceOf(row, 'old');
  expect(clashesOf(kind, old, resourceOf(row, 'new'))).not.toEqual([]);
  expect(clashesOf(kind, old, resourceOf(row, 'new', edit))).toEqual([]);
  // A misspelt field would match no real resource.
  const api = GENERIC_KINDS.named(kind)?.api;
  const known = api && (Resource.find(api, old) ?? Resource.find(api, fields))?.schema.keys;
  if (api) expect(Object.keys(fields).filter((key) => key !== RELATED && !known?.includes(key))).toEqual([]);
});

test('each rule is of a kind that exists, and each clash has a row', () => {
  expect([...SUCCESSORS.keys()].filter((kind) => definitionOf(kind, '') === null)).toEqual([]);
  const tried = [...EMULATED, ...OTHERS].flatMap((row) =>
    clashesOf(row[0], resourceOf(row, 'a'), resourceOf(row, 'b')),
  );
  const untried = [...SUCCESSORS].filter(([, { clashes = [] }]) => clashes.some((one) => !tried.includes(one)));
  // The tests of replacements swap records.
  expect(untried.map(([kind]) => kind)).toEqual(['dns.managedZones.rrsets']);
});

test.each([
  [{ IPAddress: `https://www.googleapis.com/compute/v1/${GLOBAL}/addresses/web`, portRange: 443 }, true],
  [{ IPAddress: 'web', portRange: null, ports: ['80', '443'] }, true],
  [{ portRange: null, allPorts: true }, true],
  [{ IPAddress: 'global/addresses/old-web' }, false],
  [{ IPAddress: null }, false],
])('a forwarding rule with %j takes the port of another: %s', (edit, expected) => {
  const row: Row = ['compute.forwardingRules', GLOBAL, { IPAddress: 'global/addresses/web', portRange: '443-443' }, {}];
  expect(clashesOf(row[0], resourceOf(row, 'old'), resourceOf(row, 'new', edit)).length > 0).toBe(expected);
});

test.each(EMULATED)('the strict emulator refuses a second of %s in %s with %j', async (...row) => {
  const projects = [...(PEOPLED.projects ?? []), { projectId: 'acme-other', parent: ORG }];
  const client = await startEmulator({
    seed: { ...PEOPLED, projects },
    operationPolls: 0,
    knobs: { strictWorkloads: true },
  });
  const service = row[0].replace(/\..*/, '');
  const root = ['compute', 'dns'].includes(service) ? `/${service}/v1` : '/v1';
  const create = async (resource: JsonObject) => {
    const [, collection, name] = /^(.*)\/(.*)$/.exec(String(resource['name'])) ?? [];
    const answer = await fetch(`${client.emulator.url}${root}/${collection}`, {
      method: 'POST',
      headers: { authorization: 'Bearer a-token', 'x-forwarded-host': `${service}.googleapis.com` },
      body: JSON.stringify({ ...resource, name }),
    });
    return answer.ok ? 'created' : await answer.text();
  };
  if (service === 'compute') for (const name of [NETWORK, OTHER_NETWORK]) await create({ name });
  expect(await create(resourceOf(row, 'old'))).toBe('created');
  expect(await create(resourceOf(row, 'new'))).toMatch(/\/old'/);
  expect(await create(resourceOf(row, 'new', row[3]))).toBe('created');
});

test.each([
  ['appengine.apps.domainMappings', { sslSettings: { pendingManagedCertificateId: '1' } }, { sslSettings: {} }],
  ['certificatemanager.certificates', { managed: { state: 'PROVISIONING' } }, { managed: { state: 'ACTIVE' } }],
  ['compute.instanceGroupManagers', { status: { isStable: false } }, { status: { isStable: true } }],
  ['compute.interconnectAttachments', { state: 'PENDING_PARTNER' }, { state: 'ACTIVE' }],
  ['compute.sslCertificates', { managed: { status: 'PROVISIONING_FAILED' } }, { type: 'SELF_MANAGED' }],
  ['compute.vpnTunnels', { status: 'FIRST_HANDSHAKE' }, { status: 'ESTABLISHED' }],
  ['firebaseapphosting.backends.domains', { customDomainStatus: { hostState: 'HOST_UNHOSTED' } }, {}],
  ['firebasehosting.sites.customDomains', { hostState: 'HOST_MISMATCH' }, { hostState: 'HOST_ACTIVE' }],
  ['firestore.databases.collectionGroups.indexes', { state: 'CREATING' }, { state: 'READY' }],
  [
    'run.domainmappings',
    { status: { conditions: [{ status: 'Unknown' }] } },
    { status: { conditions: [{ status: 'True' }] } },
  ],
])('%s is idle as %j, and serves as %j', (kind, idle, serving) => {
  expect([idle, serving].map((live) => SUCCESSORS.get(kind)?.warmUp?.isIdle(live))).toEqual([true, false]);
});
