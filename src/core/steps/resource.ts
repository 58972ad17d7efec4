import type { Hint } from '../advice.ts';
import type { FindUndeclared } from '../changes/baseline.ts';
import type { Change } from '../changes/change.ts';
import type { InputEdit, Unsent } from '../changes/edits.ts';
import type { Omission } from '../changes/omissions.ts';
import type { Code, Diagnostic } from '../diagnostics.ts';
import type { KeyMemory } from '../log/facts.ts';
import type { Keys } from '../paths.ts';
import type { Secrets } from '../secrets/secret.ts';
import type { Json, JsonObject, ValueObject } from '../values/value.ts';
import type { CreationMark } from './creation-mark.ts';
import type { Occupant } from './occupants.ts';
import type { ResultSources } from './result-shape.ts';
import type { StepKind } from './step.ts';

/** The static description of a provider's action. */
export interface ActionSpec extends ResultSources {
  /** Full form, such as `google.cloudresourcemanager.projects.ensure`. */
  readonly name: string;
  readonly provider: string;
  readonly kind: StepKind;
  /** Service and type as facts carry them: `cloudresourcemanager`/`project`, `iam`/`binding`; reads have the type read. */
  readonly service: string;
  readonly resourceType: string;
  /** The strategy apply runs: `ensure_folder`, `ensure_iam_binding`, `destroy`, `single`, ... */
  readonly converge: string;
  /** Left out: views take the noun from the action's name. */
  readonly words?: Words;
  /** As in the traits of its resource type. */
  readonly isGrant?: boolean | undefined;
  /** Its operations can take hours. So it shares no write with other steps, and waits long under `exec` too. */
  readonly waitsLong?: boolean;
  /** Every spelling that `input` accepts. */
  readonly inputKeys: readonly string[];
  /** Its input `file` is a path from the playbook's folder. */
  readonly takesFile?: boolean | undefined;
  /** The `MODIFIER_KEYS` that an action takes although it is not generic. */
  readonly modifiers?: readonly string[] | undefined;
  /** The inputs that `expandInput` reads. */
  readonly listKeys?: readonly string[] | undefined;
  /** Set if the input is an API's own fields. The provider then checks its keys, and the step takes modifiers. */
  readonly generic?: {
    isWriteOnly(path: Keys): boolean;
    isSecret?(path: Keys): boolean;
    refusesLiteral?(path: Keys): boolean;
    /** No update changes the field. */
    isFixed?(path: Keys): boolean;
  };
  /** Unless the action is generic, any other input refuses a secret. */
  readonly secrets?: {
    /** The inputs that are always secret. */
    readonly inputs?: readonly string[];
    /** Those of them that a playbook may not spell out. */
    readonly refuseLiteral?: readonly string[];
    readonly mayBeSecret?: readonly string[];
    /** `steps.<step>.value` is the payload of the secret version `resource.name`. */
    readonly hasPayload?: boolean;
    /** The result that only the create answers, such as `resource.privateKeyData`. It makes the resource a key. */
    readonly issued?: string;
  };
  /** The results that an update leaves as they are, unless it changes one of the fields listed with them. */
  readonly stableResults?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** `path` is relative to the step's `input`. */
export interface InputProblem {
  readonly path: readonly (string | number)[];
  readonly code: Code;
  readonly detail: string;
  readonly hint?: Hint;
}

/**
 * How a field is compared and changed. `identity`: never compared. `mutable`: updated. `movable`: moved. `merged`: a
 * map, compared by its desired keys. `fixed`: can't change in place. `growOnly`: a number that can only rise.
 * `dropped`: set on `map.key`, removes that key from a merged map.
 */
export type FieldRule = 'identity' | 'mutable' | 'movable' | 'merged' | 'fixed' | 'growOnly' | 'dropped';

/** A step's input, checked and normalised by its kind. */
export interface Declaration {
  readonly address: string;
  readonly action: ActionSpec;
  /** Null for reads, and where a folder's id has to be looked up first (`urnOf`). */
  readonly urn: string | null;
  /** Managed fields, snake_case, normalised; unknown values where another step decides. */
  readonly desired: ValueObject;
  /** Inputs that are not fields of the resource: `was`, `undelete`, `labels_authoritative`. */
  readonly options: ValueObject;
  /** The values that are redacted in `desired`. A declaration from a fact has none. */
  readonly secrets?: Secrets | undefined;
  readonly fields: Readonly<Record<string, FieldRule>>;
  /** Why a field can't be changed in place. Each text continues a sentence that starts with the field's name. */
  readonly hindrances?: Readonly<Record<string, string>>;
  /** Fixed fields that the cloud can change in place, though infra can't. They never call for a replacement. */
  readonly changedByHand?: readonly string[];
  /** Dependencies that the provider inferred, in addition to the step's own. */
  readonly dependsOn: readonly string[];
  /** Further inferred dependencies. The planner leaves out one that would close a circle. */
  readonly softDependsOn?: readonly string[];
  /** The inferred dependencies that no fact shows, so that the log must record them. */
  readonly recordedOrder?: readonly string[];
  /** The dependencies without which this resource can't exist, such as its project. The others only set the order. */
  readonly needs: readonly string[];
  /** Steps to wait for, whether they succeed or fail. */
  readonly after?: readonly string[];
  /** The steps in `after` whose kind can use this resource. Only a read shows whether they do. */
  readonly mayUse?: readonly string[];
  /** Of a key that the cloud names: the last segment of its URN. See ownership/keys.ts. */
  readonly logicalId?: string | undefined;
  /** Of a key: the addresses of the version steps whose `data` has its secret. */
  readonly storedBy?: readonly string[];
  /** Of a pruned resource: the addresses of the creates that replace it. It stays if one of them fails. */
  readonly successors?: readonly string[];
  /** Of a pruned grant: the grants that this plan adds to its policy. */
  readonly alongside?: readonly ValueObject[];
  /** Of a grant that `destroy` or `--prune` removes: all the grants that they take from its policy. */
  readonly leavingWith?: readonly ValueObject[];
  /** Of a grant step with the input `authoritative`: the role that it covers, or null for every role. */
  readonly authority?: { readonly role: string | null };
  /** Of a removal by such a step: all the grants that this plan takes from its policy. */
  readonly removedWith?: readonly ValueObject[];
  /** Of such a removal: its URN under each name of its resource. */
  readonly sameAs?: readonly string[];
  /** Of a replacement's delete. The provider's read then also reports what speaks against replacing. */
  readonly replacedBy?: Replacement;
  /** Of a delete: an ephemeral stack made the resource, so its contents may be removed first. */
  readonly isDisposable?: true;
  /** Writes with the same key (`iam:organizations/1`) never run at the same time, and may share a request. */
  readonly batchKey: string | null;
}

/** The resource that takes the place of a deleted one, and the grants that the plan makes on it. */
export interface Replacement {
  readonly desired: ValueObject;
  readonly grants: readonly ValueObject[];
}

/** The result of reading one resource. */
export type Observation =
  | {
      readonly kind: 'present';
      /** The cloud's own id: `folders/123`, `projects/123456`; null where the resource has none (a binding). */
      readonly id: string | null;
      /** The live values under desired's keys, without secrets. */
      readonly actual: JsonObject;
      /** Of the resource itself; null for bindings, links and services. */
      readonly etag: string | null;
      /** Lifecycle state as the cloud says it: ACTIVE, DELETE_REQUESTED, ENABLED, bound, ... */
      readonly state: string | null;
      /** It was deleted, and keeps its name until it is purged. */
      readonly softDeleted?: boolean;
      /** ISO time after which a soft-deleted resource is gone. */
      readonly purgeTime: string | null;
      /** The cloud's JSON, which templates see as `steps.<step>.resource`. */
      readonly resource: Json;
      readonly warnings: readonly Diagnostic[];
      /** Obstacles such as folder contents, liens or a taken name. Errors among them block the step. */
      readonly blockers: readonly Diagnostic[];
      /** Read for a delete: the contents and users for which the cloud would refuse it. */
      readonly occupants?: readonly Occupant[];
      /** A kind leaves it out if the rules in `Declaration.fields` say all. Its session then compares by them. */
      readonly change?: Change;
      /** Left out by a kind whose steps declare all its settable fields. */
      readonly undeclared?: FindUndeclared | undefined;
      /** Null for an edit that has its effect. Left out: the rules in `Declaration.fields` say all. */
      readonly whyUnsent?: (edit: InputEdit) => Unsent | null;
      /** The parts that no read can compare, beyond those that `undeclared` names. */
      readonly omitted?: readonly Omission[] | undefined;
      /** The paths of the declared secrets that were compared with their live values. */
      readonly comparedSecrets?: readonly string[];
      /** The update stops the resource and starts it again. `interrupted`: an earlier run left it stopped. */
      readonly restart?: 'needed' | 'interrupted';
      /** The cloud reports that the resource does not work. `isRepairable`: an update deploys it again. */
      readonly failure?: { readonly reason: string; readonly isRepairable: boolean };
      /** Says that it is stopped or disabled, although no declared field asks for that. Only `drift` tells. */
      readonly halted?: string;
      /** Nothing on it proves that `infra` made it. Another resource may have taken that name, so compare the id. */
      readonly byName?: boolean;
      /** Of a resource that holds data, and whose id is only its name. */
      readonly creationMark?: CreationMark | undefined;
      /** Taken from a list, which may lag. A write needs a read of the resource itself. */
      readonly isListed?: boolean;
      /** The last applied value, if it still says all that the step says. It then stays the recorded value. */
      readonly asRecorded?: JsonObject;
      /** The field to change first, if the usual order would cause a collision. */
      readonly first?: string;
      /** Set if the resource can't be deleted and created again. A hint gives this advice, and offers no replacement. */
      readonly insteadOfReplacement?: string | undefined;
      /** The update makes a new key. Its intent records this. */
      readonly issuing?: KeyMemory;
    }
  /** `warnings` are about creating the resource. `isListed`: only its parent's list, which may lag, says so. */
  | {
      readonly kind: 'absent';
      readonly warnings?: readonly Diagnostic[];
      readonly uncreatable?: Diagnostic;
      readonly isListed?: boolean;
      readonly issuing?: KeyMemory;
      /** Of a grant: its member has the role already, without a condition or under a wider one. */
      readonly gainsNothing?: boolean;
    }
  /** A 403 that may also mean "does not exist". `uncreatable`: why a create would be refused anyway. */
  | { readonly kind: 'not_visible'; readonly why: Diagnostic; readonly uncreatable?: Diagnostic }
  | {
      readonly kind: 'unreadable';
      readonly why: Diagnostic;
      /** The resource is absent but its name is taken: the holder's URN, or null if it has none. */
      readonly takenBy?: string | null;
      /** Its container is stopped. If the step is as it was last applied, other steps may go on with this result. */
      readonly presumed?: Json;
    };

export type PresentObservation = Extract<Observation, { kind: 'present' }>;

/** A live resource as a provider's session answers it. */
export type ComparedResource = PresentObservation & { readonly change: Change };
export type ComparedObservation = ComparedResource | Exclude<Observation, PresentObservation>;

export type WriteChange = 'create' | 'update' | 'move' | 'undelete' | 'delete';

/** A request as the plan shows it. Unknown values appear as text. */
export interface WouldCall {
  readonly method: string;
  readonly url: string;
  readonly body: Json;
}

/** One write that a change needs: the logical form enters digests, the call is shown. */
export interface PlannedRequest {
  readonly logical: Json;
  readonly call: WouldCall | { readonly argv: readonly string[] };
}

/** A request whose intent is in the log without an outcome. */
export interface Interrupted {
  readonly change: WriteChange;
  readonly nonce: string;
  /** The id of the resource to change or delete, if known. */
  readonly resourceId: string | null;
  /** The cloud's own operation, where an answer named one. */
  readonly operation: string | null;
}

export interface ChangeContext {
  readonly declaration: Declaration;
  /** The declaration's `desired`, with the results known so far filled in. */
  readonly desired: ValueObject;
  readonly change: WriteChange;
  /** Null when nothing was read or nothing is there. */
  readonly observation: ComparedResource | null;
  /** `--allow-used-services`: a service is disabled without asking whether it was used lately. */
  readonly allowUsedServices?: boolean;
}

/** An input with lists or maps, split into one step for each element. `keys` become the brackets of the address. */
export interface ExpandedInput {
  readonly parts: readonly { readonly keys: readonly string[]; readonly input: ValueObject }[];
  /** The key that each split input was written under: `{ service_name: 'services' }`. */
  readonly writtenAs: Readonly<Record<string, string>>;
}

export type Expansion = ExpandedInput | { readonly problem: InputProblem };

export interface LinkResult {
  readonly declarations: ReadonlyMap<string, Declaration>;
  readonly diagnostics: readonly Diagnostic[];
}

/** A bad format is an error for the real cloud and its emulator, and a warning for an endpoint or a dry run. */
export type FormatStrictness = 'error' | 'warning';

/** The rules of `destroy` and `--prune` for a resource type. */
export interface ResourceTraits {
  /** Counts as protected as long as no fact says otherwise. */
  readonly protectedByDefault: boolean;
  /** A data store. While it is kept from deletion, so are its contents. */
  readonly holdsData?: boolean;
  /** A plan ranks its deletion as a loss of data. Unlike `holdsData`, this protects nothing. */
  readonly losesData?: boolean;
  /** The cloud has a deletion protection of its own for it. */
  readonly canBeGuarded?: boolean;
  /** The cloud refuses its delete while it is used, and no read lists its users. */
  readonly hasUnlistedUsers?: boolean;
  /** The cloud refuses its delete while it is used, and a plan lists its users. */
  readonly hasListedUsers?: boolean;
  /** The cloud deletes it with its container, even while it refuses its own delete as in use. */
  readonly yieldsToContainer?: boolean;
  /** Deleting it also deletes its contents. */
  readonly takesContents: boolean;
  /** Resources that need it are its contents, and share its protection. */
  readonly isContainer: boolean;
  /** It is deleted with its container. */
  readonly endsWithContainer: boolean;
  /** It gives someone access. The provider reads the policy as part of every write. */
  readonly isGrant?: boolean;
  /** A project has it once, and all that runs there needs it, such as an enabled API. */
  readonly isProjectWide?: boolean;
  /** Its URN is a digest of its first fields, but only these tell it from its siblings. */
  readonly uniqueBy?: readonly string[] | undefined;
}

/** The protection that follows from one resource's fields, beyond the traits of its kind. */
export interface DataState {
  /** The field that has the cloud's deletion protection on. */
  readonly deletionGuard: string | null;
  readonly holdsData: boolean;
  /** Its deletion loses no data, although its kind holds data: a view among tables. */
  readonly storesNothing?: true;
  /** The cloud ids of other resources that are deleted with it, although it is not their container. */
  readonly takesAlong: readonly string[];
}

/** A part of a URN that has two spellings, such as a project's id and its number. */
export interface NamedWithin {
  /** The text of the URN before and after that part. */
  readonly before: string;
  readonly after: string;
  readonly isNumber: boolean;
  /** The resource to read in order to learn both spellings. */
  readonly declaration: Declaration;
}

/** The parts of a fact or declaration that locate a resource. */
export interface Placed {
  readonly resourceType: string;
  readonly urn: string;
  readonly lastDesired: Json;
}

export type Identified = Placed & { readonly resourceId: string | null };

export type RemovalStep = { readonly action: string; readonly input: JsonObject; readonly tool?: JsonObject };

/** Another tool's fact, translated to our URN and keys. `dropped` lists the keys without a translation. */
export interface MappedForeign {
  readonly urn: string;
  readonly desired: Json;
  readonly dropped?: readonly string[];
}

/** `words` come before the field's value. Without `isAlwaysTold`, they only stand in for a missing name. */
export interface PlaceKey {
  readonly key: string;
  readonly words: string;
  readonly isAlwaysTold?: boolean;
}

/** A plan's words for a kind. */
export interface Words {
  readonly noun: string;
  /** The noun with its product: `Cloud SQL instance`. Left out: the noun says enough. */
  readonly title?: string | undefined;
  /** The fields that may have the resource's name for people, the best first. */
  readonly nameKeys?: readonly string[];
  /** The fields that may say where it lies, the best first. */
  readonly placeKeys?: readonly PlaceKey[];
  /** A warning about its deletion names no data. */
  readonly hasNoData?: boolean;
  /** Follows the noun; `{field}` stands for a desired value. Default: the resource's id and name. */
  readonly subject?: string;
  /** Fields that no input sets. With these values they only say that no run was interrupted, so a plan omits them. */
  readonly atRest?: JsonObject;
  /** Replace "create" and "delete". */
  readonly verbs?: readonly ['add' | 'enable' | 'link', 'remove' | 'disable'];
}
