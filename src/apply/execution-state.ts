import { setMaxListeners } from 'node:events';
import { mention, sentence } from '../core/command-hints.ts';
import { blockedBy, type Diagnostic, diagnostic, diagnosticsOf } from '../core/diagnostics.ts';
import type { Outcome, PlanStep } from '../core/documents/plan.ts';
import { readinessWarnings } from '../core/steps/readiness.ts';
import type { LogState } from '../eventlog/event-log.ts';
import { readSessions } from '../ownership/cloud-readers.ts';
import { stillListed } from '../plan/access/unsent-revocations.ts';
import type { PlanContext } from '../plan/context.ts';
import type { RunSettings } from '../plan/engine-ports.ts';
import { graphOf } from '../plan/graph/edges.ts';
import type { StepEnd, StepRun } from '../plan/step-run.ts';
import type { LifecycleProvider, ReadSession } from '../providers/lifecycle-provider.ts';
import { FEWEST_FOR_ABSENCE } from '../providers/read-records.ts';
import type { WaitingStep, WriteHooks } from '../providers/write-records.ts';
import { Slots } from './concurrency-slots.ts';
import type { Journal } from './journal.ts';
import { MovedResults } from './moved-results.ts';
import { RecentChanges } from './recent-changes.ts';
import { withTimeLimit } from './time-limit.ts';

/** How long, in milliseconds, a plain create may trust the plan's read, and an apply's own reads are shared. */
export const FRESH_MS = 5000;

/**
 * From this many creates on, a run may skip the read after a create and use the create's response instead. A smaller
 * run reads each new resource, which costs less than a second in all.
 */
const FEWEST_BULK_CREATES = 50;

/** The most writes that run at once, to all providers together, unless the user sets `parallelism`. */
const DEFAULT_PARALLELISM = 50;

export function hasFailed(run: StepRun): boolean {
  return run.endedAs('blocked', 'failed', 'uncertain', 'pending', 'refused');
}

export interface ExecutionRequest extends Pick<PlanContext, 'ports' | 'prepared'> {
  readonly settings: RunSettings;
  readonly journal: Journal;
  /** The state of the log before this run. It tells which resources earlier runs have created in the last minutes. */
  readonly log?: LogState;
  /** The run's steps, by address. Under `exec` the map grows as the steps are planned one by one. */
  readonly steps: ReadonlyMap<string, StepRun>;
  /** The steps as the plan shows them, by address. `exec` has no plan. */
  readonly shown?: ReadonlyMap<string, PlanStep>;
  /** The containers and accounts that this run creates, each with the step that creates it. See guard.ts. */
  readonly newPlaces: ReadonlyMap<string, StepRun>;
  /** The steps that an earlier apply of the same digest has begun. */
  readonly resumed?: ReadonlySet<StepRun>;
  /** Called when a step ends, and again if a rollback changes its outcome. */
  onEnd?(run: StepRun, end: StepEnd): void;
}

/** The state that the steps of one `apply` or `exec` share while they run. */
export interface Execution extends ExecutionRequest {
  /** A random id that marks every write of this run. */
  readonly nonce: string;
  readonly abort: AbortSignal;
  readonly slots: Slots;
  readonly hooks: WriteHooks;
  readonly recent: RecentChanges;
  readonly moved: MovedResults;
  /**
   * The stacks in which a write has failed whose provider can roll back. No further write starts in them, even under
   * `--no-rollback`. The value is the diagnostic for their remaining steps.
   */
  readonly stoppedStacks: Map<string, Diagnostic>;
  readonly deletedUrns: Set<string>;
  /** For each list of successors, how many at its start are known to exist. The deletes of a loop share one list. */
  readonly existingSuccessors: Map<readonly string[], number>;
  /**
   * Deletes whose steps have not ended yet, because the run has still to delete their container, which takes them
   * along. A step ends with its `refusal` if the container stays.
   */
  readonly postponed: Map<StepRun, { readonly container: StepRun; readonly refusal: StepEnd }>;
  /** The postponed deletes whose container this run has deleted. */
  readonly takenAlong: Set<StepRun>;
  /** The steps that have done their work, and whose resource may not be ready. apply/readiness.ts ends them. */
  readonly unready: Set<StepRun>;
  /** The key steps whose users may go on, and whose old keys are deleted when all other steps have ended. */
  readonly rotations: StepRun[];
  /**
   * The addresses of the creates that no other step waits for. Empty unless the run has at least `FEWEST_BULK_CREATES`.
   */
  readonly bulkCreates: ReadonlySet<string>;
  /** The actions with so many planned creates that they may share a list, as a group's members do. */
  readonly manyCreates: ReadonlySet<string>;
  /** The ensure steps whose URN the plan did not know, because it depends on the result of another step. */
  readonly namedLate: readonly StepRun[];
  /** The addresses of the failed steps, in order. A list, so that the copies of an `Execution` share it. */
  readonly failed: string[];
  /** The steps that have written, in the order in which they ended. */
  readonly written: StepRun[];
  /**
   * Gives a provider's shared read session. None of its cached reads is older than `FRESH_MS`, or than the first
   * `writes` steps of `written`.
   */
  freshSession(provider: LifecycleProvider, writes?: number): ReadSession;
}

export function startExecution(request: ExecutionRequest): Execution {
  const { ports, settings } = request;
  let sessions = readSessions();
  let opened = { at: Number.NEGATIVE_INFINITY, writes: 0 };
  const written: StepRun[] = [];
  const abort = withTimeLimit(settings.abort, settings.timeoutMs);
  const stop = AbortSignal.any([settings.stop, abort]);
  // Every waiting step adds a listener to `stop`, so turn off Node's warning about many listeners.
  setMaxListeners(0, stop, abort, settings.stop);
  return {
    ...request,
    nonce: ports.randomHex(16),
    abort,
    slots: new Slots(settings.parallelism ?? DEFAULT_PARALLELISM),
    hooks: {
      signal: abort,
      stop,
      onOperation: (address, operation, attempt) => ports.emit({ type: 'operation', address, operation, attempt }),
      logOperation: async (address, operation) => {
        const run = request.steps.get(address);
        const intent = run?.intent ?? run?.deletion?.intent;
        // The error can be ignored here: the journal remembers a failed append, and that stops all further writes.
        if (intent != null) await request.journal.markPending(intent, operation).catch(() => undefined);
      },
      onProgress: (address, message) => ports.emit({ type: 'step_progress', address, message }),
    },
    recent: new RecentChanges(() => ports.clock.now(), request.log),
    moved: new MovedResults(request.steps, request.prepared.playbook),
    stoppedStacks: new Map(),
    deletedUrns: new Set(),
    existingSuccessors: new Map(),
    postponed: new Map(),
    takenAlong: new Set(),
    unready: new Set(),
    rotations: [],
    bulkCreates: bulkCreatesOf([...request.steps.values()]),
    manyCreates: manyCreatesOf([...request.steps.values()]),
    namedLate: [...request.steps.values()].filter(({ kind, urn }) => kind === 'ensure' && urn === null),
    failed: [],
    written,
    freshSession: (provider, writes = 0) => {
      const at = ports.clock.now();
      if (at - opened.at >= FRESH_MS || opened.writes < writes)
        [sessions, opened] = [readSessions(), { at, writes: written.length }];
      return sessions(provider);
    },
  };
}

const isToCreate = ({ change, held }: StepRun) => change === 'create' && held === null;

/** The actions with so many planned creates that one list can show their resources as absent. */
function manyCreatesOf(runs: readonly StepRun[]): Execution['manyCreates'] {
  const byAction = Map.groupBy(runs.filter(isToCreate), ({ item }) => item.spec.name);
  return new Set([...byAction].flatMap(([action, { length }]) => (length >= FEWEST_FOR_ABSENCE ? action : [])));
}

/** In a run with many creates, the addresses of those that no other step waits for. Otherwise empty. */
function bulkCreatesOf(runs: readonly StepRun[]): ReadonlySet<string> {
  const creates = runs.filter(isToCreate);
  if (creates.length < FEWEST_BULK_CREATES) return new Set();
  const awaited = new Set([...graphOf(runs.map(({ item }) => item)).values()].flat());
  return new Set(creates.map(({ address }) => address).filter((address) => !awaited.has(address)));
}

export function isAbsentByList({ observation }: StepRun): boolean {
  return observation?.kind === 'absent' && observation.isListed === true;
}

/** Ends a step, unless its resource may not be ready. The walker then waits for that before it goes on. */
export function finish(execution: Execution, run: StepRun, end: StepEnd): void {
  const isInPlace =
    run.kind === 'ensure' && (end.outcome === 'changed' || end.outcome === 'noop') && end.resource != null;
  const hasFailedSince = end.isReadAnew === true && end.readiness?.kind === 'failed';
  if (isInPlace && (run.item.step.until !== undefined || end.readiness?.kind === 'in_progress' || hasFailedSince)) {
    run.end = end;
    execution.unready.add(run);
  } else conclude(execution, run, end);
}

/** Ends a step for good and reports it, with warnings if its resource is not ready or members stay in its list. */
export function conclude(execution: Execution, run: StepRun, given: StepEnd): void {
  const warnings = given.isReadAnew ? readinessWarnings(given.readiness).map((one) => run.locate(one)) : [];
  const untold = [...warnings, ...stayingMembers(execution, run, given)].filter(
    ({ code }) => !given.diagnostics.some((one) => one.code === code),
  );
  const end = untold.length === 0 ? given : { ...given, diagnostics: [...given.diagnostics, ...untold] };
  run.end = end;
  execution.unready.delete(run);
  if (end.outcome === 'changed' || end.outcome === 'deleted') execution.written.push(run);
  if (end.outcome === 'failed') execution.failed.push(run.address);
  if (end.outcome === 'deleted' && run.urn !== null) execution.deletedUrns.add(run.urn);
  execution.onEnd?.(run, end);
}

/** Names the members who stay in a list because its update has failed. Empty if a part of the update was written. */
function stayingMembers({ prepared }: Execution, run: StepRun, end: StepEnd): readonly Diagnostic[] {
  const [why] = end.diagnostics;
  const wroteNothing = end.outcome === 'failed' && end.fact == null && end.resource == null && !run.awaitsLastPart;
  return run.change === 'update' && wroteNothing && why !== undefined ? stillListed(prepared, run, why) : [];
}

export function ended(outcome: Outcome, ...diagnostics: readonly Diagnostic[]): StepEnd {
  return { outcome, diagnostics };
}

export function failedWith(error: unknown): StepEnd {
  return ended('failed', ...diagnosticsOf(error));
}

export function notStarted(why: Diagnostic): StepEnd {
  return ended('skipped', { ...why, severity: 'note' });
}

/**
 * Why the run may start no more steps: the log can't be written, the run was interrupted, `--timeout` is over, or a
 * step has failed under `--fail-fast`. Null if the run may go on.
 */
export function whyStopped({ journal, settings, abort, failed }: Execution): Diagnostic | null {
  if (journal.failure !== null) return journal.failure;
  if (settings.stop.aborted) return diagnostic('INTERRUPTED', 'the run was interrupted: nothing new was started.');
  if (abort.aborted) return diagnostic('TIMEOUT', 'the time given by --timeout is over: nothing new was started.');
  if (!settings.failFast || failed.length === 0) return null;
  return blockedBy('earlier_failure', `${failed[0]} failed and --fail-fast was given: nothing new was started.`);
}

/**
 * A `TIMEOUT` error if `--timeout` kept any step from starting. Without it the run would count as a success, because no
 * step failed.
 */
export function unfinishedInTime(runs: readonly StepRun[]): readonly Diagnostic[] {
  const isLate = ({ end }: StepRun) =>
    end?.diagnostics.some(({ code, severity }) => code === 'TIMEOUT' && severity === 'note');
  if (!runs.some(isLate)) return [];
  const hint = 'Run the same command again, with a longer --timeout.';
  return [diagnostic('TIMEOUT', 'The time given by --timeout was over before every step had started.', { hint })];
}

export function dependenciesOf({ steps }: Execution, run: StepRun): readonly StepRun[] {
  return run.item.dependsOn.flatMap((address) => steps.get(address) ?? []);
}

export function waitingStep({ prepared, recent }: Execution, { item, desired, stack }: StepRun): WaitingStep {
  return {
    declaration: item.declaration,
    desired,
    timeoutMs: item.step.timeoutMs,
    reportsAtOnce: prepared.verb === 'exec',
    recentChanges: () => recent.of(stack),
  };
}

export function dependencyFailure({ address, end }: StepRun): Diagnostic {
  const states: Record<string, string> = { failed: 'failed', skipped: 'was not started' };
  const state = states[end?.outcome ?? ''] ?? `is ${end?.outcome}`;
  return blockedBy('dependency', sentence`it depends on ${mention(address)}, which ${state}.`, {
    blocker: { step: address },
  });
}

export function providerOf({ provider, address }: StepRun): LifecycleProvider {
  if (provider === null) throw new TypeError(`${address} was planned without a provider, and can't run`);
  return provider;
}
