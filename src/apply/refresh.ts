import { departureFrom } from '../core/changes/as-planned.ts';
import { blockedBy, DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { isKnown, type ValueObject } from '../core/values/value.ts';
import { isPartOfNew } from '../plan/decide/built-in-parts.ts';
import { compareWithLive } from '../plan/decide/decide.ts';
import { changedEarlyRead, dropLateLabels, noteLateWarnings } from '../plan/decide/late-results.ts';
import { clearObstacles } from '../plan/deletion/obstacles.ts';
import { whyTouchesOtherStack } from '../plan/ephemeral.ts';
import { otherClaims } from '../plan/facts/log-entries.ts';
import { factsWithoutWrite, ownFact } from '../plan/facts/step-facts.ts';
import { fulfilledFact, isCertain, settleIntent } from '../plan/intents/settlement.ts';
import { forbiddenWrite } from '../plan/policies.ts';
import { checkGuardOffline } from '../plan/prepare/prepare.ts';
import { type StepEnd, StepRun } from '../plan/step-run.ts';
import { whyNotExclusive } from '../plan/wall.ts';
import type { ReadSession, Target } from '../providers/lifecycle-provider.ts';
import {
  dependenciesOf,
  type Execution,
  ended,
  FRESH_MS,
  isAbsentByList,
  providerOf,
  waitingStep,
} from './execution.ts';
import { guardLatePlaces } from './guard.ts';

// The reads that an apply makes: the last check before each write, and the read steps that had to wait for a write.

/**
 * Prepares a step for its write: fills in the results of earlier steps, and checks the step's guard and the policies
 * again. It also reads the resource again if the plan's read is older than `FRESH_MS` or came from a list, unless the
 * write makes its own read, as a grant's may. Returns null if the write may be sent. Otherwise it returns how the step
 * ends without a write: for example, refused as `STALE`, or as `noop` if the change has happened meanwhile. Throws
 * DiagnosticError.
 */
export async function refresh(execution: Execution, run: StepRun): Promise<StepEnd | null> {
  const { item } = run;
  const results = (address: string) => execution.steps.get(address)?.result;
  const changedRead = changedEarlyRead(item, results);
  if (changedRead !== null) return ended('refused', changedRead);
  const desired = run.desiredWith(results);
  dropLateLabels(run, desired);
  noteLateWarnings(run);
  const offline = checkGuardOffline(item, desired);
  const outside = offline.length > 0 ? offline : await guardLatePlaces(execution, run, desired);
  if (outside.length > 0) return ended('refused', ...outside);
  const foreign = whyLateNameIsForeign(execution, run, desired);
  if (foreign.length > 0) return ended('refused', ...foreign);
  // A step that makes a key always reads again, because its intent records the keys that exist just before the create.
  // Another stack's step has just written a shared resource.
  const isShared = item.sharesWith !== undefined;
  const wasRead = run.live?.isListed !== true && !run.isNamedByLateRead && !run.issuesKey && !isShared;
  const isFresh = wasRead && execution.ports.clock.now() - run.observedAt <= FRESH_MS;
  // A replacement needs no read here: the step that deletes its old resource makes that read.
  const isReadLater = run.deletion !== null || item.catalogue.readsBeforeWrite?.(item.declaration) === true;
  if (isFresh || (isReadLater && !isShared)) run.desired = desired;
  else {
    const now = await observeAgain(execution, run, desired);
    // If a list said "absent" and the resource exists, the list may have lagged. The resource may then be older than
    // the plan, and nobody has reviewed taking it over. So that case goes on, and is refused as stale.
    if (now.change === 'none' && (isShared || !isAbsentByList(run)))
      return await recordAlreadyDone(execution, run, now);
    if (now.observation?.kind === 'unreadable') return ended('failed', ...now.diagnostics);
    const isNewPart = cameWithContainer(run, now);
    const difference = isNewPart ? null : differenceFromPlan(execution, run, now);
    if (difference !== null) {
      const detail = `the plan wanted to ${run.change} this resource, but a read just before the write shows that ${difference}. It was not touched.`;
      const stale = diagnostic('STALE', detail, { hint: 'Plan again and review what changed.' });
      return ended('refused', stale, ...now.diagnostics);
    }
    run.desired = now.desired;
    if (!isNewPart) run.observation = now.observation;
    run.observedAt = now.observedAt;
  }
  if (run.urn === null || !isKnown(run.desired))
    return ended('blocked', blockedBy('unknown_value', 'a value that it needs is still not known.'));
  const forbidden = forbiddenWrite(execution.ports.policies, run);
  return forbidden.length > 0 ? ended('refused', ...forbidden) : null;
}

/** Such a part exists as soon as its container does. Its planned create reads it, and sets the declared fields. */
function cameWithContainer(run: StepRun, now: StepRun): boolean {
  if (run.change !== 'create' || now.change !== 'update') return false;
  const containers = run.dependencies.filter(({ address }) => run.item.declaration.needs.includes(address));
  return isPartOfNew(run, containers);
}

/** The plan could not tell who owns a resource whose name it did not know. */
function whyLateNameIsForeign({ ports, prepared }: Execution, run: StepRun, desired: ValueObject) {
  if (run.urn !== null) return [];
  const named = new StepRun(run.item, run.ownership);
  named.desired = desired;
  named.dependencies = run.dependencies;
  if (otherClaims(named).length === 0) return [];
  compareWithLive(named, { kind: 'absent' });
  const ofPreview = whyTouchesOtherStack(named);
  return ofPreview.length > 0 || !ports.isExclusive ? ofPreview : whyNotExclusive(named, prepared.options.takeOver);
}

/** Runs a read step that the plan could not run, because it depends on a write. Throws DiagnosticError. */
export async function readLate(execution: Execution, run: StepRun): Promise<StepEnd> {
  // The read gets a new session below, because a cached response may be older than the write that this step waited for.
  const named = run.desiredWith((address) => execution.steps.get(address)?.result);
  const session = patientSession(execution, run, named) ?? providerOf(run).openSession();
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
function patientSession(execution: Execution, run: StepRun, desired: ValueObject): ReadSession | undefined {
  return providerOf(run).openPatientSession?.({ ...waitingStep(execution, run), desired }, execution.hooks);
}

async function resolveNames(session: ReadSession, target: Target): Promise<Target> {
  const resolved = await session.resolve(target);
  if (resolved.kind === 'failed') throw new DiagnosticError([resolved.why]);
  return { ...target, desired: resolved.desired };
}

/** Reads the step's resource again, and returns a new `StepRun` with the change that a plan would decide now. */
async function observeAgain(execution: Execution, run: StepRun, desired: ValueObject): Promise<StepRun> {
  const isUncached = run.issuesKey || run.item.sharesWith !== undefined;
  const session = isUncached ? providerOf(run).openSession() : execution.freshSession(providerOf(run));
  const target = await resolveNames(session, { ...run.target, desired, readsAlone: true });
  const now = new StepRun(run.item, run.ownership);
  now.desired = target.desired;
  now.dependencies = run.dependencies;
  now.observation = await session.observe(target);
  // The first read goes through the shared session. Only if it fails after a recent change does the step wait and
  // retry, in a session of its own, so that other steps are not delayed.
  if (now.observation.kind === 'unreadable' && execution.recent.hasAny(run.stack))
    now.observation = (await patientSession(execution, run, target.desired)?.observe(target)) ?? now.observation;
  now.observedAt = execution.ports.clock.now();
  now.lastFactAt = run.lastFactAt;
  // A cached list may still show a name as taken, although an earlier step of this run has freed that name.
  if (run.kind === 'ensure') clearObstacles(now, dependenciesOf(execution, run));
  compareWithLive(now, now.observation);
  return now;
}

/**
 * How the step as it was just read again (`now`) departs from the planned step (`run`), in words for the `STALE` error,
 * such as "labels changed". Null if the write would still do no more than the plan showed. For a delete, a changed
 * state or etag is a departure too, unless this run may have changed the etag itself by deleting the resource's
 * contents.
 */
function differenceFromPlan({ deletedUrns }: Execution, run: StepRun, now: StepRun): string | null {
  if (now.change !== run.change)
    return now.change === 'blocked' ? 'it is blocked' : `the change would be ${now.change}`;
  const [before, after] = [run.live, now.live];
  if (before === null || after === null) return null;
  if (now.issuesKey !== run.issuesKey) return 'its keys have changed';
  const departure = departureFrom({ change: run.write, observation: before }, after, { deletedUrns });
  if (departure !== null || run.change !== 'delete') return departure?.words ?? null;
  // This run may have changed the etag itself, by deleting a cluster's node pools or an instance's databases.
  const weMovedTheEtag = run.item.spec.generic !== undefined && run.dependencies.some((one) => one.endedAs('deleted'));
  const compared = weMovedTheEtag ? (['state'] as const) : (['state', 'etag'] as const);
  const changed = compared.filter((key) => before[key] !== after[key]);
  return changed.length === 0 ? null : `${changed.join(', ')} changed`;
}

/**
 * Ends a step without a write, and records its facts, because the planned change has already happened: somebody else
 * made it, or the request of an interrupted run arrived.
 */
async function recordAlreadyDone({ journal }: Execution, run: StepRun, now: StepRun): Promise<StepEnd> {
  const { settlement } = run;
  let facts: readonly ProviderFact[] = factsWithoutWrite(now).map((fact) => journal.stamp(fact));
  if (settlement === null || isCertain(settlement) || now.observation === null) {
    const [lost] = await journal.record([facts]);
    if (lost) return ended('refused', run.locate(lost));
  } else {
    const { open } = settlement;
    const settled = settleIntent(run, open, { seen: now.observation, finding: null });
    if (settled.verdict === 'done' || settled.isOthers) facts = settled.facts;
    // Always record a fact here, because readers of the log keep an intent open until a fact follows its outcome.
    if (facts.length === 0 && !settled.isOthers) facts = [fulfilledFact(open, now.liveId)];
    // Somebody else's resource ends the create as failed, and gets the facts of one that was found.
    await journal.resolveIntents([settled.isOthers ? settled : { open, verdict: 'done', facts }]);
  }
  const resource = now.live?.resource ?? null;
  run.desired = now.desired;
  run.publish(resource);
  const end = ended(run.kind === 'delete' ? 'absent' : 'noop');
  return { ...end, resource, readiness: now.live?.readiness, isReadAnew: true, fact: ownFact(facts) };
}
