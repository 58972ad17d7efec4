import type { FieldMemory, UnsentEdit } from '../log/facts.ts';
import type { Owned } from '../log/fold.ts';
import { isAtOrBelow, memberAt, withValue } from '../value-paths.ts';
import { type Json, type JsonObject, objectOf } from '../values/value.ts';
import type { DangerKind } from './dangers.ts';

/** An open edit, with what a report says of it. */
export interface OpenEdit extends UnsentEdit {
  /** `unreturned`: a changed value that no read shows. */
  readonly sort: 'changed' | 'removed' | 'removed key' | 'unreturned' | 'option' | 'removed option';
  /** The live value. Undefined if there is none, or if it may be a secret. */
  readonly live?: Json | undefined;
  /** Of the value that stays. */
  readonly danger: DangerKind | null;
  /** How to get it into the cloud, if its kind knows a better way than its `sort` has. */
  readonly remedy?: string;
  /** Only for a `KeptField`, which has its own ways to end. */
  readonly way?: string;
}

/** The fields that a fact's baseline does not watch: the declared ones, and those of its open edits. */
export function unwatchedValues({ lastDesired, memory }: Pick<Owned, 'lastDesired' | 'memory'>): Json {
  return memory?.unsent === undefined ? lastDesired : valuesInForce(lastDesired, memory.unsent);
}

/**
 * A fact's open edits without those of its kept fields. The former value of such a field is the live one, with members
 * that no step has applied, so nothing may count as edited against it.
 */
export function editsToSend(lastDesired: Json, { unsent = [], dropped = [] }: FieldMemory = {}): readonly UnsentEdit[] {
  const isKept = ({ path, keys }: UnsentEdit) =>
    memberAt(lastDesired, keys) === undefined && dropped.some((one) => !one.is_left && isAtOrBelow(one.path, path));
  return unsent.filter((edit) => !isKept(edit));
}

/** The values that the cloud still has: `desired`, with the former value in the place of each open edit. */
export function valuesInForce(desired: Json, unsent: readonly UnsentEdit[] = []): JsonObject {
  // An edit inside an element has a position in the new list, so a former list is put back last.
  const innermostFirst = unsent.toSorted((a, b) => b.keys.length - a.keys.length);
  return innermostFirst.reduce((values, { keys, former }) => withValue(values, keys, former), objectOf(desired));
}
