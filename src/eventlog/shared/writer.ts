import { setImmediate as nextTurn, setTimeout as pause } from 'node:timers/promises';
import type { LogRow, RowBody, RowContext } from '../event-log.ts';
import type { Moment } from '../leases/held-lease.ts';
import { leaseLost } from '../leases/lease.ts';
import { encodeRow } from '../rows/encode.ts';
import { FIRST_PREV } from '../rows/hash-chain.ts';
import type { RetryingStore } from '../stores/retrying-store.ts';
import type { SegmentReader } from './reader.ts';
import { segmentName } from './segments.ts';

const TURN_MS = { least: 50, most: 150 };
const LONGEST_STREAK_MS = 3000;
const NEWCOMERS_PAUSE_MS = 500;

interface Appended {
  readonly rows: readonly LogRow[];
  readonly sentAt: Moment;
}

interface Waiting {
  readonly context: RowContext;
  /** Called again after every lost race, because the other writer's rows may change the result. */
  rows(): readonly RowBody[] | Promise<readonly RowBody[]>;
  resolve(appended: Appended): void;
  reject(error: unknown): void;
}

/** Appends by creating the next segment. Of writers who race for a number, the store lets one win. */
export class SegmentWriter {
  /** While set, appends fail once the log no longer has this lease. */
  leaseId: string | null = null;
  readonly #store: RetryingStore;
  readonly #reader: SegmentReader;
  readonly #now: () => Moment;
  readonly #waiting: Waiting[] = [];
  #isWriting = false;
  #isProbed = false;
  #wonAt = Number.NEGATIVE_INFINITY;
  #streakSince = 0;

  constructor(store: RetryingStore, reader: SegmentReader, now: () => Moment) {
    this.#store = store;
    this.#reader = reader;
    this.#now = now;
  }

  /** Appends that arrive during a write share the next segment. */
  append(context: RowContext, rows: Waiting['rows']): Promise<Appended> {
    return new Promise((resolve, reject) => {
      this.#waiting.push({ context, rows, resolve, reject });
      if (!this.#isWriting) void this.#drain();
    });
  }

  /** Offers bytes as the next segment. False if another writer's came first. */
  async offer(bytes: Buffer): Promise<boolean> {
    if (!this.#isProbed) await this.#store.requireConditionalWrites();
    this.#isProbed = true;
    const { replica } = this.#reader;
    const stored = await this.#store.claim(segmentName(replica.head.segment + 1), bytes);
    const isOwn = stored.equals(bytes);
    replica.add(stored, 0, isOwn);
    return isOwn;
  }

  requireLease(): void {
    if (this.leaseId !== null && !this.#reader.replica.leases.has(this.leaseId)) throw leaseLost(this.leaseId);
  }

  async #drain(): Promise<void> {
    this.#isWriting = true;
    try {
      await this.#reader.load();
      while (this.#waiting.length > 0) {
        await this.#giveWay();
        while (!(await this.#offerWaiting())) await this.#reader.catchUp();
        this.#wonAt = performance.now();
      }
    } catch (error) {
      for (const { reject } of this.#waiting.splice(0)) reject(error);
    }
    this.#isWriting = false;
  }

  async #offerWaiting(): Promise<boolean> {
    this.requireLease();
    const batch = await Promise.all(this.#waiting.map(async (request) => ({ request, bodies: await request.rows() })));
    const sentAt = this.#now();
    const { sequence, links } = this.#reader.replica.head;
    const place = { sequence, prev: links[0] ?? FIRST_PREV, recordedAt: new Date(sentAt.wall).toISOString() };
    let text = '';
    const seal = (context: RowContext, body: RowBody): LogRow => {
      place.sequence += 1;
      const { line, row } = encodeRow(context, body, place);
      text += line;
      place.prev = row.hash;
      return row;
    };
    const sealed = batch.map(({ request, bodies }) => ({ request, rows: bodies.map((b) => seal(request.context, b)) }));
    if (text !== '' && !(await this.offer(Buffer.from(text)))) return false;
    this.#waiting.splice(0, sealed.length);
    for (const { request, rows } of sealed) request.resolve({ rows, sentAt });
    return true;
  }

  /** The winner waits. It is a round trip ahead of the others, and would otherwise win every race. */
  async #giveWay(): Promise<void> {
    const now = performance.now();
    const rivals = [...this.#reader.replica.leases.values()].filter(
      ({ id, renewedAt, ttlMs }) => id !== this.leaseId && now - renewedAt <= ttlMs,
    );
    const turnMs = TURN_MS.least + Math.random() * (TURN_MS.most - TURN_MS.least);
    const isLongStreak = now - this.#streakSince >= LONGEST_STREAK_MS;
    const waitMs = Math.max(turnMs * rivals.length, isLongStreak ? NEWCOMERS_PAUSE_MS : 0);
    const idleMs = now - this.#wonAt;
    await (waitMs > idleMs ? pause(waitMs - idleMs) : nextTurn());
    if (waitMs > 0 || idleMs >= NEWCOMERS_PAUSE_MS) this.#streakSince = performance.now();
  }
}
