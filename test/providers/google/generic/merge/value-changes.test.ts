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
const PROBE = { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } };

test.each<[Kind, JsonObject, JsonObject, gained: string, lost: string]>([
  ['sqladmin.instances', sql({}), sql({ availabilityType: 'ZONAL' }), 'no change', 'no change'],
  ['sqladmin.instances', sql({}), sql({ storageAutoResize: true }), 'no change', 'no change'],
  ['sqladmin.instances', sql({}), sql({ storageAutoResize: false }), 'drift', 'drift'],
  ['sqladmin.instances', sql({}), sql({ activationPolicy: 'NEVER' }), 'drift', 'drift'],
  ['sqladmin.instances', sql({}), sql({ dataDiskProvisionedIops: '4000' }), 'unsure', 'drift'],
  ['sqladmin.instances', sql({}), sql({ userLabels: { team: 'shop' } }), 'harmless', 'harmless'],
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

test("a deploy's fields are harmless only if the step leaves its image to deploys", async () => {
  const leaves = { '@create_only': ['template.containers.image'] };
  const routed = { traffic: [{ revision: 'web-2', percent: 100 }] };
  expect(await verdictOf('run.services', {}, routed)).toBe('drift');
  expect(await verdictOf('run.services', {}, routed, leaves)).toBe('harmless');
  expect(await verdictOf('run.services', container({}), container({ workingDir: '/' }), leaves)).toBe('drift');
});
