import type { Diff, FieldDetails } from '../changes/change.ts';
import type { Danger } from '../changes/dangers.ts';
import type { Diagnostic, SourcePosition } from '../diagnostics.ts';
import type { ExecutionId, ProviderFact } from '../log/facts.ts';
import type { Hold } from '../steps/hold.ts';
import type { PlannedRequest, Words, WriteChange } from '../steps/resource.ts';
import type { Reconcile } from '../steps/step.ts';
import type { Json, JsonObject } from '../values/value.ts';
import type { Gap } from './gaps.ts';
import type { LeftOut } from './inventory.ts';

/** The contract's JSON keys are snake_case; a Plan carries them as they are printed. */
export const FORMAT_VERSION = '1.0';

export const CHANGES = [
  'create',
  'update',
  'move',
  'undelete',
  'replace',
  'delete',
  'adopt',
  'none',
  'read',
  'blocked',
  'unknown',
  'skipped',
] as const;
export type ChangeKind = (typeof CHANGES)[number];

interface ChangeTraits {
  /** The write that the step ends with. A replacement's delete is a node of its own. */
  readonly write: WriteChange | null;
  /** The resource that other steps will use does not exist until the step has run. */
  readonly makesResource: boolean;
  /** It may take several requests, so an interrupted run can leave it half done. */
  readonly isGradual: boolean;
  /** The cloud is not known to be as the playbook says. */
  readonly differs: boolean;
}

export const CHANGE_TRAITS: Readonly<Record<ChangeKind, ChangeTraits>> = {
  create: { write: 'create', makesResource: true, isGradual: false, differs: true },
  update: { write: 'update', makesResource: false, isGradual: true, differs: true },
  move: { write: 'move', makesResource: false, isGradual: true, differs: true },
  undelete: { write: 'undelete', makesResource: true, isGradual: true, differs: true },
  replace: { write: 'create', makesResource: true, isGradual: false, differs: true },
  delete: { write: 'delete', makesResource: false, isGradual: false, differs: true },
  adopt: { write: null, makesResource: false, isGradual: false, differs: true },
  none: { write: null, makesResource: false, isGradual: false, differs: false },
  read: { write: null, makesResource: false, isGradual: false, differs: false },
  blocked: { write: null, makesResource: false, isGradual: false, differs: true },
  unknown: { write: null, makesResource: false, isGradual: false, differs: true },
  skipped: { write: null, makesResource: false, isGradual: false, differs: false },
};

export const OUTCOMES = [
  'changed',
  'noop',
  'deleted',
  'absent',
  'adopted',
  'read',
  'held',
  'blocked',
  'failed',
  'uncertain',
  'pending',
  'refused',
  'rolled_back',
  'skipped',
] as const;
export type Outcome = (typeof OUTCOMES)[number];

export const VERDICTS = ['in_sync', 'missing', 'modified', 'untracked', 'not_managed', 'unchecked'] as const;
export type Verdict = (typeof VERDICTS)[number];

/** A fact that a step records without writing to the cloud. */
export type RecordKind = 'own' | 'protect' | 'tombstone' | 'rename' | 'release';
export type PlanVerb = 'plan' | 'apply' | 'adopt' | 'destroy';

export interface PlanStep extends FieldDetails {
  readonly address: string;
  readonly step: string;
  readonly action: string;
  readonly provider: string;
  readonly backend: string;
  readonly urn: string | null;
  readonly stack: string | null;
  readonly reconcile: Reconcile | null;
  readonly change: ChangeKind;
  /** `"unknown"`: not visible, or not read. */
  readonly present: boolean | 'unknown';
  readonly record: RecordKind | null;
  readonly depends_on: readonly string[];
  /** Redacted. */
  readonly input: JsonObject;
  readonly desired: JsonObject | null;
  readonly actual: JsonObject | null;
  readonly recorded: Json;
  readonly diff: Diff;
  /** Top-level fields of desired that are known only after another step. */
  readonly unknown: readonly string[];
  readonly would_call: readonly PlannedRequest['call'][];
  readonly converge: string;
  /** The digest that confirms a delete or adopt step under `infra exec`. */
  readonly plan_digest: string | null;
  /** Why an unblocked change is not made: "reconcile is report", "dry_run", "no auth". */
  readonly held: string | null;
  readonly drift: Verdict | null;
  /** Null without `--preflight`, and for a step that would not write. */
  readonly preflight: {
    readonly answer: 'yes' | 'no' | 'unknown';
    readonly missing: readonly string[];
    /** The first of `roles`. */
    readonly role: string | null;
    readonly roles?: readonly string[];
    /** The cloud has checked the request itself. */
    readonly validated?: boolean;
    readonly notes?: readonly string[];
  } | null;
  readonly source: SourcePosition;
  readonly diagnostics: readonly Diagnostic[];
  /** The cloud's own id, where it was seen. */
  readonly resource_id: string | null;
  readonly state: string | null;
  readonly desc: string | null;
  /** The type of its resource, as facts have it. Null for a skipped step without an action. */
  readonly kind: string | null;
  /** Gravest first. */
  readonly dangers: readonly Danger[];
  /** For people; not part of the JSON. */
  readonly words?: Words | undefined;
  /** Its stack owns the resource already, so the record `own` only renews the fact. Not part of the JSON. */
  readonly isOwned?: boolean;
  /** It only carries an authority, whose removals are steps of their own. Not part of the JSON. */
  readonly namesNobody?: boolean;
  /** The reason behind `held`, or behind a skip by `destroy`. Not part of the JSON. */
  readonly hold?: Hold | null;
}

/** The counts of a plan's summary, in printed order. */
export const SUMMARY_KEYS = CHANGES.flatMap<ChangeKind | 'held'>((change) =>
  change === 'blocked' ? ['held', change] : [change],
);

export type PlanSummary = Readonly<Record<ChangeKind | 'held', number>>;

export interface PlannedBatch {
  readonly request: string;
  readonly addresses: readonly string[];
}

/** A resource that a stack of the plan owns and no playbook declares any more. */
export interface UndeclaredEntry {
  readonly urn: string;
  readonly stack: string;
  readonly resource_type: string;
  /** The address and the playbook that declared it last; null where the log does not say. */
  readonly step: string | null;
  readonly playbook: string | null;
  readonly last_desired: Json;
  readonly protected: boolean;
}

export interface Plan {
  readonly format_version: typeof FORMAT_VERSION;
  readonly command: PlanVerb;
  readonly mode: 'live' | 'offline' | 'mixed';
  /** `cloud`, `emulator`, or an endpoint's origin. */
  readonly target: string;
  /** 64 hex digits; null where an unheld ensure could not be resolved. */
  readonly digest: string | null;
  readonly stack: string | null;
  readonly stacks: readonly string[];
  readonly playbook: { readonly path: string; readonly name: string; readonly sha256: string };
  /** All playbooks of the plan, as given. `playbook` is the first. */
  readonly playbooks: readonly Plan['playbook'][];
  readonly summary: PlanSummary;
  readonly steps: readonly PlanStep[];
  readonly undeclared: readonly UndeclaredEntry[];
  readonly batches: readonly PlannedBatch[];
  /** Missing in the stored plans of earlier versions. */
  readonly outputs?: JsonObject;
  /** Also missing in those. */
  readonly gaps?: readonly Gap[];
  /** The parts of policies that authoritative steps leave alone. Missing in a plan without such a step. */
  readonly kept?: readonly LeftOut[];
  /** The recording that answered the plan's reads. */
  readonly replay?: { readonly file: string; readonly recorded_at: string; readonly target: string } | undefined;
  /** About the whole run. Each step has its own diagnostics. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface AppliedStep extends PlanStep {
  readonly outcome: Outcome;
  readonly resource: Json;
  readonly provider_fact: ProviderFact | null;
  /** The name of the step's long-running operation, finished or not. */
  readonly operation: string | null;
  readonly duration_ms: number;
}

/** The confirmed plan, with each step's outcome. */
export interface ApplyReport extends Omit<Plan, 'steps' | 'summary'> {
  readonly summary: Readonly<Record<Outcome, number>>;
  readonly steps: readonly AppliedStep[];
  readonly execution_id: ExecutionId;
  /** `<sequence>:<hash>` of the log after the run; null while the log is empty. */
  readonly head: string | null;
}

/** A step of a plan, or the run behind it. */
interface Decided {
  readonly change: ChangeKind;
  readonly held: Hold | string | null;
}

/** Whether the step sends a write to the cloud when applied. */
export function hasPendingWrite(step: Decided): boolean {
  return step.held === null && CHANGE_TRAITS[step.change].write !== null;
}

/** Whether applying the step would do anything at all: a write, an adoption, or a fact. */
export function isPending(step: Decided & Pick<PlanStep, 'record'>): boolean {
  return (
    hasPendingWrite(step) ||
    (step.held === null &&
      (step.change === 'adopt' || (step.record !== null && (step.change === 'none' || step.change === 'blocked'))))
  );
}

/** A delete needs no request if this plan deletes the container. */
export function goesWithContainer(step: Pick<PlanStep, 'change' | 'reconcile' | 'present' | 'record'>): boolean {
  const { change, reconcile, present, record } = step;
  return change === 'none' && reconcile === null && present === 'unknown' && record === 'tombstone';
}

/** The undeclared resources that `--prune` gave no step. Such a step has the URN for an address. */
export function unprunedIn({ undeclared, steps }: Pick<Plan, 'undeclared' | 'steps'>): readonly UndeclaredEntry[] {
  const addresses = new Set(steps.map(({ address }) => address));
  return undeclared.filter(({ urn }) => !addresses.has(urn));
}

/** Whether any step is pending, held, blocked or unknown. */
export function hasChanges(plan: Plan): boolean {
  return plan.steps.some((step) => isPending(step) || CHANGE_TRAITS[step.change].differs);
}

/** A held change makes `apply` exit with 2. */
export function isHeldChange(step: Decided): boolean {
  return step.held !== null && CHANGE_TRAITS[step.change].differs;
}

/** Counts how often each of `keys` occurs in `found`. The result has the order of `keys`. */
export function countEach<Key extends string>(keys: readonly Key[], found: readonly Key[]): Record<Key, number> {
  const counts = Object.fromEntries(keys.map((key) => [key, 0])) as Record<Key, number>;
  for (const key of found) counts[key] += 1;
  return counts;
}

/** Counts steps by change; a held step counts under `held` alone. */
export function summarize(steps: readonly PlanStep[]): PlanSummary {
  const changes = steps.map(({ held, change }) => (held === null ? change : 'held'));
  return countEach(SUMMARY_KEYS, changes);
}

export function summarizeOutcomes(steps: readonly AppliedStep[]): Readonly<Record<Outcome, number>> {
  const outcomes = steps.map(({ outcome }) => outcome);
  return countEach(OUTCOMES, outcomes);
}

/** The parts of a step that need a new review if they change. */
export interface DigestEntry {
  readonly address: string;
  readonly [key: string]: unknown;
}

export interface DigestInput {
  /** plan and apply share one verb, `apply`. */
  readonly verb: string;
  readonly target: string;
  readonly stacks: readonly string[];
  /** In topological order, ties by address. */
  readonly steps: readonly DigestEntry[];
  /** Only for `adopt --write`. */
  readonly files?: Readonly<Record<string, string>>;
}
