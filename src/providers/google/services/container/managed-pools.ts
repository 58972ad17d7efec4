import type { Omission } from '../../../../core/changes/ignored-by-drift.ts';
import { valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, listOf, objectOf } from '../../../../core/values/value.ts';

/** Autopilot and node auto-provisioning add and remove pools as pods need them. */
export function isManagedPool(pool: JsonObject, cluster: JsonObject): boolean {
  return valueAt(pool, 'autoscaling.autoprovisioned') === true || valueAt(cluster, 'autopilot.enabled') === true;
}

/** `orphans --unmanaged` reports any other pool that has no step. */
export function unwatchedDefaultPool(name: string, live: JsonObject, declared: JsonObject): readonly Omission[] {
  const poolIn = ({ nodePools }: JsonObject) =>
    listOf(nodePools)
      .map(objectOf)
      .find((one) => one['name'] === 'default-pool');
  const pool = poolIn(live);
  if (pool === undefined || isManagedPool(pool, live) || poolIn(declared) !== undefined) return [];
  return [{ reason: 'default_pools', path: 'nodePools', of: `${name}/nodePools/default-pool` }];
}
