import { steadyBackoff } from '../../../core/backoff.ts';
import type { PollSpec } from '../../../core/steps/step.ts';
import type { WriteHooks } from '../../lifecycle-provider.ts';

export type Sleep = (ms: number, signal?: AbortSignal) => Promise<void>;

const FIRST_PAUSE_MS = 500;

/** The pauses of one write, which grow up to the step's poll interval. */
export class Pauses {
  attempts = 0;
  #sleptMs = 0;
  readonly #limits: PollSpec;
  readonly #hooks: Partial<WriteHooks>;
  readonly #sleep: Sleep;

  constructor(limits: PollSpec, hooks: Partial<WriteHooks>, sleep: Sleep) {
    this.#limits = limits;
    this.#hooks = hooks;
    this.#sleep = sleep;
  }

  /** False if the limits are used up, or the run was interrupted. */
  async next(): Promise<boolean> {
    const { maxAttempts, intervalMs, maxWaitSecs } = this.#limits;
    const { stop, idle } = this.#hooks;
    const grown = steadyBackoff(this.attempts, { firstMs: FIRST_PAUSE_MS, longestMs: intervalMs });
    const ms = Math.min(grown, maxWaitSecs * 1000 - this.#sleptMs);
    this.attempts += 1;
    if (this.attempts >= maxAttempts || this.#sleptMs >= maxWaitSecs * 1000 || stop?.aborted) return false;
    this.#sleptMs += ms;
    const pause = () => this.#sleep(ms, stop).catch(() => undefined);
    await (idle === undefined ? pause() : idle(pause));
    return stop?.aborted !== true;
  }
}

/** Lets one write at a time work on a resource and its children. A cluster refuses a second one. */
export class Turns {
  readonly #last = new Map<string, Promise<void>>();

  async take<T>(id: string | null, { idle }: Partial<WriteHooks>, work: () => Promise<T>): Promise<T> {
    if (id === null) return await work();
    const earlier = this.#last.get(id);
    let release = (): void => undefined;
    const own = new Promise<void>((resolve) => {
      release = resolve;
    });
    this.#last.set(id, own);
    try {
      // Without its slot, which the earlier write needs in order to finish.
      if (earlier !== undefined) await (idle === undefined ? earlier : idle(() => earlier));
      return await work();
    } finally {
      if (this.#last.get(id) === own) this.#last.delete(id);
      release();
    }
  }
}
