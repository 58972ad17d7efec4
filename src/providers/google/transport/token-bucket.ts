import type { Timing } from './timing.ts';

const DECREASE = 0.5;
/** Requests a second that are added for each second without a rate limit. */
const INCREASE_PER_SECOND = 0.5;
const GROWTH_PER_SUCCESS = 1.05;
const SLOWEST_PER_SECOND = 0.1;
/** Above this rate the bucket stops delaying requests. */
const UNPACED_PER_SECOND = 50;
/** Parallel calls hit one rate limit together, so refusals within this time count once. */
const SAME_LIMIT_MS = 1000;
/** Google counts quotas by the minute. */
const QUOTA_PERIOD_MS = 60_000;
const WINDOW_MS = 5000;

/**
 * Paces requests to a service. A single rate limit only pauses them. Another within a minute halves the rate, which then
 * grows with time and with each success until pacing ends.
 */
export class TokenBucket {
  readonly #timing: Timing;
  /** Requests a second; null: not paced. */
  #rate: number | null = null;
  #nextAt = 0;
  #blockedUntil = Number.NEGATIVE_INFINITY;
  #limitedAt = Number.NEGATIVE_INFINITY;
  #grownAt = 0;
  #windowStart = 0;
  #inWindow = 0;

  constructor(timing: Timing) {
    this.#timing = timing;
    this.#windowStart = timing.now();
  }

  /** Waits for a turn, or until the signal aborts. */
  async take(signal?: AbortSignal): Promise<void> {
    let wait = this.#reserve();
    while (wait > 0 && signal?.aborted !== true) {
      await this.#timing.sleep(wait, signal);
      const blocked = this.#blockedUntil - this.#timing.now();
      wait = blocked > 0 ? this.#reserve() : 0;
    }
    this.#count();
  }

  /** A rate limit was met; nothing is sent for `floorMs`. */
  limited(floorMs: number): void {
    const now = this.#timing.now();
    this.#blockedUntil = Math.max(this.#blockedUntil, now + floorMs);
    if (now - this.#limitedAt < SAME_LIMIT_MS) return;
    const before = this.#rate ?? this.#observedRate(now);
    if (now - this.#limitedAt < QUOTA_PERIOD_MS) this.#rate = Math.max(SLOWEST_PER_SECOND, before * DECREASE);
    this.#limitedAt = now;
    this.#grownAt = now;
  }

  /** Call after any answer other than a rate limit. */
  succeeded(): void {
    if (this.#rate === null) return;
    const now = this.#timing.now();
    this.#rate = this.#rate * GROWTH_PER_SUCCESS + ((now - this.#grownAt) / 1000) * INCREASE_PER_SECOND;
    this.#grownAt = now;
    if (this.#rate >= UNPACED_PER_SECOND) this.#rate = null;
  }

  #reserve(): number {
    const now = this.#timing.now();
    const at = Math.max(now, this.#nextAt, this.#blockedUntil);
    this.#nextAt = this.#rate === null ? at : at + 1000 / this.#rate;
    return at - now;
  }

  #count(): void {
    const now = this.#timing.now();
    if (now - this.#windowStart > WINDOW_MS) {
      this.#windowStart = now;
      this.#inWindow = 0;
    }
    this.#inWindow += 1;
  }

  #observedRate(now: number): number {
    const seconds = Math.max(1, (now - this.#windowStart) / 1000);
    return Math.min(UNPACED_PER_SECOND, Math.max(1, this.#inWindow) / seconds);
  }
}

interface Waiter {
  readonly signal: AbortSignal | undefined;
  readonly resolve: (isAdmitted: boolean) => void;
}

/** Bounds the requests in flight. A rate limit halves the bound, and successes raise it again. */
export class ConcurrencyLimit {
  readonly #max: number;
  readonly #timing: Timing;
  #waiting: Waiter[] = [];
  /** Each gets one listener, because adding a listener searches all the others. */
  readonly #watched = new WeakSet<AbortSignal>();
  #limit: number;
  #active = 0;
  #limitedAt = Number.NEGATIVE_INFINITY;

  constructor(max: number, timing: Timing) {
    this.#max = max;
    this.#limit = max;
    this.#timing = timing;
  }

  get limit(): number {
    return Math.floor(this.#limit);
  }

  /** Waits for a free slot. False if the signal aborted first. Pair with `leave`. */
  enter(signal?: AbortSignal): Promise<boolean> {
    if (signal?.aborted === true) return Promise.resolve(false);
    if (this.#active < this.limit) {
      this.#active += 1;
      return Promise.resolve(true);
    }
    if (signal !== undefined && !this.#watched.has(signal)) {
      this.#watched.add(signal);
      signal.addEventListener('abort', () => this.#drop(signal), { once: true });
    }
    return new Promise((resolve) => this.#waiting.push({ signal, resolve }));
  }

  leave(): void {
    this.#active -= 1;
    this.#admit();
  }

  limited(): void {
    const now = this.#timing.now();
    if (now - this.#limitedAt < SAME_LIMIT_MS) return;
    this.#limitedAt = now;
    this.#limit = Math.max(1, this.#limit * DECREASE);
  }

  succeeded(): void {
    this.#limit = Math.min(this.#max, this.#limit + 1 / this.#limit);
    this.#admit();
  }

  #admit(): void {
    while (this.#active < this.limit) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      this.#active += 1;
      next.resolve(true);
    }
  }

  #drop(aborted: AbortSignal): void {
    for (const { signal, resolve } of this.#waiting) if (signal === aborted) resolve(false);
    this.#waiting = this.#waiting.filter(({ signal }) => signal !== aborted);
  }
}
