// Finds the edits of a step: where it differs from its last applied values, from the former value of an open edit, or
// from an update whose outcome is unknown.

import { editsBetween, type InputEdit } from '../../core/changes/edits-since-apply.ts';
import { editsToSend, valuesInForce } from '../../core/changes/open-edits.ts';
import { distinctBy } from '../../core/distinct.ts';
import type { UnsentEdit } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import { hideLike } from '../../core/secrets/secret-keys.ts';
import { eachLeaf, fieldKeysIn, isPosition, isRelated, type Keys, memberAt } from '../../core/value-paths.ts';
import { REDACTED } from '../../core/values/redaction-marks.ts';
import {
  displayObject,
  isKnown,
  isUnknown,
  type Json,
  type JsonObject,
  type ValueObject,
} from '../../core/values/value.ts';
import type { ReadEvidence } from './read-evidence.ts';

export interface FoundEdit extends InputEdit {
  /** The log has it as open, and the step has not edited the field since. */
  readonly isRecorded: boolean;
}

type Applied = Pick<Owned, 'lastDesired' | 'memory'>;

/** The edits that lead to `desired`. `inDoubt` are the values of an update that may have arrived, as `read` may show. */
export function editsOf(
  claim: Applied,
  desired: ValueObject,
  inDoubt?: Json,
  read?: ReadEvidence,
): readonly FoundEdit[] {
  const { lastDesired } = claim;
  const unsent = editsToSend(lastDesired, claim.memory);
  const fresh = knownEdits(lastDesired, desired);
  const isFresh = ({ keys }: InputEdit) => fresh.some((edit) => overlap(edit.keys, keys));
  const isOpen = ({ field }: InputEdit) =>
    unsent.some(({ keys }) => isRelated(fieldKeysIn(lastDesired, keys).join('.'), field));
  const sinceInForce = unsent.length === 0 ? fresh : knownEdits(valuesInForce(lastDesired, unsent), desired);
  const edits = sinceInForce.flatMap((edit) =>
    isFresh(edit) || isOpen(edit) ? { ...edit, isRecorded: !isFresh(edit) } : [],
  );
  const doubted = inDoubt === undefined ? [] : knownEdits(inDoubt, desired);
  const further = doubted.filter(({ keys }) => edits.every((edit) => !overlap(edit.keys, keys) || read?.shows(edit)));
  return [...edits, ...further.map((edit) => ({ ...edit, isRecorded: false }))];
}

/** A fact's open edits, whatever the step says by now. A former value is hidden where the `step` has a secret. */
export function editsIn(
  unsent: readonly UnsentEdit[] | undefined,
  desired: Json,
  step = desired,
): readonly InputEdit[] {
  return (unsent ?? []).map(({ keys, former }) => ({
    keys,
    field: fieldKeysIn(desired, keys).join('.'),
    before: hideLike(former, [memberAt(step, keys)]),
    after: memberAt(desired, keys) ?? null,
  }));
}

/** Whether the value at `keys`, or one around it, waits for a result. */
export function isUnknownAt(desired: ValueObject, { keys }: Pick<UnsentEdit, 'keys'>): boolean {
  const isInUnknown = keys.some((_, depth) => isUnknown(memberAt(desired, keys.slice(0, depth))));
  return isInUnknown || !isKnown(memberAt(desired, keys) ?? null);
}

/** Whether one of two places is at or inside the other. Unlike `touches`, it tells the elements of a list apart. */
export function overlap(one: Keys, other: Keys): boolean {
  return one.slice(0, other.length).every((key, depth) => key === other[depth]);
}

function knownEdits(former: Json, desired: ValueObject): readonly InputEdit[] {
  const declared = displayObject(desired);
  const before = hideLike(former, [declared]);
  const edits = [
    ...editsBetween(before, desired).map((edit) => asListEdit(edit, before, declared)),
    ...newNulls(before, declared),
  ];
  return distinctBy(edits, ({ keys }) => JSON.stringify(keys)).filter((edit) => !isUnknownAt(desired, edit));
}

/** A string or number in a list has no identity, so another one in its place is an edit of the list. */
function asListEdit(edit: InputEdit, former: Json, declared: JsonObject): InputEdit {
  const keys = edit.keys.slice(0, -1);
  const after = memberAt(declared, keys);
  if (!Array.isArray(after)) return edit;
  // Inside another list, the former list may have stood in another position.
  const before = keys.some(isPosition) ? after.with(Number(edit.keys.at(-1)), edit.before) : memberAt(former, keys);
  return { keys, field: edit.field, before: before ?? null, after };
}

/** A `null` for a field that the step has left out so far asks to clear the live value, which may be a secret. */
function newNulls(former: Json, declared: JsonObject): readonly InputEdit[] {
  const edits: InputEdit[] = [];
  eachLeaf(declared, (leaf, keys) => {
    if (leaf === null && !keys.some(isPosition) && memberAt(former, keys) === undefined)
      edits.push({ keys, field: keys.join('.'), before: REDACTED, after: null });
  });
  return edits;
}
