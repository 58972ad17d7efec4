import { causeOf, type Diagnostic, DiagnosticError, diagnostic, diagnosticsOf } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/facts.ts';
import type { WriteChange } from '../core/resource.ts';
import { isKnown, type JsonObject, jsonEquals, type ValueObject } from '../core/value.ts';
import type { OpenIntent } from '../eventlog/event-log.ts';
import { compareWithLive } from '../plan/decide.ts';
import { clearObstacles } from '../plan/obstacles.ts';
import { fulfilledFact, isCertain, settleIntent } from '../plan/open-intents.ts';
import { checkGuardOffline } from '../plan/prepare.ts';
import { factsOfWrite, factsWithoutWrite, intendedFact, ownFact } from '../plan/step-facts.ts';
import { type StepEnd, StepRun } from '../plan/step-run.ts';
import type { ReadSession, Target, WriteOperation, WriteResult } from '../providers/lifecycle-provider.ts';
import {
  dependenciesOf,
  type Execution,
  ended,
  FRESH_MS,
  finish,
  notStarted,
  providerOf,
  whyStopped,
} from './execution.ts';
import { guardLatePlaces } from './guard.ts';
import { openOperation } from './journal.ts';

/** Takes steps that share a request through refresh, intent, request, outcome and facts. Ends every one of them. */
export async function writeBatch(execution: Execution, batch: readonly StepRun[]): Promise<void> {
  const { ports, journal } = execution;
  const runs = await stillToWrite(execution, batch);
  const [first] = runs;
  if (first === undefined) return;
  const startedAt = ports.clock.now();

  const unlogged = await logIntents(execution, runs).then(() => null, causeOf);
  if (unlogged !== null) {
    for (const run of runs) finishWrite(execution, run, ended('failed', unlogged));
    return;
  }

  for (const { address, item, change, urn } of runs)
    ports.emit({ type: 'step_start', address, action: item.step.action, change, urn, words: item.spec.words });
  const operations = runs.map((run) => operationOf(execution, run));
  const results = await providerOf(first).write(operations, {
    signal: execution.abort,
    onOperation: (address, operation, attempt) => ports.emit({ type: 'operation', address, operation, attempt }),
    onProgress: (address, message) => ports.emit({ type: 'step_progress', address, message }),
  });

  const conclusions = runs.map((run, index) => {
    const result = results[index] ?? NO_ANSWER;
    const facts = factsOfWrite(run, result).map((fact) => journal.stamp(fact));
    return { run, sequence: run.intent?.sequence ?? 0, result, facts };
  });
  const failure = await journal.conclude(conclusions).then(() => null, causeOf);
  const durationMs = ports.clock.now() - startedAt;
  for (const { run, result, facts } of conclusions) {
    if ('resource' in result) run.publish(result.resource);
    finishWrite(execution, run, failure === null ? endOf(run, result, facts, durationMs) : unrecorded(failure));
  }
}

const NO_ANSWER: WriteResult = {
  kind: 'uncertain',
  why: diagnostic('OUTCOME_UNKNOWN', 'the provider gave no result.'),
};

/** Refreshes the steps, and ends those that need no write or may not have one. */
async function stillToWrite(execution: Execution, batch: readonly StepRun[]): Promise<readonly StepRun[]> {
  const remaining = () => batch.filter(({ end }) => end === null);
  const refreshes = batch.map(async (run) => {
    const stopped = whyStopped(execution) ?? execution.stoppedStacks.get(run.stack);
    const end = stopped === undefined ? await refresh(execution, run).catch(failedWith) : notStarted(stopped);
    if (end !== null) finish(execution, run, end);
  });
  await Promise.all(refreshes);
  keepUnreplaced(execution, remaining());
  // An interrupt may have come during the reads.
  const stopped = whyStopped(execution);
  if (stopped !== null) for (const run of remaining()) finish(execution, run, notStarted(stopped));
  return remaining();
}

export function failedWith(error: unknown): StepEnd {
  return ended('failed', ...diagnosticsOf(error));
}

/** A pruned resource stays unless each of its successors exists by now, or goes out in the same request. */
function keepUnreplaced(execution: Execution, runs: readonly StepRun[]): void {
  const together = new Set(runs.map(({ address }) => address));
  const exists = (address: string) => execution.steps.get(address)?.endedAs('changed', 'noop');
  for (const run of runs) {
    const missing = run.item.declaration.successors?.find((address) => !together.has(address) && !exists(address));
    if (missing === undefined) continue;
    const why = diagnostic('BLOCKED', `it stays, because its successor ${missing} was not created.`);
    finish(execution, run, ended('blocked', why));
  }
}

/** A resumed operation keeps the intent and the nonce that it started with. */
async function logIntents({ journal, nonce }: Execution, runs: readonly StepRun[]): Promise<void> {
  for (const run of runs) {
    const open = resumed(run);
    if (open !== null) run.intent = { sequence: open.sequence, nonce: open.intent.operation_id };
  }
  const fresh = runs.filter(({ intent }) => intent === null);
  const sequences = await journal.intend(
    fresh.map((run) => ({
      address: run.address,
      operation: run.change as WriteChange,
      nonce,
      fact: journal.stamp(intendedFact(run)),
      replaces: run.settlement?.verdict === 'hidden' ? run.settlement.open : undefined,
    })),
  );
  for (const [index, run] of fresh.entries()) run.intent = { sequence: sequences[index] ?? 0, nonce };
}

function resumed({ settlement }: StepRun): OpenIntent | null {
  return settlement?.verdict === 'pending' ? settlement.open : null;
}

function operationOf(execution: Execution, run: StepRun): WriteOperation {
  const { item, settlement } = run;
  const { verb, options } = execution.prepared;
  const wasWritten = (other: StepRun) => other.endedAs('changed', 'deleted');
  return {
    declaration: item.declaration,
    desired: run.desired,
    change: run.change as WriteChange,
    observation: run.live,
    nonce: run.intent?.nonce ?? execution.nonce,
    poll: item.step.poll,
    timeoutMs: item.step.timeoutMs,
    repeat: settlement !== null && settlement.verdict !== 'done' && settlement.open.intent.operation === run.change,
    pendingOperation: resumed(run)?.operationName ?? null,
    // An exec step reports a refusal at once, and does not wait for earlier writes to propagate.
    freshDependencies: verb !== 'exec' && dependenciesOf(execution, run).some(wasWritten),
    allowSelfLockout: options.allowSelfLockout,
    allowUsedServices: options.allowUsedServices,
  };
}

function endOf(run: StepRun, result: WriteResult, facts: readonly ProviderFact[], durationMs: number): StepEnd {
  if (result.kind === 'stale') return { outcome: 'refused', diagnostics: [run.locate(result.why)], durationMs };
  if (result.kind !== 'done' && result.kind !== 'noop') {
    const diagnostics = [result.why, result.partly ?? []].flat().map((found) => run.locate(found));
    return { outcome: result.kind, diagnostics, operation: openOperation(result), durationMs };
  }
  const outcome = SUCCESS[result.kind][run.change === 'delete' ? 'delete' : 'ensure'];
  const diagnostics = result.kind === 'done' ? result.warnings : [];
  return { outcome, diagnostics, resource: result.resource, fact: ownFact(facts), durationMs };
}

const SUCCESS = { done: { ensure: 'changed', delete: 'deleted' }, noop: { ensure: 'noop', delete: 'absent' } } as const;

function unrecorded(failure: Diagnostic): StepEnd {
  const detail = `${failure.detail} The outcome is not recorded; the next run settles it by reading.`;
  return ended('uncertain', { ...failure, detail });
}

/** With a provider that can roll back, a failed write stops its whole stack. */
function finishWrite(execution: Execution, run: StepRun, end: StepEnd): void {
  if (end.outcome === 'failed' && run.provider?.recovery !== undefined) {
    const why = diagnostic('BLOCKED', `${run.address} failed, so nothing new was started in its stack.`);
    execution.stoppedStacks.set(run.stack, why);
  }
  finish(execution, run, end);
}

/**
 * Fills in the results of earlier steps, and reads the resource again if the plan's read is old. Returns null if the
 * write may be sent, else how the step ends without one. Throws DiagnosticError.
 */
async function refresh(execution: Execution, run: StepRun): Promise<StepEnd | null> {
  const { item } = run;
  const desired = run.desiredWith((address) => execution.steps.get(address)?.result);
  const offline = checkGuardOffline(item, desired);
  const outside = offline.length > 0 ? offline : await guardLatePlaces(execution, run, desired);
  if (outside.length > 0) return ended('refused', ...outside);
  const isFresh = execution.ports.clock.now() - run.observedAt <= FRESH_MS;
  if (isFresh || item.catalogue.readsBeforeWrite?.(item.declaration) === true) run.desired = desired;
  else {
    const now = await observeAgain(execution, run, desired);
    if (now.change === 'none') return await recordAlreadyDone(execution, run, now);
    if (now.observation?.kind === 'unreadable') return ended('failed', ...now.diagnostics);
    const difference = differenceFromPlan(execution, run, now);
    if (difference !== null) {
      const detail = `the plan wanted to ${run.change} this resource, but a read just before the write shows that ${difference}. It was not touched.`;
      const stale = diagnostic('STALE', detail, { hint: 'Plan again and review what changed.' });
      return ended('refused', stale, ...now.diagnostics);
    }
    run.desired = now.desired;
    run.observation = now.observation;
  }
  if (run.urn !== null && isKnown(run.desired)) return null;
  return ended('blocked', diagnostic('BLOCKED', 'a value that it needs is still not known.'));
}

/** Runs a read step that had to wait for a write. Throws DiagnosticError. */
export async function readLate(execution: Execution, run: StepRun): Promise<StepEnd> {
  // A new session, because a cached read may be older than the write that this step waited for.
  const session = providerOf(run).openSession();
  const named = run.desiredWith((address) => execution.steps.get(address)?.result);
  const { desired } = await resolveNames(session, { ...run.target, desired: named });
  const outside = await guardLatePlaces(execution, run, desired);
  if (outside.length > 0) return ended('refused', ...outside);
  const answer = await session.read(run.item.declaration, desired);
  if (answer.kind === 'failed') return ended('failed', answer.why);
  run.publish(answer.resource);
  return { ...ended('read'), resource: answer.resource };
}

async function resolveNames(session: ReadSession, target: Target): Promise<Target> {
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') throw new DiagnosticError([resolved.why]);
  return { ...target, desired: resolved.desired };
}

/** The step as it would be planned now. */
async function observeAgain(execution: Execution, run: StepRun, desired: ValueObject): Promise<StepRun> {
  const session = execution.freshSession(providerOf(run));
  const target = await resolveNames(session, { ...run.target, desired });
  const now = new StepRun(run.item, run.ownership);
  now.desired = target.desired;
  now.observation = await session.observe(target);
  // A cached list may still show a name that this run has freed.
  if (run.kind === 'ensure') clearObstacles(now, dependenciesOf(execution, run));
  compareWithLive(now, now.observation);
  return now;
}

/** An update needs the same diff as in the plan. A delete needs the same resource, down to its etag and its contents. */
function differenceFromPlan({ deletedUrns }: Execution, run: StepRun, now: StepRun): string | null {
  if (now.change !== run.change)
    return now.change === 'blocked' ? 'it is blocked' : `the change would be ${now.change}`;
  const [before, after] = [run.live, now.live];
  if (before === null || after === null) return null;
  const metadata = (['id', 'state', 'etag'] as const).filter((key) => before[key] !== after[key]);
  const changed =
    run.change === 'delete' ? [...changedKeys(before.actual, after.actual), ...metadata] : changedInDiff(run, now);
  if (changed.length > 0) return `${changed.join(', ')} changed`;
  if (run.change !== 'delete') return null;
  const reviewed = new Set(before.blockers.map(({ code, detail }) => `${code} ${detail}`));
  const isNew = ({ code, detail, urn }: Diagnostic) =>
    !reviewed.has(`${code} ${detail}`) && !deletedUrns.has(urn ?? '');
  const added = new Set(after.blockers.filter(isNew).map(({ code }) => code));
  return added.size === 0 ? null : `it affects more than the plan said (${[...added].join(', ')})`;
}

/** Compares the live side only, since the desired side may have become known. */
function changedInDiff(run: StepRun, now: StepRun): readonly string[] {
  // Marks are derived from the other fields, so the plan could not compare them while a field was unknown.
  const derived = isKnown(run.desired) ? [] : (run.item.catalogue.marks ?? []);
  const liveSide = ({ diff }: StepRun) =>
    Object.fromEntries(Object.entries(diff).map(([field, { actual }]) => [field, actual]));
  return changedKeys(liveSide(run), liveSide(now)).filter((field) => !derived.includes(field));
}

function changedKeys(before: JsonObject, after: JsonObject): readonly string[] {
  return Object.keys({ ...before, ...after }).filter(
    (key) => key in before !== key in after || !jsonEquals(before[key], after[key]),
  );
}

/** The change has happened since the plan: by someone else, or by the request of an interrupted run. */
async function recordAlreadyDone({ journal }: Execution, run: StepRun, now: StepRun): Promise<StepEnd> {
  const { settlement } = run;
  let facts: readonly ProviderFact[] = factsWithoutWrite(now).map((fact) => journal.stamp(fact));
  if (settlement === null || isCertain(settlement) || now.observation === null) await journal.record(facts);
  else {
    const { open } = settlement;
    const settled = settleIntent(run, open, { seen: now.observation, finding: null });
    if (settled.verdict === 'done') facts = settled.facts;
    // Readers keep an intent open until a fact follows its outcome.
    if (facts.length === 0) facts = [fulfilledFact(open, now.liveId)];
    await journal.settle([{ open, verdict: 'done', facts }]);
  }
  const resource = now.live?.resource ?? null;
  run.desired = now.desired;
  run.publish(resource);
  return { ...ended(run.kind === 'delete' ? 'absent' : 'noop'), resource, fact: ownFact(facts) };
}
