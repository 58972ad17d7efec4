import { failure } from '../../core/diagnostics.ts';

/** Both clocks count: the monotonic one stands still while a laptop sleeps, and the wall clock can be set back. */
export interface Moment {
  readonly monotonic: number;
  readonly wall: number;
}

interface Terms {
  readonly ttlMs: number;
  /** When the `take` was sent. */
  readonly takenAt: Moment;
  now(): Moment;
  /** Appends a `renew`, and returns when it was sent. */
  renew(): Promise<Moment>;
}

const MOST_SLOW_RENEWALS = 3;

/** Keeps this run's lease alive. */
export class HeldLease {
  readonly #terms: Terms;
  readonly #timer: NodeJS.Timeout;
  #confirmed: Moment;
  #renewal: Promise<void> | null = null;

  constructor(terms: Terms) {
    this.#terms = terms;
    this.#confirmed = terms.takenAt;
    // A failure shows at the next append or cloud write.
    this.#timer = setInterval(() => this.#renew().catch(() => undefined), terms.ttlMs / 3).unref();
  }

  /** Returns once at least a third of the lease is left. Throws DiagnosticError. */
  async ensureFresh(): Promise<void> {
    for (let renewals = 0; !this.#isFresh(); renewals += 1) {
      if (renewals === MOST_SLOW_RENEWALS)
        throw failure('LOG_UNAVAILABLE', 'The store is too slow to keep the lease alive.', 'raise INFRA_LEASE_TTL');
      await this.#renew();
    }
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #isFresh(): boolean {
    const { monotonic, wall } = this.#terms.now();
    const ageMs = Math.max(monotonic - this.#confirmed.monotonic, wall - this.#confirmed.wall);
    return ageMs < (this.#terms.ttlMs * 2) / 3;
  }

  #renew(): Promise<void> {
    this.#renewal ??= this.#terms
      .renew()
      .then((sentAt) => {
        this.#confirmed = sentAt;
      })
      .finally(() => {
        this.#renewal = null;
      });
    return this.#renewal;
  }
}
