import { droppedKeys } from '../../core/changes/diff.ts';
import type { Declaration } from '../../core/steps/action-spec.ts';
import { type JsonObject, objectOf } from '../../core/values/value.ts';
import type { ObservedStep } from '../step-run.ts';

/**
 * Returns the values that an adoption records (`adopted`), plus each live label that `fields` marks for removal: a
 * label that the stack applied earlier and that has left the playbook. An apply removes only labels that the last fact
 * has, so without this the label would stay for good.
 */
export function withPendingRemovals(adopted: JsonObject, { live }: ObservedStep, { fields }: Declaration): JsonObject {
  const maps = Object.keys(fields).flatMap((field) => {
    const dropped = droppedKeys(fields, field);
    const kept = Object.entries(objectOf(live?.change.before[field])).filter(([key]) => dropped.includes(key));
    return kept.length === 0 ? [] : [[field, { ...objectOf(adopted[field]), ...Object.fromEntries(kept) }] as const];
  });
  return { ...adopted, ...live?.pendingRemovals, ...Object.fromEntries(maps) };
}
