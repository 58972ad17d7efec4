import type { Diff, UnmanagedField } from '../core/changes/change.ts';
import { type Diagnostic, DiagnosticError } from '../core/diagnostics.ts';
import { CHANGE_TRAITS, type ChangeKind, type Outcome, type RecordKind } from '../core/documents/plan.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { type Owned, stackName } from '../core/log/fold.ts';
import { hideLike } from '../core/secrets/secret-places.ts';
import { keysUsedBy } from '../core/secrets/secret-sources.ts';
import type { Hold } from '../core/steps/hold.ts';
import type { ComparedObservation, ComparedResource, PlannedRequest, WriteChange } from '../core/steps/resource.ts';
import type { StepKind } from '../core/steps/step.ts';
import { display, isKnown, type Json, type JsonObject, type ValueObject } from '../core/values/value.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import type { Ownership } from '../ownership/identity.ts';
import type { IssuedKey, LifecycleProvider, Target } from '../providers/lifecycle-provider.ts';
import type { PreparedStep } from './prepare/link.ts';
import { inputDiagnostic, NO_RESULT, type Results, resolveReferences, type StepResult } from './prepare/references.ts';

/** The verdict of a read on an open intent: a request that an earlier run sent without recording how it ended. */
export interface Settlement {
  readonly open: OpenIntent;
  /**
   * - `done`: the write happened.
   * - `not_applied`: it had no effect, and may be sent again.
   * - `hidden`: a create whose resource is absent or not visible yet. Sending it again shows which.
   * - `pending`: its long-running operation may still be running.
   * - `unresolved`: the resource could not be read.
   */
  readonly verdict: 'done' | 'not_applied' | 'hidden' | 'pending' | 'unresolved';
  /** The provider's reason for `unresolved`, with its way out. */
  readonly doubt?: Diagnostic;
  /** The facts to record: the write's own for `done`, or those of a resource that a create has left unfinished. */
  readonly facts: readonly ProviderFact[];
}

interface Acceptance {
  /**
   * - `resource`: the adoption takes on the declared fields too.
   * - `changes`: only undeclared fields differ from the last fact, so its `desired` and its origin stay.
   * - `baseline`: `--baseline`, under which those stay too.
   */
  readonly of: 'resource' | 'changes' | 'baseline';
  readonly fields: readonly UnmanagedField[];
}

/** Proof that a write's intent is in the log. */
export interface LoggedIntent {
  readonly sequence: number;
  readonly nonce: string;
}

export interface StepEnd {
  readonly outcome: Outcome;
  readonly diagnostics: readonly Diagnostic[];
  readonly resource?: Json;
  readonly fact?: ProviderFact | null;
  /** The cloud's long-running operation, if it has not ended. */
  readonly operation?: string | null;
  readonly durationMs?: number;
}

type Filled<Key extends keyof StepRun> = Readonly<Pick<StepRun, Key>>;

// A step after each pass of the planner. A function that takes one of these can't read the parts of a later pass.

/** After `prepare`, and once the steps that it depends on are planned. */
export type DeclaredStep = Filled<
  'item' | 'address' | 'kind' | 'stack' | 'desired' | 'urn' | 'dependencies' | 'isNamedByLateRead'
>;

/** After the log and the cloud were read. */
export type ObservedStep = DeclaredStep &
  Filled<
    | 'ownership'
    | 'owned'
    | 'recorded'
    | 'deletedId'
    | 'provider'
    | 'observation'
    | 'observedAt'
    | 'lastFactAt'
    | 'live'
    | 'liveId'
  >;

/** After `decideStep`, or after the planner has decided without a read. */
export type DecidedStep = ObservedStep &
  Filled<
    | 'change'
    | 'present'
    | 'diff'
    | 'held'
    | 'diagnostics'
    | 'settlement'
    | 'takenClaims'
    | 'acceptance'
    | 'edited'
    | 'result'
    | 'issuesKey'
  >;

/** After `planStep`, and after `decideReplacement` where one is wanted. Only `apply` fills in the rest. */
export type PlannedStep = DecidedStep & Filled<'requests' | 'facts' | 'record' | 'deletion'>;

/** The fields of `StepRun` that make up a step's decision, and the work that follows from it. */
type DecisionField =
  | 'change'
  | 'present'
  | 'diff'
  | 'held'
  | 'diagnostics'
  | 'takenClaims'
  | 'acceptance'
  | 'edited'
  | 'requests'
  | 'deletion'
  | 'facts'
  | 'record';

/** A step whose decision may be set. Only decide/decide.ts may use this type; test/architecture checks that. */
export type Deciding = StepRun & { -readonly [Key in DecisionField]: StepRun[Key] };

/** One step's life in one run. Plans, digests, reports and `exec` lines are views of it. */
export class StepRun {
  // Declared. References and names in `desired` are filled in as they become known.
  item: PreparedStep;
  desired: ValueObject;
  /** The steps of `item.dependsOn`, once they are planned. */
  dependencies: readonly StepRun[] = [];
  /** Its name waits for a read that only the apply makes. So the plan can't tell whether the resource exists. */
  isNamedByLateRead = false;

  // Observed: set by observe.ts, and again by apply/refresh.ts.
  /** Null offline, or without a usable auth. */
  provider: LifecycleProvider | null = null;
  observation: ComparedObservation | null = null;
  history: Target['history'];
  grants: Target['grants'];
  /** Milliseconds since the epoch. */
  observedAt = 0;
  /** The time of the resource's newest fact before this run, if the log has one. */
  lastFactAt: number | null = null;
  settlement: Settlement | null = null;
  /** The log before this run, plus the facts of `settlement`. */
  ownership: Ownership;

  // Decided: set by decide.ts. Applying does not change these.
  readonly change: ChangeKind = 'unknown';
  readonly present: boolean | 'unknown' = 'unknown';
  readonly diff: Diff = {};
  readonly held: Hold | null;
  readonly diagnostics: Diagnostic[] = [];
  /** The other stack's claims that `--take-over` ends. */
  readonly takenClaims: readonly Owned[] = [];
  /** Null unless it is an adoption that accepts undeclared fields. */
  readonly acceptance: Acceptance | null = null;
  /** The step's values once `adopt --write` has edited it. Null in any other run, or if it can't be edited whole. */
  readonly edited: JsonObject | null = null;

  // Planned: derived from the decision.
  readonly requests: readonly PlannedRequest[] = [];
  /** Of a replacement: the node that deletes the old resource. `requests` create the new one. */
  readonly deletion: StepRun | null = null;
  /** Facts to record without a cloud write, and what the plan calls them. */
  readonly facts: readonly ProviderFact[] = [];
  readonly record: RecordKind | null = null;

  // Applied: set by src/apply. A step that changes nothing has its result from the plan.
  result: StepResult = NO_RESULT;
  intent: LoggedIntent | null = null;
  /** The key that the step has made, or whose secret it stores. Set only until the secret is stored. */
  issued: IssuedKey | undefined;
  end: StepEnd | null = null;

  constructor(item: PreparedStep, ownership: Ownership) {
    this.item = item;
    this.desired = item.declaration.desired;
    this.held = item.held;
    this.ownership = ownership;
  }

  get address(): string {
    return this.item.step.address;
  }

  get kind(): StepKind {
    return this.item.spec.kind;
  }

  /** Only for a step that has a write. */
  get write(): WriteChange {
    const { write } = CHANGE_TRAITS[this.change];
    if (write === null) throw new TypeError(`${this.address} is planned as ${this.change}, which writes nothing`);
    return write;
  }

  get stack(): string {
    return stackName(this.item.stack);
  }

  /** Null for reads, and while part of the identity is unknown. */
  get urn(): string | null {
    const { catalogue, declaration } = this.item;
    return declaration.urn ?? catalogue.urnOf(declaration, this.desired);
  }

  /** The log's entry under exactly this URN. */
  get owned(): Owned | undefined {
    return this.ownership.model.owned.get(this.urn ?? '');
  }

  /** The live resource, if it was read and exists. */
  get live(): ComparedResource | null {
    return this.observation?.kind === 'present' ? this.observation : null;
  }

  get liveId(): string | null {
    return this.live?.id ?? null;
  }

  /** The id of the resource that the log last recorded as deleted under this URN. */
  get deletedId(): string | undefined {
    const tombstone = this.ownership.model.tombstones.get(this.urn ?? '');
    return tombstone?.forgotten === true ? undefined : tombstone?.resource_id;
  }

  /** The step's `known_desired`, else the last desired in the log. */
  get recorded(): Json {
    const { urn, item } = this;
    if (item.step.knownDesired === null) {
      const logged = urn === null ? null : (this.ownership.entryOf(urn)?.lastDesired ?? null);
      // An older fact may have in clear what the step now has as a secret.
      return item.step.secrets === undefined ? logged : hideLike(logged, [display(this.desired)]);
    }
    return item.catalogue.fromForeign(item.spec.resourceType, urn ?? '', display(item.step.knownDesired)).desired;
  }

  /** The step as a provider's session reads it. */
  get target(): Target {
    const { owned } = this;
    return {
      declaration: this.item.declaration,
      desired: this.desired,
      resourceId: this.liveId ?? owned?.resourceId ?? null,
      pending: new Set(),
      forDelete: this.kind === 'delete',
      recorded: owned?.lastDesired,
      history: this.history,
      checksUndeclared: this.makesBaseline,
      grants: this.grants,
      deletedId: this.deletedId,
      storesNewKey: this.storesNewKey,
    };
  }

  /** Its write makes a key, whose secret the cloud answers only once. */
  get issuesKey(): boolean {
    if (this.item.spec.secrets?.issued === undefined || this.held !== null) return false;
    return this.change === 'update' ? this.live?.issuing !== undefined : CHANGE_TRAITS[this.change].makesResource;
  }

  get storesNewKey(): boolean {
    const [key] = keysUsedBy(this.item.step);
    return key !== undefined && this.dependencies.some(({ address, issuesKey }) => address === key && issuesKey);
  }

  /** Its fact may accept the live values of undeclared fields. Any other fact passes the earlier ones on. */
  get makesBaseline(): boolean {
    return this.kind === 'ensure' && (this.item.reconcile === 'adopt' || this.owned?.memory?.baseline === undefined);
  }

  /** `desired` with the results that are known by now, checked by the provider. Throws DiagnosticError. */
  desiredWith(results: Results): ValueObject {
    if (isKnown(this.desired)) return this.desired;
    const { step, catalogue, declaration } = this.item;
    const resolved = resolveReferences(step, this.desired, results) as ValueObject;
    const problems = catalogue.validateResolved(declaration, resolved);
    if (problems.length > 0) throw new DiagnosticError(problems.map((problem) => inputDiagnostic(step, problem)));
    return catalogue.complete?.(declaration, resolved) ?? resolved;
  }

  endedAs(...outcomes: readonly Outcome[]): boolean {
    return this.end !== null && outcomes.includes(this.end.outcome);
  }

  /** The shown step shares this list, so a note may be added after the step is planned. */
  note(found: Diagnostic): void {
    this.diagnostics.push(this.locate(found));
  }

  /** Gives a diagnostic this step's address, URN and position. */
  locate(found: Diagnostic): Diagnostic {
    const { address, source } = this.item.step;
    return { ...found, address, urn: found.urn ?? this.urn, source: found.source ?? source };
  }

  /** Makes the resource available to references from other steps. */
  publish(resource: Json, complete = true): void {
    const { provider, action } = this.item.step;
    const urn = this.kind === 'read' ? null : this.urn;
    this.result = { data: { provider, action, backend: this.item.catalogue.backend, urn, resource }, complete };
  }
}
