// The records that `drift --from-terraform` keeps of a state. They are compared with the cloud as a log's facts are.
import type { FoundFields, Setting } from '../changes/baseline.ts';
import type { Json, JsonObject } from '../values/value.ts';

/** A state's word on a live field that the conversion does not declare. */
export type Stored =
  /** The state has this mark for it; null if the field is empty there. */
  | { readonly mark: Json }
  /** The live value is the cloud's default, or one that the cloud or Terraform adds. */
  | 'usual'
  /** The state does not say. The value is compared only if it is dangerous. */
  | 'unknown'
  /** An attribute that was not converted has the live value, or the value is a digest or key that no state has. */
  | 'unsure';

/** A state's knowledge of one resource, beside the values that its step declares. */
export interface StoredFields {
  /** The paths, without list positions, at which the step has sensitive values. No report may show them. */
  readonly sensitive: readonly string[];
  /** The paths of the state's values that no read returns. */
  readonly unreturned: readonly string[];
  /** Whether the element may be a copy of a resource that Terraform has destroyed since its last refresh. */
  mayBeStaleCopy(path: string): boolean;
  stateOf(setting: Setting, now: FoundFields): Stored;
  /** Whether this value of the state means the same as no live value. */
  mayBeLeftOut(path: string, value: Json): boolean;
  /** The pipeline whose new deploy explains all these differing paths of the `live` resource, or null. */
  deployerOf(paths: readonly string[], live: Json): string | null;
}

/** A part of the resource with this name that another resource decides, as an autoscaler does a group's size. */
export interface Governed {
  readonly name: string;
  readonly path: string;
}

/** A list that resources of their own may write, so that its parent's state has only a copy of it. */
export interface ParentList {
  readonly path: string;
  /** Tells the elements apart. `parent` is the name of their resource. */
  keyOf(element: Json, parent: string): string;
  /** The keys of parts that decide many elements, such as all members of this element's role. */
  groupsOf?(element: Json, parent: string): readonly string[];
  /** Whether the element is the parent's own intent, as a boot disk is. */
  isOwn?(element: Json): boolean;
  /** Whether the cloud adds the element by itself. `copy` has the stored elements that no part has. */
  isDefault?(element: Json, copy: readonly Json[]): boolean;
  /** How the element lets everybody in, where the kind's dangers don't say so. */
  opens?(element: Json): string | null;
  /** For elements that can change under one key: whether the live one still has the stored values. */
  isUnchanged?(live: Json, stored: Json): boolean;
}

/** A resource that writes elements of a `ParentList`. The parent may be in another state. */
export interface ListPart {
  readonly address: string;
  readonly type: string;
  readonly parent: string;
  readonly path: string;
  readonly keys: readonly string[];
  /** The elements to compare with the parent. None if the part is compared by itself, or not at all. */
  readonly elements: readonly Json[];
}

/** One resource of a state. It keeps the whole state in memory. */
export interface RecordedResource {
  readonly type: string;
  /** A step that only finds the resource, with the sensitive texts in it. Null if the state does not identify it. */
  identify(): (LiteralStep & Pick<StateRecords, 'secrets'>) | null;
}

export interface LiteralStep {
  readonly address: string;
  readonly action: string;
  readonly input: JsonObject;
  readonly modifiers: JsonObject;
  /** The required inputs that only `stored` compares. The claim has null for them. */
  readonly inBaseline?: readonly string[];
  /** The cloud id, for a resource whose input does not have it. */
  readonly resourceId: string | null;
}

/** A step of the import's conversion. */
export interface RecordedStep extends LiteralStep, RecordedResource {
  /** False for a tainted or deposed instance. */
  readonly isCompared: boolean;
  /** Terraform's attributes that have a value, and that the conversion could not carry. */
  readonly unconverted: readonly string[];
  readonly stored: StoredFields;
  readonly lists: readonly ParentList[];
}

export interface StateRecords {
  readonly steps: readonly RecordedStep[];
  readonly governed: readonly Governed[];
  readonly parts: readonly ListPart[];
  /** The resources that have no step. */
  readonly unconverted: readonly RecordedResource[];
  readonly foreign: readonly string[];
  /** The addresses of the tainted and deposed instances. */
  readonly leaving: readonly string[];
  /** The texts that no report may show. */
  readonly secrets: readonly string[];
}
