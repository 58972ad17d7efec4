// The inputs that have left a step since its last apply. Each gets what a create without it gives, or is an open edit.

import type { Change } from '../../../core/changes/change.ts';
import type { EditEvidence } from '../../../core/changes/edit-evidence.ts';
import type { InputEdit } from '../../../core/changes/edits-since-apply.ts';
import { valuesInForce } from '../../../core/changes/open-edits.ts';
import type { PresentObservation } from '../../../core/steps/action-spec.ts';
import { isAtOrBelow, memberAt } from '../../../core/value-paths.ts';
import {
  displayObject,
  isUnknown,
  type Json,
  type JsonObject,
  jsonEquals,
  listAt,
  objectOf,
  type ValueObject,
} from '../../../core/values/value.ts';
import type { Target } from '../../read-records.ts';
import { alternativesTo, fieldKey, freshValue, ifRemoved } from '../define-kind.ts';
import { objectsAt, sorted } from '../inputs/fields.ts';
import type { Field, KindDefinition } from '../kind-types.ts';

/** The option of a declaration that lists the inputs which its step writes as `""`. Its desired values lack them. */
export const EMPTIED = 'emptied';

type Step = Pick<Target, 'declaration' | 'desired' | 'recorded' | 'interrupted'> & Partial<Pick<Target, 'history'>>;

/** The values that an update sends beyond the step's own, by field. `live` has the fields of the read. */
export function clearsOf(definition: KindDefinition, live: JsonObject, step: Step): JsonObject {
  const { declaration, desired } = step;
  const clears = definition.fields.flatMap((field) => {
    const key = fieldKey(field);
    // Without `allow_restart`, a clear that needs a stop would block the step.
    const canChange = declaration.fields[key] === 'mutable' && key in live && !isUnknown(desired[key]);
    if (ifRemoved(field).way !== 'cleared' || isDisplaced(definition, key, step)) return [];
    if (!canChange || !isCleared(key, step)) return [];
    const value = clearedValue(field, live, step);
    return value === undefined ? [] : [[key, value] as const];
  });
  return Object.fromEntries(clears);
}

function isDisplaced(definition: KindDefinition, key: string, { desired }: Step): boolean {
  return !(key in desired) && alternativesTo(definition, key).some((other) => other in desired);
}

/** Whether this run clears what the field has lost since the last apply. */
function isCleared(key: string, { declaration, recorded, history, interrupted }: Step): boolean {
  if (history?.isOurs !== true || history.removals === 'held') return false;
  const { baseline = {}, unsent = [] } = history.memory ?? {};
  // A read without a playbook judges an interrupted update. That one's fact has each value that was to stay.
  if (history.converges === undefined)
    return (
      interrupted?.fact !== undefined &&
      ![...Object.keys(baseline), ...unsent.map(({ path }) => path)].some((path) => isAtOrBelow(path, key))
    );
  if (history.removals === 'cleared') return true;
  return history.converges && isEmptied(key, declaration) && key in valuesInForce(recorded ?? null, unsent);
}

function isEmptied(key: string, { options }: Step['declaration']): boolean {
  return listAt(options, EMPTIED).includes(key);
}

/** Undefined if nothing of the field has left the step, or nothing is to be sent for that. */
function clearedValue(field: Field, live: JsonObject, step: Step): Json | undefined {
  const [key, fresh = null, { isRisky, itemKey }] = [fieldKey(field), freshValue(field, live), ifRemoved(field)];
  const [applied, declared] = [objectOf(step.recorded), displayObject(step.desired)];
  const isToSend = (found: Json = null, value: Json) => !jsonEquals(found, value) && !isRisky?.(found, value);
  const lostMembers = (...sides: readonly (Json | undefined)[]) => {
    const [before = {}, now = {}, found = {}] = sides.map(objectOf);
    return Object.entries(objectOf(fresh)).filter(
      ([member, value]) => member in before && !(member in now) && isToSend(found[member], value),
    );
  };
  if (itemKey !== undefined) {
    const items = objectsAt(declared, key).map((item) => {
      const itemIn = (values: JsonObject) => objectsAt(values, key).find((one) => one[itemKey] === item[itemKey]);
      return { ...item, ...Object.fromEntries(lostMembers(itemIn(applied), item, itemIn(live))) };
    });
    return jsonEquals(items, objectsAt(declared, key)) ? undefined : sorted(items);
  }
  if (field.comparesDeclaredKeys) {
    const members = lostMembers(applied[key], declared[key], live[key]);
    return members.length === 0 ? undefined : { ...objectOf(declared[key]), ...Object.fromEntries(members) };
  }
  const hasLeft = !(key in declared) && (key in applied || (fresh === '' && isEmptied(key, step.declaration)));
  return hasLeft && isToSend(live[key], fresh) ? fresh : undefined;
}

/** The step as its update sends it. */
export function withClears<T extends { readonly desired: ValueObject }>(step: T, clears: Change['clears']): T {
  return clears === undefined ? step : { ...step, desired: { ...step.desired, ...clears } };
}

/** Adds the `clears` to a read that has compared them, and has the engine hold each other removal. */
export function withRemovals(
  seen: PresentObservation,
  definition: KindDefinition,
  clears: JsonObject,
  step: Step,
): PresentObservation {
  const applies = step.history?.isOurs === true && step.history.removals !== undefined;
  const fieldOf = ({ keys: [key] }: InputEdit) => definition.fields.find((field) => fieldKey(field) === key);
  const isSent = (edit: InputEdit) => {
    const [key = ''] = edit.keys;
    if (!(key in clears && key in seen.change.diff)) return false;
    return !fieldOf(edit)?.comparesDeclaredKeys || memberAt(clears, edit.keys) !== undefined;
  };
  const isHeld = (edit: InputEdit) => {
    const field = fieldOf(edit);
    if (!applies || edit.after !== null || field === undefined) return false;
    return ifRemoved(field).way !== 'warns' && !isDisplaced(definition, fieldKey(field), step);
  };
  const evidence = (): EditEvidence => {
    const own = seen.evidence?.() ?? { live: seen.actual };
    return {
      ...own,
      carries: (edit) => isSent(edit) || own.carries?.(edit),
      roleOf: (edit) => own.roleOf?.(edit) ?? (isHeld(edit) ? 'kept' : undefined),
    };
  };
  return { ...seen, evidence, ...(Object.keys(clears).length > 0 && { change: { ...seen.change, clears } }) };
}
