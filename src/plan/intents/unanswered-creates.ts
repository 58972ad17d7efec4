import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { type Attempts, fitsAttempts, LANDING_MINUTES } from '../../core/steps/creation-mark.ts';
import type { OpenIntent } from '../../eventlog/event-log.ts';
import type { StepRun } from '../step-run.ts';

// A create without a response may make its resource after a read has found nothing. This file says how long its intent
// stays open, and which resource it can have made.

type Settled = Pick<StepRun, 'settlement' | 'provider'>;

/** A create that the cloud accepted may have waited, and its operation may date the resource from a later stage. */
const LONGEST_ACCEPTED_MS = 60 * 60_000;

/**
 * Whether the log shows that the cloud accepted the intent's request, by naming its operation. A `done` outcome whose
 * fact was cut off does not count: a run also logs `done` when it merely finds the resource there.
 */
export function wasAnswered({ operationName, namedOperation }: OpenIntent): boolean {
  return (operationName ?? namedOperation) !== null;
}

/** When the requests without a response were sent. Null if the cloud accepted the request, or the log has no time. */
export function unansweredAttempts(open: OpenIntent): Attempts | null {
  const { loggedAt, answer } = open;
  if (loggedAt == null || wasAnswered(open)) return null;
  // A refused repeat stands in for the intent of the create before it.
  const isRepeat = answer === 'ALREADY_EXISTS';
  return { first: loggedAt - (isRepeat ? LANDING_MINUTES * 60_000 : 0), last: loggedAt };
}

/** Whether an interrupted create can't have made this resource, by its operation or else by the resource's age. */
export function isSomebodyElses(open: OpenIntent, { isOfOperation, createdAt }: PresentObservation): boolean {
  if (isOfOperation !== undefined) return !isOfOperation;
  const attempts = unansweredAttempts(open);
  if (attempts !== null) return !fitsAttempts(createdAt, attempts);
  return createdAt !== undefined && open.loggedAt != null && createdAt > open.loggedAt + LONGEST_ACCEPTED_MS;
}

/**
 * Whether the intent of an earlier, interrupted create must stay open until the create is sent again. True if the cloud
 * returns "not visible" for the resource, or if the resource is absent and this step will create it. The earlier create
 * may still be running, and this run may be refused or interrupted before it sends the repeat.
 */
export function awaitsRepeat(run: StepRun): boolean {
  const { verdict, open, facts = [] } = run.settlement ?? {};
  if (verdict !== 'not_applied') return verdict === 'hidden';
  return open?.intent.operation === 'create' && facts.length === 0 && run.change === 'create' && run.held === null;
}

/**
 * Whether the step sends a create again whose earlier request may still make the resource. A resource that stays hidden
 * for longer than a create takes is somebody else's.
 */
export function repeatsUnansweredCreate(run: StepRun, now: number): boolean {
  const isOthers = run.settlement?.verdict === 'hidden' && !isRecent(run, now);
  return mayStillLand(run) && awaitsRepeat(run) && !isOthers;
}

/**
 * The nonce of the create without a response that the step repeats, if the provider finds resources by their nonce. The
 * repeat carries it too, so that the resource counts as created whichever request makes it.
 */
export function nonceToRepeat(run: StepRun): string | undefined {
  const isShared = run.provider?.recovery !== undefined && mayStillLand(run) && awaitsRepeat(run);
  return isShared ? run.settlement?.open.intent.operation_id : undefined;
}

/**
 * Whether the step's interrupted create may yet make its resource, which no read shows so far. True if the cloud never
 * responded to the create, or returned `ALREADY_EXISTS`, and false after any other error. A provider with `recovery`
 * follows an accepted create to its end, so there a create that has an operation is over.
 */
export function mayStillLand({ settlement, provider }: Settled): boolean {
  if (settlement === null || (provider?.recovery !== undefined && wasAnswered(settlement.open))) return false;
  const { verdict, facts, open } = settlement;
  const isUnseen = verdict === 'hidden' || (verdict === 'not_applied' && !settlement.exists && facts.length === 0);
  const isRefused = open.answer !== undefined && open.answer !== 'ALREADY_EXISTS';
  return open.intent.operation === 'create' && isUnseen && !isRefused;
}

/**
 * Whether a run leaves the intent of the step's interrupted create open, although no read shows the resource. It does if
 * the create is to be sent again, or is recent and may still take effect. For example, a pipeline kills an apply and
 * destroys the stack at once: the resource appears after that destroy's read, and only the intent tells the next
 * destroy of it.
 */
export function staysOpen(run: StepRun, now: number): boolean {
  return awaitsRepeat(run) || isOnItsWay(run, now);
}

/** Whether an interrupted create that no read shows is so recent that it may still take effect. */
export function isOnItsWay(settled: Settled, now: number): boolean {
  return mayStillLand(settled) && isRecent(settled, now);
}

function isRecent({ settlement }: Settled, now: number): boolean {
  const sentAt = settlement?.open.loggedAt;
  return sentAt != null && now - sentAt < LANDING_MINUTES * 60_000;
}
