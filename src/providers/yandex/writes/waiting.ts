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
