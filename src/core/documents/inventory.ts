import type { Diagnostic } from '../diagnostics.ts';
import { withValue } from '../paths.ts';
import type { Identified } from '../steps/resource.ts';
import type { Json, JsonObject, Value, ValueObject } from '../values/value.ts';

/** The status of a resource for which the cloud reports none. */
export const UNKNOWN_STATUS = 'UNKNOWN';

/** Names one resource of one scope of one provider. */
export interface ResourceReference {
  readonly provider_id: string;
  readonly scope_id: string;
  readonly kind: string;
  readonly id: string;
}

/** An inventory entry, with its printed keys. It has no raw cloud JSON and no secrets. */
export interface ProviderResource extends ResourceReference {
  readonly name: string;
  /** The vendor's word, or `UNKNOWN`. */
  readonly status: string;
  readonly zone_id: string | null;
  readonly labels: Readonly<Record<string, string>>;
  readonly public_addresses: readonly string[];
}

/** All resources of a scope: kinds in the provider's order, sorted by id within a kind. */
export interface Inventory {
  readonly provider: string;
  readonly scope: string;
  readonly resources: readonly ProviderResource[];
  /** The kinds that the list does not cover. */
  readonly notSearched?: readonly string[];
}

/** Complete, or an error: any list that was left out is named in `warnings`. */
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

/** Tells the resources that nobody manages from the others. */
export interface UnmanagedQuery {
  /** The provider's resources that any stack of the log owns, with their steps. */
  readonly owned: readonly (Identified & { readonly step: string | null })[];
  /** Whether `ignore` in infra.yaml covers a URN, or the name of a resource that has none. */
  isIgnored(urn: string): boolean;
}

/** The options of `infra import`. */
export interface DraftRequest {
  /** `--unmanaged`: only the resources that no stack owns. */
  readonly unmanaged?: UnmanagedQuery | undefined;
  /** Left out: the provider's usual kinds. */
  readonly kinds?: readonly string[] | undefined;
  /** The stack that will own the resources, if one was given. */
  readonly stack: string | null;
  /** `identity` from infra.yaml, or null. */
  readonly identity: Json;
  /** Patterns of members whose grants are left out; null: the provider's own list. */
  readonly leaveOut: readonly string[] | null;
  /** The steps go to a custom endpoint, where the cloud's naming rules are only warnings. */
  readonly isElsewhere: boolean;
}

/** A reference to another draft: by the name in its result, or by its step name. */
export interface DraftLink {
  /** The other draft's key. */
  readonly key: string;
  readonly by: 'result' | 'step';
}

/** A step that declares a live resource. `import` chooses the step's name. */
export interface StepDraft {
  /** Unique. Other drafts link to it. */
  readonly key: string;
  /** Candidate step names, shortest first. Longer ones resolve collisions. */
  readonly names: readonly string[];
  readonly action: string;
  /** Keys of its tool beside provider, action and input. */
  readonly tool: JsonObject;
  readonly input: JsonObject;
  /** Inputs, by dotted path, that refer to another draft. If that draft is missing, the value in `input` is used. */
  readonly within: Readonly<Record<string, DraftLink>>;
  /** Drafts of one section are written together. */
  readonly section: string;
  /** Sentences about settings that the step does not manage. */
  readonly notes: readonly string[];
}

export interface LeftOut {
  readonly why: string;
  readonly what: readonly string[];
}

/** A scope as the steps that would declare it. */
export interface DraftedScope {
  readonly provider: string;
  readonly scope: string;
  /** Null leaves the stack to whoever runs the playbook. */
  readonly stack: string | null;
  /** Keys that the steps need in `defaults`, besides stack and auth. */
  readonly defaults: JsonObject;
  /** Comment lines for the top of the playbook. */
  readonly remarks: readonly string[];
  /** How many resources lack ownership labels. The first apply adds them. */
  readonly unmarked: number;
  readonly steps: readonly StepDraft[];
  readonly leftOut: readonly LeftOut[];
}

/** Says that an inventory or an import is partial, if it is. */
export function partialListLines(notSearched: readonly string[]): readonly string[] {
  return notSearched.length === 0 ? [] : [`This covers only some kinds. Not searched: ${notSearched.join(', ')}.`];
}

export function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : a.id > b.id ? 1 : 0;
}

/** A draft's input with a value for each link. Where `valueFor` has none, the input keeps its own. */
export function linkedInput(draft: StepDraft, valueFor: (link: DraftLink) => Value | undefined): Value {
  let input: ValueObject = draft.input;
  for (const [path, link] of Object.entries(draft.within)) {
    const value = valueFor(link);
    if (value !== undefined) input = withValue(input, path.split('.'), value);
  }
  return input;
}
