import type { FieldMemory, Spelling } from '../log/facts.ts';
import type { Json } from '../values/value.ts';

export interface FieldDiff {
  readonly desired: Json;
  readonly actual: Json;
}

/** One changed value, at any depth of a resource. A side without a value is null. */
export interface Leaf extends FieldDiff {
  /** The top-level field: its key in `diff`. */
  readonly field: string;
  /** Names list elements by key or position: `template.containers[app].image`. */
  readonly path: string;
  /** Whether the cloud changes it in place. */
  readonly changeable: 'yes' | 'no' | 'unknown';
}

/** A field that was applied earlier, is no longer declared, and is still live. */
export interface DroppedField {
  readonly path: string;
  readonly actual: Json;
}

/** The result of a provider that compares last applied, declared and live values at every depth. */
export interface Comparison {
  readonly leaves: readonly Leaf[];
  readonly dropped: readonly DroppedField[];
  /** Undeclared top-level fields that the update clears. */
  readonly cleared: readonly string[];
  /** The diff of top-level fields in which a declared value yields to the live one, as under `create_only`. */
  readonly yielding: Readonly<Record<string, FieldDiff>>;
  /** For the resource's next fact. */
  readonly memory: FieldMemory;
}

/** The log's knowledge about the fields of an owned resource. */
export interface FieldHistory {
  /** Undefined for a fact of 0.2.0 or before. */
  readonly memory: FieldMemory | undefined;
  /** The step's own stack wrote the fact. Otherwise no field counts as dropped. */
  readonly isOurs: boolean;
  /** Dropped fields are to be cleared. */
  readonly prunes: boolean;
}

/** The parts of a comparison that plans and drift reports print. Other kinds, and plans of older releases, have none. */
export interface FieldDetails {
  readonly leaves?: readonly Leaf[] | undefined;
  readonly dropped?: readonly DroppedField[] | undefined;
  readonly spellings?: readonly Spelling[] | undefined;
}
