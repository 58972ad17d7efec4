// The combinations of values that Google refuses, and that people have reported most. The rest is a long tail: a limit
// of one field belongs in its profile.

import type { NamingStep } from '../../../core/steps/name-checks.ts';
import type { Keys } from '../../../core/value-paths.ts';
import { isKnown, type JsonObject, textAt } from '../../../core/values/value.ts';
import { mayBeSame } from '../tables/names.ts';

export interface Clash {
  /** The input that the warning points at. */
  readonly path: Keys;
  readonly detail: string;
  readonly hint: string;
  /** The clash is one only if a read does not find this resource. */
  readonly unlessFound?: { readonly kind: string; readonly name: string };
}

/** The other steps of the run. */
export interface Neighbours {
  ofKind(kind: string): readonly NamingStep[];
  /** The steps whose resource the step's reference at `path` names. */
  namedAt(path: Keys): readonly NamingStep[];
}

/** `fields` are the resource's, with a placeholder for each unknown value. */
export type Combination = (fields: JsonObject, neighbours: Neighbours) => readonly Clash[];

/** By kind. `services/<service>/refused-combinations.ts` exports these. Only a plan with a write loads it. */
export type Combinations = Readonly<Record<string, readonly Combination[]>>;

export const keysOf = (...parts: readonly (string | number)[]): Keys => parts.join('.').split('.').filter(Boolean);
export const nameOf = ({ desired }: NamingStep) => textAt(desired, 'name');

/** A step that the run has left out, and so has not read, may have more than it declares. */
export const isSeen = ({ live, write }: NamingStep) => live !== null || write !== null;

/** Whether a step's input `key` may name the resource of `other`. */
export const mayName = ({ desired }: NamingStep, key: string, other: NamingStep) =>
  !isKnown(desired[key] ?? null) || nameOf(other) === '' || mayBeSame(textAt(desired, key), nameOf(other));
