import { expect, test } from 'vitest';
import { baselineOf, changesSince } from '../../../../../src/core/changes/baseline.ts';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { googleCatalogue as catalogue } from '../../../../../src/providers/google/catalogue.ts';
import { merging } from '../../support/merging.ts';

const NAMES = {
  'run.services': 'projects/acme-shop/locations/us-east1/services/web',
  'sqladmin.instances': 'projects/acme-shop/instances/db',
  'container.clusters': 'projects/acme-shop/locations/us-east1/clusters/main',
  'container.clusters.nodePools': 'projects/acme-shop/locations/us-east1/clusters/main/nodePools/pool',
  'pubsub.subscriptions': 'projects/acme-shop/subscriptions/mail',
  'cloudscheduler.jobs': 'projects/acme-shop/locations/us-east1/jobs/tick',
  'monitoring.notificationChannels': 'projects/acme-shop/notificationChannels/1',
  'bigquery.datasets.tables': 'projects/acme-shop/datasets/shop/tables/orders',
  'alloydb.clusters.instances': 'projects/acme-shop/locations/us-east1/clusters/main/instances/reads',
  'bigtableadmin.instances.clusters': 'projects/acme-shop/instances/events/clusters/east',
  'bigtableadmin.instances.tables': 'projects/acme-shop/instances/events/tables/clicks',
  'cloudkms.keyRings.cryptoKeys': 'projects/acme-shop/locations/us-east1/keyRings/shop/cryptoKeys/data',
  'cloudtasks.queues': 'projects/acme-shop/locations/us-east1/queues/mail',
  'compute.instances': 'projects/acme-shop/zones/us-east1-b/instances/web',
  'compute.targetPools': 'projects/acme-shop/regions/us-east1/targetPools/web',
  'cloudfunctions.functions': 'projects/acme-shop/locations/us-east1/functions/resize',
  'datafusion.instances': 'projects/acme-shop/locations/us-east1/instances/etl',
  'compute.resourcePolicies': 'projects/acme-shop/regions/us-east1/resourcePolicies/daily',
  'containeranalysis.notes': 'projects/acme-shop/notes/built',
  'logging.sinks': 'projects/acme-shop/sinks/audit',
  'memcache.instances': 'projects/acme-shop/locations/us-east1/instances/cache',
  'run.jobs': 'projects/acme-shop/locations/us-east1/jobs/report',
  'storage.buckets': 'b/acme-files',
};
type Kind = keyof typeof NAMES;

async function verdictOf(kind: Kind, before: JsonObject, after: JsonObject, desired: JsonObject = {}) {
  const name = NAMES[kind];
  const read = async (live: JsonObject) =>
    (await merging(kind, { name }, { name, ...live })).seen.undeclared?.(desired);
  const [then, now] = [await read(before), await read(after)];
  if (!then || !now) throw new Error(`${kind} has no baseline`);
  const changes = changesSince(baselineOf(then), now, { catalogue, resourceType: kind });
  return [...new Set(changes.map(({ verdict }) => verdict))].join() || 'no change';
}

const sql = (settings: JsonObject) => ({ settings: { tier: 'db-g1-small', ...settings } });
const container = (fields: JsonObject) => ({ template: { containers: [{ image: 'web', ...fields }] } });
const columns = (...fields: JsonObject[]) => ({ schema: { fields } });
const [ID, NOTE] = [
  { name: 'id', type: 'INTEGER' },
  { name: 'note', type: 'STRING' },
];
const push = (fields: JsonObject) => ({ pushConfig: { pushEndpoint: 'https://acme.example', ...fields } });
const AUTOSCALED = { clusterConfig: { clusterAutoscalingConfig: { autoscalingLimits: { maxServeNodes: 5 } } } };
const PROBE = { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } };

test.each<[Kind, JsonObject, JsonObject, gained: string, lost: string]>([
  ['sqladmin.instances', sql({}), sql({ availabilityType: 'ZONAL' }), 'no change', 'no change'],
  ['sqladmin.instances', sql({}), sql({ storageAutoResize: true }), 'no change', 'no change'],
  ['sqladmin.instances', sql({}), sql({ storageAutoResize: false }), 'drift', 'drift'],
  ['sqladmin.instances', sql({}), sql({ activationPolicy: 'NEVER' }), 'drift', 'drift'],
  ['sqladmin.instances', sql({}), sql({ dataDiskProvisionedIops: '4000' }), 'unsure', 'drift'],
  ['sqladmin.instances', sql({}), sql({ userLabels: { team: 'shop' } }), 'harmless', 'harmless'],
  ['sqladmin.instances', sql({}), sql({ replicationLagMaxSeconds: 0 }), 'drift', 'drift'],
  ['bigtableadmin.instances.clusters', { serveNodes: 1 }, { serveNodes: 3 }, 'drift', 'drift'],
  ['storage.buckets', {}, { labels: { legacy: '' } }, 'harmless', 'harmless'],
  ['pubsub.subscriptions', push({}), push({ noWrapper: {} }), 'drift', 'drift'],
  ['pubsub.subscriptions', push({}), push({ noWrapper: { writeMetadata: false } }), 'drift', 'drift'],
  [
    'pubsub.subscriptions',
    push({ noWrapper: {} }),
    push({ noWrapper: { writeMetadata: false } }),
    'no change',
    'no change',
  ],
  ['pubsub.subscriptions', push({}), push({ pubsubWrapper: {} }), 'no change', 'no change'],
  ['pubsub.subscriptions', {}, { pushConfig: {} }, 'no change', 'no change'],
  ['pubsub.subscriptions', {}, { expirationPolicy: {} }, 'drift', 'drift'],
  ['cloudfunctions.functions', {}, { buildConfig: { automaticUpdatePolicy: {} } }, 'no change', 'no change'],
  [
    'cloudfunctions.functions',
    {},
    { buildConfig: { onDeployUpdatePolicy: { runtimeVersion: '7' } } },
    'drift',
    'drift',
  ],
  ['bigtableadmin.instances.tables', {}, { columnFamilies: { raw: {} } }, 'drift', 'drift'],
  ['container.clusters', {}, { legacyAbac: {}, userManagedKeysConfig: {} }, 'no change', 'no change'],
  ['containeranalysis.notes', {}, { shortDescription: 'Built' }, 'harmless', 'harmless'],
  [
    'compute.resourcePolicies',
    {},
    { snapshotSchedulePolicy: { snapshotProperties: { labels: { team: 'shop' } } } },
    'harmless',
    'harmless',
  ],
  ['logging.sinks', {}, { bigqueryOptions: {} }, 'no change', 'no change'],
  ['cloudscheduler.jobs', {}, { timeZone: 'Etc/UTC' }, 'no change', 'no change'],
  ['container.clusters', {}, { shieldedNodes: { enabled: true } }, 'drift', 'drift'],
  ['container.clusters', {}, { databaseEncryption: { state: 'DECRYPTED' } }, 'no change', 'no change'],
  ['container.clusters.nodePools', {}, { upgradeSettings: { maxSurge: 1 } }, 'unsure', 'drift'],
  ['container.clusters.nodePools', {}, { config: { labels: { role: 'db' } } }, 'drift', 'drift'],
  ['pubsub.subscriptions', {}, { pushConfig: { pushEndpoint: 'https://other.example' } }, 'drift', 'drift'],
  ['monitoring.notificationChannels', { type: 'sms' }, { type: 'sms', labels: { number: '1' } }, 'drift', 'drift'],
  ['run.services', {}, { annotations: { 'acme.example/team': 'shop' } }, 'harmless', 'harmless'],
  ['run.services', {}, { template: { scaling: { minInstanceCount: 2 } } }, 'drift', 'drift'],
  ['run.services', container({}), container({ startupProbe: PROBE }), 'no change', 'no change'],
  ['run.services', container({}), container({ livenessProbe: { httpGet: { path: '/' } } }), 'drift', 'drift'],
  ['run.services', container({ args: ['--a', '--b'] }), container({ args: ['--b', '--a'] }), 'drift', 'drift'],
  ['bigquery.datasets.tables', {}, columns(ID), 'harmless', 'drift'],
  ['bigquery.datasets.tables', columns(ID), columns(NOTE, ID), 'harmless', 'drift'],
  [
    'bigquery.datasets.tables',
    columns({ name: 'a', fields: [ID] }),
    columns({ name: 'a', fields: [ID, NOTE] }),
    'harmless',
    'drift',
  ],
  ['bigquery.datasets.tables', columns(ID), columns({ ...ID, type: 'STRING' }, NOTE), 'drift', 'drift'],
  ['bigquery.datasets.tables', columns(ID), columns({ ...ID, description: 'Key' }), 'harmless', 'harmless'],
])('%s from %j to %j is %s, and back %s', async (kind, before, after, gained, lost) => {
  expect([await verdictOf(kind, before, after), await verdictOf(kind, after, before)]).toEqual([gained, lost]);
});

test.each<[Kind, JsonObject]>([
  ['run.services', { scaling: { scalingMode: 'MANUAL', manualInstanceCount: 0 } }],
  ['run.jobs', { template: { parallelism: 1 } }],
  ['alloydb.clusters.instances', { activationPolicy: 'NEVER' }],
  ['compute.instances', { scheduling: { maxRunDuration: { seconds: '3600' } } }],
  ['storage.buckets', { retentionPolicy: { retentionPeriod: '86400' } }],
  ['cloudkms.keyRings.cryptoKeys', { rotationPeriod: '86400s' }],
  ['cloudtasks.queues', { stackdriverLoggingConfig: { samplingRatio: 1 } }],
  ['container.clusters.nodePools', { autoscaling: { minNodeCount: 5 } }],
  ['bigtableadmin.instances.tables', { columnFamilies: { raw: { gcRule: { maxNumVersions: 1 } } } }],
])('only a person gives %s a first %j, so it is drift', async (kind, after) => {
  expect(await verdictOf(kind, {}, after)).toBe('drift');
});

test.each<[Kind, JsonObject, JsonObject]>([
  ['compute.targetPools', {}, { instances: ['projects/acme-shop/zones/us-east1-b/instances/web-x7k2'] }],
  ['bigtableadmin.instances.clusters', { ...AUTOSCALED, serveNodes: 1 }, { ...AUTOSCALED, serveNodes: 3 }],
  ['datafusion.instances', { patchRevision: '6.10.1.1' }, { patchRevision: '6.10.1.2' }],
  ['alloydb.clusters.instances', { readPoolConfig: { nodeCount: 1 } }, { readPoolConfig: { nodeCount: 3 } }],
  ['memcache.instances', { maintenanceVersion: '20250101_00_00' }, { maintenanceVersion: '20250601_00_00' }],
  ['memcache.instances', {}, { instanceMessages: [{ code: 'ZONE_DISTRIBUTION_UNBALANCED' }] }],
])('Google itself moves %s from %j to %j, so it is no change', async (kind, before, after) => {
  expect(await verdictOf(kind, before, after)).toBe('no change');
});

test("a deploy's fields are harmless only if the step leaves its image to deploys", async () => {
  const leaves = { '@create_only': ['template.containers.image'] };
  const routed = { traffic: [{ revision: 'web-2', percent: 100 }] };
  expect(await verdictOf('run.services', {}, routed)).toBe('drift');
  expect(await verdictOf('run.services', {}, routed, leaves)).toBe('harmless');
  expect(await verdictOf('run.services', container({}), container({ workingDir: '/' }), leaves)).toBe('drift');
});
