import type { Diagnostic } from '../diagnostics.ts';
import type { FieldMemory, Spelling } from '../log/facts.ts';
import type { Json, JsonObject } from '../values/value.ts';
import type { Danger, DangerKind, Sides } from './dangers.ts';
import type { FieldVerdict } from './drift-verdict.ts';
import type { DangerWords } from './field-dangers.ts';

export interface FieldDiff {
  readonly desired: Json;
  readonly actual: Json;
}

/** One value that differs, at any depth of a resource. `desired` or `actual` is null where that side has no value. */
export interface Leaf extends FieldDiff {
  /** The top-level field that contains the value. It is the key of that field in the change's `diff`. */
  readonly field: string;
  /** The value's full path, with list elements named by key or position: `template.containers[app].image`. */
  readonly path: string;
  /** Whether the cloud can change the value in place, without a new resource. */
  readonly changeable: 'yes' | 'no' | 'unknown';
  /**
   * The path of this value, or of the outermost block around it, if the live resource lacks it and `false` or `{}` would
   * not mean the same. A step matches the resource only if it leaves that path out.
   */
  readonly unsetPath?: string;
  /**
   * The path with each list element named as the last apply had it, if that differs from `path`. It stays the same when
   * elements shift, so two comparisons of one live resource agree on it. An element that the last apply lacked has its
   * key, or else `+` and its live position.
   */
  readonly appliedPath?: string;
  /** For a list that differs as a whole: how its paired elements differ. */
  readonly elements?: ElementChanges;
}

/** Elements have the names that they would have in `Leaf.appliedPath`. */
export interface ElementChanges {
  /** The live elements that go. */
  readonly removed: readonly string[];
  readonly added: readonly string[];
  readonly isReordered: boolean;
}

/** A field that was applied earlier and then removed from the playbook, and that still has its value in the cloud. */
export interface DroppedField {
  readonly path: string;
  readonly actual: Json;
}

/** A dropped field that an update could clear, and that stays. It is an open edit under `FieldHistory.removals`. */
export interface KeptField extends DroppedField {
  /** The keys that lead to the field in the step. */
  readonly keys: readonly string[];
  /** Why it stays, and the edits of the step that clear it or let go of it. */
  readonly way: string;
}

/** A live value that an update would leave as it is, and that the new resource of a replacement won't have. */
export interface Reset extends FieldDiff {
  readonly path: string;
  /** Why an update leaves it. `moved`: the cloud has changed a declared size, as an autoscaler does. */
  readonly cause: 'undeclared' | 'create_only' | 'moved';
  /** The log shows that somebody has set the live value outside infra. */
  readonly isOutside?: boolean;
}

/** A field that no step declares, and that differs from its resource's baseline. */
export interface UnmanagedField {
  readonly path: string;
  /** The field's value in the baseline. Null if it had no value, or if the baseline has only a fingerprint of it. */
  readonly before: Json;
  readonly actual: Json;
  readonly danger: DangerKind | null;
  readonly verdict: FieldVerdict;
  /** The field had a value in the baseline. Like `why`, this is not part of the JSON. */
  readonly wasSet: boolean;
  /** Only an empty value, such as `false` or `{}`, has come or gone. No plan warns of that. */
  readonly isOfPresence?: true;
  /** Beside Terraform: an entry that no part of its list has, although the parent's copy may have it. */
  readonly mayBeInCopy?: boolean;
  /** The danger in words. The text is not yet escaped for output. */
  readonly why: string | null;
  /** The parts of `why`. */
  readonly whyParts?: Omit<DangerWords, 'text'> | undefined;
  /**
   * Only for a machine's SSH keys, where `before` and `actual` are numbers of keys: how many of the live keys are new.
   */
  readonly newKeys?: number;
  /** Their fingerprints, sorted. */
  readonly added_keys?: readonly string[];
  /** The cloud id of another resource that has the field, such as the project's item for keys that a machine inherits. */
  readonly of?: string;
}

/** The top-level fields that differ, each with its desired and its actual value. */
export type Diff = Readonly<Record<string, FieldDiff>>;

/**
 * How a live resource differs from its step. The provider's read computes it once; the plan, its views, its digest and
 * the writer all use it. It contains no secret values.
 */
export interface Change {
  readonly kind: 'none' | 'update' | 'move';
  /** The resource's live fields, whether or not the step declares them. */
  readonly before: JsonObject;
  /** The fields as they will be after the write: `before` with the diff applied. */
  readonly after: JsonObject;
  readonly diff: Diff;
  /** The single values that differ, at any depth. Empty for a kind that compares only whole top-level fields. */
  readonly leaves: readonly Leaf[];
  readonly dropped: readonly DroppedField[];
  readonly kept?: readonly KeptField[];
  /** The top-level fields, whole, with which the update clears values that have left the step. No fact has them. */
  readonly clears?: JsonObject | undefined;
  /** The undeclared values that the cloud derived from a differing field, and that the update moves along. */
  readonly followed?: readonly Pick<Leaf, 'path' | 'desired'>[];
  /** The paths of the differing fields that no update can change, so that the resource would have to be replaced. */
  readonly fixed: readonly string[];
  /** The errors that say why no update can make this change. */
  readonly refusals: readonly Diagnostic[];
  /** A step that allows a restart can change all the `fixed` fields. The log does not say whether its step does. */
  readonly needsOnlyRestart?: true;
  readonly dangers: readonly Danger[];
  /**
   * The observation's `actual`, but with the declared value wherever the live value satisfies the step. For example, it
   * has the declared `eu` for a live `EU`, and the declared 25 GB for a disk that has grown to 100. Facts and digests
   * are compared with it. It is never shown as the live value.
   */
  readonly normalized: JsonObject;
  /** The knowledge about single fields that the resource's next fact will record. */
  readonly memory: FieldMemory;
  /**
   * For a kind that merges the members of its fields: the whole resource before and after the write of the fields in
   * `diff`. Read it through `comparableSides`.
   */
  sides?(diff: Diff): Sides;
  /** Compares the same live resource with its last `applied` values instead, by the same rules. */
  since(applied: JsonObject): Differing;
}

/** Something that has a diff: a plan's step, or an entry of a drift report. */
export interface Differing {
  readonly diff: Diff;
  readonly leaves?: readonly Leaf[] | undefined;
}

/** The log's knowledge about the fields of an owned resource. */
export interface FieldHistory {
  /** The `memory` of the resource's last fact. Undefined if that fact has none. */
  readonly memory: FieldMemory | undefined;
  /** The step's own stack wrote the last fact. If another stack did, no field counts as removed from the playbook. */
  readonly isOurs: boolean;
  /** The run is a plan or apply that enforces the step, so it removes the labels that have left the playbook. */
  readonly converges?: boolean;
  /** The run clears the fields that were removed from the playbook, as under `--prune`. */
  readonly prunes: boolean;
  /** The playbook has `dropped_fields: clear` or `prune: true`, so its next apply clears them, even if this run does not. */
  readonly isClearedByApply?: boolean;
  /**
   * Set if a removed field must get what a new resource would have, or stay an open edit. `cleared`: the run clears the
   * fields that have left the step since the last apply. `held`: it clears only what `prunes` does, because the log
   * does not tell which fields an earlier release has kept on purpose.
   */
  readonly removals?: 'cleared' | 'held' | undefined;
}

/** The details about single fields that a plan's step or a drift report's entry prints. */
export interface FieldDetails {
  readonly leaves?: readonly Leaf[] | undefined;
  readonly dropped?: readonly DroppedField[] | undefined;
  readonly spellings?: readonly Spelling[] | undefined;
  /** The paths of the derived fields that the update moves along. */
  readonly followed?: readonly string[] | undefined;
  /** The paths of the undeclared fields that `--revert` puts back. */
  readonly reverted?: readonly string[] | undefined;
  /**
   * The undeclared fields that changed since the baseline. Only in a drift report, or an adoption that accepts them.
   */
  readonly unmanaged_fields?: readonly UnmanagedField[] | undefined;
}
