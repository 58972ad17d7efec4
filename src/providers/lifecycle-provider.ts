import type { FindUndeclared } from '../core/changes/baseline.ts';
import type { FieldHistory } from '../core/changes/change.ts';
import type { Hint } from '../core/command-hints.ts';
import type { Diagnostic } from '../core/diagnostics.ts';
import type {
  Discovery,
  DraftedScope,
  DraftRequest,
  ProviderResource,
  ResourceReference,
} from '../core/documents/inventory.ts';
import type { Translator } from '../core/documents/terraform-import.ts';
import type { FieldMemory, ProviderFact } from '../core/log/facts.ts';
import type { OwnershipModel } from '../core/log/fold.ts';
import type { Secret } from '../core/secrets/secret.ts';
import type { AccessFinding, AccessQuery } from '../core/steps/access-review.ts';
import type {
  ChangeContext,
  Declaration,
  Identified,
  Observation,
  PresentObservation,
  Unreadable,
  WriteChange,
} from '../core/steps/action-spec.ts';
import type { PolicyQuery, PolicySurvey } from '../core/steps/authoritative-grants.ts';
import type { CreationMark } from '../core/steps/creation-mark.ts';
import type { CatalogueQuestion, NamingStep, UndeclaredReference } from '../core/steps/name-checks.ts';
import type { Readiness } from '../core/steps/readiness.ts';
import type { AuthSpec, EndpointSpec, GuardSpec, PollSpec } from '../core/steps/step.ts';
import type { Assessment, Write } from '../core/steps/write-assessment.ts';
import type { Json, JsonObject, ValueObject } from '../core/values/value.ts';
import type { LiveImport } from './kit/terraform/document.ts';
import type { CheckWrites, FindMissingApis } from './preflight.ts';
import type { Watcher } from './watcher-port.ts';

/** The identity that a provider acts as. Holds no secrets. */
export interface ProviderIdentity {
  readonly providerId: string;
  readonly scopeId: string;
  readonly authenticationSource: string;
}

export type Capability = 'inventory' | 'resource_lookup' | 'create_resource' | 'update_resource' | 'delete_resource';

export interface ProviderStatus {
  readonly identity: ProviderIdentity;
  readonly available: boolean;
  /** Null when it was not tried. */
  readonly authenticated: boolean | null;
  readonly errorCode: string | null;
  /** Advice on the error. */
  readonly hint?: Hint | null;
  /** The cloud took the credential, and refused the call all the same. An error if no other call can succeed either. */
  readonly refusal?: Diagnostic;
}

/** A declaration with the desired values that are known so far. */
export interface Target {
  readonly declaration: Declaration;
  readonly desired: ValueObject;
  /** The id in the log, which finds the resource even after a rename. */
  readonly resourceId: string | null;
  /** Addresses of dependencies that are yet to be created, and so have no contents. */
  readonly pending: ReadonlySet<string>;
  /**
   * What follows from the read:
   * - `enforce`: an apply would create the resource if it is absent, and nothing else follows from its absence.
   * - `adopt`: the step accepts the live resource as it is, and writes nothing.
   * - `delete`: the resource is to be deleted.
   * - `compare`: any other read, as for a report or just before a write.
   */
  readonly purpose: 'enforce' | 'adopt' | 'delete' | 'compare';
  /** Read the resource itself: no other step would share a list, or a write is about to rely on the response. */
  readonly readsAlone?: boolean | undefined;
  /**
   * All the declarations that the session will read, in one shared array. With many in one parent, a list is cheaper
   * than single reads.
   */
  readonly peers?: readonly Declaration[] | undefined;
  /** The last desired state, if the log owns the resource. */
  readonly recorded?: Json | undefined;
  readonly history?: FieldHistory | undefined;
  /** Drift, an adoption or a first baseline needs the undeclared fields, even where they take a read of their own. */
  readonly checksUndeclared?: boolean | undefined;
  /** An open intent was to stop the resource and start it again. */
  readonly wasRestarting?: boolean | undefined;
  /** The operation of a create that an earlier run left pending. Until it is done, the resource counts as absent. */
  readonly pendingCreate?: string | null | undefined;
  /** The state of the operation that an open intent has logged, if the provider can ask for it. */
  readonly operationState?: OperationState | null | undefined;
  /** The fact that an earlier run's create or update intended, if the log has no outcome for it. */
  readonly interrupted?: ProviderFact | undefined;
  /**
   * The desired values of the grants and list elements that a stack owns or the playbook declares. `former` asks for
   * those that the log records as deleted or given up.
   */
  readonly entries?: ((sort?: 'former') => readonly ValueObject[]) | undefined;
  /** The live entries of the resource's access list that other steps declare. An update keeps them. */
  readonly sparedEntries?: { readonly list: string; readonly entries: readonly Json[] } | undefined;
  /** The id that the resource had when the log recorded its deletion. */
  readonly deletedId?: string | undefined;
  /** The URNs that the log has for a cloud id. */
  readonly urnsOf?: ((id: string) => readonly string[]) | undefined;
  /** The kind of the step that this run has for the owned resource of a cloud id. A prune counts. */
  readonly stepFor?: ((id: string) => Declaration['action']['kind'] | undefined) | undefined;
  /** The URNs of the resources of the step's stack. They tell where the users of its resource may lie. */
  readonly stackUrns?: (() => readonly string[]) | undefined;
  /** The ownership model of all stacks. Only a plan passes it. */
  readonly logged?: OwnershipModel | undefined;
  /** This run makes a key whose secret the step stores. So the step writes, whatever is live. */
  readonly storesNewKey?: boolean | undefined;
  /**
   * How to judge a declared empty value that the resource lacks, and that the log says nothing about. It is `unsent` if
   * the resource was there before its step, and was sent if a step has `created` it. `exec` leaves them `untracked`.
   */
  readonly emptyValues?: 'unsent' | 'created' | 'untracked' | undefined;
  /** The ensure steps that this one depends on, as they were planned. */
  readonly dependencies?: (() => readonly Dependency[]) | undefined;
}

export interface Dependency {
  readonly address: string;
  readonly desired: ValueObject;
  /** Its last desired state, or null. */
  readonly recorded: Json;
  /** Its live resource before the run, or null. */
  readonly resource: Json;
  /** The keys of `desired` that the run sends. */
  readonly writes: readonly string[];
}

export type Resolution =
  | { readonly kind: 'resolved'; readonly desired: ValueObject }
  | { readonly kind: 'failed'; readonly why: Diagnostic };

export type ReadResult =
  | { readonly kind: 'done'; readonly resource: Json }
  | { readonly kind: 'failed'; readonly why: Diagnostic };

/** Sends a session's reads early. The session uses a response only if it comes to send the very same request. */
export interface AheadReader extends Pick<ReadSession, 'resolve'> {
  /** Sends the requests with which `observe` would find the resource. */
  read(target: Target): Promise<unknown>;
  /** Forgets the responses that the session has not used, errors too, and sends nothing more. */
  drop(): void;
}

/** The reads of one phase, such as a plan. Steps share them, so each is sent once. */
export interface ReadSession {
  readonly ahead?: AheadReader;
  /** The id for one of a declaration's `lookups`. Null if there is none; `resolve` then says why. */
  lookUp?(declaration: Declaration, name: string): Promise<string | null>;
  /** Replaces the names that were not looked up before the plan, such as a path in another step's result, by ids. */
  resolve(target: Target): Promise<Resolution>;
  /** Says what exists. */
  observe(target: Target): Promise<Observation>;
  /** Says what a write would meet. It shares the reads of an `observe` that got the same `target`. */
  assess(write: Write, target: Target): Promise<Assessment | Unreadable>;
  /** The advice to give in place of `--replace`, if the kind or the `live` resource rules that out. It reads nothing. */
  insteadOfReplacement(
    declaration: Declaration,
    desired: ValueObject,
    live: PresentObservation,
  ): Promise<string | undefined>;
  read(declaration: Declaration, desired: ValueObject): Promise<ReadResult>;
  /** True only if the cloud says that the resource does not exist, and `unknown` if the one read fails. */
  isMissing?(reference: UndeclaredReference): Promise<boolean | 'unknown'>;
  /** The questions that a step's new values raise. `all` has the run's steps. Only for clouds that have catalogues. */
  catalogueQuestions?(step: NamingStep, all: readonly NamingStep[]): Promise<readonly CatalogueQuestion[]>;
  /** The policy that an authoritative step covers. Absent in a cloud whose grants don't take that input. */
  surveyPolicy(target: Target, query: PolicyQuery): Promise<PolicySurvey>;
  /** Judges the policies as they would be after all of a plan's writes. Its findings are lockouts. */
  reviewAccess(query: AccessQuery): Promise<readonly AccessFinding[]>;
  /**
   * The live checks of the playbook's `guard`: the organisation's name, the billing account's parent, and the ancestry
   * of the given parents. A failed read gives a warning, which blocks a write but no plan.
   */
  checkGuard(guard: GuardSpec, parents: readonly string[]): Promise<readonly Diagnostic[]>;
  /** The cloud ids of a guard's place and of all that it lies in, as far as they can be read. Only a move needs them. */
  ancestryOf(place: string, guard: GuardSpec): Promise<readonly string[]>;
}

/** A provider that can only read. Drift, inventory, import and adopt get this one. */
export interface CloudProvider {
  readonly identity: ProviderIdentity;
  readonly capabilities: readonly Capability[];
  checkAvailability(): Promise<ProviderStatus>;
  checkAuthentication(): Promise<ProviderStatus>;
  openSession(): ReadSession;
  /** The names of the folders and projects that its sessions have read so far, by id. */
  readonly seenPlaces?: ReadonlyMap<string, string>;
  /** Only for clouds that keep a history and can be searched. */
  readonly watcher?: Watcher;
  close(): Promise<void>;
}

/** Lists the resources of one scope (`identity.scopeId`). Each result is complete or an error. */
export interface InventoryProvider extends CloudProvider {
  /** In the order of an inventory. */
  readonly kinds: readonly string[];
  listResources(kind: string): Promise<Discovery<readonly ProviderResource[]>>;
  /** Refuses a reference to another provider or scope before anything is looked up. */
  getResource(reference: ResourceReference): Promise<Discovery<ProviderResource>>;
  discoverInventory(kinds?: readonly string[]): Promise<Discovery<readonly ProviderResource[]>>;
  /** The scope as steps that would declare it. */
  draftSteps(request: DraftRequest): Promise<Discovery<DraftedScope>>;
  /** The provider's resources in a Terraform state, with their live values. */
  translateLive(request: LiveImport): Promise<Discovery<Translator>>;
}

/** A write of the last minutes, which may not have reached every part of the cloud yet. */
export interface RecentChange extends Identified {
  readonly isDeletion: boolean;
  readonly ageMs: number;
}

/** A step under `apply`, which may wait for recent changes to take effect. */
export interface WaitingStep extends Pick<ChangeContext, 'declaration' | 'desired'> {
  readonly timeoutMs: number | null;
  /** Set under `exec`, whose caller has retries of its own. */
  readonly reportsAtOnce?: boolean;
  /** This run also deletes its container, which takes it along. So its delete need not wait for its users. */
  readonly goesWithContainer?: boolean;
  /** The changes of this run and of the step's stack, newest first. */
  recentChanges?(): readonly RecentChange[];
}

/** One write of a batch. All operations of a batch share the declaration's batch key. */
export interface WriteOperation extends ChangeContext, WaitingStep {
  /** The assessment that the write has passed. */
  readonly assessment: Assessment;
  /** 32 hex digits, in the log before the request leaves. */
  readonly nonce: string;
  readonly poll: PollSpec;
  /** An earlier attempt is still open, so "already exists" means that it succeeded. */
  readonly repeat: boolean;
  /** The time of that attempt's intent, in milliseconds. Unset if it is unknown, or the cloud accepted the attempt. */
  readonly unansweredAt?: number | undefined;
  /** A long-running operation that an earlier run left pending. */
  readonly pendingOperation: string | null;
  /** This run changed a dependency, so the plan's read may be out of date. */
  readonly freshDependencies: boolean;
  /** Only a list has shown that the resource of this create is absent, and a list may lag. */
  readonly isAbsentByList?: boolean;
  /** The write is one of many creates, and no step waits for it. Its response may then replace the read after it. */
  readonly isBulkCreate?: boolean;
  /** As in `Target`, for a writer that reads again. */
  readonly deletedId?: string | undefined;
  readonly allowSelfLockout: boolean;
  /** For a step that stores the secret of a new key. */
  readonly issued?: IssuedKey | undefined;
  /** The write that completes a new key: it waits until the key `id` can be read, and deletes the keys `deletes`. */
  readonly afterIssue?: { readonly id: string; readonly deletes: readonly string[] };
  /** For a rotation: leave the older keys to a later write with `afterIssue`, and list them in the result's `memory`. */
  readonly keepsOldKeys?: boolean;
  /** For a write that deletes an old key: the age of its successor, which may need time before it works. */
  readonly newKeyAgeMs?: number | undefined;
}

/** A new key, with the only copy of its secret. */
export interface IssuedKey {
  readonly id: string;
  readonly secret: Secret;
}

/** The facts about the resource that a create has left. */
export interface Creation {
  readonly creationMark?: CreationMark | undefined;
  /** No response proves that the create made the resource: the response was lost, or an older resource was restored. */
  readonly isUnproven?: boolean | undefined;
}

/** The progress of a write that stopped between its requests. */
export interface PartialWrite extends Creation {
  /** The lasting effects of the requests that succeeded, such as a scheduled destruction. */
  readonly warnings?: readonly Diagnostic[];
  /** Says which requests succeeded. */
  readonly partly?: Diagnostic;
  /** The managed fields after those requests. */
  readonly reached?: JsonObject;
  /** The cloud's id of the resource that has those fields. */
  readonly id?: string | null;
  readonly memory?: FieldMemory | undefined;
  readonly undeclared?: FindUndeclared | undefined;
}

export type WriteResult =
  | ({
      readonly kind: 'done';
      readonly id: string | null;
      readonly resource: Json;
      readonly warnings: readonly Diagnostic[];
      /** Replaces the memory that the plan made for the fact. */
      readonly memory?: FieldMemory | undefined;
      /** The resource after the write, for the fact's baseline. */
      readonly undeclared?: FindUndeclared | undefined;
      /** Left out if the write made no key, or the response lacks the secret. */
      readonly issued?: IssuedKey;
      /** The resource's readiness after the write. Unset if it is ready. */
      readonly readiness?: Readiness | undefined;
    } & Creation)
  /** Already as desired: nothing was sent. */
  | {
      readonly kind: 'noop';
      /**
       * The cloud created the resource together with its container, so it counts as created by the step and not as
       * found.
       */
      readonly cameWithContainer?: true;
      readonly warnings?: readonly Diagnostic[];
      readonly readiness?: Readiness | undefined;
      readonly creationMark?: CreationMark | undefined;
      readonly id: string | null;
      readonly resource: Json;
      readonly undeclared?: FindUndeclared | undefined;
    }
  | ({ readonly kind: 'failed'; readonly why: Diagnostic } & PartialWrite)
  | ({ readonly kind: 'uncertain'; readonly why: Diagnostic } & PartialWrite)
  | ({ readonly kind: 'pending'; readonly operation: string; readonly why: Diagnostic } & PartialWrite)
  /** The resource changed since the plan; nothing was sent. */
  | { readonly kind: 'stale'; readonly why: Diagnostic };

export interface WriteHooks {
  readonly signal: AbortSignal;
  /** The run was interrupted, or `signal` has aborted: a write that the cloud has refused is not sent again. */
  readonly stop?: AbortSignal;
  /** Runs a pause and frees this step's parallelism slot meanwhile. */
  idle?(pause: () => Promise<void>): Promise<void>;
  /** Logs the write's intent, if it is not logged yet. Throws DiagnosticError, and then nothing may be sent. */
  beforeSend?(): Promise<void>;
  /** A long-running operation was issued or is still being polled. */
  onOperation(address: string, operation: string, attempt: number): void;
  /** Puts an operation into the log before it is awaited, so that a killed run can resume it. Never rejects. */
  logOperation?(address: string, operation: string): Promise<void>;
  /** Tells the user why a step takes long. */
  onProgress?(address: string, message: string): void;
}

export type PlacedStep = Pick<Target, 'declaration' | 'desired' | 'recorded'>;

/** Writes that share a concurrency limit, such as the writes to one API in one project. */
export interface Lane {
  /** Lanes with the same name are the same lane, whichever provider gave them. */
  readonly name: string;
  /** How many writes may send requests at once: at least one. It may change during a run. */
  width(): number;
}

/** A provider that can write. A request without a response is uncertain, not failed. */
export interface LifecycleProvider extends CloudProvider {
  /** Returns results in the order of the operations. A cloud failure is a result, not an exception. */
  write(operations: readonly WriteOperation[], hooks: WriteHooks): Promise<readonly WriteResult[]>;
  /** The lanes in which a step's write needs a slot. Without this method, all of the provider's writes share one lane. */
  lanesOf?(step: PlacedStep): readonly Lane[];
  /**
   * Narrows the lock of a step's `batchKey`: writes may overlap if they have no part in common. Null: the whole lock.
   * `live` is the resource as it was read, or null.
   */
  lockedParts?(step: PlacedStep, live: Json): readonly string[] | null;
  /**
   * The provider awaits `beforeSend` before each request, so a run that is killed during the preceding reads leaves no
   * open intent.
   */
  readonly callsBeforeSend?: true;
  /** A session for one step, whose reads wait out the refusals that recent changes explain. */
  openRetryingSession?(step: WaitingStep, hooks: WriteHooks): ReadSession;
  /** Why a write's secrets can't be read, or null. A replacement asks before it deletes. */
  checkSecrets(operation: WriteOperation, hooks: WriteHooks): Promise<Diagnostic | null>;
  /**
   * Whether the run's own identity is this member of a grant, or belongs to it. `unlikely` is for a person, if nothing
   * shows whose credential the run has.
   */
  isCaller(member: string): 'maybe' | 'unlikely' | 'no';
  /** Only for clouds that can say whether they would take a write. */
  readonly preflight?: CheckWrites;
  /** Only for clouds whose APIs have to be enabled. */
  readonly missingApis?: FindMissingApis;
  /** Only for clouds that store the nonce of a create on the resource. */
  readonly recovery?: Recovery;
}

/** The result of searching for a nonce. `not_found` does not prove that the create failed. */
export type OperationFinding =
  | {
      readonly kind: 'found';
      readonly id: string;
      readonly resource: Json;
      readonly creationMark?: CreationMark | undefined;
      /** The fields that a later request of the create was to set, and that the resource lacks. */
      readonly unappliedFields?: readonly string[];
      /**
       * The resource can't carry a nonce, so somebody else may have created it, with other values in the fields that no
       * read shows.
       */
      readonly unproven?: { readonly unreadFields: readonly string[] };
    }
  /** `isRepeatable`: a second create does no harm, even if the first one still arrives. */
  | { readonly kind: 'not_found'; readonly isRepeatable?: boolean }
  | { readonly kind: 'unreadable'; readonly why: Diagnostic }
  /** Several resources carry the nonce, or one of another owner does. */
  | { readonly kind: 'conflict'; readonly why: Diagnostic };

export type OperationState = 'running' | 'succeeded' | 'failed';

/** A request whose response, and so the name of its operation, never reached the log. */
export interface LostRequest {
  readonly change: WriteChange;
  readonly fact: ProviderFact;
  /** The time of its intent, in milliseconds. */
  readonly sentAt: number;
  /** The log has a successful operation of this write, so only a further command can be lost. */
  readonly isFollowUp: boolean;
}

/** The operation that a request started. One that the cloud never accepted has no name, and counts as failed. */
export interface TracedOperation {
  readonly name: string | null;
  readonly state: OperationState;
}

/** A created resource, and the nonce that it must carry. */
export interface CreatedResource {
  readonly id: string;
  readonly nonce: string;
}

/** Finds a create whose response was lost, and undoes one whose run failed. */
export interface Recovery {
  findOperation(target: Target, nonce: string): Promise<OperationFinding>;
  /** The state of a logged long-running operation; null if the cloud does not say. */
  stateOf?(operation: string): Promise<OperationState | null>;
  /** Null if the cloud's lists of operations don't tell. */
  findLostOperation?(request: LostRequest): Promise<TracedOperation | null>;
  /**
   * For a request whose operation `findLostOperation` did not find: why the read `seen` does not show how it ended. Null
   * if the read decides.
   */
  whyUndecided?(request: LostRequest, seen: PresentObservation, declaration: Declaration): Diagnostic | null;
  /** Deletes the resource if it carries the nonce and nothing uses it; `noop` if it is gone. Call it newest first. */
  rollBack(target: Target, made: CreatedResource, timeoutMs: number | null): Promise<WriteResult>;
}

/** A run opens one provider for each distinct request. */
export interface ProviderRequest {
  readonly provider: string;
  readonly auth: AuthSpec | null;
  readonly endpoint: EndpointSpec | null;
  /** A step's own `settings`, if it has any. */
  readonly settings?: JsonObject | null;
}

export type OpenedProvider =
  | { readonly kind: 'open'; readonly provider: LifecycleProvider }
  /** `isStated`: the caller gave a wrong credential or setting, as opposed to none. */
  | { readonly kind: 'unusable'; readonly why: Diagnostic; readonly isStated?: boolean };

/** Opens providers on demand. */
export interface ProviderPool {
  open(request: ProviderRequest): Promise<OpenedProvider>;
  close(): Promise<void>;
}
