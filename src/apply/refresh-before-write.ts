import { departureFrom, furtherLosses, furtherParts } from '../core/changes/changed-since-plan.ts';
import { blockedBy, type Diagnostic, DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { SOURCES } from '../core/secrets/secret-sources.ts';
import { isKnown, type ValueObject } from '../core/values/value.ts';
import type { WriteContext } from '../plan/checks/check-type.ts';
import { whyNotSent } from '../plan/checks/run-checks.ts';
import { comesWithContainer, isPartOfNew } from '../plan/decide/built-in-parts.ts';
import { assessWrite, compareWithLive } from '../plan/decide/decide.ts';
import { wantsReplacement } from '../plan/decide/replacement.ts';
import { dropLateLabels, noteLateWarnings } from '../plan/decide/unknown-results.ts';
import { clearObstacles, clearTakenName } from '../plan/deletion/freed-names-and-contents.ts';
import { factsWithoutWrite, ownFact } from '../plan/facts/step-facts.ts';
import { hasEdge } from '../plan/graph/edges.ts';
import { fulfilledFact, isCertain, settleIntent } from '../plan/intents/resolve-intent.ts';
import { emptiedFields } from '../plan/intents/swaps.ts';
import { type StepEnd, StepRun } from '../plan/step-run.ts';
import type { ReadSession } from '../providers/lifecycle-provider.ts';
import type { Target } from '../providers/read-records.ts';
import {
  dependenciesOf,
  type Execution,
  ended,
  FRESH_MS,
  isAbsentByList,
  providerOf,
  waitingStep,
} from './execution-state.ts';
import { guardLatePlaces } from './guard.ts';

// The reads that an apply makes: the last check before each write, and the read steps that had to wait for a write.

/**
 * Prepares a step for its write: fills in the results of earlier steps, and runs the checks of plan/checks/table.ts. It
 * also reads the resource again if the plan's read is older than `FRESH_MS` or came from a list, unless the write makes
 * its own read, as a grant's may. Returns null if the write may be sent. Otherwise it returns how the step ends without
 * a write: for example, refused as `STALE`, or as `noop` if the change has happened meanwhile. Throws DiagnosticError.
 */
export async function refresh(execution: Execution, run: StepRun): Promise<StepEnd | null> {
  const context: WriteContext = {
    ports: execution.ports,
    prepared: execution.prepared,
    results: (address) => execution.steps.get(address)?.result,
    checkLatePlaces: ({ desired }) => guardLatePlaces(execution, run, desired),
  };
  const desired = run.desiredWith(context.results);
  dropLateLabels(run, desired);
  noteLateWarnings(run);
  const ofValues = await whyNotSent(context, run.withValues(desired), 'values');
  if (ofValues.length > 0) return ended('refused', ...ofValues);
  if (needsNewRead(execution, run)) {
    const now = await decideAgain(execution, run, desired);
    const end = await compareWithPlan(execution, context, run, now);
    if (end !== null) return end;
  } else run.desired = desired;
  if (run.urn === null || !isKnown(run.desired))
    return ended('blocked', blockedBy('unknown_value', 'a value that it needs is still not known.'));
  const ofRequest = await whyNotSent(context, run, 'request');
  return ofRequest.length > 0 ? ended('refused', ...ofRequest) : null;
}

/**
 * Whether to read the resource again before its write. Ordinarily yes if the plan's read is old or came from a list. A
 * grant's write makes its own read.
 */
function needsNewRead({ ports }: Execution, run: StepRun): boolean {
  const { item } = run;
  const isOld = ports.clock.now() - Math.min(run.observedAt, run.readAheadAt) > FRESH_MS;
  // The cloud would refuse the create only once the old resource is gone.
  if (run.deletion !== null) return isOld || !isKnown(run.desired);
  // Another stack's step has just written a shared resource.
  if (hasEdge(item, 'sharedResource')) return true;
  if (item.spec.isGrant === true) return false;
  // The step was planned for a new resource, such as a machine that its group must add again, but the old one stayed.
  if (run.dependencies.some((other) => other.change === 'replace' && other.endedAs('noop'))) return true;
  // The intent of a step that makes a key records the keys that exist just before the create.
  return isOld || run.live?.isListed === true || run.isNamedByLateRead || run.issuesKey;
}

/**
 * Compares `now`, the step as it was just read again, with the plan. If it still allows the planned write, gives the
 * step the new read and returns null. Otherwise returns how the step ends: already done, failed or stale.
 */
async function compareWithPlan(execution: Execution, context: WriteContext, run: StepRun, now: StepRun) {
  // If a list said "absent" and the resource exists, the list may have lagged. The resource may then be older than the
  // plan, and nobody has reviewed taking it over. So that case goes on, and is refused as stale.
  if (now.change === 'none' && (hasEdge(run.item, 'sharedResource') || !isAbsentByList(run)))
    return await recordAlreadyDone(execution, run, now);
  if (now.observation?.kind === 'unreadable') return ended('failed', ...now.diagnostics);
  const objections = now.change === 'blocked' ? now.diagnostics : await whyNotSent(context, now, 'read');
  if (objections.length > 0) return stale(run, 'it is blocked', objections);
  if (!cameWithContainer(run, now)) {
    const difference = differenceFromPlan(execution, run, now);
    if (difference !== null) return stale(run, difference, [...now.diagnostics, ...now.assessment.obstacles]);
    run.observation = now.observation;
    run.assessment = now.assessment;
  }
  run.desired = now.desired;
  run.observedAt = now.observedAt;
  run.readAheadAt = now.readAheadAt;
  return null;
}

function stale(run: StepRun, difference: string, found: readonly Diagnostic[]): StepEnd {
  const detail = `the plan wanted to ${run.change} this resource, but a read just before the write shows that ${difference}. It was not touched.`;
  const why = diagnostic('STALE', detail, { hint: 'Plan again and review what changed.' });
  return ended('refused', why, ...found.map((one) => run.locate(one)));
}

/**
 * Whether a resource that was to be created exists only because this run has created its container, which brings it
 * along. That is no departure from the plan: the create reads it, and sets the declared fields.
 */
function cameWithContainer(run: StepRun, now: StepRun): boolean {
  if (run.change !== 'create' || now.change !== 'update') return false;
  const containers = run.dependencies.filter(({ address }) => run.item.declaration.needs.includes(address));
  return comesWithContainer(run) || isPartOfNew(run, containers);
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

/** The step as a plan would decide it now, with these values. */
async function decideAgain(execution: Execution, run: StepRun, desired: ValueObject): Promise<StepRun> {
  if (run.deletion === null) return await observeAgain(execution, run, desired);
  // The plan took an unknown value under `replace_on` for an edit. It may have turned out to be the old value.
  if (run.item.step.replaceOn !== undefined && !isKnown(run.desired)) {
    const now = await observeAgain(execution, run, desired);
    if (!wantsReplacement({ prepared: execution.prepared }, now)) return now;
  }
  return await assessAgain(execution, run, desired);
}

/** Reads the step's resource again, and returns a new `StepRun` with the change that a plan would decide now. */
async function observeAgain(execution: Execution, run: StepRun, desired: ValueObject): Promise<StepRun> {
  const isUncached = run.issuesKey || hasEdge(run.item, 'sharedResource');
  const session = isUncached ? providerOf(run).openSession() : execution.freshSession(providerOf(run));
  // Without `interrupted`, a machine that an earlier run left stopped would count as stopped on purpose.
  const { interrupted } = run;
  const target = await resolveNames(session, { ...run.target, desired, interrupted, readsAlone: true });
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

/** Assesses the create of a replacement again. The step that deletes the old resource reads that one. */
async function assessAgain(execution: Execution, run: StepRun, desired: ValueObject): Promise<StepRun> {
  const now = run.withValues(desired);
  const urnsOf = (id: string) => run.ownership.withBareId(id).map(({ urn }) => urn);
  await assessWrite(now, providerOf(run).openSession(), { ...now.target, urnsOf });
  clearObstacles(now, dependenciesOf(execution, run));
  return now;
}

/**
 * How the step as it was just read again (`now`) departs from the planned step (`run`), in words for the `STALE` error,
 * such as "labels changed". Null if the write would still do no more than the plan showed. For a delete, a changed
 * state or etag is a departure too, unless this run may have changed the etag itself by deleting the resource's
 * contents.
 */
function differenceFromPlan({ deletedUrns }: Execution, run: StepRun, now: StepRun): string | null {
  if (now.change !== run.change) return `the change would be ${now.change}`;
  const [before, after] = [run.live, now.live];
  if (before === null || after === null || before === after) return null;
  if (now.issuesKey !== run.issuesKey) return 'its keys have changed';
  const departure = departureFrom({ change: run.write, observation: before }, after, {
    // A key that this run has made under the old one's name voids the record of what the resource was sent.
    hasMoved: ({ field }) => field === SOURCES && run.storesNewKey,
  });
  if (departure !== null) return departure.words;
  if (run.change === 'update' && emptiedFields(run).length > 0)
    return furtherParts(run.assessment.lostParts, now.assessment.lostParts)?.words ?? null;
  if (run.change !== 'delete') return null;
  const losses = furtherLosses(run.assessment, now.assessment, deletedUrns);
  if (losses !== null) return losses.words;
  // This run may have changed the etag itself, by deleting a cluster's node pools or an instance's databases.
  const weMovedTheEtag = run.item.spec.traits?.partsMoveEtag && run.dependencies.some((one) => one.endedAs('deleted'));
  const compared = weMovedTheEtag ? (['state'] as const) : (['state', 'etag'] as const);
  const changed = compared.filter((key) => before[key] !== after[key]);
  return changed.length === 0 ? null : `${changed.join(', ')} changed`;
}

/**
 * Ends a step without a write, and records its facts, because the planned change has already happened: somebody else
 * made it, or the request of an interrupted run arrived.
 */
async function recordAlreadyDone({ journal, takenAlong }: Execution, run: StepRun, now: StepRun): Promise<StepEnd> {
  const { settlement } = run;
  let facts: readonly ProviderFact[] = factsWithoutWrite(now).map((fact) => journal.stamp(fact));
  if (settlement === null || isCertain(settlement) || now.observation === null) {
    const [lost] = await journal.record([facts]);
    if (lost) return ended('refused', run.locate(lost));
  } else {
    const { open } = settlement;
    const settled = settleIntent(run, open, { seen: now.observation, finding: null });
    const isOthers = settled.verdict === 'not_applied' && settled.isOthers;
    if (settled.verdict === 'done' || isOthers) facts = settled.facts;
    // Always record a fact here, because readers of the log keep an intent open until a fact follows its outcome.
    if (facts.length === 0 && !isOthers) facts = [fulfilledFact(open, now.liveId)];
    // Somebody else's resource ends the create as failed, and gets the facts of one that was found.
    await journal.resolveIntents([isOthers ? settled : { open, verdict: 'done', facts }]);
  }
  const resource = now.live?.resource ?? null;
  run.desired = now.desired;
  run.publish(resource);
  const gone = takenAlong.has(run) ? 'deleted' : 'absent';
  const end = ended(run.kind === 'delete' ? gone : 'noop');
  return { ...end, resource, readiness: now.live?.readiness, isReadAnew: true, fact: ownFact(facts) };
}
