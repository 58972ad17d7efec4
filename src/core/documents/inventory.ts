import type { Diagnostic } from '../diagnostics.ts';
import type { Identified } from '../steps/action-spec.ts';
import { withValue } from '../value-paths.ts';
import type { Json, JsonObject, Value, ValueObject } from '../values/value.ts';
import type { Printed } from './schemas/parts.ts';
import type { discovered } from './schemas/reports.ts';

/** The status of a resource for which the cloud reports none. */
export const UNKNOWN_STATUS = 'UNKNOWN';

/** Identifies one resource by its provider, its scope (such as a project or a Yandex folder), its kind and its id. */
export type ResourceReference = Pick<ProviderResource, 'provider_id' | 'scope_id' | 'kind' | 'id'>;

/** One resource of an inventory. It holds no raw cloud JSON and no secrets. */
export interface ProviderResource extends Printed<typeof discovered> {
  readonly name: string;
}

/** All resources of a scope, such as a project. They are grouped by kind in the provider's order, and sorted by id. */
export interface Inventory {
  readonly provider: string;
  readonly scope: string;
  readonly resources: readonly ProviderResource[];
  /** The kinds of resources that were not searched, and so are missing from `resources`. */
  readonly notSearched?: readonly string[];
}

/**
 * The result of listing resources: complete, or failed. A complete result names each list that it skipped in
 * `warnings`.
 */
export type Discovery<T> =
  | {
      readonly kind: 'complete';
      readonly found: T;
      readonly warnings?: readonly Diagnostic[];
      readonly notSearched?: readonly string[];
    }
  | { readonly kind: 'failed'; readonly why: Diagnostic };

/** The value of `--kind` that searches for every kind. */
export const ALL_KINDS = 'all';

/** The data that a provider needs to tell which live resources no stack manages. */
export interface UnmanagedQuery {
  /** This provider's resources that any stack owns, each with the address of the step that last declared it. */
  readonly owned: readonly (Identified & { readonly step: string | null })[];
  /** See `ForeignClaims`. */
  readonly names?: ReadonlySet<string>;
  /** Whether `ignore` in infra.yaml covers the resource. For a resource without a URN, pass its name. */
  isIgnored(urn: string): boolean;
}

/** The resources of one cloud that another tool owns, as Terraform's states say. They are not unmanaged. */
export interface ForeignClaims {
  readonly owned: readonly Identified[];
  /** The cloud's names or ids of further resources, whatever their kind. */
  readonly names: readonly string[];
  /** The projects or folders that hold the resources, each with the settings that open a provider on it. */
  readonly places: readonly { readonly scope: string; readonly settings: JsonObject }[];
  /** The tool's type of each resource that infra can't identify. */
  readonly unidentified: readonly string[];
  /** By address in one state: the full names of the resources that an unconverted instance names by their bare ids. */
  readonly usedNames?: ReadonlyMap<string, readonly string[]>;
}

/** The options of `infra import`. */
export interface DraftRequest {
  /** Set under `--unmanaged`, which imports only the resources that no stack owns. */
  readonly unmanaged?: UnmanagedQuery | undefined;
  /** The kinds to import. Default: the provider's usual kinds. */
  readonly kinds?: readonly string[] | undefined;
  /** For the short form: of the cloud's defaults, only those that matter for safety get a step. */
  readonly isShort?: boolean;
  /** The stack that will own the resources, if one was given. */
  readonly stack: string | null;
  /** `identity` from infra.yaml, or null. */
  readonly identity: Json;
  /** Patterns for the members whose grants are not imported. Null selects the provider's default list. */
  readonly leaveOut: readonly string[] | null;
  /** The steps will be sent to a custom endpoint, so a name that breaks the cloud's naming rules is only a warning. */
  readonly isElsewhere: boolean;
}

/**
 * A reference from one drafted step to another. It is written either as the resource name in the other step's result,
 * or as the other step's name.
 */
export interface DraftLink {
  /** The `key` of the draft that is referred to. */
  readonly key: string;
  readonly by: 'result' | 'step';
}

/** A step that `import` will write to declare a live resource. It has no name yet: `import` picks one of `names`. */
export interface StepDraft {
  /** Identifies the draft among all drafts. Other drafts refer to it by this key. */
  readonly key: string;
  /**
   * The possible names for the step, shortest first. A longer name is used if a shorter name collides with another
   * step's.
   */
  readonly names: readonly string[];
  readonly action: string;
  /** The keys of the step's `tool` other than `provider`, `action` and `input`. */
  readonly tool: JsonObject;
  readonly input: JsonObject;
  /** The live resource is in a failed state. One of the `notes` says which. */
  readonly hasFailed?: boolean;
  /**
   * The inputs that refer to another draft, by dotted path. If that draft is missing, the literal value in `input` is
   * used.
   */
  readonly within: Readonly<Record<string, DraftLink>>;
  /** The texts that the cloud gave the resource, by the field of its result. The short form has references for them. */
  readonly given?: Readonly<Record<string, string>>;
  /** The section of the playbook that the step goes into. The drafts of one section are written next to each other. */
  readonly section: string;
  /** Sentences for the user about live settings of the resource that the step does not manage. */
  readonly notes: readonly string[];
}

export interface ImportResult {
  readonly provider: string;
  readonly scope: string;
  /** The playbook, as YAML. */
  readonly text: string;
  readonly steps: number;
  readonly leftOut: readonly LeftOut[];
  /** The kinds that were not looked for. */
  readonly notSearched?: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

export interface LeftOut {
  readonly why: string;
  readonly what: readonly string[];
  /** The cloud has made these resources, so a short playbook only counts them. */
  readonly isOfCloud?: true;
  /** Those of `what` that pipeline-access.yaml ignores. JSON counts them with those of infra.yaml. */
  readonly ofPipeline?: readonly string[];
}

/** The resources of a scope, such as a project, as the draft steps that would declare them. */
export interface DraftedScope {
  readonly provider: string;
  readonly scope: string;
  /** The stack to write into the playbook. Null leaves the choice to whoever runs the playbook. */
  readonly stack: string | null;
  /** The keys that the steps need in the playbook's `defaults`, other than `stack` and `auth`. */
  readonly defaults: JsonObject;
  /** Comment lines for the top of the playbook. */
  readonly remarks: readonly string[];
  /** How many of the resources lack `infra`'s ownership labels. The playbook's first apply adds those labels. */
  readonly unmarked: number;
  readonly steps: readonly StepDraft[];
  readonly leftOut: readonly LeftOut[];
}

/** A line that lists the kinds which an inventory or an import did not search. No line if it searched all kinds. */
export function partialListLines(notSearched: readonly string[]): readonly string[] {
  return notSearched.length === 0 ? [] : [`This covers only some kinds. Not searched: ${kindsText(notSearched)}.`];
}

/** Lists kinds for people. A kind stands for the kinds inside it, as `sqladmin.instances` does for its databases. */
export function kindsText(kinds: readonly string[]): string {
  return kinds.filter((kind) => !kinds.some((outer) => kind.startsWith(`${outer}.`))).join(', ');
}

/** Among the kinds that were not searched, it stands for those that have no name here. */
export const KINDS_WITHOUT_ASSETS = 'any other kind that Cloud Asset Inventory lacks';

export function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

/**
 * The `input` of a step that `import` has drafted, with `valueFor(link)` in place of each value that refers to another
 * drafted step, such as a subnet's network. Where `valueFor` gives undefined, the literal value stays.
 */
export function linkedInput(draft: StepDraft, valueFor: (link: DraftLink) => Value | undefined): Value {
  let input: ValueObject = draft.input;
  for (const [path, link] of Object.entries(draft.within)) {
    const value = valueFor(link);
    if (value !== undefined) input = withValue(input, path.split('.'), value);
  }
  return input;
}
