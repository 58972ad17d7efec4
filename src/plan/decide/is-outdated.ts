import type { Owned } from '../../core/log/fold.ts';
import type { Observation } from '../../core/steps/action-spec.ts';
import { failureOf } from '../../core/steps/readiness.ts';
import {
  isJsonObject,
  isMap,
  isUnknown,
  type Json,
  jsonEquals,
  type Value,
  type ValueObject,
} from '../../core/values/value.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';

/**
 * Whether a resource lags behind its step: `desired` differs from the values last applied in `owned`, the live resource
 * in `seen` differs from the step, or that resource has failed or is still rolling out. Always false if the resource is
 * absent.
 */
export function isOutdated(item: PreparedStep, desired: ValueObject, owned: Owned | null, seen: Observation | null) {
  if (seen?.kind === 'absent') return false;
  const differs = seen?.kind === 'present' && seen.change.leaves.length > 0;
  return differs || !mayEqual(desired, owned?.lastDesired) || isUnfinished(item, seen);
}

/**
 * Whether the resource is in a failed state or still rolling out. Its fields may then equal the step's although the old
 * version is still the one that runs.
 */
export function isUnfinished({ catalogue }: PreparedStep, seen: Observation | null): boolean {
  if (seen?.kind !== 'present') return false;
  return failureOf(seen) !== undefined || catalogue.uses.isRollingOut(seen.resource);
}

/** Whether the resource has machines that keep their former values until a person updates them, also after this plan. */
export function awaitsManualRollout(item: PreparedStep, seen: Observation | null): boolean {
  return seen?.kind === 'present' && seen.readiness?.kind === 'waiting' && rollsOutToMachines(item);
}

export function rollsOutToMachines({ catalogue, spec }: PreparedStep): boolean {
  return catalogue.traitsOf(spec.resourceType).rolledOutFields !== null;
}

/** Whether a declared value may equal the recorded value. Any part of it that is still unknown is assumed to match. */
function mayEqual(value: Value | undefined, recorded: Json | undefined): boolean {
  if (isUnknown(value)) return true;
  if (Array.isArray(value) && Array.isArray(recorded))
    return value.length === recorded.length && value.every((item, index) => mayEqual(item, recorded[index]));
  if (!isMap(value) || !isJsonObject(recorded)) return jsonEquals(value, recorded);
  return Object.keys({ ...value, ...recorded }).every((key) => mayEqual(value[key], recorded[key]));
}
