import type { Lane } from '../providers/lifecycle-provider.ts';

/** Operations in flight for each slot. */
const OPERATIONS_PER_SLOT = 10;

/** Runs a write's pause without its slots. */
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

  /** Whether another write may start in these lanes. A width of one means one step at a time. */
  hasRoom(lanes: readonly Lane[] = []): boolean {
    return [this.#total, ...lanes].every((lane) => {
      const [width, { awake, started }] = [lane.width(), this.#usageOf(lane)];
      return awake < width && started < (width === 1 ? 1 : width * OPERATIONS_PER_SLOT);
    });
  }

  /** The slots that are taken in these lanes. */
  takenIn(lanes: readonly Lane[]): number {
    return lanes.reduce((sum, lane) => sum + this.#usageOf(lane).awake, 0);
  }

  /** Starts at once: a write asks `hasRoom` first, a read does not. */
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
    const usage = this.#usage.get(name) ?? { awake: 0, started: 0 };
    this.#usage.set(name, usage);
    return usage;
  }
}
