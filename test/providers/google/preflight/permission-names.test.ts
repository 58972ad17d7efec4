import { expect, it } from 'vitest';
import { collectionsIn, permissionFor } from '../../../../src/providers/google/preflight/permission-names.ts';

it.each([
  ['pubsub', 'projects/*/topics/*', 'delete', 'pubsub.topics.delete'],
  ['sqladmin', 'projects/*/instances/*/databases/*', 'create', 'cloudsql.databases.create'],
  ['compute', 'projects/*/global/addresses/*', 'create', 'compute.globalAddresses.create'],
  ['compute', 'projects/*/regions/*/addresses/*', 'create', 'compute.addresses.create'],
  ['compute', 'projects/*/regions/*/backendServices/*', 'update', 'compute.regionBackendServices.update'],
  ['container', 'projects/*/locations/*/clusters/*/nodePools/*', 'create', 'container.clusters.update'],
  ['cloudbuild', 'projects/*/locations/*/workerPools/*', 'create', 'cloudbuild.workerpools.create'],
  ['iam', 'projects/*/serviceAccounts/*/keys/*', 'create', 'iam.serviceAccountKeys.create'],
  ['spanner', 'projects/*/instances/*/databases/*', 'delete', 'spanner.databases.drop'],
  ['storage', 'b/*', 'setIamPolicy', 'storage.buckets.setIamPolicy'],
  ['pubsub', 'projects/*/topics/*', 'get', undefined],
  ['pubsub', 'projects/*/inventions/*', 'create', undefined],
])('the permission for %s %s %s is %s', (service, pattern, verb, permission) => {
  expect(permissionFor(service, collectionsIn(pattern), verb)).toBe(permission);
});
