import type { ApiCall } from './client.ts';
import type { Attempt } from './retry.ts';
import type { Stall } from './stall-detection.ts';
import type { Throttle } from './throttle.ts';
import type { Timing } from './timing.ts';

const DEFAULT_BUDGET_MS = 120_000;

export interface SentAttempt {
  readonly attempt: Attempt;
  readonly sentAt: number;
  /** The rate limit that refused the attempt, if any did. */
  readonly quota: string | null;
  /** The pause that a retry needs. Null if the rules for repeating the call allow no retry. */
  readonly delayMs: number | null;
}

/** The state that the calls to one API share. */
interface Shared {
  readonly throttle: Throttle;
  readonly stall: Stall;
  readonly timing: Timing;
}

/** Decides whether one call has time for a retry. Sending and backing off count; waiting for the throttle doesn't. */
export class CallBudget {
  readonly #call: ApiCall;
  readonly #shared: Shared;
  #leftMs: number;

  constructor(call: ApiCall, shared: Shared) {
    this.#call = call;
    this.#shared = shared;
    this.#leftMs = call.budgetMs ?? DEFAULT_BUDGET_MS;
  }

  /** Call this as soon as the attempt has ended. */
  count(sent: SentAttempt): void {
    if (this.#isCharged(sent)) this.#leftMs -= this.#shared.timing.now() - sent.sentAt;
    if (isProgress(this.#call, sent.attempt)) this.#shared.stall.progressed();
  }

  /** Takes the pause before a retry from the budget, and tells the throttle. Null if the attempt was the last. */
  takePause(sent: SentAttempt): number | null {
    const { throttle, stall, timing } = this.#shared;
    const delayMs = sent.delayMs ?? 0;
    const isStalled = sent.quota !== null && !stall.allows(timing.now(), delayMs);
    if (isStalled && stall.isGivenUp) throttle.release();
    if (this.#isCharged(sent)) this.#leftMs -= delayMs;
    const pauseMs = isStalled || this.#leftMs < 0 ? null : sent.delayMs;
    tellThrottle(throttle, sent, pauseMs);
    return pauseMs;
  }

  /** Only a budget that the caller has set also bounds the wait for a rate limit. */
  #isCharged({ quota }: SentAttempt): boolean {
    return quota === null || this.#call.budgetMs !== undefined;
  }
}

function tellThrottle(throttle: Throttle, { attempt, sentAt, quota }: SentAttempt, pauseMs: number | null): void {
  // A limit that outlasts the budget fails the other calls too, and slowing them down would only delay the report.
  if (quota !== null && pauseMs !== null) throttle.limited(sentAt, pauseMs);
  if (quota === null && (attempt.kind === 'ok' || attempt.kind === 'refused')) throttle.succeeded();
}

/** A read that finds nothing counts as progress. A refused write does not: it may be repeated for minutes. */
function isProgress({ repeatability }: ApiCall, attempt: Attempt): boolean {
  return (
    attempt.kind === 'ok' || (repeatability === 'read' && attempt.kind === 'refused' && attempt.failure.status === 404)
  );
}
