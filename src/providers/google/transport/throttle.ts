import { ConcurrencyLimit } from '../../kit/concurrency-limit.ts';
import type { Timing } from './timing.ts';

/** The first rate limit leaves at least half of this many requests in flight, however few there were when it came. */
const SMALLEST_BUSY_SHARE = 10;
/** The number of requests in flight may grow by this much in each second without a rate limit. */
const SHARE_PER_SECOND = 1;

/** In requests a second. Above `unpaced`, requests are no longer spaced. */
const PACE = { first: 30, slowest: 0.1, unpaced: 200, addedPerSecond: 0.5, growthPerAnswer: 1.005 };

/** Requests that were sent before a halving, or so soon after it, have met the same rate limit. */
const SAME_LIMIT_MS = 1000;
/** Google counts quotas by the minute. */
const QUOTA_PERIOD_MS = 60_000;

/**
 * Slows the requests to one API down after a rate limit, and speeds them up again slowly.
 *
 * Each rate limit pauses the requests, and halves their share: the number that may be in flight. A share alone can't
 * hold a rate, because quick responses free it too soon. So from the second refusal in a minute, requests are also spaced
 * evenly. Then only one or two of them meet the next rate limit, which halves that pace too.
 */
export class Throttle {
  readonly #timing: Timing;
  readonly #widest: number;
  readonly #room: ConcurrencyLimit;
  #share: number;
  /** Requests a second; null: not spaced. */
  #pace: number | null = null;
  /** No request leaves before this time. */
  #nextAt = Number.NEGATIVE_INFINITY;
  #refusedAt = Number.NEGATIVE_INFINITY;
  #halvedAt = Number.NEGATIVE_INFINITY;
  #grownAt = 0;

  constructor(share: number, timing: Timing) {
    this.#timing = timing;
    this.#widest = share;
    this.#share = share;
    this.#room = new ConcurrencyLimit(() => this.share);
  }

  get share(): number {
    return Math.floor(this.#share);
  }

  /** Waits until a request may be sent. False if the signal aborted first. After true, call `leave`. */
  async enter(signal?: AbortSignal): Promise<boolean> {
    if (!(await this.#room.enter(signal))) return false;
    // A rate limit or another request may move `nextAt` during the sleep.
    while (this.#nextAt > this.#timing.now() && signal?.aborted !== true)
      await this.#timing.sleep(this.#nextAt - this.#timing.now(), signal);
    if (this.#pace !== null) this.#nextAt = Math.max(this.#nextAt, this.#timing.now() + 1000 / this.#pace);
    return true;
  }

  leave(): void {
    this.#room.leave();
  }

  /** Call this before `leave`, for a request that a rate limit has refused. Nothing is sent for `pauseMs`. */
  limited(sentAt: number, pauseMs: number): void {
    const now = this.#timing.now();
    if (sentAt >= this.#halvedAt + SAME_LIMIT_MS) {
      const inUse = Math.min(this.#share, Math.max(SMALLEST_BUSY_SHARE, this.#room.active));
      this.#share = Math.max(1, inUse / 2);
      if (this.#pace !== null) this.#pace = Math.max(PACE.slowest, this.#pace / 2);
      this.#halvedAt = now;
    }
    if (now - this.#refusedAt < QUOTA_PERIOD_MS) this.#pace ??= PACE.first;
    this.#refusedAt = now;
    this.#nextAt = Math.max(this.#nextAt, now + pauseMs);
    this.#grownAt = this.#nextAt;
  }

  /** Ends the slowing down. Once nobody waits for the rate limit any more, it would only delay the report. */
  release(): void {
    this.#share = this.#widest;
    this.#pace = null;
  }

  /** Call this before `leave`, for any response but a rate limit. */
  succeeded(): void {
    const seconds = (this.#timing.now() - this.#grownAt) / 1000;
    // The request was sent before the pause.
    if (seconds < 0) return;
    this.#grownAt = this.#timing.now();
    this.#share = Math.min(this.#widest, this.#share + seconds * SHARE_PER_SECOND);
    if (this.#pace === null) return;
    this.#pace = this.#pace * PACE.growthPerAnswer + seconds * PACE.addedPerSecond;
    if (this.#pace >= PACE.unpaced) this.#pace = null;
  }
}
