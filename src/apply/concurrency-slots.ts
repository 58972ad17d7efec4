import type { Lane } from '../providers/write-records.ts';

/** A write that sleeps between polls holds no slot. This many writes for each slot may be unfinished at once. */
const OPERATIONS_PER_SLOT = 10;

/** Runs `pause`, such as the sleep between two polls, with the write's slots given up. Then waits to get them back. */
export type Idle = (pause: () => Promise<void>) => Promise<void>;

interface Usage {
  /** Writes that hold a slot. */
  awake: number;
  /** Writes that have started and not ended, awake or not. */
  started: number;
}

/**
 * Bounds the writes at once, in all and in each lane. A write holds a slot of the total and of each of its lanes while
 * it sends requests, and gives them up while it sleeps.
 */
export class Slots {
  /** Called when a write gives its slots up for a pause. */
  onIdle = (): void => undefined;
  readonly #total: Lane;
  /** By the name of the lane. */
  readonly #usage = new Map<string, Usage>();
  /** Writes whose pause is over. They go before new writes. */
  readonly #waking = new Set<{ readonly lanes: readonly Lane[]; readonly wake: () => void }>();

  constructor(total: number) {
    this.#total = { name: '', width: () => total };
  }

  /**
   * Whether another write may start now: the total limit and each of the `lanes` must have a free slot. A lane is a
   * group of writes that share a limit, such as the writes to one API. Sleeping writes hold no slot, but a lane takes
   * only `OPERATIONS_PER_SLOT` unfinished writes for each slot. Where the limit is one, a write must end before the
   * next starts.
   */
  hasRoom(lanes: readonly Lane[] = []): boolean {
    return [this.#total, ...lanes].every((lane) => {
      const [width, { awake, started }] = [lane.width(), this.#usageOf(lane)];
      return awake < width && started < (width === 1 ? 1 : width * OPERATIONS_PER_SLOT);
    });
  }

  /** The number of slots that are taken, summed over the `lanes`. A write that is in two of them counts twice. */
  takenIn(lanes: readonly Lane[]): number {
    return lanes.reduce((sum, lane) => sum + this.#usageOf(lane).awake, 0);
  }

  /**
   * Runs `work` at once, and counts it against the total limit and the limits of `ownLanes` until it ends. It never
   * waits for a free slot, so a caller that must keep to the limits asks `hasRoom` first. `work` gets `idle`, with
   * which it frees its slots during a pause.
   */
  async run(ownLanes: readonly Lane[], work: (idle: Idle) => Promise<void>): Promise<void> {
    const lanes = [this.#total, ...ownLanes];
    this.#count(lanes, 'awake', 1);
    this.#count(lanes, 'started', 1);
    try {
      await work((pause) => this.#idle(lanes, pause));
    } finally {
      this.#count(lanes, 'started', -1);
      this.#release(lanes);
    }
  }

  async #idle(lanes: readonly Lane[], pause: () => Promise<void>): Promise<void> {
    this.#release(lanes);
    this.onIdle();
    await pause();
    if (!this.#take(lanes)) await new Promise<void>((wake) => this.#waking.add({ lanes, wake }));
  }

  /** Takes a slot in every lane, or in none. */
  #take(lanes: readonly Lane[]): boolean {
    const fits = lanes.every((lane) => this.#usageOf(lane).awake < lane.width());
    if (fits) this.#count(lanes, 'awake', 1);
    return fits;
  }

  #release(lanes: readonly Lane[]): void {
    this.#count(lanes, 'awake', -1);
    for (const sleeper of this.#waking) {
      if (!this.#take(sleeper.lanes)) continue;
      this.#waking.delete(sleeper);
      sleeper.wake();
    }
  }

  #count(lanes: readonly Lane[], key: keyof Usage, change: number): void {
    for (const lane of lanes) this.#usageOf(lane)[key] += change;
  }

  #usageOf({ name }: Lane): Usage {
    return this.#usage.getOrInsertComputed(name, () => ({ awake: 0, started: 0 }));
  }
}
