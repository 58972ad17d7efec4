import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import type { Dice } from '../dice.ts';
import type { CloudRequest, Exchange, Mishap } from './things.ts';
import type { World } from './world.ts';

/** `lost`: the request has its effect, and only its answer is lost. `dropped`: it never arrives. */
export type Trouble = Mishap | 'late' | 'lost' | 'dropped' | 'kill before' | 'kill after';

/** Decides what happens to a command while it runs. */
export interface Weather {
  /** Asked before each request is served. */
  troubleOf(request: CloudRequest<unknown>): Trouble | undefined;
  /** Called whenever the command only waits for time to pass. */
  onWait(): void;
  /** The machine kills the command at its last writes to the log. */
  readonly killsAtEnd: boolean;
}

export const CALM: Weather = { troubleOf: () => undefined, onWait: () => undefined, killsAtEnd: false };

interface Waiting {
  readonly request: CloudRequest<unknown>;
  /** The log's size when the request was sent. */
  readonly logBytes: number;
  readonly resolve: (answer: unknown) => void;
}

interface Sleeper {
  readonly until: number;
  readonly wake: () => void;
}

const REQUEST_MS = 40;
const LATE_MS = 20_000;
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
  readonly #weather: Weather;
  readonly #logSize: () => number;
  readonly #requests: Waiting[] = [];
  readonly #sleepers = new Set<Sleeper>();
  readonly #killListeners = new Set<() => void>();
  /** The cloud has got a request that was sent after these bytes were written, so a kill can't lose them. */
  #durableBytes: number;

  constructor(world: World, dice: Dice, weather: Weather, logSize: () => number) {
    this.#world = world;
    this.#dice = dice;
    this.#weather = weather;
    this.#logSize = logSize;
    this.#durableBytes = logSize();
  }

  /** Resolves with null if no answer comes. */
  send<Answer>(request: CloudRequest<Answer>): Promise<Answer | null> {
    return new Promise((resolve) => {
      const logBytes = request.isWrite ? this.#logSize() : 0;
      this.#requests.push({ request, logBytes, resolve: resolve as Waiting['resolve'] });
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
        if (this.#weather.killsAtEnd) this.#kill();
        return await ended;
      }
      if (this.#requests.length > 0) this.#serveOne();
      else if (this.#sleepers.size > 0) this.#passTime();
      else await pause(1);
    }
    throw new Error('the command does not end');
  }

  #passTime(): void {
    const world = this.#world;
    if (this.keptLogBytes === null) this.#weather.onWait();
    world.now = Math.max(world.now, Math.min(...[...this.#sleepers].map(({ until }) => until)));
    for (const sleeper of [...this.#sleepers]) if (sleeper.until <= world.now) sleeper.wake();
  }

  #serveOne(): void {
    const [waiting] = this.#requests.splice(this.#dice.below(this.#requests.length), 1);
    if (waiting === undefined) return;
    this.#world.isRace = true;
    const trouble = this.keptLogBytes === null ? this.#weather.troubleOf(waiting.request) : 'kill before';
    this.#world.isRace = false;
    const answer = trouble === 'kill before' ? null : this.#exchange(waiting, trouble);
    if (trouble === 'kill before' || trouble === 'kill after') this.#kill();
    waiting.resolve(answer);
  }

  #exchange({ request, logBytes }: Waiting, trouble: Exclude<Trouble, 'kill before'> | undefined): unknown {
    const world = this.#world;
    world.now += trouble === 'late' ? LATE_MS : REQUEST_MS;
    this.#durableBytes = Math.max(this.#durableBytes, logBytes);
    const isLost = trouble === 'lost' || trouble === 'dropped' || trouble === 'kill after';
    const before = world.things();
    const reply = trouble === 'dropped' ? null : request.serve(isLost || trouble === 'late' ? undefined : trouble);
    const fate: Exchange['fate'] = isLost ? 'lost' : reply?.isError ? 'failed' : 'answered';
    const { text, isWrite } = request;
    const answer = isLost ? '' : (reply?.text ?? '');
    world.exchanges.push({
      by: 'infra',
      request: text,
      isWrite,
      fate,
      answer,
      at: world.now,
      before,
      after: world.things(),
    });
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
