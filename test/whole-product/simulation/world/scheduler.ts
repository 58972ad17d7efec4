import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import type { Dice } from '../dice.ts';
import type { CloudRequest, Exchange, Mishap } from './things.ts';
import type { World } from './world.ts';

/**
 * `lost`: the request has its effect, and only its answer is lost. `dropped`: it never arrives. `straggles`: it gets no
 * answer, and arrives later. `kill during`: it arrives after its sender has died.
 */
export type Trouble = Mishap | 'slow' | (typeof UNANSWERED)[number] | 'kill before';

const UNANSWERED = ['lost', 'dropped', 'straggles', 'kill during', 'kill after'] as const;

function isUnanswered(trouble: Trouble | undefined): trouble is (typeof UNANSWERED)[number] {
  return UNANSWERED.some((one) => one === trouble);
}

/** Decides what happens to a command while it runs. */
export interface FaultInjection {
  /** Asked before each request is served. */
  troubleOf(request: CloudRequest<unknown>): Trouble | undefined;
  /** Asked before that. Returns what other people type while the request is on its way, if they do. */
  interlude?(request: CloudRequest<unknown>): Promise<void> | undefined;
  /** Called whenever the command only waits for time to pass. */
  onWait(): void;
  /** The machine kills the command at its last writes to the log. */
  readonly killsAtEnd: boolean;
}

export const NO_FAULTS: FaultInjection = { troubleOf: () => undefined, onWait: () => undefined, killsAtEnd: false };

interface Waiting {
  readonly request: CloudRequest<unknown>;
  /** The log's size when the request was sent. */
  readonly logBytes: number;
  readonly sentAt: number;
  readonly resolve: (answer: unknown) => void;
}

interface Sleeper {
  readonly until: number;
  readonly wake: () => void;
}

const REQUEST_MS = 40;
const SLOW_MS = 20_000;
/** Within the reads that look for a lost create, after them, and after the next command. All are under five minutes. */
const STRAGGLE_MS = [500, 5000, 20_000, 45_000, 90_000, 200_000];
/** No command sends so many requests, or waits so often for nothing that the simulation knows. */
const MOST_TURNS = 50_000;

/**
 * Runs one command deterministically. Whenever the command has nothing left to compute, the dice choose one waiting
 * request to serve. With none left, the clock jumps to the earliest sleeper.
 */
export class Scheduler {
  /** After a kill: how much of the log had reached the disk. */
  keptLogBytes: number | null = null;
  readonly #world: World;
  readonly #dice: Dice;
  readonly #faults: FaultInjection;
  readonly #logSize: () => number;
  readonly #requests: Waiting[] = [];
  readonly #sleepers = new Set<Sleeper>();
  readonly #killListeners = new Set<() => void>();
  /** The cloud has got a request that was sent after these bytes were written, so a kill can't lose them. */
  #durableBytes: number;
  /** No straggler lands during a command that only reads, so the oracle knows the one world that it saw. */
  readonly #onlyReads: boolean;

  constructor(world: World, dice: Dice, faults: FaultInjection, logSize: () => number, onlyReads: boolean) {
    this.#world = world;
    this.#onlyReads = onlyReads;
    this.#dice = dice;
    this.#faults = faults;
    this.#logSize = logSize;
    this.#durableBytes = logSize();
  }

  /** Resolves with null if no answer comes. */
  send<Answer>(request: CloudRequest<Answer>): Promise<Answer | null> {
    return new Promise((resolve) => {
      const logBytes = request.isWrite ? this.#logSize() : 0;
      this.#requests.push({ request, logBytes, sentAt: this.#world.now, resolve: resolve as Waiting['resolve'] });
    });
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    if (ms <= 0 || signal?.aborted === true) return Promise.resolve();
    return new Promise((resolve) => {
      const wake = () => {
        this.#sleepers.delete(sleeper);
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      const sleeper = { until: this.#world.now + Math.ceil(ms), wake };
      this.#sleepers.add(sleeper);
      signal?.addEventListener('abort', wake);
    });
  }

  onKill(listener: () => void): () => void {
    this.#killListeners.add(listener);
    return () => this.#killListeners.delete(listener);
  }

  async drive<T>(command: Promise<T>): Promise<T> {
    let isOver = false;
    const ended = command.finally(() => {
      isOver = true;
    });
    for (let turn = 0; turn < MOST_TURNS; turn += 1) {
      do await nextTurn();
      while (!isOver && accessesFiles());
      if (isOver) {
        if (this.#faults.killsAtEnd) this.#kill();
        return await ended;
      }
      if (this.#requests.length > 0) await this.#serveOne();
      else if (this.#sleepers.size > 0) this.#passTime();
      else await pause(1);
    }
    throw new Error('the command does not end');
  }

  #passTime(): void {
    const world = this.#world;
    if (this.keptLogBytes === null) this.#faults.onWait();
    this.#passTo(Math.min(...[...this.#sleepers].map(({ until }) => until)));
    for (const sleeper of [...this.#sleepers]) if (sleeper.until <= world.now) sleeper.wake();
  }

  /** Nor does one land while a killed command winds down in this process. */
  #passTo(time: number): void {
    if (this.#onlyReads || this.keptLogBytes !== null) this.#world.now = Math.max(this.#world.now, time);
    else this.#world.passTo(time);
  }

  async #serveOne(): Promise<void> {
    const [waiting] = this.#requests.splice(this.#dice.below(this.#requests.length), 1);
    if (waiting === undefined) return;
    const interlude = this.keptLogBytes === null ? this.#faults.interlude?.(waiting.request) : undefined;
    if (interlude !== undefined) {
      await interlude;
      this.#durableBytes = this.#logSize();
    }
    this.#world.isRace = true;
    const trouble = this.keptLogBytes === null ? this.#faults.troubleOf(waiting.request) : 'kill before';
    this.#world.isRace = false;
    const answer = trouble === 'kill before' ? null : this.#exchange(waiting, trouble);
    if (trouble?.startsWith('kill')) this.#kill();
    waiting.resolve(answer);
  }

  #exchange({ request, logBytes, sentAt }: Waiting, trouble: Exclude<Trouble, 'kill before'> | undefined): unknown {
    const world = this.#world;
    this.#passTo(world.now + (trouble === 'slow' ? SLOW_MS : REQUEST_MS));
    this.#durableBytes = Math.max(this.#durableBytes, logBytes);
    const isLost = isUnanswered(trouble);
    const straggles = trouble === 'straggles' || trouble === 'kill during';
    const before = world.things();
    const mishap = isLost || trouble === 'slow' ? undefined : trouble;
    const reply = trouble === 'dropped' || straggles ? null : request.serve(mishap);
    const sent: Exchange = {
      by: 'infra',
      request: request.text,
      isWrite: request.isWrite,
      fate: isLost ? 'lost' : reply?.isError ? 'failed' : 'answered',
      answer: isLost ? '' : (reply?.text ?? ''),
      at: world.now,
      sentAt,
      isHollow: trouble === 'hollow',
      before,
      after: world.things(),
      inProgress: world.inProgress(),
    };
    world.exchanges.push(sent);
    if (straggles) world.stragglers.push({ request, sent, landsAt: world.now + this.#dice.pick(STRAGGLE_MS) });
    return isLost ? null : reply?.answer;
  }

  /**
   * A process can't be killed inside this one. So the command is cut off from the clouds and told to give up, and the
   * log is afterwards cut back to a length that it had since the last write was sent, also in the middle of a row.
   */
  #kill(): void {
    if (this.keptLogBytes !== null) return;
    const unsafeBytes = this.#logSize() - this.#durableBytes;
    this.keptLogBytes = this.#durableBytes + (this.#dice.chance(0.5) ? unsafeBytes : this.#dice.below(unsafeBytes));
    for (const listener of [...this.#killListeners, ...this.#killListeners]) listener();
  }
}

function accessesFiles(): boolean {
  return process.getActiveResourcesInfo().some((kind) => kind.startsWith('FSReq') || kind === 'CloseReq');
}
