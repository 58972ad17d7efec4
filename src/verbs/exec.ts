import {
  dependenciesOf,
  dependencyFailure,
  type Execution,
  ended,
  hasFailed,
  notStarted,
  startExecution,
  unfinishedInTime,
  whyStopped,
} from '../apply/execution-state.ts';
import { guardStep } from '../apply/guard.ts';
import { Journal, requireWritable } from '../apply/journal.ts';
import { rollBack } from '../apply/rollback.ts';
import { walk } from '../apply/walk-graph.ts';
import { mention, sentence } from '../core/command-hints.ts';
import { blockedBy, causeOf, type Diagnostic, diagnostic, failure, faultOf, isError } from '../core/diagnostics.ts';
import { isOpenEdit } from '../core/documents/open-edits.ts';
import type { Outcome } from '../core/documents/plan.ts';
import { altersFold, stackName } from '../core/log/fold.ts';
import { isPolicyError } from '../core/policies/findings.ts';
import type { Step } from '../core/steps/step.ts';
import { display, type Reference, referencesIn, type Value, type ValueObject } from '../core/values/value.ts';
import { readSessions } from '../ownership/cloud-readers.ts';
import type { Ownership } from '../ownership/identity/resource-index.ts';
import { ignoredFileWarnings } from '../plan/checks/ignored-uploads.ts';
import { blockUnresolved, type PlanContext, type Planning, startPlanning } from '../plan/context.ts';
import { dropWarningsForLiveValues } from '../plan/decide/live-value-warnings.ts';
import { planStep } from '../plan/decide/plan-step.ts';
import { planRequests } from '../plan/decide/set-decision.ts';
import { ownDigest } from '../plan/digest/digest-input.ts';
import type { EnginePorts, PlanRequest } from '../plan/engine-ports.ts';
import { isCertain } from '../plan/intents/resolve-intent.ts';
import { staysOpen } from '../plan/intents/unanswered-creates.ts';
import { judgeLiftedProtection, judgeStep } from '../plan/policies.ts';
import type { PreparedStep } from '../plan/prepare/link-steps.ts';
import { checkLocally, type Prepared, prepare } from '../plan/prepare/prepare.ts';
import { resolveReferences, type StepResult } from '../plan/prepare/references.ts';
import { type Settlement, type StepEnd, StepRun } from '../plan/step-run.ts';
import {
  diagnosticsOfLine,
  type ExecLine,
  execLine,
  isDry,
  isPreview,
  onlyLooks,
  resultOfLine,
} from './exec/output-lines.ts';

export interface ExecReport {
  readonly lines: readonly ExecLine[];
  readonly diagnostics: readonly Diagnostic[];
  /** Steps whose error line only says that another step failed. */
  readonly notStarted: ReadonlySet<string>;
  /** Steps that were rolled back after their line was printed. */
  readonly rolledBack: ReadonlySet<string>;
  /** An applied step has an edit that has not reached the cloud. */
  readonly hasOpenEdit: boolean;
}

type OnLine = (line: ExecLine) => void;

/** `infra exec`: plans and applies one step at a time, and hands out a line for each. Dry steps write nothing. */
export async function execPlaybook(ports: EnginePorts, request: PlanRequest, onLine: OnLine): Promise<ExecReport> {
  const { settings } = request;
  const base = prepare(ports, request.playbook, request.options, 'exec');
  await checkLocally(ports, base);
  const journal = new Journal(ports, { target: base.target, settings, digest: null });
  const work = async () => {
    const log = await journal.read();
    const planning = await startPlanning(ports, base, log);
    journal.watch(log, planning.ownership);
    const prepared = blockUnresolved(planning.prepared, planning);
    const steps = new Map<string, StepRun>();
    const execution = startExecution({ ports, prepared, settings, journal, steps, newPlaces: new Map() });
    const report = await execSteps({ ...planning, ...execution, steps, results: new Map() }, onLine);
    return { ...report, diagnostics: [...log.diagnostics, ...report.diagnostics] };
  };
  const stacks = [...base.steps.values()].filter(writes).map(({ stack }) => stackName(stack));
  if (stacks.length === 0) return await work();
  requireWritable(ports, 'a step with dry_run: false');
  return await journal.locked(stacks, work);
}

interface Exec extends Planning, Execution {
  readonly steps: Map<string, StepRun>;
  /** Under exec, a reference means the `data` of a step's line. */
  readonly results: Map<string, StepResult>;
  /** The log so far. */
  ownership: Ownership;
  /** A copy that is ahead of the log only by the facts that the current step is about to record. */
  settled?: Ownership | undefined;
}

async function execSteps(exec: Exec, onLine: OnLine): Promise<ExecReport> {
  const { prepared, journal, steps } = exec;
  const lines: ExecLine[] = [];
  for (const item of inWrittenOrder(prepared)) {
    const run = new StepRun(item.reconcile === 'report' ? item : { ...item, held: null }, exec.ownership);
    steps.set(run.address, run);
    const written = journal.facts.length;
    run.end = whyNotStarted(exec, run) ?? (await execStep(exec, run).catch((error) => ended('failed', causeOf(error))));
    if (hasFailed(run)) exec.failed.push(run.address);
    const line = execLine(run, exec);
    exec.results.set(run.address, resultOfLine(run, line));
    lines.push(line);
    onLine(line);
    for (const fact of journal.facts.slice(written)) {
      exec.ownership = exec.ownership.advance(fact);
      exec.settled = exec.settled?.advance(fact);
    }
  }
  const runs = [...steps.values()];
  const diagnostics = [
    ...dropWarningsForLiveValues(exec.prepared.diagnostics, exec.steps),
    ...runs.flatMap(diagnosticsOfLine),
    ...runs
      .filter(({ item }) => isPreview(item) || onlyLooks(item))
      .flatMap((run) => ignoredFileWarnings(run).map((one) => run.locate(one))),
    // A step that writes is checked when `apply/walk-graph.ts` runs it.
    ...runs
      .filter((run) => run.endedAs('held'))
      .flatMap((run) => judgeStep(exec.ports.policies, run, true).map((one) => run.locate(one))),
    ...(await rollBackAndTell(exec)),
    ...unfinishedInTime(runs),
  ];
  const endedAs = (outcome: Outcome) => new Set(runs.filter((run) => run.endedAs(outcome)).map((run) => run.address));
  const hasOpenEdit = runs.some((run) => !onlyLooks(run.item) && diagnosticsOfLine(run).some(isOpenEdit));
  return { lines, diagnostics, notStarted: endedAs('skipped'), rolledBack: endedAs('rolled_back'), hasOpenEdit };
}

/** Plans one step and carries it out. A dry step or a report ends as `held`. Throws DiagnosticError. */
async function execStep(exec: Exec, run: StepRun): Promise<StepEnd> {
  bindResults(exec, run);
  if (isPreview(run.item)) {
    planRequests(run, exec.prepared.options);
    return ended('held');
  }
  const opened = await exec.open(run.item);
  const isReport = run.item.reconcile === 'report';
  if (opened.kind === 'unusable') return ended(isReport ? 'held' : 'failed', opened.why);

  const context = planContext(exec, run);
  const session = context.sessionOf(opened.provider);
  // Planning a read sends it, so the guard comes first. It runs again below, for names that were looked up.
  if (run.kind === 'read') await guardStep(run, session);
  await planStep(context, run);
  await recordSettlement(exec, run);
  const why =
    run.diagnostics.find(isError) ?? run.diagnostics[0] ?? blockedBy('unknown_value', "the step can't be done.");
  // A dry report may lack the input that says where to look a name up.
  if (isReport && isDry(run.item) && run.observation === null && why.code === 'MISSING_KEY') return ended('held', why);
  if (isStuck(run) && run.kind !== 'read') return ended('failed', why);
  await guardStep(run, session);
  if (isStuck(run)) return ended('failed', why);
  if (isReport || isDry(run.item)) return ended('held');
  return await carryOut(exec, run, why);
}

/** Closes the step's open intent, if the plan's read has settled it. */
async function recordSettlement(exec: Exec, run: StepRun): Promise<void> {
  const { item, settlement } = run;
  if (!writes(item) || settlement === null || !isCertain(settlement) || staysOpen(run, exec.ports.clock.now())) return;
  await exec.journal.resolveIntents([settlement]);
  exec.openIntents.delete(settlement.open.intent.urn);
}

/**
 * Checks the step's `confirm`, and has the walker run it. `why` is the error if the walker does not start it. Throws
 * DiagnosticError.
 */
async function carryOut(exec: Exec, run: StepRun, why: Diagnostic): Promise<StepEnd> {
  if (run.kind === 'delete' || run.change === 'adopt') requireConfirm(exec, run);
  const isAdopted = run.change === 'adopt' && !run.facts.some((fact) => altersFold(run.ownership.model, fact));
  if (isAdopted) return ended('adopted');
  const findings = judgeLiftedProtection(exec.ports.policies, run);
  const forbidden = findings.find(isPolicyError);
  if (forbidden !== undefined) return ended('refused', run.locate(forbidden));
  for (const found of findings) run.note(found);
  await walk(exec, [run]);
  return run.end === null || run.end.outcome === 'skipped' ? ended('failed', whyStopped(exec) ?? why) : run.end;
}

function writes(item: PreparedStep): boolean {
  return !isDry(item) && item.spec.kind !== 'read' && item.reconcile !== 'report';
}

/** Whether the planned step can't go on. A report needs only its read, whose result may be "permission denied". */
function isStuck({ item, observation: seen, change, held }: StepRun): boolean {
  if (item.reconcile === 'report') return seen === null || (seen.kind === 'unreadable' && faultOf(seen.why) !== 'auth');
  return change === 'blocked' || change === 'unknown' || held?.reason === 'protected';
}

/**
 * Up to this many steps, reads may share lists as in a plan. With more, listing each step's siblings anew costs too
 * much.
 */
const FEW_STEPS = 25;

/** The context for planning one step. It has new sessions, so that the step sees what earlier steps changed. */
function planContext(exec: Exec, { item, ownership }: StepRun): PlanContext {
  const { ports, prepared, steps, unresolved, openIntents, open } = exec;
  // A report must know that an earlier report found its container missing.
  const planned = (address: string) => {
    const other = steps.get(address);
    return item.reconcile === 'report' && other?.observation != null && onlyLooks(other.item) ? other : undefined;
  };
  return {
    ports,
    prepared,
    ownership,
    unresolved,
    openIntents,
    logGap: exec.logGap,
    marks: exec.marks,
    stackRows: exec.stackRows,
    isLogSkipped: exec.isLogSkipped,
    open,
    planned,
    ownershipAfter: (settlement) => ownershipAfter(exec, item, settlement),
    sessionOf: readSessions(),
    readsAlone: prepared.steps.size > FEW_STEPS,
  };
}

/**
 * The ownership with a settlement's facts. Steps that record theirs share one copy, since a batch can leave thousands
 * of intents open. Any other gets its own: no later step may see a fact that is not in the log.
 */
function ownershipAfter(exec: Exec, item: PreparedStep, { facts }: Settlement): Ownership {
  const willRecord = facts.length > 0 && writes(item) && exec.journal.failure === null;
  if (!willRecord) return exec.ownership.withFacts(facts);
  if (exec.settled === undefined) exec.settled = exec.ownership.withFacts(facts);
  else for (const fact of facts) exec.settled = exec.settled.advance(fact);
  return exec.settled;
}

/** Puts the data of earlier lines into the step. Only previews and reports may be left with unknown values. */
function bindResults(exec: Exec, run: StepRun): void {
  const desired = run.desiredWith((address) => exec.results.get(address), exec.steps);
  const { item } = run;
  const { step, declaration } = item;
  // The step's own plan looks up a folder's path.
  const isResult = ({ address }: Reference) => !declaration.lookups?.includes(address);
  const unknown = Object.entries(desired).find(([, value]) => referencesIn(value).some(isResult));
  if (unknown !== undefined && !isPreview(item) && item.reconcile !== 'report') {
    const detail = `${unknown[0]} is ${JSON.stringify(display(unknown[1]))}: the step that gives it ran dry or only reported, so its result is not known.`;
    const hint = 'Let that step make it (reconcile: enforce, dry_run: false), or leave this one dry.';
    throw failure('TEMPLATE_UNDEFINED', detail, hint);
  }
  const input = isPreview(item) ? (resolve(exec, step, step.input) as ValueObject) : step.input;
  const knownDesired = onlyLooks(item) ? resolve(exec, step, step.knownDesired) : step.knownDesired;
  run.item = { ...item, step: { ...step, input, knownDesired }, declaration: { ...declaration, desired } };
  run.desired = desired;
}

function resolve({ results }: Exec, step: Step, value: Value): Value {
  return resolveReferences(step, value, (address) => results.get(address));
}

function requireConfirm(exec: Exec, run: StepRun): void {
  const { urn, item } = run;
  const confirm = resolve(exec, item.step, item.step.confirm);
  const done = run.kind === 'delete' ? 'deleted' : 'adopted';
  if (confirm === null || confirm === '') {
    const detail = sentence`${mention(String(urn))} is ${done} only with confirm: <plan_digest> of a reviewed dry run. Nothing was ${done}.`;
    throw failure('CONFIRM_REQUIRED', detail);
  }
  if (confirm === ownDigest(run)) return;
  const detail = sentence`the confirmed plan_digest does not match ${mention(String(urn))}: the live resource changed since the review, or the value is wrong. Nothing was ${done}.`;
  throw failure('DIGEST_STALE', detail, 'Run the dry step again, review it, and confirm its new digest.');
}

function whyNotStarted(execution: Execution, run: StepRun): StepEnd | null {
  const { settings, failed, stoppedStacks } = execution;
  const dependencies = dependenciesOf(execution, run);
  const broken = dependencies.find(hasFailed) ?? dependencies.find(({ end }) => end?.outcome === 'skipped');
  if (broken !== undefined) return notStarted(dependencyFailure(broken));
  if (settings.stop.aborted)
    return ended('failed', diagnostic('INTERRUPTED', 'the run was interrupted before this step.'));
  if (settings.failFast && failed.length > 0)
    return notStarted(blockedBy('earlier_failure', `${failed[0]} failed and --fail-fast was given.`));
  const stopped = writes(run.item) ? stoppedStacks.get(run.stack) : undefined;
  return stopped === undefined ? null : notStarted(stopped);
}

/** Rolls back, and says in diagnostics what that did, because the steps' lines are printed by now. */
async function rollBackAndTell(execution: Execution): Promise<readonly Diagnostic[]> {
  const undone: string[] = [];
  const kept: Diagnostic[] = [];
  const onEnd = (run: StepRun, { outcome, diagnostics }: StepEnd) => {
    if (outcome === 'rolled_back') undone.push(run.address);
    else kept.push(...diagnostics.slice(-1).map((why) => run.locate(why)));
  };
  const incomplete = await rollBack({ ...execution, onEnd });
  const detail = `A step failed, so what the run created in its stack was deleted again: ${undone.join(', ')}.`;
  return [...(undone.length === 0 ? [] : [diagnostic('ROLLED_BACK', detail)]), ...kept, ...incomplete];
}

/** Written order, except that `next`, `depends_on` and references pull a step forward. */
function inWrittenOrder({ steps }: Prepared): Iterable<PreparedStep> {
  const stack = [...steps.values()].sort((a, b) => b.step.index - a.step.index);
  const ordered = new Set<PreparedStep>();
  // No recursion: a chain of steps may be deeper than the call stack.
  for (let item = stack.at(-1); item !== undefined; item = stack.at(-1)) {
    const missing = item.step.dependsOn
      .flatMap((address) => steps.get(address) ?? [])
      .filter((other) => !ordered.has(other));
    if (missing.length > 0) stack.push(...missing.reverse());
    else ordered.add(stack.pop() ?? item);
  }
  return ordered;
}
