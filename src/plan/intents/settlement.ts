import { driftFrom, withCleared } from '../../core/changes/diff.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn } from '../../core/log/fold.ts';
import type { ComparedObservation, Declaration } from '../../core/steps/resource.ts';
import { displayObject, isJsonObject, jsonEquals, objectOf, omit } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { Ownership } from '../../ownership/identity.ts';
import type { OperationFinding, OperationState } from '../../providers/lifecycle-provider.ts';
import type { PlanContext } from '../context.ts';
import { withFreshBaseline } from '../facts/baselines.ts';
import { asCreated, asNotCreated } from '../facts/creation.ts';
import type { Author } from '../facts/log-entries.ts';
import { withDroppedLabels, withRename } from '../facts/step-facts.ts';
import type { Settlement, StepRun } from '../step-run.ts';
import { type IntentEvidence, readAsSent } from './evidence.ts';

// Works out from the cloud's evidence whether the request of an open intent took effect, and which facts follow.
// apply/journal.ts records the conclusion.

export function settleIntent(author: Author, logged: OpenIntent, evidence: IntentEvidence): Settlement {
  const open = evidence.lostOperation == null ? logged : { ...logged, operationName: evidence.lostOperation };
  const verdict = verdictOn(author, open, evidence);
  const answer = evidence.finding ?? evidence.seen;
  const reached = withoutUnapplied(fulfilledFact(open, 'id' in answer ? answer.id : null), evidence.finding);
  const spelled = withSpellings(reached, evidence.seen);
  // Only a create takes its baseline from this read. The intent of an update already has the baseline from before the
  // update.
  const made = open.intent.operation === 'create' && evidence.seen.kind === 'present' ? evidence.seen : null;
  const creationMark = 'creationMark' in answer ? answer.creationMark : undefined;
  const creation = { creationMark, isUnproven: !wasAnswered(logged) };
  const written = open.intent.operation === 'create' ? asCreated(spelled, creation) : spelled;
  const fulfilled = withLaterClaims(author, withFreshBaseline(written, made?.undeclared));
  const unproven = answer.kind === 'found' ? answer.unproven : undefined;
  const fact: ProviderFact =
    unproven === undefined
      ? fulfilled
      : {
          ...asNotCreated(fulfilled),
          origin: 'found',
          desired: omit(objectOf(fulfilled.desired), unproven.unreadFields),
        };
  const doubt = answer.kind === 'unreadable' && answer.why.code === 'OUTCOME_UNKNOWN' ? { doubt: answer.why } : {};
  if (verdict === 'not_applied')
    return {
      open,
      verdict,
      exists: isGone(evidence.seen) === false,
      facts: unfinishedCreate(author, logged, fulfilled, evidence.seen),
    };
  return { open, verdict, facts: verdict === 'done' ? withRename(author, fact) : [], ...doubt };
}

function withoutUnapplied(fact: ProviderFact, finding: IntentEvidence['finding']): ProviderFact {
  const unapplied = finding?.kind === 'found' ? finding.unappliedFields : undefined;
  return unapplied === undefined ? fact : { ...fact, desired: omit(objectOf(fact.desired), unapplied) };
}

/**
 * The fact, with the live values, for a resource that an interrupted create has made but that differs from the intent:
 * the create took several requests, or somebody has edited the resource since. Without this fact, closing the intent
 * would lose track of the resource. If the log does not show that the cloud accepted the create, the fact says that the
 * stack only found the resource. Empty if `open` is no create, if the resource does not exist, or if the log owns it
 * already.
 */
function unfinishedCreate(
  { ownership }: Author,
  open: OpenIntent,
  fact: ProviderFact,
  seen: ComparedObservation,
): readonly ProviderFact[] {
  const exists = seen.kind === 'present' && seen.softDeleted !== true;
  if (open.intent.operation !== 'create' || !exists || ownership.model.owned.has(fact.urn)) return [];
  const reached = { ...fact, desired: seen.change.normalized };
  return [wasAnswered(open) ? reached : { ...asNotCreated(reached), origin: 'found' }];
}

/**
 * Marks `fact`, the fact of an interrupted write, as `shared` and removes its `ephemeral` flag, if another stack now
 * claims the resource too. That claim may be newer than the intent. The fact of a delete, and a fact that is `shared`
 * already, are returned unchanged.
 */
function withLaterClaims({ ownership }: Author, fact: ProviderFact): ProviderFact {
  const claims = ownership.entriesFor(fact.urn, fact.resource_id, null).flatMap(claimsOn);
  const isClaimed = claims.some(
    ({ stack, resourceType }) => stack !== fact.stack && resourceType === fact.resource_type,
  );
  if (fact.verb === 'delete' || fact.shared === true || !isClaimed) return fact;
  const { ephemeral: _ephemeral, ...lasting } = fact;
  return { ...lasting, shared: true };
}

/**
 * Whether the log shows that the cloud accepted the intent's request, by naming its operation. A `done` outcome whose
 * fact was cut off does not count: a run also logs `done` when it merely finds the resource there.
 */
function wasAnswered({ operationName, namedOperation }: OpenIntent): boolean {
  return (operationName ?? namedOperation) !== null;
}

/**
 * Adds to the fact's `memory` how the cloud has respelled the values that were sent, such as a short name that comes
 * back as a full path. The interrupted run never saw those spellings, so they come from the read `seen`. A fact without
 * `memory` is returned unchanged.
 */
function withSpellings(fact: ProviderFact, seen: ComparedObservation): ProviderFact {
  const spellings = seen.kind === 'present' ? seen.change.memory.spellings : undefined;
  return spellings === undefined || fact.memory === undefined
    ? fact
    : { ...fact, memory: { ...fact.memory, spellings } };
}

function verdictOn(author: Author, open: OpenIntent, evidence: IntentEvidence): Settlement['verdict'] {
  const { seen, finding, operationState = null } = evidence;
  if (finding !== null) return verdictOnCreate(finding, operationState);
  if (seen.kind === 'present' && seen.restart === 'interrupted') return 'pending';
  const isDelete = open.intent.operation === 'delete';
  // The delete's operation succeeded, so a live resource of that name is a new resource.
  if (isDelete && operationState === 'succeeded' && isGone(seen) === false) return 'done';
  const isDone = isDelete ? isGone(seen) : isAsIntended(withDroppedLabels(author), open, seen);
  if (isDone) return 'done';
  if (operationState === 'running' && seen.kind === 'present') return 'pending';
  if (isDone === null) return 'unresolved';
  if (open.operationName !== null && operationState === null) return 'pending';
  return seen.kind === 'not_visible' ? 'hidden' : 'not_applied';
}

/**
 * The verdict on an interrupted create, from `finding`, the search for a resource with the request's nonce. It is
 * `pending` while the operation is running, and else `done` if the search found the resource. Finding nothing gives
 * `not_applied` only if the operation failed or the create is safe to repeat. Otherwise it gives `unresolved`, since
 * the resource may still appear.
 */
function verdictOnCreate(finding: OperationFinding, state: OperationState | null): Settlement['verdict'] {
  if (state === 'running') return 'pending';
  if (finding.kind === 'found') return 'done';
  return finding.kind === 'not_found' && (state === 'failed' || finding.isRepeatable) ? 'not_applied' : 'unresolved';
}

/** Whether the verdict is definite, `done` or `not_applied`, so that the intent can be closed. */
export function isCertain({ verdict }: Settlement): boolean {
  return verdict === 'done' || verdict === 'not_applied';
}

/**
 * Whether an earlier run's delete has succeeded although the read shows a resource. That resource was then created
 * afterwards, under the same name.
 */
export function isMadeAgain({ settlement }: StepRun, seen: ComparedObservation): boolean {
  return settlement?.verdict === 'done' && settlement.open.intent.operation === 'delete' && isGone(seen) === false;
}

/**
 * Whether the read shows that the resource is deleted, which includes soft-deleted. Null if the read can't tell: it
 * failed, the cloud answered "not visible", or the resource is still being deleted.
 */
function isGone(seen: ComparedObservation): boolean | null {
  if (seen.kind === 'absent') return true;
  if (seen.kind !== 'present' || seen.state === 'DELETING') return null;
  return seen.softDeleted === true;
}

/** Whether the read shows the resource with the values that the intent's request sent. Null if the read can't tell. */
function isAsIntended({ fields }: Declaration, { intent }: OpenIntent, seen: ComparedObservation): boolean | null {
  if (seen.kind === 'absent') return false;
  // "Not visible" may mean "absent" only after a create. A resource that was being updated did exist, so there the read
  // tells nothing.
  if (seen.kind === 'not_visible') return intent.operation === 'create' ? false : null;
  if (seen.kind === 'unreadable') return null;
  const intended = intent.provider_fact.desired;
  if (!isJsonObject(intended) || seen.softDeleted) return false;
  return Object.keys(driftFrom(displayObject(withCleared(intended, seen.change)), seen, fields)).length === 0;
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
  const { item, provider, desired } = run;
  const { open, verdict } = settlement;
  const { operation, provider_fact: fact } = open.intent;
  if (operation === 'delete' || jsonEquals(fact.desired, displayObject(desired))) return null;
  if (verdict === 'done') return settlement;
  if (verdict !== 'not_applied' || provider === null) return null;
  const read = await readAsSent(open, provider, { item, ownership });
  const asSent = read && settleIntent(read.author, open, read.evidence);
  return asSent?.verdict === 'done' ? asSent : null;
}
