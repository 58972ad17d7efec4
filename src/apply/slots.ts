/**
 * How many writes may be unfinished for each slot. A write that sleeps between polls is unfinished but holds no slot.
 */
const OPERATIONS_PER_SLOT = 10;

/** Limits how many writes send requests at once. A write holds a slot while it sends, and frees it while it sleeps. */
export class Slots {
  /** Called when a write frees its slot for a pause, so that the walker can start another write. */
  onIdle = (): void => undefined;
  readonly #size: number;
  /** The writes whose pause is over and that wait for a slot. They get a slot before any new write does. */
  readonly #waking: (() => void)[] = [];
  #held = 0;
  #inFlight = 0;

  constructor(size: number) {
    this.#size = size;
  }

  /**
   * Whether another write may start now. With a single slot, a write starts only after the previous write has ended.
   */
  get hasRoom(): boolean {
    const mostInFlight = this.#size === 1 ? 1 : this.#size * OPERATIONS_PER_SLOT;
    return this.#held < this.#size && this.#inFlight < mostInFlight;
  }

  /**
   * Runs `work` in a slot at once, even if all slots are held. So a write must check `hasRoom` first; a read need not.
   */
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

  /** Frees the calling write's slot during `pause`, and then waits for a slot. A write must not overlap two pauses. */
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
