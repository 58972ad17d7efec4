import { expect, test } from 'vitest';
import type { PresentObservation } from '../../../../../src/core/steps/action-spec.ts';
import { withValue } from '../../../../../src/core/value-paths.ts';
import type { Json } from '../../../../../src/core/values/value.ts';
import { actionNamed } from '../../../../../src/providers/google/actions.ts';

const NAMES: Readonly<Record<string, string>> = {
  'bigquery.datasets': 'projects/p/datasets/d',
  'bigquery.datasets.tables': 'projects/p/datasets/d/tables/t',
  'cloudfunctions.functions': 'projects/p/locations/l/functions/f',
  'cloudscheduler.jobs': 'projects/p/locations/l/jobs/j',
  'compute.disks': 'projects/p/zones/z/disks/d',
  'compute.instances': 'projects/p/zones/z/instances/i',
  'logging.metrics': 'projects/p/metrics/m',
  'pubsub.subscriptions': 'projects/p/subscriptions/s',
  'run.services': 'projects/p/locations/l/services/s',
  'secretmanager.secrets': 'projects/p/secrets/s',
  'spanner.instances': 'projects/p/instances/i',
  'sqladmin.instances': 'projects/p/instances/i',
  'storage.buckets': 'b/files',
  'storage.buckets.objects': 'b/files/o/code.zip',
};

function keeps(kind: string, path: string, changed: string, value: Json = 'x') {
  const keys = path.split('.');
  const live = { resource: withValue({}, keys, value), change: {} } as PresentObservation;
  const desired = { name: NAMES[kind] ?? '' };
  return actionNamed(`google.${kind}.ensure`)?.spec.keepsResult?.({ keys, value, changed: [changed], desired, live });
}

test.each([
  ['bigquery.datasets', 'datasetReference.datasetId', 'description', 'd'],
  ['bigquery.datasets', 'datasetReference.projectId', 'description', 'p'],
  ['bigquery.datasets.tables', 'tableReference.tableId', 'schema.fields', 't'],
  ['storage.buckets.objects', 'bucket', 'content', 'files'],
  ['compute.disks', 'zone', 'sizeGb', 'https://www.googleapis.com/compute/v1/projects/p/zones/z'],
  ['sqladmin.instances', 'project', 'settings.tier', 'p'],
])('%s keeps %s, a part of its name', (kind, path, changed, value) => {
  expect(keeps(kind, path, changed, value)).toBe(true);
});

test.each([
  ['pubsub.subscriptions', 'ackDeadlineSeconds', 'labels.team'],
  ['pubsub.subscriptions', 'labels.owner', 'labels.team'],
  ['storage.buckets', 'storageClass', 'labels.team'],
  ['sqladmin.instances', 'settings.dataDiskType', 'settings.tier'],
  ['cloudresourcemanager.projects', 'displayName', 'labels.team'],
  ['cloudresourcemanager.projects', 'labels.owner', 'labels.team'],
  ['cloudresourcemanager.folders', 'parent', 'display_name'],
])('%s keeps %s, which a client may set', (kind, path, changed) => {
  expect(keeps(kind, path, changed)).toBe(true);
});

test.each([
  ['cloudscheduler.jobs', 'httpTarget.oidcToken.audience', 'httpTarget.uri'],
  ['cloudfunctions.functions', 'serviceConfig.availableCpu', 'serviceConfig.availableMemory'],
  ['cloudfunctions.functions', 'buildConfig.source.storageSource.generation', '@source_content'],
  ['secretmanager.secrets', 'expireTime', 'ttl'],
  ['spanner.instances', 'processingUnits', 'nodeCount'],
  ['sqladmin.instances', 'settings.ipConfiguration.requireSsl', 'settings.ipConfiguration.sslMode'],
  ['compute.instances', 'scheduling.automaticRestart', 'scheduling.provisioningModel'],
  ['logging.metrics', 'metricDescriptor.description', 'description'],
])('%s keeps %s, except through an edit of %s', (kind, path, source) => {
  expect([keeps(kind, path, 'labels.team'), keeps(kind, path, source)]).toEqual([true, false]);
});

test.each([
  ['run.services', 'latestReadyRevision', 'Google sets it'],
  ['run.services', 'template.revision', 'each deployment moves it'],
  ['run.services', 'etag', 'each write moves it'],
  ['run.services', 'template.containers.0.image', 'it is in a list'],
  ['run.services', 'brandNew', 'no table has it'],
  ['bigquery.datasets.tables', 'lastModifiedTime', 'Google sets it'],
  ['compute.disks', 'labelFingerprint', 'each write moves it'],
  ['storage.buckets', 'metageneration', 'Google sets it'],
  ['storage.buckets', 'updated', 'Google sets it'],
  ['storage.buckets.objects', 'generation', 'Google sets it'],
  ['storage.buckets.objects', 'md5Hash', 'Google sets it'],
  ['storage.buckets.objects', 'contentType', 'an upload makes a new object'],
  ['sqladmin.instances', 'state', 'Google sets it'],
  ['sqladmin.instances', 'settings.settingsVersion', 'Google sets it'],
  ['cloudresourcemanager.projects', 'updateTime', 'Google sets it'],
  ['cloudresourcemanager.projects', 'etag', 'each write moves it'],
])('%s does not keep %s: %s', (kind, path) => {
  expect(keeps(kind, path, 'labels.team')).toBe(false);
});

test('a whole map is not kept, nor a result whose field has another spelling in the diff', () => {
  expect(keeps('pubsub.subscriptions', 'pushConfig', 'labels.team', { pushEndpoint: 'x' })).toBe(false);
  expect(keeps('cloudresourcemanager.projects', 'displayName', 'display_name')).toBe(false);
});
