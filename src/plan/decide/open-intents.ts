import { advice, type Hint, hintOf, infra } from '../../core/advice.ts';
import { driftFrom, withCleared } from '../../core/changes/diff.ts';
import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { claimsOn } from '../../core/log/fold.ts';
import type { ComparedObservation, Declaration } from '../../core/steps/resource.ts';
import { displayObject, isJsonObject, jsonEquals, objectOf, omit } from '../../core/values/value.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { ownedGrants } from '../../ownership/grants.ts';
import type { Ownership } from '../../ownership/identity.ts';
import { recordedTarget } from '../../ownership/readers.ts';
import type {
  LifecycleProvider,
  OperationFinding,
  OperationState,
  Target,
} from '../../providers/lifecycle-provider.ts';
import type { PlanContext } from '../context.ts';
import { withFreshBaseline } from '../facts/baselines.ts';
import { asCreated, asNotCreated } from '../facts/creation.ts';
import type { Author } from '../facts/log-entries.ts';
import { withDroppedLabels, withRename } from '../facts/step-facts.ts';
import type { Settlement, StepRun } from '../step-run.ts';

// An intent stays open when a run ends between sending a request and recording its outcome. This file works out from a
// read whether the request took effect, and what that means for the step's plan. apply/journal.ts records the
// conclusion.

/**
 * The cloud's evidence on the write of an open intent. `seen` is the read of the resource. `finding` is the result
 * of searching for a create's nonce; if it is set, `seen` is ignored.
 */
export interface IntentEvidence extends OperationTrace {
  readonly seen: ComparedObservation;
  readonly finding: OperationFinding | null;
}

/** The known state of the cloud's long-running operation for an open intent's request. */
interface OperationTrace extends Pick<Target, 'operationState' | 'pendingCreate' | 'untraced'> {
  /** The operation's name, if the log lacks it and it was found in the cloud's list of operations. */
  readonly lostOperation?: string | null;
}

/**
 * Asks the cloud for the state of the long-running operation of `open`, an earlier run's request without a recorded
 * outcome. If the log lacks the operation's name, it searches the cloud's list of operations. Empty if `open` is
 * undefined. Call this before reading the resource: a read from before the operation's end says nothing about its
 * outcome.
 */
export async function traceOperation(
  open: OpenIntent | undefined,
  { recovery }: LifecycleProvider,
): Promise<OperationTrace> {
  if (open === undefined) return {};
  const { operationName, loggedAt: sentAt } = open;
  const logged = operationName === null ? {} : { operationState: (await recovery?.stateOf?.(operationName)) ?? null };
  // A write may send a further request after its logged operation has succeeded. So search for a later operation in
  // that case too.
  const isFollowUp = logged.operationState === 'succeeded';
  if (sentAt == null || (operationName !== null && !isFollowUp)) return logged;
  const { operation: change, provider_fact: fact } = open.intent;
  const request = { change, fact, sentAt, isFollowUp };
  const found = await recovery?.findLostOperation?.(request);
  if (found == null) return { ...logged, untraced: request };
  if (isFollowUp && found.state !== 'running') return logged;
  const pendingCreate = change === 'create' ? found.name : null;
  return { operationState: found.state, lostOperation: found.name, pendingCreate };
}

/**
 * Searches the cloud for the resource that an interrupted create labelled with its nonce, the unique id of that
 * request. Null unless `open` is a create and the provider has `recovery`.
 */
export async function findByNonce(open: OpenIntent | undefined, { recovery }: LifecycleProvider, target: Target) {
  if (open?.intent.operation !== 'create' || recovery === undefined) return null;
  return await recovery.findOperation({ ...target, interrupted: open.intent.provider_fact }, open.intent.operation_id);
}

/**
 * Asks the cloud what became of `open`, an interrupted create or update, so that `destroy` can tell whether it took
 * effect. For an update, and for the create of a key, it reads the resource. For any other create it only searches for
 * the request's nonce, if the provider can. If the result has neither `seen` nor a `finding`, the caller must read the
 * resource itself.
 */
export async function searchWrite(
  open: OpenIntent,
  provider: LifecycleProvider,
  run: StepRun,
): Promise<Omit<IntentEvidence, 'seen'> & Partial<IntentEvidence>> {
  if (open.intent.operation !== 'create' || isOfKey(open))
    return (await readAsSent(open, provider, run))?.evidence ?? { finding: null };
  const { operationState } = await traceOperation(open, provider);
  const finding = await findByNonce(open, provider, { ...run.target, operationState });
  // Leave out the state `running`: `destroy` goes on with a resource that was found, even while its create is still
  // running.
  return operationState === 'running' ? { finding } : { finding, operationState };
}

/**
 * Whether the intent's request writes a key, such as a service account's key. The key that an interrupted request made
 * can be identified only from the intent, and not from the step.
 */
function isOfKey({ intent }: OpenIntent): boolean {
  return intent.provider_fact.memory?.keys !== undefined;
}

/**
 * Reads the resource of an open intent, and compares it with the values that the request sent, whatever the step
 * declares by now. Null for a kind that this version does not know.
 */
async function readAsSent(
  open: OpenIntent,
  provider: LifecycleProvider,
  { item, ownership }: Pick<StepRun, 'item' | 'ownership'>,
) {
  const { urn, provider_fact: fact } = open.intent;
  const declaration = item.catalogue.declarationOf(fact.resource_type, urn, fact.desired);
  if (declaration === null) return null;
  const author: Author = { item: { ...item, declaration }, ownership };
  // The target does not tell of an interrupted restart: a machine that it left stopped can be deleted as it is.
  const target = recordedTarget(declaration, fact.resource_id ?? null, fact.memory);
  return { author, evidence: await readEvidence(open, provider, target, author) };
}

/**
 * Asks the cloud what became of `open`, an earlier run's request without a recorded outcome, using only the log and no
 * playbook. It gets the state of the request's operation, and then reads the resource; for a create it searches by the
 * request's nonce instead, if the provider can. `logged` is the read target built from the intent's fact.
 */
export async function readEvidence(
  open: OpenIntent,
  provider: LifecycleProvider,
  logged: Target,
  author: Author,
): Promise<IntentEvidence> {
  const { ownership } = author;
  const { urn, operation, provider_fact: fact } = open.intent;
  const trace = await traceOperation(open, provider);
  const target = {
    ...logged,
    // The request may have removed labels, and a read must show whether they are still there.
    declaration: operation === 'update' ? withDroppedLabels(author) : logged.declaration,
    recorded: ownership.model.owned.get(urn)?.lastDesired,
    interrupted: operation === 'delete' ? undefined : fact,
    grants: () => ownedGrants(ownership),
    urnsOf: (id: string) => ownership.withId(id).map((owned) => owned.urn),
    deletedId: ownership.model.tombstones.get(urn)?.resource_id,
    pendingCreate: operation === 'create' ? open.operationName : null,
    ...trace,
  };
  const finding = await findByNonce(open, provider, target);
  // Use a new session, because a cached read may be older than the operation's state that was just fetched.
  const seen: ComparedObservation =
    finding === null ? await provider.openSession().observe(target) : { kind: 'absent' };
  return { seen, finding, ...trace };
}

export function settleIntent(author: Author, logged: OpenIntent, evidence: IntentEvidence): Settlement {
  const open = evidence.lostOperation == null ? logged : { ...logged, operationName: evidence.lostOperation };
  const verdict = verdictOn(author, open, evidence);
  const answer = evidence.finding ?? evidence.seen;
  const spelled = withSpellings(fulfilledFact(open, 'id' in answer ? answer.id : null), evidence.seen);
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
 * Whether the intent of an earlier, interrupted create must stay open until the create is sent again. True if the cloud
 * answers "not visible" for the resource, or if the resource is absent and this step will create it. The earlier create
 * may still be running, and this run may be refused or interrupted before it sends the repeat.
 */
export function awaitsRepeat(run: StepRun): boolean {
  const { verdict, open, facts = [] } = run.settlement ?? {};
  if (verdict !== 'not_applied') return verdict === 'hidden';
  return open?.intent.operation === 'create' && facts.length === 0 && run.change === 'create' && run.held === null;
}

/** Whether the step sends a create again whose earlier request may still make the resource. */
export function repeatsUnansweredCreate(run: StepRun): boolean {
  return mayStillLand(run) && awaitsRepeat(run);
}

/**
 * Whether the step's interrupted create may yet make its resource, which no read shows so far. True if the cloud never
 * answered the create, or answered `ALREADY_EXISTS`, and false after any other error. Always false for a provider with
 * `recovery`, which says `not_applied` only if the create has failed or is safe to repeat.
 */
function mayStillLand({ settlement, provider }: StepRun): boolean {
  if (settlement?.verdict !== 'not_applied' || provider?.recovery !== undefined) return false;
  const { intent, answer } = settlement.open;
  const isRefused = answer !== undefined && answer !== 'ALREADY_EXISTS';
  return intent.operation === 'create' && !settlement.exists && settlement.facts.length === 0 && !isRefused;
}

/** A resource appears in reads within this time after its create was sent, if it does at all. */
const LANDING_MS = 5 * 60_000;

/**
 * Whether a confirmed apply or destroy leaves the intent of the step's interrupted create open, although no read shows
 * the resource. It does if the create is to be sent again (`awaitsRepeat`), or if the create may still take effect
 * (`mayStillLand`) and was sent less than five minutes before `now`. For example, a pipeline kills an apply and
 * destroys the stack at once: the resource appears after that destroy's read, and only the intent tells the next
 * destroy of it.
 */
export function staysOpen(run: StepRun, now: number): boolean {
  const sentAt = run.settlement?.open.loggedAt;
  return awaitsRepeat(run) || (mayStillLand(run) && sentAt != null && now - sentAt < LANDING_MS);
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

/**
 * The error for a step that can't be decided because of an earlier run's request without a recorded outcome. Any step
 * gets it if no read could tell whether that request took effect. A delete step also gets it if an earlier create or
 * update may still be running, or if the resource of an earlier create is not visible. Otherwise null.
 */
export function unsettledIntent({ settlement, kind, item }: StepRun): Diagnostic | null {
  if (settlement === null) return null;
  const { open, verdict, doubt } = settlement;
  const hint = advice`\`${infra('recover')}\` shows what is known about the request, and how to check it.`;
  if (verdict === 'unresolved' || (verdict === 'hidden' && kind === 'delete')) {
    const detail = `${earlierRequest(open)}, and a read does not show whether the request succeeded.`;
    return diagnostic('OUTCOME_UNKNOWN', detail, { hint: (doubt && hintOf(doubt)) ?? abandonHint(item, open) ?? hint });
  }
  if (verdict !== 'pending' || kind !== 'delete' || open.intent.operation === 'delete') return null;
  const detail = `${stillRunning(open)}. The resource can't be deleted until it ends.`;
  return diagnostic('OUTCOME_UNKNOWN', detail, { hint, operation: open.operationName });
}

/**
 * The hint for an open create that only a person can settle: a command to look for the resource, and `recover
 * --abandon`. Null for other requests, and if the provider has no such command.
 */
function abandonHint(
  { catalogue }: StepRun['item'],
  { intent, operationName, namedOperation }: OpenIntent,
): Hint | null {
  const { urn, operation: change, operation_id: nonce, provider_fact: fact } = intent;
  const declaration = change === 'create' ? catalogue.declarationOf(fact.resource_type, urn, fact.desired) : null;
  const operation = namedOperation ?? operationName;
  const lookup = declaration && catalogue.lookupOf?.(declaration, { change, nonce, resourceId: null, operation });
  if (!lookup) return null;
  return advice`To look: ${lookup}. If it appears, plan again. When you know that it was never made: ${infra('recover', '--abandon', urn)}`;
}

/**
 * The error for a step that wants another write than an earlier run's operation, which may still be running on its
 * resource. For example, the step was edited since that request. Empty if the step asks for the same write, has nothing
 * to change, or is blocked already.
 */
export function whyOtherOperation(run: StepRun): readonly Diagnostic[] {
  const { settlement, change } = run;
  if (settlement?.verdict !== 'pending' || change === 'none' || change === 'blocked') return [];
  const { intent, operationName: operation } = settlement.open;
  // An interrupted restart is `pending` but has no operation. It blocks nothing, because any update finishes the
  // restart.
  if (operation === null) return [];
  const isSameWay = (intent.operation === 'delete') === (change === 'delete');
  if (isSameWay && jsonEquals(intent.provider_fact.desired, displayObject(run.desired))) return [];
  const hint = advice`Plan again when it has ended, or settle it with \`${infra('recover')}\`.`;
  const detail = `${stillRunning(settlement.open)}, and the step has changed since.`;
  return [diagnostic('BLOCKED', detail, { hint, operation })];
}

export function noteOpenIntent(run: StepRun): void {
  if (run.settlement === null) return;
  const { open, verdict } = run.settlement;
  const isSentAgain = (open.intent.operation === 'delete') === (run.kind === 'delete');
  // An update or a delete may take several requests, and some of them may have taken effect. So only a create is said
  // to have had no effect.
  const [shown, next] =
    open.intent.operation === 'create'
      ? ['A read shows no effect', 'so the request is sent again']
      : ['A read shows that it is not complete', 'so the rest is planned again'];
  const recorded = mayStillLand(run)
    ? 'and a confirmed run records that once the request is five minutes old'
    : 'and the confirmed run records that';
  const finding = {
    done: 'A read shows that it was done, and the confirmed run records that',
    not_applied: `${shown}, ${isSentAgain ? next : recorded}`,
    hidden: 'The resource is absent or hidden, so the request is sent again to find out',
    pending: `Its ${operationText(open)} may still be running, and is resumed`,
    unresolved: 'The outcome is unknown',
  }[verdict];
  const detail = `${earlierRequest(open)}. ${finding}.`;
  run.note(diagnostic('OPEN_INTENT', detail, { urn: open.intent.urn }));
}

/**
 * The start of a sentence that says why an intent is open, such as "an earlier run was interrupted while trying to
 * create this resource".
 */
export function earlierRequest({ intent, answer }: OpenIntent, resource = 'this resource'): string {
  const attempt = `${intent.operation} ${resource}`;
  if (answer === undefined) return `an earlier run was interrupted while trying to ${attempt}`;
  return `an earlier run got the error ${answer} while trying to ${attempt}`;
}

function stillRunning(open: OpenIntent): string {
  return `the ${operationText(open)} of an earlier run (${open.intent.operation}) may still be under way`;
}

function operationText({ operationName }: OpenIntent): string {
  return `operation ${operationName ?? ''}`.trimEnd();
}
