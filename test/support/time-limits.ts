// On a busy machine, a short limit can expire before the work that it should cut off has begun.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import type { Clock } from '../../src/emulator/google/world/clock.ts';
import type { Running } from './program/cli-process.ts';
import { temporaryFolder } from './temporary-folder.ts';

const require = createRequire(import.meta.url);
const { deferTimers } = require('./deferred-timers.cjs');

/**
 * Until the test ends, a timer of exactly `ms` starts to count only once `isReady` holds. `nth` numbers these timers
 * from 1. Choose a length that no other timer has, and a test that is not concurrent.
 */
export function startLimitWhen(ms: number, isReady: (nth: number) => boolean): void {
  onTestFinished(deferTimers(ms, isReady));
}

/** The same for the built program. Returns the variables to start it with. */
export function startChildLimitWhen(ms: number, isReady: () => boolean): Record<string, string> {
  const file = join(temporaryFolder(), 'ready');
  const polling = setInterval(() => isReady() && writeFileSync(file, ''), 50);
  onTestFinished(() => clearInterval(polling));
  return {
    NODE_OPTIONS: `--require ${JSON.stringify(require.resolve('./deferred-timers.cjs'))}`,
    DEFERRED_MS: String(ms),
    DEFERRED_UNTIL_FILE: file,
  };
}

/** A clock for the emulator, on which a `delay` fault lasts until `release` is called. */
export function heldClock(): Clock & { release(): void } {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => {
    release = resolve;
  });
  return { now: () => Date.now(), sleep: () => released, release };
}

/** Shorter than the 60 s after which the program gives up on a request by itself. */
const TIMEOUT_MS = 45_000;

export async function until(condition: () => boolean, what: string): Promise<void> {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!condition()) {
    if (Date.now() > deadline) throw new Error(`not in time: ${what}`);
    await pause(10);
  }
}

/** Sends the first signal, and waits until the program has taken it. Release a held response only then. */
export async function interrupt({ child, output }: Running, signal: NodeJS.Signals): Promise<void> {
  child.kill(signal);
  await until(() => output.stderr.includes('Interrupted: nothing new starts'), 'it takes the signal');
}
