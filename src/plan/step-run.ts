import type { Diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/facts.ts';
import { type Owned, type OwnershipModel, stackName } from '../core/fold.ts';
import type { Change, FieldDiff, Outcome, RecordKind } from '../core/plan.ts';
import type { Observation, PlannedRequest, PresentObservation } from '../core/resource.ts';
import type { StepKind } from '../core/step.ts';
import type { Json, ValueObject } from '../core/value.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import type { Ownership } from '../ownership/identity.ts';
import type { LinkedStep } from '../ownership/step-resources.ts';
import type {
  CloudProvider,
  LifecycleProvider,
  OpenedProvider,
  ReadSession,
  Target,
} from '../providers/lifecycle-provider.ts';
import type { EnginePorts } from './ports.ts';
import type { Prepared, PreparedStep } from './prepare.ts';
import { NO_RESULT, resultData, type StepResult } from './references.ts';

/** What reading says about an open intent: a request that an earlier run sent without recording how it ended. */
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
  /** The facts to record for `done`. */
  readonly facts: readonly ProviderFact[];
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

/** One step's life in one run: declared, seen, decided, done. Plans, digests, reports and `exec` lines are views of it. */
export class StepRun {
  // Declared. References and names in `desired` are filled in as they become known.
  item: PreparedStep;
  desired: ValueObject;

  // Seen: set by observe.ts, and again by apply/refresh.ts.
  /** Null offline, or without a usable auth. */
  provider: LifecycleProvider | null = null;
  observation: Observation | null = null;
  /** Milliseconds since the epoch. */
  observedAt = 0;
  settlement: Settlement | null = null;
  /** The log before this run, plus the facts of `settlement`. */
  ownership: Ownership;

  // Decided: set by decide.ts. Applying does not change these.
  change: Change = 'unknown';
  present: boolean | 'unknown' = 'unknown';
  diff: Readonly<Record<string, FieldDiff>> = {};
  held: string | null;
  diagnostics: Diagnostic[] = [];
  requests: readonly PlannedRequest[] = [];
  /** Facts to record without a cloud write, and what the plan calls them. */
  facts: readonly ProviderFact[] = [];
  record: RecordKind | null = null;

  // Done: set by src/apply. A step that changes nothing has its result from the plan.
  result: StepResult = NO_RESULT;
  /** The log's sequence number and the nonce of the write's intent. */
  intent: { readonly sequence: number; readonly nonce: string } | null = null;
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

  get stack(): string {
    return stackName(this.item.stack);
  }

  /** Null for reads, and while part of the identity is unknown. */
  get urn(): string | null {
    return urnOf(this.item, this.desired);
  }

  /** The log's entry under exactly this URN. */
  get owned(): Owned | undefined {
    return this.ownership.model.owned.get(this.urn ?? '');
  }

  /** The live resource, if it was read and exists. */
  get live(): PresentObservation | null {
    return this.observation?.kind === 'present' ? this.observation : null;
  }

  /** The step as a provider's session reads it. */
  get target(): Target {
    const { owned } = this;
    return {
      declaration: this.item.declaration,
      desired: this.desired,
      resourceId: this.live?.id ?? owned?.resourceId ?? null,
      pending: new Set(),
      forDelete: this.kind === 'delete',
      recorded: owned?.lastDesired,
    };
  }

  decide(change: Change, ...diagnostics: readonly Diagnostic[]): void {
    this.change = change;
    this.diagnostics = diagnostics.map((found) => this.locate(found));
    if (change === 'blocked') this.held = null;
  }

  block(...why: readonly Diagnostic[]): void {
    this.decide('blocked', ...why);
  }

  /** The shown step shares this list, so a note may be added after the step is planned. */
  note(found: Diagnostic): void {
    this.diagnostics.push(this.locate(found));
  }

  /** Gives a diagnostic this step's address, URN and position. */
  locate(found: Diagnostic): Diagnostic {
    return {
      ...found,
      address: this.address,
      urn: found.urn ?? this.urn,
      source: found.source ?? this.item.step.source,
    };
  }

  /** Makes the resource available to references from other steps. */
  publish(resource: Json, complete = true): void {
    this.result = { data: resultData(this.item, this.kind === 'read' ? null : this.urn, resource), complete };
  }
}

export function urnOf({ catalogue, declaration }: LinkedStep, desired: ValueObject): string | null {
  return declaration.urn ?? catalogue.urnOf(declaration, desired);
}

/** What the log contributes to a plan. */
export interface LogView {
  readonly model: OwnershipModel;
  readonly openIntents: readonly OpenIntent[];
  /** The confirmed digest was applied before, and may have pruned what `--target` names. */
  readonly isResumed?: boolean;
  /** By address: intents that `destroy` settled before it chose its steps. */
  readonly settledBefore?: ReadonlyMap<string, Settlement>;
}

/** What the steps of one plan share. */
export interface PlanContext {
  readonly ports: EnginePorts;
  readonly prepared: Prepared;
  readonly ownership: Ownership;
  /** By URN. */
  readonly openIntents: ReadonlyMap<string, OpenIntent>;
  ownershipAfter(settlement: Settlement): Ownership;
  open(item: PreparedStep): Promise<OpenedProvider>;
  /** A session sends each distinct read once. */
  sessionOf(provider: CloudProvider): ReadSession;
  /** See `Target.readsAlone`. */
  readonly readsAlone?: boolean;
  /** An earlier step, once it is planned. */
  planned(address: string): Promise<StepRun> | StepRun | undefined;
}
