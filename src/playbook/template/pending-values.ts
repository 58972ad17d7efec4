// Values that wait for the result of a step.
import { Secret } from '../../core/secrets/secret.ts';
import { isUnknown, type Reference, type Unknown, type Value } from '../../core/values/value.ts';
import { gatherer } from './collect-leaves.ts';

/** Thrown when a filter, operator or condition needs a result that is still unknown. */
export class NeedsResult extends Error {}

export function isPending(value: unknown): boolean {
  return value instanceof Secret ? value.refs.length > 0 : isUnknown(value as Value);
}

const NONE: readonly Reference[] = [];

/** The results that a value, or any part of it, waits for. */
export const awaitedBy = gatherer((leaf) => (isPending(leaf) ? (leaf as Unknown | Secret).refs : NONE));
