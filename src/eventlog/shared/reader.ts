import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import { sha256Hex } from '../../core/values/value.ts';
import type { Lease } from '../leases/lease.ts';
import { refuseNewerLine } from '../rows/format.ts';
import { FIRST_PREV } from '../rows/hash-chain.ts';
import { linesIn } from '../rows/lines.ts';
import type { ReadOptions } from '../rows/read-log.ts';
import type { Listed } from '../stores/object-store.ts';
import type { RetryingStore } from '../stores/retrying-store.ts';
import { agrees, type Damage, newestCheckpoints, readCheckpoint, segmentOfCheckpoint } from './checkpoints.ts';
import { readSeenHead, rememberHead, type SeenHead } from './last-seen-head.ts';
import { Replica, type Snapshot } from './replica.ts';
import { BATCH, brokenLog, endsOfChain, listSegments, numbersFrom, segmentName } from './segments.ts';

/** Fetches a shared log's checkpoints and segments into a replica. */
export class SegmentReader {
  replica: Replica;
  readonly #store: RetryingStore;
  readonly #options: ReadOptions;
  readonly #seenPath: string;
  #loading: Promise<Replica> | null = null;
  #isLoaded = false;

  constructor(store: RetryingStore, options: ReadOptions, seenPath: string) {
    this.#store = store;
    this.#options = options;
    this.#seenPath = seenPath;
    this.replica = new Replica(store.url, options);
  }

  /** Reads the newest checkpoint and the later segments, once. */
  load(): Promise<Replica> {
    this.#loading ??= this.#load();
    return this.#loading;
  }

  /** Also reads what others have appended since. Must not overlap with an append. */
  async refresh(): Promise<void> {
    await (this.#isLoaded ? this.#readTail() : this.load());
  }

  /** After a lost race. Guessing the next names saves the round trip of a listing. */
  async catchUp(): Promise<void> {
    for (let count = 2; ; count = Math.min(count * 4, BATCH)) {
      for (const bytes of await this.#getMany(this.replica.head.segment + 1, count)) {
        if (bytes === null) return;
        this.replica.add(bytes);
      }
    }
  }

  /** The segments from `first` to `last`, or null at the first that can't be verified without the rest of the log. */
  async *range(first: number, last: number): AsyncGenerator<Buffer | null> {
    let links: readonly string[] | undefined;
    for await (const bytes of this.#segments(first, last)) {
      const ends = endsOfChain([bytes]);
      if (ends === null || links?.includes(ends.prev) === false) return yield null;
      links = ends.links;
      yield bytes;
    }
  }

  /**
   * Fetches older segments only as the caller goes on. Each batch must lead to the row after it, and so to the verified
   * head. If not, it ends with null: only `audit` can tell damage from another tool's rows, and name the broken line.
   */
  async *newestFirst(): AsyncGenerator<Buffer | null> {
    const { head, kept } = await this.load();
    const [oldestKept = head.segment + 1] = kept.keys();
    let next = head.links[0];
    for (let last = head.segment; last > 0;) {
      const isKept = last >= oldestKept;
      const first = isKept ? oldestKept : Math.max(1, last - BATCH + 1);
      const batch = await this.#batch(first, last);
      // Loading has verified the kept segments, so only their start is of interest.
      const ends = endsOfChain(isKept ? batch.slice(0, 1) : batch);
      const fits = ends?.links.includes(next ?? '') && (first > 1 || ends.prev === FIRST_PREV);
      if (!isKept && !fits) return yield null;
      yield* batch.toReversed();
      next = ends?.prev;
      last = first - 1;
    }
  }

  /** Every segment, verified from the first on. With `report`, the checkpoint is compared with the rows. */
  async *audit(report?: (problem: Diagnostic) => void): AsyncGenerator<Buffer> {
    await this.load();
    const checkpoint = report && (await this.#newestCheckpoint(await newestCheckpoints(this.#store), report));
    const replay = new Replica(this.#store.url, this.#options);
    for await (const bytes of this.#segments(1, this.replica.head.segment)) {
      replay.add(bytes);
      if (replay.head.segment === checkpoint?.snapshot.head.segment) {
        const folded = replay.snapshot();
        if (folded === null || !agrees(checkpoint.snapshot, folded)) report?.(this.#damage(checkpoint.name, 'altered'));
      }
      yield bytes;
    }
  }

  /** Asks the store, whose clock alone decides. */
  async hasExpired({ segment, ttlMs }: Lease): Promise<boolean> {
    const ageMs = (await listSegments(this.#store, segment, 1)).get(segment);
    return ageMs !== undefined && ageMs > ttlMs;
  }

  async rememberHead(): Promise<void> {
    if (this.#isLoaded) await rememberHead(this.#seenPath, this.replica.head);
  }

  async #load(): Promise<Replica> {
    // Read first: another run on this machine may see a later head meanwhile.
    const seen = await readSeenHead(this.#seenPath);
    const listed = await newestCheckpoints(this.#store);
    const covered = listed[0] === undefined ? 0 : segmentOfCheckpoint(listed[0].name);
    const [checkpoint, tail, seenBytes] = await Promise.all([
      this.#newestCheckpoint(listed),
      listSegments(this.#store, covered + 1),
      seen !== null && seen.segment < covered ? this.#store.get(segmentName(seen.segment)) : null,
    ]);
    this.replica = new Replica(this.#store.url, this.#options, checkpoint?.snapshot);
    if (checkpoint !== null) this.replica.kept.set(this.replica.head.segment, checkpoint.lastSegment);
    // If the newest checkpoint was skipped, the listing began too late.
    await this.#readTail(this.replica.head.segment === covered ? tail : undefined);
    if (seen !== null && !(await this.#contains(seen, seenBytes))) {
      const detail = `${this.#store.url} no longer has ${segmentName(seen.segment)} as this machine last saw it: the log was cut short or rewritten.`;
      throw brokenLog(detail, `restore the log; if it was restored on purpose, delete ${this.#seenPath}`);
    }
    this.#isLoaded = true;
    await this.rememberHead();
    return this.replica;
  }

  async #readTail(listed?: ReadonlyMap<number, number>): Promise<void> {
    const { replica } = this;
    const first = replica.head.segment + 1;
    const ages = listed ?? (await listSegments(this.#store, first));
    for await (const bytes of this.#segments(first, [...ages.keys()].at(-1) ?? 0))
      replica.add(bytes, ages.get(replica.head.segment + 1));
  }

  async #contains({ segment, checksum }: SeenHead, fetched: Buffer | null): Promise<boolean> {
    const { head } = this.replica;
    if (segment >= head.segment) return checksum === head.checksum;
    const [bytes] = fetched === null ? await this.#getMany(segment, 1) : [fetched];
    return sha256Hex(bytes ?? '') === checksum;
  }

  async #newestCheckpoint(candidates: readonly Listed[], report?: (problem: Diagnostic) => void) {
    for (const listed of candidates) {
      const checkpoint = await this.#checkpointOfThisLog(listed);
      if (typeof checkpoint !== 'string') return { name: listed.name, ...checkpoint };
      report?.(this.#damage(listed.name, checkpoint));
    }
    return null;
  }

  async #checkpointOfThisLog(listed: Listed): Promise<{ snapshot: Snapshot; lastSegment: Buffer } | Damage> {
    const name = segmentName(segmentOfCheckpoint(listed.name));
    const [snapshot, bytes] = await Promise.all([readCheckpoint(this.#store, listed), this.#store.get(name)]);
    // A checkpoint ends with rows of the release that wrote it.
    if (bytes !== null) for (const line of linesIn(bytes)) refuseNewerLine(line, this.#store.url);
    if (typeof snapshot === 'string') return snapshot;
    if (bytes !== null)
      return sha256Hex(bytes) === snapshot.head.checksum ? { snapshot, lastSegment: bytes } : 'altered';
    const hint = `restore the log; if it was restored on purpose, delete that cache and ${this.#seenPath}`;
    throw brokenLog(`${this.#store.url} has lost ${name}, which ${listed.name} covers.`, hint);
  }

  #damage(name: string, damage: Damage): Diagnostic {
    const subject = `The cache ${name} of ${this.#store.url}`;
    const hint = 'delete that cache; a later apply writes a new one';
    return damage === 'altered'
      ? diagnostic('CHAIN_BROKEN', `${subject} does not match the log's rows.`, { hint })
      : diagnostic('LOG_INVALID', `${subject} is damaged, so readers skip it.`, { hint, severity: 'warning' });
  }

  async *#segments(first: number, last: number): AsyncGenerator<Buffer> {
    for (let number = first; number <= last;) {
      for (const bytes of await this.#getMany(number, Math.min(BATCH, last - number + 1))) {
        if (bytes === null) throw brokenLog(`${this.#store.url} has a gap: ${segmentName(number)} is missing.`);
        yield bytes;
        number += 1;
      }
    }
  }

  async #batch(first: number, last: number): Promise<readonly Buffer[]> {
    const batch: Buffer[] = [];
    for await (const bytes of this.#segments(first, last)) batch.push(bytes);
    return batch;
  }

  #getMany(first: number, count: number): Promise<readonly (Buffer | null)[]> {
    const get = (number: number) => this.replica.kept.get(number) ?? this.#store.get(segmentName(number));
    return Promise.all(numbersFrom(first, count).map(get));
  }
}
