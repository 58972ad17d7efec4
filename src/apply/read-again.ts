// The reads that an apply makes itself: of a step's resource around its write, and of the read steps that had to wait.

import { DiagnosticError } from '../core/diagnostics.ts';
import type { ValueObject } from '../core/values/value.ts';
import { assessWrite, compareWithLive } from '../plan/decide/decide.ts';
import { clearObstacles, clearTakenName } from '../plan/deletion/freed-names-and-contents.ts';
import { type StepEnd, StepRun } from '../plan/step-run.ts';
import type { ReadSession } from '../providers/lifecycle-provider.ts';
import type { Target } from '../providers/read-records.ts';
import { dependenciesOf, type Execution, ended, providerOf, waitingStep } from './execution-state.ts';
import { guardLatePlaces } from './guard.ts';

/** Reads the step's resource again, and returns a new `StepRun` with the change that a plan would decide now. */
export async function observeAgain(
  execution: Execution,
  run: StepRun,
  desired: ValueObject,
  session: ReadSession,
): Promise<StepRun> {
  // Without `interrupted`, a machine that an earlier run left stopped would count as stopped on purpose.
  const { interrupted } = run;
  const again = { desired, interrupted, readsAlone: true, readByPlan: run.live?.resource };
  const target = await resolveNames(session, { ...run.target, ...again });
  const now = new StepRun(run.item, run.ownership);
  now.desired = target.desired;
  now.dependencies = run.dependencies;
  now.observation = await session.observe(target);
  // The first read goes through the shared session. Only if it fails after a recent change does the step wait and
  // retry, in a session of its own, so that other steps are not delayed.
  const isTooEarly = now.observation.kind === 'unreadable' && execution.recent.hasAny(run.stack);
  const retrying = isTooEarly ? retryingSession(execution, run, target.desired) : undefined;
  if (retrying !== undefined) now.observation = await retrying.observe(target);
  now.observedAt = execution.ports.clock.now();
  now.lastFactAt = run.lastFactAt;
  // A cached list may still show a name as taken, although an earlier step of this run has freed that name.
  if (run.kind === 'ensure') clearTakenName(now, dependenciesOf(execution, run));
  compareWithLive(now, now.observation);
  await assessWrite(now, retrying ?? session, target);
  if (run.kind === 'ensure') clearObstacles(now, dependenciesOf(execution, run));
  return now;
}

/** Whether a recent shared read shows the resource as absent. Always false unless the step is one of many creates. */
export async function wasJustAbsent(execution: Execution, run: StepRun): Promise<boolean> {
  if (run.change !== 'create' || run.settlement !== null || !execution.manyCreates.has(run.item.spec.name))
    return false;
  return (await execution.freshSession(providerOf(run)).observe(run.target)).kind === 'absent';
}

/** Runs a read step that the plan could not run, because it depends on a write. Throws DiagnosticError. */
export async function readLate(execution: Execution, run: StepRun): Promise<StepEnd> {
  // The read gets a new session below, because a cached response may be older than the write that this step waited for.
  const named = run.desiredWith((address) => execution.steps.get(address)?.result);
  const session = retryingSession(execution, run, named) ?? providerOf(run).openSession();
  const { desired } = await resolveNames(session, { ...run.target, desired: named });
  const outside = await guardLatePlaces(execution, run, desired);
  if (outside.length > 0) return ended('refused', ...outside);
  const answer = await session.read(run.item.declaration, desired);
  if (answer.kind === 'failed') return ended('failed', answer.why);
  run.publish(answer.resource);
  return { ...ended('read'), resource: answer.resource };
}

/**
 * A read session that retries the refusals which a recent change explains, such as an API that was just enabled.
 * Undefined if the step's provider has no such session.
 */
function retryingSession(execution: Execution, run: StepRun, desired: ValueObject): ReadSession | undefined {
  return providerOf(run).openRetryingSession?.({ ...waitingStep(execution, run), desired }, execution.hooks);
}

async function resolveNames(session: ReadSession, target: Target): Promise<Target> {
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') throw new DiagnosticError([resolved.why]);
  return { ...target, desired: resolved.desired };
}
