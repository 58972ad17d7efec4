import { interruptedWait } from '../../kit/interrupted-wait.ts';
import type { WriteOperation } from '../../write-records.ts';
import type { Writing } from '../definition/define-resource.ts';
import type { ApiFailure, ApiRequest } from '../transport/client.ts';
import { pauseBefore, type Sent } from '../transport/operations.ts';
import { isCollision } from '../transport/retry.ts';
import { TRANSITION_REASONS } from '../transport/service-failures.ts';
import { backOff, longestWaitSecs, type SendOptions, send, sleep } from './send.ts';

/** Google's words and reasons for "another operation is running". A request or its operation may end with them. */
const BUSY: readonly RegExp[] = [
  /operation_?in_?progress|resource_?not_?ready|CLUSTER_ALREADY_HAS_OPERATION|CONCURRENT_POLICY_CHANGES/i,
  /\b(operations?|update|change)\b[^.]{0,120}\b(in progress|already running|still running)/i,
  /\b(another|incompatible|conflicting|ongoing) operation/i,
  /\boperation \S+ is currently \w+ing\b|is currently being (created|updated|upgraded|repaired)/i,
  /\bin state:? (CREATING|UPDATING)\b|\bPENDING_GENERATION\b/,
  /unable to queue the operation|cannot be queued|too many concurrent edits|\bcontention\b|\bis busy\b/i,
];
/**
 * These messages count only if the request itself is refused. An operation also returns them for a container that
 * crashes.
 */
const NOT_READY = /not ?_?(yet |in (a )?)?ready|retry this operation|wait and try again/i;
/** With status 409, these messages mean a concurrent write. */
const OVERTAKEN = /underlying data changed|could not fulfill the request/i;
const NEVER_PASSES = /already[ _]?exists|cannot serve traffic/i;

/** Attempts at a request that collides with others, or whose operation meets a rate limit. */
export const MAX_COLLISIONS = 6;
const SHORTEST_PAUSE_MS = 200;
const PROGRESS_EVERY_MS = 10_000;

function isBusy({ status, message, reason, legacyReason, isOfOperation, retryDelayMs }: ApiFailure): boolean {
  const said = [message, reason, legacyReason].join('. ');
  if (status === 404 || NEVER_PASSES.test(said)) return false;
  if (BUSY.some((pattern) => pattern.test(said))) return true;
  const isInTransition =
    status === 409 && (OVERTAKEN.test(said) || TRANSITION_REASONS.some((one) => one === legacyReason));
  const isPutOff = status === 400 && retryDelayMs > 0;
  return isOfOperation !== true && status !== 403 && (isInTransition || isPutOff || NOT_READY.test(said));
}

/** Waits out "busy" and "not ready" for one request, within the limits that the step has for an operation. */
export class BusyWait {
  readonly #writing: Writing;
  readonly #operation: WriteOperation;
  readonly #deadline: number;
  #pauses = 0;
  #reportedAt = Number.NEGATIVE_INFINITY;

  constructor(writing: Writing, operation: WriteOperation) {
    this.#writing = writing;
    this.#operation = operation;
    this.#deadline = writing.timing.now() + longestWaitSecs(operation) * 1000;
  }

  /** Null, after a pause, if the request should be sent again. Otherwise its result. */
  async after(sent: Sent): Promise<Sent | null> {
    if (sent.kind !== 'refused' || !isBusy(sent.failure)) return sent;
    const { timing, hooks } = this.#writing;
    const { poll } = this.#operation;
    const left = this.#deadline - timing.now();
    this.#pauses += 1;
    if (left <= 0 || this.#pauses > poll.maxAttempts) return stillBusy(sent.failure);
    this.#report();
    const pause = Math.max(SHORTEST_PAUSE_MS, sent.failure.retryDelayMs, pauseBefore(this.#pauses, poll, timing));
    await sleep(this.#writing, Math.min(left, pause));
    const why = interruptedWait(hooks, sent.failure.diagnostic);
    return why && { kind: 'unsent', why };
  }

  #report(): void {
    const { timing, hooks } = this.#writing;
    if (timing.now() - this.#reportedAt < PROGRESS_EVERY_MS) return;
    this.#reportedAt = timing.now();
    hooks.onProgress?.(this.#operation.declaration.address, 'waiting: the resource or its parent is busy or not ready');
  }
}

/** Not `refused`, because writers take a refused 409 for a duplicate or for a concurrent change. */
function stillBusy({ diagnostic }: ApiFailure): Sent {
  const hint = 'infra stopped waiting for the resource to be ready. Apply again later, or raise `poll` or `timeout`.';
  return { kind: 'unsent', why: { ...diagnostic, hint, retryable: true } };
}

/** `send`, repeated while Google is busy. */
export async function sendWhenFree(
  writing: Writing,
  operation: WriteOperation,
  request: ApiRequest,
  how: SendOptions = {},
): Promise<Sent> {
  const busy = new BusyWait(writing, operation);
  for (let next = request; ;) {
    const sent = await busy.after(await send(writing, [operation], next, how));
    if (sent !== null) return sent;
    const renewed = (await how.renew?.()) ?? next;
    if ('code' in renewed) return { kind: 'unsent', why: renewed };
    next = renewed;
  }
}

/** `sendWhenFree`, also repeated a few times while the request collides with another write. */
export async function sendPastCollisions(
  writing: Writing,
  operation: WriteOperation,
  request: ApiRequest,
  how: SendOptions,
): Promise<Sent> {
  for (let next = request, attempt = 1; ; attempt += 1) {
    const sent = await sendWhenFree(writing, operation, next, how);
    if (sent.kind !== 'refused' || !isCollision(sent.failure) || attempt >= MAX_COLLISIONS) return sent;
    await backOff(writing, attempt);
    const why = interruptedWait(writing.hooks, sent.failure.diagnostic);
    if (why !== null) return { kind: 'unsent', why };
    const renewed = (await how.renew?.()) ?? next;
    if ('code' in renewed) return { kind: 'unsent', why: renewed };
    next = renewed;
  }
}
