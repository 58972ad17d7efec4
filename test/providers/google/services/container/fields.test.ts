import { expect, test } from 'vitest';
import type { Json } from '../../../../../src/core/values/value.ts';
import { isLeftOut } from '../support/defaults.ts';

const CLUSTER = { name: 'projects/shop/locations/europe-west1-b/clusters/main', locations: ['europe-west1-b'] };
const OPEN = { enabled: true, enablePublicEndpoint: true };

test.each<[string, string, Json, Json]>([
  [
    'container.clusters.nodePools',
    'upgradeSettings',
    { maxSurge: 1, strategy: 'SURGE' },
    { maxSurge: 2, strategy: 'SURGE' },
  ],
  ['container.clusters', 'locations', ['europe-west1-b'], ['europe-west1-b', 'europe-west1-c']],
  ['container.clusters', 'nodePools.locations', ['europe-west1-b'], ['europe-west1-c']],
  ['container.clusters', 'nodePools.maxPodsConstraint', { maxPodsPerNode: '110' }, { maxPodsPerNode: '32' }],
  [
    'container.clusters',
    'controlPlaneEndpointsConfig.ipEndpointsConfig',
    { ...OPEN, authorizedNetworksConfig: {} },
    { ...OPEN, authorizedNetworksConfig: { enabled: true } },
  ],
  ['container.clusters', 'shieldedNodes', { enabled: true }, { enabled: false }],
])('%s: a short import leaves out %s at %j, and keeps %j', (kind, path, usual, chosen) => {
  expect([usual, chosen].map((value) => isLeftOut(kind, path, value, CLUSTER))).toEqual([true, false]);
});
