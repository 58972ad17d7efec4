// `--revert` plans a step as if it also declared the baseline's value of each changed field. A provider says how its
// kinds declare such a value. The log records the step without them.

import type { FieldMemory } from '../log/facts.ts';
import type { Keys } from '../value-paths.ts';
import { isJsonObject, type Json, type JsonObject, memberOf, objectOf } from '../values/value.ts';

/** A changed undeclared field whose baseline has its whole value. */
export interface FormerValue {
  readonly path: string;
  /** The keys that lead to the field in `UndeclaredFields.live`. */
  readonly keys: Keys;
  /** Null if the field was not set. */
  readonly value: Json;
}

/** An addition to a step's declaration that puts the fields at `paths` back. */
export interface Reversal {
  readonly paths: readonly string[];
  /** The path of a field around them, if the addition is written for all of that field. */
  readonly within?: string;
  /** Sets a member of `desired`. */
  readonly sets?: { readonly keys: Keys; readonly value: Json };
  /** The paths of labels and of list elements to remove. They get the field rule `dropped`. */
  readonly removes?: readonly string[];
}

/** Changed fields that no declaration can put back. */
export interface Irreversible {
  readonly paths: readonly string[];
  /** A sentence. */
  readonly why: string;
}

/** The fields of a resource that are not put back. */
export interface OtherFields {
  /** The paths of the changed fields that the run leaves alone. */
  readonly staying: readonly string[];
  /** The paths that the baseline has. */
  readonly remembered: readonly string[];
}

export type Undo = (fields: readonly FormerValue[], others: OtherFields) => readonly (Reversal | Irreversible)[];

/** The fields that a step puts back, and the step as its playbook has it. */
export interface Revert {
  /** By path, the live value that the plan showed, and the baseline's. */
  readonly fields: Readonly<Record<string, { readonly actual: Json; readonly desired: Json }>>;
  /** The step's desired values without and with the additions, as they were known in the plan. */
  readonly declared: JsonObject;
  readonly reverting: JsonObject;
  /** The fields that have left the playbook. One that is put back stays among them. */
  readonly dropped: NonNullable<FieldMemory['dropped']>;
}

/** For a kind whose `labels` are merged. A baseline has no label's value, so only an added label gets here. */
export function labelRemoval({ path, keys, value }: FormerValue): Reversal | null {
  return keys.length === 2 && keys[0] === 'labels' && value === null ? { paths: [path], removes: [path] } : null;
}

/** The step's `values` without the members that the revert has added. */
export function withoutReverted(values: Json, { reverting, declared }: Revert): JsonObject {
  return objectOf(withoutAdditions(values, reverting, declared));
}

function withoutAdditions(values: Json, reverting: Json | undefined, declared: Json | undefined): Json {
  if (Array.isArray(values) && Array.isArray(reverting) && Array.isArray(declared)) {
    const own = reverting.length > declared.length ? values.slice(0, declared.length) : values;
    return own.map((item: Json, at: number) => withoutAdditions(item, reverting[at], declared[at]));
  }
  if (!isJsonObject(values) || !isJsonObject(reverting) || !isJsonObject(declared)) return values;
  const own = Object.entries(values).filter(([key]) => Object.hasOwn(declared, key) || !Object.hasOwn(reverting, key));
  return Object.fromEntries(
    own.map(([key, item]) => [key, withoutAdditions(item, memberOf(reverting, key), memberOf(declared, key))]),
  );
}
