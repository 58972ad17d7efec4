import { expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, openProject, PROJECT } from '../../../../support/cloud/resources.ts';

const [GLOBAL, REGION, LOCATION] = ['global', 'regions/r1', 'locations/l1'].map((place) => `${PROJECT}/${place}`);
const ensure = (kind: string, name: string, fields: object, tool = {}) => [
  google('it', `${kind}.ensure`, { name, ...fields }, tool),
];
const SCHEDULE = { fixedFrequencySchedule: { startTime: { hours: 3 } } };
const DISKS = [{ initializeParams: { diskSizeGb: 20 } }, { type: 'SCRATCH' }];
const DATABASE = `${PROJECT}/instances/main/databases/orders`;

it.each([
  ['compute.healthChecks', `${GLOBAL}/healthChecks/a`, { httpsHealthCheck: {} }, { type: 'HTTPS' }],
  [
    'compute.sslCertificates',
    `${GLOBAL}/sslCertificates/a`,
    { managed: { domains: ['a.example'] } },
    { type: 'MANAGED' },
  ],
  ['compute.addresses', `${GLOBAL}/addresses/a`, {}, { networkTier: 'PREMIUM' }],
  [
    'compute.instances',
    `${PROJECT}/zones/z1/instances/a`,
    { disks: DISKS },
    { disks: [{ boot: true }, { autoDelete: true, initializeParams: { diskType: 'zones/z1/diskTypes/local-ssd' } }] },
  ],
  [
    'compute.instanceTemplates',
    `${GLOBAL}/instanceTemplates/a`,
    { properties: { disks: DISKS } },
    { properties: { disks: [{ boot: true }, { autoDelete: true, initializeParams: { diskType: 'local-ssd' } }] } },
  ],
  ['monitoring.services', `${PROJECT}/services/a`, { displayName: 'A' }, { custom: {} }],
  ['spanner.instances', `${PROJECT}/instances/main`, { config: 'c', displayName: 'A' }, { instance: { nodeCount: 1 } }],
  [
    'discoveryengine.collections.engines',
    `${LOCATION}/collections/c/engines/a`,
    { searchEngineConfig: {} },
    { solutionType: 'SOLUTION_TYPE_SEARCH' },
  ],
  [
    'osconfig.patchDeployments',
    `${PROJECT}/patchDeployments/a`,
    { recurringSchedule: { weekly: { dayOfWeek: 'MONDAY' } } },
    { recurringSchedule: { frequency: 'WEEKLY' } },
  ],
  ['alloydb.backups', `${LOCATION}/backups/a`, { clusterName: 'c' }, { type: 'ON_DEMAND' }],
  [
    'redis.clusters',
    `${LOCATION}/clusters/a`,
    { automatedBackupConfig: SCHEDULE },
    { automatedBackupConfig: { automatedBackupMode: 'ENABLED' } },
  ],
])('completes the create of %s', async (kind, name, fields, added) => {
  const cloud = await openProject();
  const { writes, plan } = await applySteps(cloud, ensure(kind, name, fields));
  expect(writes.map(({ body }) => body)).toMatchObject([added]);
  expect(stepAt(plan, 'it').would_call).toMatchObject([{ body: added }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.each([
  ['compute.addresses', `${GLOBAL}/addresses/a`, { addressType: 'INTERNAL' }, 'networkTier'],
  ['compute.addresses', `${REGION}/addresses/a`, {}, 'networkTier'],
  ['monitoring.services', `${PROJECT}/services/a`, { basicService: { serviceType: 'APP_ENGINE' } }, 'custom'],
  ['spanner.instances', `${PROJECT}/instances/main`, { config: 'c', processingUnits: 100 }, 'instance.nodeCount'],
])('adds nothing to the create of %s %s with %j', async (kind, name, fields, path) => {
  const { writes } = await applySteps(await openProject(), ensure(kind, name, fields));
  expect(writes[0]?.body).not.toHaveProperty(path);
});

const cdn = (cacheMode: string, ttls = {}) => ({ bucketName: 'b', cdnPolicy: { cacheMode, ...ttls } });

it.each([
  [
    'compute.healthChecks',
    `${GLOBAL}/healthChecks/a`,
    { tcpHealthCheck: {} },
    { httpHealthCheck: {} },
    { type: 'HTTP' },
  ],
  [
    'compute.backendBuckets',
    `${GLOBAL}/backendBuckets/a`,
    cdn('CACHE_ALL_STATIC', { maxTtl: 60 }),
    cdn('USE_ORIGIN_HEADERS'),
    { cdnPolicy: { maxTtl: null } },
  ],
  [
    'compute.serviceAttachments',
    `${REGION}/serviceAttachments/a`,
    { enableProxyProtocol: true },
    { description: 'new' },
    { name: 'a', enableProxyProtocol: true },
  ],
  [
    'networkconnectivity.serviceConnectionPolicies',
    `${LOCATION}/serviceConnectionPolicies/a`,
    { network: 'n' },
    { network: 'n', description: 'new' },
    { network: 'n' },
  ],
  [
    'logging.sinks',
    `${PROJECT}/sinks/a`,
    { destination: 'd', filter: 'f' },
    { destination: 'd', filter: 'f', description: 'new' },
    { destination: 'd', filter: 'f' },
  ],
])('completes the update of %s', async (kind, name, before, after, added) => {
  const cloud = await openProject();
  await applySteps(cloud, ensure(kind, name, before));
  const { writes } = await applySteps(cloud, ensure(kind, name, after));
  expect(writes.map(({ body }) => body)).toMatchObject([added]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.each([
  ['compute.healthChecks', `${GLOBAL}/healthChecks/a`, { grpcHealthCheck: {} }, 'no default port'],
  ['compute.backendBuckets', `${GLOBAL}/backendBuckets/a`, cdn('FORCE_CACHE_ALL', { maxTtl: 60 }), 'cdnPolicy.maxTtl'],
  [
    'compute.backendServices',
    `${GLOBAL}/backendServices/a`,
    { backends: [{ group: `${REGION}/networkEndpointGroups/g`, maxUtilization: 0.8 }] },
    'maxUtilization',
  ],
  [
    'compute.backendServices',
    `${REGION}/backendServices/a`,
    { loadBalancingScheme: 'INTERNAL', backends: [{ group: 'instanceGroups/g', capacityScaler: 1 }] },
    'capacityScaler',
  ],
  ['compute.routers.nats', `${REGION}/routers/r/nats/a`, { type: 'PRIVATE', rules: [{ ruleNumber: 1 }] }, 'no ranges'],
  ['container.clusters', `${PROJECT}/locations/us-east1-b/clusters/a`, { locations: ['us-east1-c'] }, 'its own zone'],
  ['container.clusters', `${LOCATION}/clusters/a`, { privateClusterConfig: { enablePrivateEndpoint: true } }, 'alone'],
  [
    'bigquery.datasets.tables',
    `${PROJECT}/datasets/d/tables/t`,
    { tableReplicationInfo: { replicationIntervalMs: 1 } },
    'Only a query',
  ],
  ['spanner.instances', `${PROJECT}/instances/main`, { instanceType: 'FREE_INSTANCE', nodeCount: 1 }, 'free instance'],
])('refuses to create %s with %3$j', async (kind, name, fields, words) => {
  const cloud = await openProject();
  cloud.declare(ensure(kind, name, fields));
  const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
  expect([change, diagnostics.at(-1)?.detail]).toEqual(['blocked', expect.stringContaining(words)]);
});

it('labels an endpoint of Private Service Connect after its create', async () => {
  const steps = ensure('compute.forwardingRules', `${GLOBAL}/forwardingRules/a`, {
    target: 'all-apis',
    labels: { a: 'b' },
  });
  const { writes, plan } = await applySteps(await openProject(), steps);
  expect(writes.map(({ body }) => Object(body).labels)).toEqual([undefined, { a: 'b' }]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
});

it("runs a PostgreSQL database's statements after its create, and again if they were refused", async () => {
  const cloud = await openProject();
  const statements = ['CREATE TABLE t (id bigint PRIMARY KEY)'];
  const steps = ensure('spanner.instances.databases', DATABASE, {
    databaseDialect: 'POSTGRESQL',
    extraStatements: statements,
  });
  cloud.declare(steps);
  cloud.emulator.addFault({ path: '/ddl', nth: 1, action: { kind: 'respond', status: 400 } });
  expect((await cloud.converge()).code).not.toBe(0);
  expect(cloud.emulator.requests.flatMap(({ body }) => body ?? [])).toEqual([
    { databaseDialect: 'POSTGRESQL', createStatement: 'CREATE DATABASE "orders"' },
    { statements },
  ]);
  expect((await applySteps(cloud, steps)).writes.map(({ body }) => body)).toEqual([{ statements }]);
});

it('creates a secondary cluster of AlloyDB by its own method, and refuses to delete its instance alone', async () => {
  const cloud = await openProject();
  const name = `${LOCATION}/clusters/a`;
  const { writes } = await applySteps(cloud, [
    google('cluster', 'alloydb.clusters.ensure', { name, secondaryConfig: { primaryClusterName: 'p' } }),
    ...ensure('alloydb.clusters.instances', `${name}/instances/a`, { instanceType: 'SECONDARY' }),
  ]);
  expect(writes.map(({ path }) => path.replace(/.*\//, ''))).toEqual([
    'clusters:createsecondary',
    'instances:createsecondary',
  ]);
  cloud.declare([google('it', 'alloydb.clusters.instances.delete', { name: `${name}/instances/a` })]);
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('blocked');
});

it("turns a replica's binary log on after its create", async () => {
  const replica = { masterInstanceName: 'main', settings: { backupConfiguration: { binaryLogEnabled: true } } };
  const { writes, plan } = await applySteps(
    await openProject(),
    ensure('sqladmin.instances', `${PROJECT}/instances/a`, replica),
  );
  expect(writes.map(({ body }) => Object(body).settings.backupConfiguration.binaryLogEnabled)).toEqual([false, true]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
});

it('warns of a new MySQL instance without a password', async () => {
  const cloud = await openProject();
  cloud.declare(ensure('sqladmin.instances', `${PROJECT}/instances/a`, { databaseVersion: 'MYSQL_8_0' }));
  const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
  expect([change, diagnostics.at(-1)?.detail]).toEqual(['create', expect.stringContaining('without a password')]);
});

const openStrict = () =>
  openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const CLUSTER = `${PROJECT}/locations/europe-west1/clusters/a`;
const withoutDefaultPool = ensure(
  'container.clusters',
  CLUSTER,
  { initialNodeCount: 1 },
  { options: { removeDefaultNodePool: true } },
);

it("removes a new cluster's default pool if the step asks for that", async () => {
  const cloud = await openStrict();
  const { writes, plan } = await applySteps(cloud, withoutDefaultPool);
  expect(writes.map(({ method, path }) => `${method} ${path}`).slice(1)).toEqual([
    `DELETE /v1/${CLUSTER}/nodePools/default-pool`,
  ]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it('owns a new cluster whose default pool it could not remove', async () => {
  const cloud = await openStrict();
  cloud.declare(withoutDefaultPool);
  cloud.emulator.addFault({ method: 'DELETE', action: { kind: 'lroError', error: { code: 9, message: 'no' } } });
  expect(stepAt((await cloud.converge()).report, 'it').outcome).toBe('failed');
  expect(JSON.stringify(cloud.rows.slice(-2))).toContain('"origin":"created"');
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject({ change: 'none', record: null });
});

it("turns a new cluster's disk driver off after its create", async () => {
  const driver = (enabled: boolean) => ({ gcePersistentDiskCsiDriverConfig: { enabled } });
  const steps = ensure('container.clusters', CLUSTER, { initialNodeCount: 1, addonsConfig: driver(false) });
  const { writes, plan } = await applySteps(await openStrict(), steps);
  const requests = [
    { body: { cluster: { addonsConfig: driver(true) } } },
    { body: { update: { desiredAddonsConfig: driver(false) } } },
  ];
  expect([writes, stepAt(plan, 'it').would_call]).toMatchObject([requests, requests]);
});

it("installs a new environment's packages after its create", async () => {
  const config = { softwareConfig: { pypiPackages: { numpy: '>=2' } } };
  const steps = ensure('composer.environments', `${LOCATION}/environments/a`, { config });
  const { writes, plan } = await applySteps(await openProject(), steps);
  expect(writes[0]?.body).not.toHaveProperty('config.softwareConfig.pypiPackages');
  expect(writes[1]).toMatchObject({ body: { config }, query: { updateMask: ['config.softwareConfig.pypiPackages'] } });
  expect(stepAt(plan, 'it').would_call).toMatchObject([{}, { url: expect.stringContaining('pypiPackages') }]);
});

it('asks for the retention of objects by its option', async () => {
  const steps = ensure('storage.buckets', 'logs', { project: 'acme-logs', objectRetention: { mode: 'Enabled' } });
  expect((await applySteps(await openProject(), steps)).writes).toMatchObject([
    { query: { enableObjectRetention: ['true'] } },
  ]);
});

it("sets a new repository's topics after its create", async () => {
  const topic = `${PROJECT}/topics/pushes`;
  const steps = ensure('sourcerepo.repos', `${PROJECT}/repos/a`, {
    pubsubConfigs: { [topic]: { messageFormat: 'JSON' } },
  });
  const { writes } = await applySteps(await openProject(), steps);
  expect(writes[0]?.body).not.toHaveProperty('pubsubConfigs');
  expect(writes[1]?.body).toMatchObject({ repo: { pubsubConfigs: { [topic]: { topic } } } });
});

it('pauses a new queue', async () => {
  const { writes } = await applySteps(
    await openProject(),
    ensure('cloudtasks.queues', `${LOCATION}/queues/a`, { state: 'PAUSED' }),
  );
  expect(writes.map(({ path }) => path.replace(/.*\//, ''))).toEqual(['queues', 'a:pause']);
});

it('enables a new certificate authority, and disables it before its delete', async () => {
  const cloud = await openProject();
  const [kind, name] = ['privateca.caPools.certificateAuthorities', `${LOCATION}/caPools/p/certificateAuthorities/a`];
  await applySteps(cloud, ensure(kind, name, { type: 'SELF_SIGNED', state: 'ENABLED' }, { protect: false }));
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.writes.map((write) => write.replace(/ .*\//, ' '))).toEqual([
    'POST certificateAuthorities',
    'POST a:enable',
    'POST a:disable',
    'DELETE a',
  ]);
});

it('reads and deletes a BigQuery job in its location', async () => {
  const cloud = await openProject();
  const job = { configuration: { query: { query: 'SELECT 1' } }, jobReference: { location: 'europe-west1' } };
  await applySteps(cloud, ensure('bigquery.jobs', `${PROJECT}/jobs/a`, job));
  cloud.resetRequests();
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.writes).toEqual([`DELETE /bigquery/v2/${PROJECT}/jobs/a/delete`]);
  const ofJob = cloud.emulator.requests.filter(({ path }) => path.includes('/jobs/'));
  expect([...new Set(ofJob.map(({ query }) => String(query['location'])))]).toEqual(['europe-west1']);
});

it("creates MySQL's IAM user by its whole address, and finds it by its short name", async () => {
  const instance = `${PROJECT}/instances/main`;
  const cloud = await openProject();
  const { writes } = await applySteps(cloud, [
    google('main', 'sqladmin.instances.ensure', {
      name: instance,
      databaseVersion: 'MYSQL_8_0',
      settings: { tier: 'db-f1-micro' },
    }),
    ...ensure('sqladmin.instances.users', `${instance}/users/ann`, {
      type: 'CLOUD_IAM_USER',
      iamEmail: 'ann@acme.example',
    }),
  ]);
  expect(writes.at(-1)?.body).toMatchObject({ name: 'ann@acme.example' });
  expect(stepAt((await cloud.plan()).plan, 'it').change).toBe('none');
});

it.each([
  ['addresses', {}],
  ['forwardingRules', { portRange: '443' }],
])('plans the request that repeats the labels of new global %s', async (collection, fields) => {
  const steps = (more = {}) =>
    ensure(`compute.${collection}`, `${PROJECT}/global/${collection}/a`, { ...fields, ...more });
  const { plan, writes } = await applySteps(await openProject(), steps({ labels: { team: 'net' } }));
  const calls = stepAt(plan, 'it').would_call.map((call) => new URL(Object(call).url).pathname);
  expect(calls).toEqual(writes.map(({ path }) => path));
  expect(calls).toHaveLength(2);
  expect(stepAt((await applySteps(await openProject(), steps())).plan, 'it').would_call).toHaveLength(1);
});
