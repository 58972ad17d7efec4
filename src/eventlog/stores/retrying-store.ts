import { setMaxListeners } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { type BackoffCurve, backoff } from '../../core/backoff.ts';
import { failure } from '../../core/diagnostics.ts';
import type { DeletionTarget } from '../event-log.ts';
import { type Listed, type ObjectStore, type Page, TryAgain, unavailable } from './object-store.ts';

const PAGE_SIZE = 1000;
const RETRIES: BackoffCurve = { firstMs: 50, longestMs: 2000, jitter: [0.5, 1] };
const SHORTEST_ATTEMPT_MS = 1000;
/** An upload gets the extra time that it takes on a line this slow. */
const SLOWEST_BYTES_PER_MS = 100;
const PROBE = Buffer.from('infra checks that this object can be created only once.\n');

/** The failed attempts of one operation. */
interface Failures {
  count: number;
  since: number | null;
}

/** Repeats a store's calls until they have failed for `retryBudgetMs`. Throws DiagnosticError. */
export class RetryingStore {
  readonly url: string;
  readonly #store: ObjectStore;
  readonly #retryBudgetMs: number;
  /** `--timeout`. Dropped at the first write, because a run must still record what it has sent. */
  #deadline: AbortSignal | undefined;

  constructor(store: ObjectStore, retryBudgetMs: number, deadline?: AbortSignal) {
    this.url = store.url;
    this.#store = store;
    this.#retryBudgetMs = retryBudgetMs;
    this.#deadline = deadline;
    if (deadline !== undefined) setMaxListeners(0, deadline);
  }

  get(name: string): Promise<Buffer | null> {
    return this.#retry((signal) => this.#store.get(name, signal));
  }

  async list(prefix: string, after: string | null = null, most = Number.POSITIVE_INFINITY): Promise<readonly Listed[]> {
    const items: Listed[] = [];
    let token: string | null = null;
    do {
      const request = { prefix, after, limit: Math.min(most, PAGE_SIZE) };
      const page: Page = await this.#retry((signal) => this.#store.list({ ...request, token }, signal));
      items.push(...page.items);
      token = page.next;
    } while (token !== null && items.length < most);
    return items.slice(0, most);
  }

  goesWith(resource: DeletionTarget): Promise<boolean> {
    return this.#retry(async (signal) => (await this.#store.goesWith?.(resource, signal)) ?? false);
  }

  /** Creates the name if it is free. Returns the bytes that it holds now: these, or another writer's. */
  async claim(name: string, bytes: Buffer): Promise<Buffer> {
    this.#deadline = undefined;
    const failures: Failures = { count: 0, since: null };
    const create = (signal: AbortSignal) => this.#store.create(name, bytes, signal);
    for (;;) {
      const created = await this.#attempt(create, failures, bytes.length / SLOWEST_BYTES_PER_MS);
      if (created === true) return bytes;
      // Even "it exists" may be the work of an earlier attempt whose response was lost.
      const found = await this.get(name);
      if (found !== null) return found;
      await this.#backOff(created || new TryAgain(`${name} can be neither created nor read`), failures);
    }
  }

  /** On a store that ignores the condition, two writers would overwrite each other's rows. */
  async requireConditionalWrites(): Promise<void> {
    if (!this.#store.mayIgnoreConditions) return;
    const create = () => this.#retry((signal) => this.#store.create('probe', PROBE, signal));
    const isCreatedTwice = (await create()) && (await create());
    if (!isCreatedTwice) return;
    const why = 'it ignores conditional writes (If-None-Match), so writers would overwrite each other';
    throw unavailable(this.url, why, 'upgrade the server, or use gs:// for a bucket at Google');
  }

  async #retry<T>(call: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const failures: Failures = { count: 0, since: null };
    for (;;) {
      const result = await this.#attempt(call, failures);
      if (!(result instanceof TryAgain)) return result;
      await this.#backOff(result, failures);
    }
  }

  /** The first attempt is cut short, which leaves time to repeat it within a lease. */
  async #attempt<T>(
    call: (signal: AbortSignal) => Promise<T>,
    { count }: Failures,
    extraMs = 0,
  ): Promise<T | TryAgain> {
    const deadline = this.#deadline;
    if (deadline?.aborted) throw failure('TIMEOUT', `The time given by --timeout was over while reading ${this.url}.`);
    const limitMs = Math.max(SHORTEST_ATTEMPT_MS, this.#retryBudgetMs / 2) * (count === 0 ? 1 : 2) + extraMs;
    const controller = new AbortController();
    const abort = () => controller.abort();
    const timer = setTimeout(abort, limitMs);
    deadline?.addEventListener('abort', abort);
    const silence = new Promise<TryAgain>((resolve) =>
      controller.signal.addEventListener('abort', () => resolve(new TryAgain('no response came in time'))),
    );
    try {
      return await Promise.race([silence, call(controller.signal)]);
    } catch (error) {
      if (error instanceof TryAgain) return error;
      throw error;
    } finally {
      clearTimeout(timer);
      deadline?.removeEventListener('abort', abort);
    }
  }

  async #backOff({ message, hint }: TryAgain, failures: Failures): Promise<void> {
    failures.since ??= performance.now();
    const leftMs = failures.since + this.#retryBudgetMs - performance.now();
    if (leftMs <= 0)
      throw unavailable(this.url, `${message}, and retrying for ${this.#retryBudgetMs / 1000} s did not help`, hint);
    const curve = { ...RETRIES, longestMs: Math.min(RETRIES.longestMs, this.#retryBudgetMs / 8) };
    const waitMs = backoff(failures.count, Math.random, curve);
    failures.count += 1;
    await pause(Math.min(leftMs, waitMs));
  }
}
