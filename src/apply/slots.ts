/** Operations in flight for each slot. */
const OPERATIONS_PER_SLOT = 10;

/** `--parallelism`: a write holds a slot while it sends requests, and gives it up while it sleeps. */
export class Slots {
  /** Called when a write gives its slot up for a pause. */
  onIdle = (): void => undefined;
  readonly #size: number;
  /** Writes whose pause is over. They go before new ones. */
  readonly #waking: (() => void)[] = [];
  #held = 0;
  #inFlight = 0;

  constructor(size: number) {
    this.#size = size;
  }

  /** Whether another write may start. One slot means one step at a time. */
  get hasRoom(): boolean {
    const mostInFlight = this.#size === 1 ? 1 : this.#size * OPERATIONS_PER_SLOT;
    return this.#held < this.#size && this.#inFlight < mostInFlight;
  }

  /** Starts at once: a write asks `hasRoom` first, a read does not. */
  async run(work: () => Promise<void>): Promise<void> {
    this.#held += 1;
    this.#inFlight += 1;
    try {
      await work();
    } finally {
      this.#inFlight -= 1;
      this.#release();
    }
  }

  /** Runs a write's pause without its slot, and then waits for a slot. A write has one pause at a time. */
  async idle(pause: () => Promise<void>): Promise<void> {
    this.#release();
    this.onIdle();
    await pause();
    if (this.#held < this.#size) this.#held += 1;
    else await new Promise<void>((resolve) => this.#waking.push(resolve));
  }

  #release(): void {
    const next = this.#held > this.#size ? undefined : this.#waking.shift();
    if (next === undefined) this.#held -= 1;
    else next();
  }
}
