interface Waiter {
  readonly signal: AbortSignal | undefined;
  readonly resolve: (isAdmitted: boolean) => void;
}

/** Bounds the requests in flight, and admits the others in order. */
export class ConcurrencyLimit {
  readonly #limit: () => number;
  #waiting: Waiter[] = [];
  /** Each signal gets one listener, because adding a listener searches all the others. */
  readonly #watched = new WeakSet<AbortSignal>();
  #active = 0;

  constructor(limit: () => number) {
    this.#limit = limit;
  }

  get active(): number {
    return this.#active;
  }

  /** Waits for a free slot. False if the signal aborted first. After true, call `leave`. */
  enter(signal?: AbortSignal): Promise<boolean> {
    if (signal?.aborted === true) return Promise.resolve(false);
    if (this.#active < this.#limit()) {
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
    while (this.#active < this.#limit()) {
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
