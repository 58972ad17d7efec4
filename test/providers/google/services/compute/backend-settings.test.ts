import { expect, test } from 'vitest';
import {
  whyLimitIsRefused,
  whyTtlIsRefused,
  withoutUnusedTtls,
} from '../../../../../src/providers/google/services/compute/backend-settings.ts';

test.each([
  ['USE_ORIGIN_HEADERS', ['clientTtl', 'defaultTtl', 'maxTtl']],
  ['FORCE_CACHE_ALL', ['maxTtl']],
  ['CACHE_ALL_STATIC', []],
])('the cache mode %s refuses %j, and a patch clears them', (cacheMode, unused) => {
  const isRefused = (ttl: string) => whyTtlIsRefused({ cdnPolicy: { cacheMode, [ttl]: 60 } }) !== null;
  expect(['clientTtl', 'defaultTtl', 'maxTtl'].filter(isRefused)).toEqual(unused);
  const patch = { service: 'compute', method: 'PATCH', path: 'web', body: { cdnPolicy: { cacheMode } } } as const;
  const cleared = Object.fromEntries(unused.map((ttl) => [ttl, null]));
  expect(withoutUnusedTtls(patch, {}).body).toEqual({ cdnPolicy: { cacheMode, ...cleared } });
});

test.each([
  ['regions/r', 'INTERNAL', { capacityScaler: 1 }, 'Remove backends.capacityScaler.'],
  ['regions/r', 'INTERNAL', { capacityScaler: 0 }, undefined],
  ['regions/r', 'INTERNAL_MANAGED', { maxRate: 10 }, undefined],
  ['global', 'EXTERNAL', { maxUtilization: 0.8 }, undefined],
  [
    'global',
    'EXTERNAL',
    { maxUtilization: 0.8, group: 'zones/z/networkEndpointGroups/g' },
    'Remove backends.maxUtilization.',
  ],
])(
  'a service in %s of the scheme %s with the backend %j gets the hint %s',
  (place, loadBalancingScheme, backend, hint) => {
    expect(
      whyLimitIsRefused({ loadBalancingScheme, backends: [backend] }, `projects/shop/${place}/backendServices/web`)
        ?.hint,
    ).toBe(hint);
  },
);
