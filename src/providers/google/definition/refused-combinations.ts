// The notation of `services/refused-combinations.ts`.

import type { NamingStep } from '../../../core/steps/name-checks.ts';
import type { Keys } from '../../../core/value-paths.ts';
import type { JsonObject } from '../../../core/values/value.ts';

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
