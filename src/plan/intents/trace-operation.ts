import type { Observation } from '../../core/steps/action-spec.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import { recordedTarget } from '../../ownership/cloud-readers.ts';
import { ownedEntries } from '../../ownership/identity/list-entries.ts';
import type { LifecycleProvider } from '../../providers/lifecycle-provider.ts';
import type { InterruptedWrite, OperationState, Target } from '../../providers/read-records.ts';
import type { LostRequest, OperationFinding } from '../../providers/write-records.ts';
import type { Author } from '../facts/log-entries.ts';
import { withDroppedLabels } from '../facts/step-facts.ts';
import type { StepRun } from '../step-run.ts';

// An intent stays open when a run ends between sending a request and recording its outcome. This file asks the cloud
// about such a request, and resolve-intent.ts judges the response.

/**
 * The cloud's evidence on the write of an open intent. `seen` is the read of the resource. `finding` is the result
 * of searching for a create's nonce; if it is set, `seen` is ignored.
 */
export interface IntentEvidence extends OperationTrace {
  readonly seen: Observation;
  readonly finding: OperationFinding | null;
}

/** The known state of the cloud's long-running operation for an open intent's request. */
interface OperationTrace extends Pick<InterruptedWrite, 'operationState' | 'pendingCreate'> {
  /** The request, if the search did not find its operation. */
  readonly untraced?: LostRequest;
  /** The operation's name, if the log lacks it and it was found in the cloud's list of operations. */
  readonly lostOperation?: string | null;
  /** The state of the operation that the write's error named. No run resumes such an operation. */
  readonly namedState?: OperationState;
}

/** The write of an open intent, as far as the log knows it. */
export function interruptedWrite({ intent, operationName }: OpenIntent): InterruptedWrite {
  return {
    fact: intent.operation === 'delete' ? undefined : intent.provider_fact,
    pendingCreate: intent.operation === 'create' ? operationName : null,
  };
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
  const namedState = logged.operationState === 'running' ? null : await stateOfNamed(open, recovery);
  if (namedState === 'failed') return { operationState: 'failed' };
  const known = { ...logged, ...(namedState !== null && { namedState }) };
  // A write may send a further request after its logged operation has succeeded. So search for a later operation in
  // that case too.
  const isFollowUp = logged.operationState === 'succeeded';
  if (sentAt == null || (operationName !== null && !isFollowUp)) return known;
  const { operation: change, provider_fact: fact } = open.intent;
  const request = { change, fact, sentAt, isFollowUp };
  const found = await recovery?.findLostOperation?.(request);
  if (found == null) return { ...known, untraced: request };
  if (isFollowUp && found.state !== 'running') return known;
  const pendingCreate = change === 'create' ? found.name : null;
  return { operationState: found.state, lostOperation: found.name, pendingCreate };
}

/** The state of a further operation that the write's error named. Null if it named none, or the cloud does not say. */
async function stateOfNamed({ operationName, namedOperation }: OpenIntent, recovery: LifecycleProvider['recovery']) {
  if (namedOperation === null || namedOperation === operationName) return null;
  return (await recovery?.stateOf?.(namedOperation)) ?? null;
}

/** Returns the read, or "unreadable" if neither an operation nor the resource shows how the request ended. */
export function unlessUndecided(
  seen: Observation,
  { untraced }: OperationTrace,
  { recovery }: LifecycleProvider,
  { declaration }: Target,
): Observation {
  const why = untraced && seen.kind === 'present' && recovery?.whyUndecided?.(untraced, seen, declaration);
  return why ? { kind: 'unreadable', why } : seen;
}

/**
 * Searches the cloud for the resource that an interrupted create labelled with its nonce, the unique id of that
 * request. Null unless `open` is a create and the provider has `recovery`.
 */
export async function findByNonce(open: OpenIntent | undefined, { recovery }: LifecycleProvider, target: Target) {
  if (open?.intent.operation !== 'create' || recovery === undefined) return null;
  const interrupted = { ...target.interrupted, fact: open.intent.provider_fact };
  return await recovery.findOperation({ ...target, interrupted }, open.intent.operation_id);
}

/**
 * Asks the cloud what became of `open`, an interrupted create or update, so that `destroy` can tell whether it took
 * effect. For an update, and for the create of a key, it reads the resource. For any other create it searches for the
 * request's nonce if the provider can, and else asks the request's operation. If the result has neither `seen` nor a
 * `finding`, the caller must read the resource itself.
 */
export async function searchWrite(
  open: OpenIntent,
  provider: LifecycleProvider,
  run: StepRun,
): Promise<Omit<IntentEvidence, 'seen'> & Partial<IntentEvidence>> {
  if (open.intent.operation !== 'create' || isOfKey(open))
    return (await readAsSent(open, provider, run))?.evidence ?? { finding: null };
  if (provider.recovery === undefined && open.operationName !== null) {
    // This read also asks the operation whether it made the live resource.
    const evidence = (await readAsSent(open, provider, run))?.evidence;
    if (evidence?.seen.kind === 'present') return evidence;
  }
  const { operationState, namedState } = await traceOperation(open, provider);
  const finding = await findByNonce(open, provider, { ...run.target, interrupted: { operationState } });
  // Leave out the state `running`: `destroy` goes on with a resource that was found, even while its create is still
  // running.
  return { finding, ...(operationState !== 'running' && { operationState }), ...(namedState && { namedState }) };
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
export async function readAsSent(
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
 * request's nonce first, if the provider can. `logged` is the read target built from the intent's fact.
 */
export async function readEvidence(
  open: OpenIntent,
  provider: LifecycleProvider,
  logged: Target,
  author: Author,
): Promise<IntentEvidence> {
  const { ownership } = author;
  const { urn, operation } = open.intent;
  const trace = await traceOperation(open, provider);
  const target = {
    ...logged,
    // The request may have removed labels, and a read must show whether they are still there.
    declaration: operation === 'update' ? withDroppedLabels(author) : logged.declaration,
    recorded: ownership.model.owned.get(urn)?.lastDesired,
    interrupted: { ...logged.interrupted, ...interruptedWrite(open), ...trace },
    entries: () => ownedEntries(ownership),
    urnsOf: (id: string) => ownership.withBareId(id).map((owned) => owned.urn),
    deletedId: ownership.model.tombstones.get(urn)?.resource_id,
  };
  const finding = await findByNonce(open, provider, target);
  // The search decides about a create, but only a read gives the new resource its baseline.
  const isWorthReading = finding === null || finding.kind === 'found';
  // Use a new session, because a cached read may be older than the operation's state that was just fetched.
  const seen: Observation = isWorthReading ? await provider.openSession().observe(target) : { kind: 'absent' };
  return { seen: unlessUndecided(seen, trace, provider, target), finding, ...trace };
}
