// Values that wait for the result of a step.
import { isCollection, memberAt, type Rendered, Secret } from '../../core/secrets/secret.ts';
import { isUnknown, type Reference, type Unknown, type Value } from '../../core/values/value.ts';
import { unlessFailing } from './expression.ts';

/** Thrown when a filter, operator or condition needs a result that is not known yet. */
export class NeedsResult extends Error {}

export function isPending(value: unknown): boolean {
  return value instanceof Secret ? value.refs.length > 0 : isUnknown(value as Value);
}

const NONE: readonly Reference[] = [];
const AWAITED = new WeakMap<object, readonly Reference[]>();

/** The results that a value, or any part of it, waits for. */
export function awaitedBy(value: Rendered | undefined): readonly Reference[] {
  if (!isCollection(value)) return isPending(value) ? (value as Unknown | Secret).refs : NONE;
  const known = AWAITED.get(value);
  if (known !== undefined) return known;
  const found = Object.keys(value).flatMap((key) => awaitedBy(unlessFailing(() => memberAt(value, [key]))));
  const refs = found.length === 0 ? NONE : [...new Set(found)];
  AWAITED.set(value, refs);
  return refs;
}
