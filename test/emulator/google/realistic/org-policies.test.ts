import { expect, it } from 'vitest';
import { ORG } from '../support.ts';
import { PROJECT, startRealistic } from './support.ts';

const ENFORCE = { enforce: true };
const DENY = { denyAll: true };
const allow = (...allowedValues: string[]) => ({ values: { allowedValues } });
const EUROPE = allow('in:europe-locations');
const setPolicy = (parent: string, constraint: string, spec: object) =>
  [`POST orgpolicy v2/${parent}/policies`, { name: `${parent}/policies/${constraint}`, spec }] as const;

const SECRET = `POST secretmanager v1/${PROJECT}/secrets?secretId=a`;
const BUCKET = 'POST storage storage/v1/b?project=acme-web';
const SQL = `POST sqladmin v1/${PROJECT}/instances`;
const MACHINE = `POST compute compute/v1/${PROJECT}/zones/europe-west1-b/instances`;
const CLUSTER = `POST container v1/${PROJECT}/locations/europe-west1-b/clusters`;
const SERVICE = `POST run v2/${PROJECT}/locations/europe-west1/services`;
const TEMPLATE = { template: { containers: [{ image: 'a' }] } };
const replicaIn = (location: string) => ({ replication: { userManaged: { replicas: [{ location }] } } });
const ip = (ipConfiguration: object) => ({ settings: { ipConfiguration } });
const SECURE_BOOT = { shieldedInstanceConfig: { enableSecureBoot: true } };

/** A constraint, its rule, a write, a body that it refuses with this status (200: the operation fails), and one that passes. */
const CASES: readonly (readonly [string, object, string, object, number, object])[] = [
  ['gcp.resourceLocations', EUROPE, SECRET, { replication: { automatic: {} } }, 400, replicaIn('europe-west1')],
  [
    'gcp.resourceLocations',
    allow('in:europe-west1-locations'),
    SECRET,
    replicaIn('europe-west10'),
    400,
    replicaIn('europe-west1'),
  ],
  ['gcp.resourceLocations', EUROPE, BUCKET, {}, 412, { location: 'EU' }],
  ['gcp.resourceLocations', EUROPE, SQL, {}, 400, { region: 'europe-west1' }],
  [
    'run.allowedIngress',
    allow('is:internal'),
    SERVICE,
    TEMPLATE,
    400,
    { ...TEMPLATE, ingress: 'INGRESS_TRAFFIC_INTERNAL_ONLY' },
  ],
  ['sql.restrictPublicIp', ENFORCE, SQL, {}, 400, ip({ ipv4Enabled: false })],
  [
    'sql.restrictAuthorizedNetworks',
    ENFORCE,
    SQL,
    ip({ authorizedNetworks: [{ value: '0.0.0.0/0' }] }),
    400,
    ip({ authorizedNetworks: [] }),
  ],
  [
    'storage.uniformBucketLevelAccess',
    ENFORCE,
    BUCKET,
    {},
    412,
    { iamConfiguration: { uniformBucketLevelAccess: { enabled: true } } },
  ],
  [
    'compute.vmExternalIpAccess',
    DENY,
    MACHINE,
    { networkInterfaces: [{ accessConfigs: [{}] }] },
    412,
    { networkInterfaces: [{}] },
  ],
  ['compute.vmExternalIpAccess', DENY, CLUSTER, {}, 200, { privateClusterConfig: { enablePrivateNodes: true } }],
  ['compute.vmCanIpForward', DENY, MACHINE, { canIpForward: true }, 412, {}],
  ['compute.requireShieldedVm', ENFORCE, MACHINE, {}, 412, SECURE_BOOT],
  ['compute.requireShieldedVm', ENFORCE, CLUSTER, {}, 200, { nodeConfig: SECURE_BOOT }],
  [
    'compute.requireOsLogin',
    ENFORCE,
    MACHINE,
    { metadata: { items: [{ key: 'enable-oslogin', value: 'FALSE' }] } },
    412,
    {},
  ],
  [
    'cloudfunctions.requireVPCConnector',
    ENFORCE,
    `POST cloudfunctions v2/${PROJECT}/locations/europe-west1/functions`,
    {},
    400,
    { serviceConfig: { vpcConnector: 'a' } },
  ],
  [
    'essentialcontacts.allowedContactDomains',
    allow('@acme.example'),
    `POST essentialcontacts v1/${ORG}/contacts`,
    { email: 'a@other.example' },
    400,
    { email: 'a@acme.example' },
  ],
];

it.each(CASES)('enforces %s %j in %s', async (constraint, rule, write, bad, http, good) => {
  const { call, finish } = await startRealistic();
  await call(...setPolicy(ORG, constraint, { rules: [rule] }));
  const refusal = await finish(write, { name: 'a', ...bad });
  expect(refusal.http).toBe(http);
  expect(JSON.stringify(refusal.error)).toContain(`constraints/${constraint}`);
  expect((await finish(write, { name: 'a', ...good })).error).toBeUndefined();
});

it("lets a project's policy replace or extend the organisation's", async () => {
  const { call } = await startRealistic();
  const bucketIn = async (location: string) => (await call(BUCKET, { name: `in-${location}`, location })).http;
  await call(...setPolicy(ORG, 'gcp.resourceLocations', { rules: [EUROPE] }));
  await call(...setPolicy(PROJECT, 'gcp.resourceLocations', { rules: [allow('in:us-locations')] }));
  expect([await bucketIn('eu'), await bucketIn('us')]).toEqual([412, 200]);
  await call(`PATCH orgpolicy v2/${PROJECT}/policies/gcp.resourceLocations`, { spec: { inheritFromParent: true } });
  expect([await bucketIn('eu'), await bucketIn('asia')]).toEqual([200, 412]);
});

it('prevents public access to a bucket', async () => {
  const { call } = await startRealistic();
  await call(BUCKET, { name: 'a' });
  const open = () =>
    call('PUT storage storage/v1/b/a/iam', {
      bindings: [{ role: 'roles/storage.objectViewer', members: ['allUsers'] }],
    });
  expect(await open()).toMatchObject({ http: 200 });
  await call(...setPolicy(ORG, 'storage.publicAccessPrevention', { rules: [ENFORCE] }));
  expect(await open()).toMatchObject({ http: 412 });
});

it('enforces a custom constraint', async () => {
  const { call, finish } = await startRealistic();
  await call(`POST orgpolicy v2/${ORG}/customConstraints`, {
    name: 'custom.upgrade',
    resourceTypes: ['container.googleapis.com/NodePool'],
    methodTypes: ['CREATE'],
    condition: 'resource.management.autoUpgrade == false',
    actionType: 'DENY',
  });
  await call(...setPolicy(ORG, 'custom.upgrade', { rules: [ENFORCE] }));
  await finish(CLUSTER, { name: 'a' });
  const pool = (autoUpgrade: boolean) => call(`${CLUSTER}/a/nodePools`, { name: 'b', management: { autoUpgrade } });
  expect((await pool(false)).error.message).toContain('customConstraints/custom.upgrade');
  expect(await pool(true)).toMatchObject({ http: 200 });
});

it("takes one write at a time to a parent's policies", async () => {
  const { call } = await startRealistic();
  const write = (parent: string, name: string) => call(...setPolicy(parent, name, { rules: [ENFORCE] }));
  const [a, b, elsewhere] = await Promise.all([write(ORG, 'a'), write(ORG, 'b'), write(PROJECT, 'a')]);
  expect([a.error ?? b.error, elsewhere.http]).toMatchObject([
    { code: 409, status: 'ABORTED', details: [{ reason: 'CONCURRENT_POLICY_CHANGES' }] },
    200,
  ]);
  expect([(await write(ORG, 'c')).http, (await write(ORG, 'd')).http]).toEqual([200, 200]);
});
