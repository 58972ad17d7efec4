import { setTimeout } from 'node:timers/promises';

/** The clock and the source of jitter. Tests pass their own, so that they never wait. */
export interface Timing {
  /** Milliseconds; only differences count. */
  now(): number;
  /** Resolves after `ms`, or at once when the signal aborts; never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** In [0, 1). */
  random(): number;
}

async function sleep(ms: number, signal?: AbortSignal): Promise<void> {
  if (ms > 0) await setTimeout(ms, undefined, { signal }).catch(() => {});
}

export const SYSTEM_TIMING: Timing = { now: () => performance.now(), sleep, random: Math.random };
