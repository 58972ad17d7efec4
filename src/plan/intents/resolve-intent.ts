import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn } from '../../core/log/fold.ts';
import type { Observation, PresentObservation } from '../../core/steps/action-spec.ts';
import { jsonEquals, objectOf, omit, onceWeakly } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { namesakeOf, type Ownership } from '../../ownership/identity/resource-index.ts';
import type { PlanContext } from '../context.ts';
import { withAcceptedPaths, withFreshBaseline } from '../facts/baselines.ts';
import { asCreated, asNotCreated } from '../facts/creation-keys.ts';
import { sideEffectsOf } from '../facts/interrupted-updates.ts';
import type { Author } from '../facts/log-entries.ts';
import { withFormerSources } from '../facts/result-sources.ts';
import { withRename } from '../facts/step-facts.ts';
import { factsOfIncomplete } from '../facts/unconfirmed-values.ts';
import { isConverging } from '../prepare/prepare.ts';
import type { Conclusion, Settlement, StepRun } from '../step-run.ts';
import { type IntentEvidence, readAsSent } from './trace-operation.ts';
import { wasAnswered } from './unanswered-creates.ts';
import { isFirstWriteOfPart, isGone, isMadeByOthers, keepsDroppedField, verdictOn } from './verdicts.ts';

// Settles an open intent: verdicts.ts says whether its request took effect, and this file which facts follow.
// apply/journal.ts records the conclusion.

/** An open intent as the log has it, with the cloud's evidence on it. */
interface Inquiry extends IntentEvidence {
  readonly author: Author;
  readonly logged: OpenIntent;
}

/** Concludes from the cloud's evidence whether an open intent's request took effect, and which facts to record. */
export function settleIntent(author: Author, logged: OpenIntent, evidence: IntentEvidence): Settlement {
  const open = evidence.lostOperation == null ? logged : { ...logged, operationName: evidence.lostOperation };
  const verdict = verdictOn(author, open, evidence);
  const inquiry = { ...evidence, author, logged };
  if (verdict === 'done') return { open, ...whenDone(inquiry) };
  return { open, ...(verdict === 'not_applied' ? whenNotApplied(inquiry) : whileUndecided(verdict, inquiry)) };
}

/** Records the write, without the fields that the search could not confirm. */
function whenDone(inquiry: Inquiry): Conclusion {
  const { unappliedFields, unproven } = inquiry.finding?.kind === 'found' ? inquiry.finding : {};
  const written = factOfWrite(inquiry, unappliedFields);
  const fact = unproven === undefined ? written : asFound(inquiry, withoutFields(written, unproven.unreadFields));
  return { verdict: 'done', facts: withRename(inquiry.author, fact) };
}

/**
 * The conclusion for a request without effect, which ordinarily records nothing. But if a create has met a resource
 * that differs from the intent, or somebody else's, that is recorded with its live values, so as not to lose track of
 * it. It counts as created only if the cloud accepted the create.
 */
function whenNotApplied(inquiry: Inquiry): Conclusion {
  const { logged, seen } = inquiry;
  const isOthers = isMadeByOthers(logged, seen);
  const nothing = { verdict: 'not_applied', exists: isGone(seen) === false, isOthers, facts: [] } as const;
  if (logged.intent.operation === 'update' && seen.kind === 'present')
    return { ...nothing, facts: factsOfIncomplete(inquiry.author, logged, seen) };
  if (logged.intent.operation !== 'create' || seen.kind !== 'present' || seen.softDeleted) return nothing;
  // A fact would say that the part has its password.
  if (isFirstWriteOfPart(inquiry.author, logged, seen)) return nothing;
  const isOurs = wasAnswered(logged) && !isOthers;
  if (keepsLoggedClaim(inquiry, seen, isOurs)) return nothing;
  const fact = withFreshBaseline({ ...factOfWrite(inquiry), desired: seen.change.normalized }, seen.undeclared);
  return { ...nothing, facts: [isOurs ? fact : asFound(inquiry, fact)] };
}

/** The conclusion while the outcome is open: no facts, and in `doubt` the provider's reason why no read can tell. */
function whileUndecided(
  verdict: 'hidden' | 'pending' | 'unresolved',
  { finding, seen, namedState }: Inquiry,
): Conclusion {
  const answer = finding ?? seen;
  const isExplained = answer.kind === 'unreadable' && answer.why.code === 'OUTCOME_UNKNOWN';
  return { verdict, facts: [], ...(isExplained && { doubt: answer.why }), ...(namedState && { namedState }) };
}

/** Whether the log has a claim under the create's URN that must stay as it is. `isOurs`: the create made `seen`. */
function keepsLoggedClaim({ author, logged }: Inquiry, seen: PresentObservation, isOurs: boolean): boolean {
  const fact = logged.intent.provider_fact;
  const owned = author.ownership.model.owned.get(fact.urn);
  if (owned === undefined) return false;
  const isOfThisWrite = owned.lastExecutionId === fact.execution_id;
  // A key's claim has the key's own id, and the step's other keys.
  if (isOfThisWrite || fact.memory?.keys !== undefined) return true;
  const isOnEarlierResource = namesakeOf(owned, seen) !== null;
  if (isOurs) return !isOnEarlierResource;
  // Beside other stacks' claims, a fact that says "found" would leave this stack the maker, and now of `seen`.
  if (owned.sharing !== undefined || owned.stack !== fact.stack) return true;
  // Somebody else's resource still counts as recreated out of band. One that the create may have made must not be lost.
  if (isOnEarlierResource) return isMadeByOthers(logged, seen);
  // Without a mark or an id of its own, the claim would pass to a resource that somebody else may have made.
  return owned.creationMark !== undefined || seen.byName === true;
}

/** The intent's fact, completed with what the interrupted run would have learned from the cloud. */
function factOfWrite({ author, logged, finding, seen }: Inquiry, unapplied: readonly string[] = []): ProviderFact {
  const answer = finding ?? seen;
  const intended = fulfilledFact(logged, 'id' in answer ? answer.id : null);
  const former = unapplied.length === 0 ? null : author.ownership.entryOf(intended.urn, intended.stack);
  const fact = withSpellings(withFormerSources(withoutFields(intended, unapplied), former), seen);
  const undeclared = seen.kind === 'present' ? seen.undeclared : undefined;
  // The intent of an update has the mark and the baseline from before the update.
  if (logged.intent.operation !== 'create')
    return withLaterClaims(author, withAcceptedPaths(fact, sideEffectsOf(logged, author, seen), undeclared));
  const creationMark = 'creationMark' in answer ? answer.creationMark : undefined;
  const created = asCreated(fact, { creationMark, isUnproven: !wasAnswered(logged) });
  return withLaterClaims(author, withFreshBaseline(created, undeclared));
}

function asFound({ author }: Inquiry, fact: ProviderFact): ProviderFact {
  return { ...asNotCreated(fact, author.ownership), origin: 'found' };
}

function withoutFields(fact: ProviderFact, fields: readonly string[]): ProviderFact {
  return fields.length === 0 ? fact : { ...fact, desired: omit(objectOf(fact.desired), fields) };
}

/**
 * Marks `fact`, the fact of an interrupted write, as `shared` and removes its `ephemeral` flag, if another stack now
 * claims the resource too. That claim may be newer than the intent. The fact of a delete, and a fact that is `shared`
 * already, are returned unchanged.
 */
function withLaterClaims({ ownership }: Author, fact: ProviderFact): ProviderFact {
  const claims = ownership.entriesFor(fact.resource_type, fact.urn, fact.resource_id, null).flatMap(claimsOn);
  const isClaimed = claims.some(
    ({ stack, resourceType }) => stack !== fact.stack && resourceType === fact.resource_type,
  );
  if (fact.verb === 'delete' || fact.shared === true || !isClaimed) return fact;
  const { ephemeral: _ephemeral, ...lasting } = fact;
  return { ...lasting, shared: true };
}

/**
 * Adds to the fact's `memory` how the cloud has normalised the values that were sent, such as a short name that comes
 * back as a full path. The interrupted run never saw those values, so they come from the read `seen`. A fact without
 * `memory` is returned unchanged.
 */
function withSpellings(fact: ProviderFact, seen: Observation): ProviderFact {
  const spellings = seen.kind === 'present' ? seen.change.memory.spellings : undefined;
  return spellings === undefined || fact.memory === undefined
    ? fact
    : { ...fact, memory: { ...fact.memory, spellings } };
}

/** Whether the verdict is definite, `done` or `not_applied`, so that the intent can be closed. */
export function isCertain({ verdict }: Settlement): boolean {
  return verdict === 'done' || verdict === 'not_applied';
}

/**
 * Whether an earlier run's delete has succeeded although the read shows a resource. That resource was then created
 * afterwards, under the same name.
 */
export function isMadeAgain({ settlement }: StepRun, seen: Observation): boolean {
  return settlement?.verdict === 'done' && settlement.open.intent.operation === 'delete' && isGone(seen) === false;
}

/**
 * The fact that the interrupted run would have recorded if it had seen its request succeed. `id` is the resource's
 * cloud id, if known.
 */
export function fulfilledFact({ intent }: OpenIntent, id: string | null): ProviderFact {
  const outcome = intent.operation === 'delete' ? 'deleted' : 'changed';
  return { ...intent.provider_fact, outcome, ...(id === null ? {} : { resource_id: id }) };
}

/**
 * Returns a function that gives a step the logged ownership plus the facts of the step's settlement. An interrupted
 * batch can leave thousands of intents open, so their steps share one copy. That is safe for a single fact without a
 * cloud id, which can't affect another step's resource.
 */
export function settledOwnership(logged: Ownership): PlanContext['ownershipAfter'] {
  let shared: Ownership | undefined;
  return ({ facts }) => {
    const [fact] = facts;
    if (fact === undefined || facts.length > 1 || fact.resource_id !== undefined) return logged.withFacts(facts);
    shared = shared?.advance(fact) ?? logged.withFacts(facts);
    return shared;
  };
}

/**
 * If the step was edited after an interrupted write, and that write did succeed, returns the write's settlement as
 * `done`. Otherwise returns null. The step's own read is compared with the edited values, so it may take a finished
 * write for a write without effect. This function reads again, and compares with the values that were sent.
 */
export async function doneBeforeEdit(run: StepRun, settlement: Settlement, ownership: Ownership) {
  const { item, provider, declared } = run;
  const { open, verdict } = settlement;
  const { operation, provider_fact: fact } = open.intent;
  if (operation === 'delete' || jsonEquals(fact.desired, declared)) return null;
  if (verdict === 'done') return settlement;
  if (verdict !== 'not_applied' || provider === null || keepsDroppedField(open, run.live)) return null;
  const read = await readAsSent(open, provider, { item, ownership });
  const asSent = read && settleIntent(read.author, open, read.evidence);
  return asSent?.verdict === 'done' ? asSent : null;
}

/** The settlement, if the step was edited after an interrupted update that has set some of its values. Otherwise null. */
export function partlyDoneBeforeEdit({ declared }: StepRun, settlement: Settlement): Settlement | null {
  const { operation, provider_fact: fact } = settlement.open.intent;
  return operation === 'update' && settlement.facts.length > 0 && !jsonEquals(fact.desired, declared)
    ? settlement
    : null;
}

const intentsById = onceWeakly((open: PlanContext['openIntents']) =>
  Map.groupBy([...open.values()], ({ intent }) => intent.provider_fact.resource_id),
);

/**
 * A rename's intent has the new URN. If the step has lost that URN since, as by a revert, only the cloud id ties the two
 * together. Returns the settlement of such an intent for the step's live resource, or null.
 */
export async function settleFormerRename(context: PlanContext, run: StepRun): Promise<Settlement | null> {
  const { prepared, openIntents, ownership } = context;
  const { item, provider, liveId, urn, stack } = run;
  if (run.kind !== 'ensure' || run.settlement !== null || provider === null || liveId === null) return null;
  if (!isConverging(prepared) || item.reconcile === 'adopt') return null;
  const isRename = ({ intent, isRunning }: OpenIntent) =>
    !isRunning &&
    intent.operation !== 'create' &&
    intent.operation !== 'delete' &&
    intent.urn !== urn &&
    intent.stack === stack &&
    intent.provider_fact.resource_type === item.spec.resourceType &&
    !ownership.model.owned.has(intent.urn);
  const open = intentsById(openIntents).get(liveId)?.find(isRename);
  const read = open && (await readAsSent(open, provider, { item, ownership }));
  return read ? settleIntent(read.author, open, read.evidence) : null;
}
