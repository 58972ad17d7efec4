import { expect, it } from 'vitest';
import type { JsonObject } from '../../../../../src/core/values/value.ts';
import { unwatchedDefaultPool } from '../../../../../src/providers/google/services/container/managed-pools.ts';

const withPool = (fields: JsonObject = {}) => ({ nodePools: [{ name: 'default-pool', ...fields }] });

it('names a default pool that its cluster does not declare as unwatched', () => {
  expect(unwatchedDefaultPool('clusters/a', withPool(), {})).toEqual([
    { reason: 'default_pools', path: 'nodePools', of: 'clusters/a/nodePools/default-pool' },
  ]);
});

it.each<[string, JsonObject, JsonObject]>([
  ['has another name', withPool({ name: 'work' }), {}],
  ['its cluster declares', withPool(), withPool()],
  ['Autopilot manages', { ...withPool(), autopilot: { enabled: true } }, {}],
  ['auto-provisioning has made', withPool({ autoscaling: { autoprovisioned: true } }), {}],
])('names no pool that %s', (_, live, declared) => {
  expect(unwatchedDefaultPool('clusters/a', live, declared)).toEqual([]);
});
