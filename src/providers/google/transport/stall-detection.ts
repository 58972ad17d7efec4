/** Longer than four of Google's quota periods, and short enough for a run to report within five minutes. */
const LONGEST_STALL_MS = 270_000;

/**
 * Decides how long the calls to one API wait for a rate limit together. A call may be refused any number of times while
 * the API accepts others. Reads and writes have quotas of their own, so each of the two gets a `Stall`.
 */
export class Stall {
  /** The time of the first refusal since the last accepted call. */
  #since: number | null = null;
  #refusedAt = 0;
  #isGivenUp = false;

  progressed(): void {
    this.#since = null;
    this.#isGivenUp = false;
  }

  /**
   * Records a refusal at `now`. False if, after a pause of `pauseMs`, the API will have made no progress for too long.
   */
  allows(now: number, pauseMs: number): boolean {
    // A call that has stopped waiting, such as one with a short timeout, says nothing about a much later one.
    const isForgotten = !this.#isGivenUp && now - this.#refusedAt > LONGEST_STALL_MS;
    if (this.#since === null || isForgotten) this.#since = now;
    this.#refusedAt = now;
    const isInTime = now + pauseMs - this.#since <= LONGEST_STALL_MS;
    this.#isGivenUp ||= !isInTime && pauseMs <= LONGEST_STALL_MS;
    return isInTime && !this.#isGivenUp;
  }

  /** Once the wait is given up, each call is sent only once, until the API accepts one. */
  get isGivenUp(): boolean {
    return this.#isGivenUp;
  }
}
