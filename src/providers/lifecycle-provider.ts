// The port through which the engine reaches a cloud. A step is observed, assessed and then written.
//
//   CloudProvider            only reads; a ReadSession observes resources and assesses writes
//   ├─ LifecycleProvider     also writes; its Recovery finds the writes whose response was lost
//   └─ InventoryProvider     also lists all resources of a scope
//
// Their arguments and results are in read-records.ts and write-records.ts. A cloud's offline half is its
// `ProviderCatalogue`, in core/steps/catalogue.ts. The `CloudDefinition` of library/wiring/cloud.ts joins the two.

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
import type { AccessFinding, AccessQuery } from '../core/steps/access-review.ts';
import type { Declaration, Observation, PresentObservation, Unreadable } from '../core/steps/action-spec.ts';
import type { PolicyQuery, PolicySurvey } from '../core/steps/authoritative-grants.ts';
import type { CatalogueQuestion, NamingStep, Unanswered, UndeclaredReference } from '../core/steps/name-checks.ts';
import type { AuthSpec, EndpointSpec, GuardSpec } from '../core/steps/step.ts';
import type { Assessment, Write } from '../core/steps/write-assessment.ts';
import type { Json, JsonObject, ValueObject } from '../core/values/value.ts';
import type { LiveImport } from './kit/terraform/document.ts';
import type { CheckWrites, ExplainRefusedReads, FindMissingApis, FindUnlinkedProjects } from './preflight.ts';
import type { OperationState, ReadResult, Resolution, Target } from './read-records.ts';
import type { Watcher } from './watcher-port.ts';
import type {
  CreatedResource,
  Lane,
  LostRequest,
  OperationFinding,
  PlacedStep,
  TracedOperation,
  WaitingStep,
  WriteHooks,
  WriteOperation,
  WriteResult,
} from './write-records.ts';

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
   * Whether the run's own identity may be this member of a grant, or belong to it. True if nothing shows whose credential
   * the run has. It may cost a read, so ask only about a grant that the plan removes.
   */
  mayBeCaller(member: string): Promise<boolean>;
  /** Only for clouds that can say whether they would take a write. */
  readonly preflight?: CheckWrites;
  /** Only for clouds that can test a permission. */
  readonly explainRefusedReads?: ExplainRefusedReads;
  /** Only for clouds whose APIs have to be enabled. */
  readonly missingApis?: FindMissingApis;
  readonly unlinkedProjects?: FindUnlinkedProjects;
  /** Only for clouds that store the nonce of a create on the resource. */
  readonly recovery?: Recovery;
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
  ): Promise<Hint | undefined>;
  read(declaration: Declaration, desired: ValueObject): Promise<ReadResult>;
  /** True only if the cloud says that the resource does not exist. It sends one read. */
  isMissing?(reference: UndeclaredReference): Promise<boolean | Unanswered>;
  /** The questions that a step's new values raise. `all` has the run's steps. Only for clouds that have catalogues. */
  catalogueQuestions?(step: NamingStep, all: readonly NamingStep[]): Promise<readonly CatalogueQuestion[]>;
  /** The policy that an authoritative step covers. A cloud without such steps returns `absent`. */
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

/** Sends a session's reads early. The session uses a response only if it comes to send the very same request. */
export interface AheadReader extends Pick<ReadSession, 'resolve'> {
  /** Sends the requests with which `observe` would find the resource. */
  read(target: Target): Promise<unknown>;
  /** Forgets the responses that the session has not used, errors too, and sends nothing more. */
  drop(): void;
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
  rollBack(
    target: Target,
    made: CreatedResource,
    timeoutMs: number | null,
    hooks?: Pick<WriteHooks, 'onRequest'>,
  ): Promise<WriteResult>;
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

/** Opens providers on demand. */
export interface ProviderPool {
  open(request: ProviderRequest): Promise<OpenedProvider>;
  close(): Promise<void>;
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
