import { expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { ensureNamed } from './support/one-step.ts';

const GLOBAL = `${PROJECT}/global`;
const REGION = `${PROJECT}/locations/europe-west1`;
const COMPUTE_REGION = `${PROJECT}/regions/r1`;
const SCHEDULE = { fixedFrequencySchedule: { startTime: { hours: 3 } } };
const DISKS = [{ initializeParams: { diskSizeGb: 20 } }, { type: 'SCRATCH' }];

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
    `${REGION}/collections/c/engines/a`,
    { searchEngineConfig: {} },
    { solutionType: 'SOLUTION_TYPE_SEARCH' },
  ],
  [
    'osconfig.patchDeployments',
    `${PROJECT}/patchDeployments/a`,
    { recurringSchedule: { weekly: { dayOfWeek: 'MONDAY' } } },
    { recurringSchedule: { frequency: 'WEEKLY' } },
  ],
  ['alloydb.backups', `${REGION}/backups/a`, { clusterName: 'c' }, { type: 'ON_DEMAND' }],
  [
    'redis.clusters',
    `${REGION}/clusters/a`,
    { automatedBackupConfig: SCHEDULE },
    { automatedBackupConfig: { automatedBackupMode: 'ENABLED' } },
  ],
])('completes the create of %s', async (kind, name, fields, added) => {
  const cloud = await openProject();
  const { writes, plan } = await applySteps(cloud, ensureNamed(kind, name, fields));
  expect(writes.map(({ body }) => body)).toMatchObject([added]);
  expect(stepAt(plan, 'it').would_call).toMatchObject([{ body: added }]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.each([
  ['compute.addresses', `${GLOBAL}/addresses/a`, { addressType: 'INTERNAL' }, 'networkTier'],
  ['compute.addresses', `${COMPUTE_REGION}/addresses/a`, {}, 'networkTier'],
  ['monitoring.services', `${PROJECT}/services/a`, { basicService: { serviceType: 'APP_ENGINE' } }, 'custom'],
  ['spanner.instances', `${PROJECT}/instances/main`, { config: 'c', processingUnits: 100 }, 'instance.nodeCount'],
])('adds nothing to the create of %s %s with %j', async (kind, name, fields, path) => {
  const { writes } = await applySteps(await openProject(), ensureNamed(kind, name, fields));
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
    `${COMPUTE_REGION}/serviceAttachments/a`,
    { enableProxyProtocol: true },
    { enableProxyProtocol: true, description: 'new' },
    { name: 'a', enableProxyProtocol: true },
  ],
  [
    'networkconnectivity.serviceConnectionPolicies',
    `${REGION}/serviceConnectionPolicies/a`,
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
  await applySteps(cloud, ensureNamed(kind, name, before));
  const { writes } = await applySteps(cloud, ensureNamed(kind, name, after));
  expect(writes.map(({ body }) => body)).toMatchObject([added]);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it.each([
  ['compute.healthChecks', `${GLOBAL}/healthChecks/a`, { grpcHealthCheck: {} }, 'no default port'],
  ['compute.backendBuckets', `${GLOBAL}/backendBuckets/a`, cdn('FORCE_CACHE_ALL', { maxTtl: 60 }), 'cdnPolicy.maxTtl'],
  [
    'compute.backendServices',
    `${GLOBAL}/backendServices/a`,
    { backends: [{ group: `${COMPUTE_REGION}/networkEndpointGroups/g`, maxUtilization: 0.8 }] },
    'maxUtilization',
  ],
  [
    'compute.backendServices',
    `${COMPUTE_REGION}/backendServices/a`,
    { loadBalancingScheme: 'INTERNAL', backends: [{ group: 'instanceGroups/g', capacityScaler: 1 }] },
    'capacityScaler',
  ],
  [
    'compute.routers.nats',
    `${COMPUTE_REGION}/routers/r/nats/a`,
    { type: 'PRIVATE', rules: [{ ruleNumber: 1 }] },
    'no ranges',
  ],
  ['container.clusters', `${PROJECT}/locations/us-east1-b/clusters/a`, { locations: ['us-east1-c'] }, 'its own zone'],
  ['container.clusters', `${REGION}/clusters/a`, { privateClusterConfig: { enablePrivateEndpoint: true } }, 'alone'],
  [
    'bigquery.datasets.tables',
    `${PROJECT}/datasets/d/tables/t`,
    { tableReplicationInfo: { replicationIntervalMs: 1 } },
    'Only a query',
  ],
  ['spanner.instances', `${PROJECT}/instances/main`, { instanceType: 'FREE_INSTANCE', nodeCount: 1 }, 'free instance'],
])('refuses to create %s with %3$j', async (kind, name, fields, words) => {
  const cloud = await openProject();
  cloud.declare(ensureNamed(kind, name, fields));
  const { change, diagnostics } = stepAt((await cloud.plan()).plan, 'it');
  expect([change, diagnostics.at(-1)?.detail]).toEqual(['blocked', expect.stringContaining(words)]);
});
