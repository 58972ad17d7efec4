// The values that a step's write sends anew. Only those get a warning that Google may refuse them, so a working
// resource gets none.

import type { NamingStep } from '../../../core/steps/name-checks.ts';
import { fieldKeysIn, isRelated, itemsAt, type Keys, memberAt, withoutPositions } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { jsonEquals, objectOf, type Value, type ValueObject } from '../../../core/values/value.ts';

/** A value inside a resource. */
export interface FieldValue {
  /** With list positions. */
  readonly path: Keys;
  readonly value: Value;
  /** The objects around the value, the outermost first. */
  readonly around: readonly ValueObject[];
}

/** The items at a dotted path that the step writes anew. A secret is left out, and an unknown value is not. */
export function newValuesAt(step: NamingStep, path: string): FieldValue[] {
  return itemsAt(step.desired, path.split('.'))
    .map(({ keys, value, holders }) => ({ path: keys, value, around: holders }))
    .filter((one) => !isHidden(one.value) && writesAnew(step, one.path));
}

/**
 * A create writes every value anew. An update does if it changes the field, or a member of it, and the live resource
 * does not have that value there in any element.
 */
export function writesAnew({ write, live, desired }: NamingStep, path: Keys): boolean {
  if (write !== 'update' || live === null) return write !== null;
  const { diff, leaves } = live.change;
  const [top = ''] = path;
  if (!Object.hasOwn(diff, top)) return false;
  const keys = fieldKeysIn(desired, path);
  const field = keys.join('.');
  const changed = leaves.filter((leaf) => leaf.field === top).map((leaf) => withoutPositions(leaf.path));
  if (changed.length > 0 && !changed.some((other) => isRelated(other, field))) return false;
  const value = memberAt(desired, path);
  const before = itemsAt(objectOf(live.resource), keys);
  return !before.some((old) => isSame(old.value, value));
}

/** Google returns a 64-bit number as a string. */
function isSame(live: Value, declared: unknown): boolean {
  return typeof declared === 'number' ? String(live) === String(declared) : jsonEquals(live, declared);
}
