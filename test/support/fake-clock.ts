import { createHook } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import { vi } from 'vitest';
import type { Clock } from '../../src/emulator/google/world/clock.ts';
import { SYSTEM_TIMING, type Timing } from '../../src/providers/google/transport/timing.ts';

interface Sleeper {
  readonly until: number;
  /** The emulator holds a request open meanwhile. */
  readonly holdsRequest: boolean;
  readonly wake: () => void;
}

const QUIET_TURNS = 3;
/** After so many busy turns the clock naps, since spinning would take a core from the other worker. */
const SPINS = 12;
/** Waiting for imports costs a real millisecond, and a run makes thousands of jumps. */
const IMPORTS_EVERY_MS = 20;
const HURRY = 100;

/** For a client whose cloud runs on the real clock. A pause takes a hundredth of its time, and the clock skips the rest. */
export function hurriedTiming(): Timing {
  let skippedMs = 0;
  const now = () => performance.now() + skippedMs;
  const sleep = async (ms: number, signal?: AbortSignal) => {
    const until = now() + ms;
    await SYSTEM_TIMING.sleep(ms / HURRY, signal);
    if (signal?.aborted !== true) skippedMs += Math.max(0, until - now());
  };
  return { now, sleep, random: Math.random };
}

/**
 * One time for the program and the emulator. It stands still while a request, a file access or an import is under way.
 * When nothing is left but sleepers, it jumps to the earliest one.
 */
export class FakeClock {
  /** The jumps that ended the wait of a request. If all requests take equally long, those are the round trips in a row. */
  roundTrips = 0;
  #now = Date.now();
  #seed = 1;
  #isRunning = false;
  #importsSettledAt = 0;
  /** Called when a request ends, and when a sleeper comes or goes. */
  #onChange: () => void = () => undefined;
  readonly #sleepers = new Set<Sleeper>();
  readonly #requests = new Set<unknown>();
  readonly #channels = Object.entries({
    'undici:request:create': (message: unknown) => this.#requests.add(requestOf(message)),
    'undici:request:trailers': (message: unknown) => this.#endRequest(message),
    'undici:request:error': (message: unknown) => this.#endRequest(message),
  });
  /** Node does not list a `readFile` or a `writeFile` among its active resources. */
  readonly #fileJobs = new Set<number>();
  readonly #fileHook = createHook({
    init: (id, type) => void (type === 'FSREQCALLBACK' && this.#fileJobs.add(id)),
    after: (id) => void this.#fileJobs.delete(id),
    trackPromises: false,
  }).enable();

  readonly now = (): number => this.#now;

  /** For the client. Its jitter is seeded. */
  readonly timing: Timing = {
    now: this.now,
    sleep: (ms, signal) => this.#sleep(ms, false, signal),
    random: () => {
      this.#seed = (this.#seed * 48_271) % 2_147_483_647;
      return this.#seed / 2_147_483_647;
    },
  };

  readonly forEmulator: Clock = {
    now: this.now,
    sleep: async (ms, signal) => {
      await this.#sleep(ms, true, signal);
      signal.throwIfAborted();
    },
  };

  constructor() {
    for (const [name, listener] of this.#channels) subscribe(name, listener);
  }

  /** Lets time pass between two commands. */
  advance(ms: number): void {
    this.#now += ms;
  }

  close(): void {
    this.#fileHook.disable();
    this.#fileJobs.clear();
    for (const [name, listener] of this.#channels) unsubscribe(name, listener);
    for (const sleeper of this.#sleepers) sleeper.wake();
  }

  #sleep(ms: number, holdsRequest: boolean, signal: AbortSignal | undefined): Promise<void> {
    if (ms <= 0 || signal?.aborted === true) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = () => {
        this.#sleepers.delete(sleeper);
        signal?.removeEventListener('abort', wake);
        this.#onChange();
        resolve();
      };
      const sleeper = { until: this.#now + Math.ceil(ms), holdsRequest, wake };
      this.#sleepers.add(sleeper);
      this.#onChange();
      signal?.addEventListener('abort', wake);
      if (!this.#isRunning) void this.#run();
    });
  }

  #endRequest(message: unknown): void {
    this.#requests.delete(requestOf(message));
    this.#onChange();
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    while (this.#sleepers.size > 0) {
      await this.#untilQuiet();
      if (this.#sleepers.size === 0) break;
      this.#now = Math.max(this.#now, Math.min(...[...this.#sleepers].map(({ until }) => until)));
      const due = [...this.#sleepers].filter(({ until }) => until <= this.#now);
      if (due.some(({ holdsRequest }) => holdsRequest)) this.roundTrips += 1;
      for (const sleeper of due) sleeper.wake();
    }
    this.#isRunning = false;
  }

  async #untilQuiet(): Promise<void> {
    let [quiet, busy] = [0, 0];
    while (quiet < QUIET_TURNS && this.#sleepers.size > 0) {
      if (quiet === 1) await this.#untilImported();
      await this.#untilAnswered();
      await (busy > SPINS ? pause(1) : nextTurn());
      [quiet, busy] = this.#awaitsAnswer() || this.#accessesFiles() ? [0, busy + 1] : [quiet + 1, 0];
    }
  }

  async #untilImported(): Promise<void> {
    if (performance.now() - this.#importsSettledAt < IMPORTS_EVERY_MS) return;
    await vi.dynamicImportSettled();
    this.#importsSettledAt = performance.now();
  }

  async #untilAnswered(): Promise<void> {
    while (this.#sleepers.size > 0 && this.#awaitsAnswer())
      await new Promise<void>((resolve) => {
        this.#onChange = resolve;
      });
  }

  #awaitsAnswer(): boolean {
    return this.#requests.size > [...this.#sleepers].filter(({ holdsRequest }) => holdsRequest).length;
  }

  #accessesFiles(): boolean {
    return this.#fileJobs.size > 0 || process.getActiveResourcesInfo().some((kind) => /^(FSReq|CloseReq)/.test(kind));
  }
}

function requestOf(message: unknown): unknown {
  return (message as { request: unknown }).request;
}
