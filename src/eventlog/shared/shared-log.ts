import { randomBytes } from 'node:crypto';
import { tmpdir } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { causeOf, type Diagnostic, failure } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import { once, orNull } from '../../core/values/value.ts';
import type {
  DeletionTarget,
  Follower,
  HeldLocks,
  LockingRun,
  LogRow,
  LogState,
  OpenIntent,
  RowBody,
  RowContext,
  Rows,
} from '../event-log.ts';
import { type CheckedLog, FileLog } from '../file/file-log.ts';
import { spool } from '../file/spool.ts';
import { type HistoryRow, historyRow, type InspectableLog, lineFeeder, type NewestFirstReader } from '../history.ts';
import { HeldLease, type Moment } from '../leases/held-lease.ts';
import { type Lease, leaseBroken, leaseHeld, leaseRow } from '../leases/lease.ts';
import { hasOtherRows } from '../problems.ts';
import { emptyChain } from '../rows/hash-chain.ts';
import { bytesOf, type Line, type LogFile, linesIn } from '../rows/lines.ts';
import { type ParsedRow, parseRows, type ReadOptions } from '../rows/read-log.ts';
import { timeOf } from '../rows/row-order.ts';
import type { ObjectStore } from '../stores/object-store.ts';
import { RetryingStore } from '../stores/retrying-store.ts';
import { writeCheckpointIfDue } from './checkpoints.ts';
import { seenHeadPath } from './last-seen-head.ts';
import { SharedPlans } from './plans.ts';
import { SegmentReader } from './reader.ts';
import { BrokenLog } from './segments.ts';
import { SegmentWriter } from './writer.ts';

export interface SharedLogOptions extends ReadOptions {
  readonly store: ObjectStore;
  readonly ttlMs: number;
  readonly cacheFolder: string;
  /** For rows that belong to no run, such as the `break` of `unlock`. */
  readonly context: RowContext;
  /** The wall clock, in milliseconds. */
  now(): number;
  readonly deadline?: AbortSignal;
}

const LOCK_POLL_MS = 500;

/** A log in a bucket or database. Commands that need every row read a temporary copy as a file. */
export class SharedLog extends FileLog<SharedLogOptions> implements InspectableLog {
  readonly url = this.options.store.url;
  readonly writable = true;
  readonly #now = (): Moment => ({ monotonic: performance.now(), wall: this.options.now() });
  readonly #store = new RetryingStore(this.options.store, this.options.ttlMs / 2, this.options.deadline);
  readonly #seenPath = seenHeadPath(this.options.cacheFolder, this.options.store);
  readonly #reader = new SegmentReader(this.#store, this.options, this.#seenPath);
  readonly #writer = new SegmentWriter(this.#store, this.#reader, this.#now);
  readonly plans = new SharedPlans(this.#store, this.#reader);
  #held: HeldLease | null = null;
  /** The expired leases that this run broke. */
  #broken: readonly Lease[] = [];
  #copy: LogFile | null = null;

  async isLocked(): Promise<boolean> {
    const { leases } = await this.#reader.load();
    for (const lease of leases.values()) if (!(await this.#reader.hasExpired(lease))) return true;
    return false;
  }

  isStoredIn(resource: DeletionTarget): Promise<boolean> {
    return this.#store.goesWith(resource);
  }

  /** A broken log exists: whoever reads it reports the damage. */
  async exists(): Promise<boolean> {
    try {
      return (await this.head()) !== null;
    } catch (error) {
      if (error instanceof BrokenLog) return true;
      throw error;
    }
  }

  /** The log as of the first read, or of this run's last append. */
  override async read(target: string, follower?: Follower): Promise<LogState> {
    const replica = await this.#reader.load();
    const state = replica.stateOf(target);
    if (follower !== undefined) replica.follow(follower);
    const openIntents = await this.#markRunning(state.openIntents);
    const diagnostics = [...state.diagnostics, ...this.#storeWarnings(), ...this.#broken.map(leaseBroken)];
    return {
      ...state,
      openIntents,
      diagnostics,
      head: await this.head(),
      factsOf: (digest) => this.#factsOf(digest, target),
    };
  }

  override async head(): Promise<string | null> {
    const { segment, sequence, links } = (await this.#reader.load()).head;
    return segment === 0 ? null : `${sequence}:${links[0]}`;
  }

  /** Covers the segments after the checkpoint. `walk` covers everything. */
  override async verify(): Promise<void> {
    await this.#reader.load();
  }

  override async walk(head: string | null): Promise<CheckedLog> {
    const problems: Diagnostic[] = [];
    try {
      await this.#download((problem) => problems.push(problem));
    } catch (error) {
      if (!(error instanceof BrokenLog)) throw error;
      return { ...emptyChain(null), firstBad: error.firstBad, diagnostics: error.diagnostics };
    }
    const checked = await super.walk(head);
    return { ...checked, diagnostics: [...checked.diagnostics, ...problems, ...this.#storeWarnings()] };
  }

  override async newest(limit: number): Promise<readonly HistoryRow[] | null> {
    const replica = await this.#reader.load();
    const rows: HistoryRow[] = [];
    for await (const bytes of this.#reader.newestFirst()) {
      if (bytes === null) return null;
      for (const row of linesIn(bytes)
        .flatMap((line) => replica.parse(line))
        .reverse())
        rows.push(historyRow(0, row));
      if (rows.length >= limit) break;
    }
    return rows.slice(0, limit).reverse();
  }

  /** Gives up at a row that infra did not write, or that is broken or out of order. */
  override async backwards(taker: NewestFirstReader): Promise<boolean> {
    const replica = await this.#reader.load();
    const stateOf = once((target: string) => replica.stateOf(target));
    const rowsOf = (line: Line) =>
      this.#validRows(line)?.map((row) => historyRow(0, row, beginsClaim(row, stateOf))) ?? null;
    const feed = lineFeeder(taker, rowsOf);
    for await (const bytes of this.#reader.newestFirst()) {
      if (bytes === null) return false;
      for (const line of linesIn(bytes).toReversed()) {
        const outcome = feed(line);
        if (outcome !== 'more') return outcome === 'enough';
      }
    }
    return true;
  }

  async withFile<T>(_missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    return body(this.#copy ?? (await this.#download()));
  }

  async append(context: RowContext, rows: Rows): Promise<readonly LogRow[]> {
    const choose = () => {
      this.#reader.replica.tellFollower();
      return typeof rows === 'function' ? rows() : rows;
    };
    return (await this.#writer.append(context, choose)).rows;
  }

  /** Adds the rows of `log copy` after those that `withFile` showed. */
  async extend(chunks: AsyncIterable<Buffer>): Promise<void> {
    const replica = await this.#reader.load();
    for await (const bytes of chunks) if (!(await this.#writer.offer(bytes))) throw hasOtherRows(this.url);
    await writeCheckpointIfDue(this.#store, replica).catch(causeOf);
  }

  async lock(stacks: readonly string[], timeoutMs: number, run?: LockingRun): Promise<HeldLocks> {
    if (stacks.length === 0) return { release: async () => undefined };
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      try {
        return await this.#take(stacks, run?.context ?? this.options.context, run?.digest ?? null);
      } catch (error) {
        const leftMs = deadline - performance.now();
        if (causeOf(error).code !== 'LOCK_HELD' || leftMs <= 0) throw error;
        await pause(Math.min(leftMs, LOCK_POLL_MS * (0.5 + Math.random())));
        if (this.options.deadline?.aborted) throw error;
        if (run?.stop.aborted) throw failure('INTERRUPTED', 'The run was interrupted while it waited for the lease.');
        await this.#reader.refresh();
      }
    }
  }

  async fence(): Promise<void> {
    this.#writer.requireLease();
    await this.#held?.ensureFresh();
  }

  async leases(): Promise<readonly (Lease & { readonly hasExpired: boolean })[]> {
    const leases = [...(await this.#reader.load()).leases.values()];
    return Promise.all(leases.map(async (lease) => ({ ...lease, hasExpired: await this.#reader.hasExpired(lease) })));
  }

  /** Null if there is no such lease. Refuses a live one without `force`. */
  async breakLease(id: string, force: boolean): Promise<Lease | null> {
    const { leases } = await this.#reader.load();
    const found = leases.get(id);
    if (found === undefined) return null;
    await this.#writer.append({ ...this.options.context, target: found.target }, async () => {
      const lease = leases.get(id);
      if (lease === undefined) return [];
      if (!force) await this.#requireExpired(lease);
      return [leaseRow('break', id)];
    });
    return found;
  }

  async close(): Promise<void> {
    this.#held?.stop();
    this.#copy?.handle.close();
    await Promise.all([this.#reader.rememberHead(), this.options.store.close()]);
  }

  #storeWarnings(): readonly Diagnostic[] {
    return this.options.store.warnings?.() ?? [];
  }

  async #markRunning(intents: readonly OpenIntent[]): Promise<readonly OpenIntent[]> {
    const running = new Set<string>();
    // A deleter's lease that expired only after this run took its own was not broken, so its holder can still renew it.
    const unbroken = this.#writer.leaseId === null ? [] : this.#leasesOver(intents.filter(isDelete));
    for (const lease of this.#leasesOver(intents))
      if (unbroken.includes(lease) || !(await this.#reader.hasExpired(lease)))
        for (const stack of lease.stacks) running.add(stack);
    return intents.map((open) => (running.has(open.intent.stack) ? { ...open, isRunning: true } : open));
  }

  /** The leases of other runs on the stacks of these intents. */
  #leasesOver(intents: readonly OpenIntent[]): readonly Lease[] {
    const open = new Set(intents.map(({ intent }) => intent.stack));
    const leases = [...this.#reader.replica.leases.values()];
    return leases.filter(({ id, stacks }) => id !== this.#writer.leaseId && stacks.some((stack) => open.has(stack)));
  }

  /**
   * The expired leases of stacks with an open delete. This run takes such a delete for interrupted, and may claim its
   * resource. So it breaks the lease, or a holder that only slept could renew it and then send the delete.
   */
  async #expiredDeleters(target: string): Promise<readonly Lease[]> {
    const { replica } = this.#reader;
    if (replica.leases.size === 0) return [];
    const deletes = replica.stateOf(target).openIntents.filter(isDelete);
    const expired: Lease[] = [];
    for (const lease of this.#leasesOver(deletes)) if (await this.#reader.hasExpired(lease)) expired.push(lease);
    return expired;
  }

  async #take(stacks: readonly string[], context: RowContext, digest: string | null): Promise<HeldLocks> {
    const { ttlMs } = this.options;
    const replica = await this.#reader.load();
    const id = randomBytes(6).toString('hex');
    const overlapping = () => [...replica.leases.values()].filter((it) => it.stacks.some((s) => stacks.includes(s)));
    // The holder may have finished while a person was reading the plan.
    if (overlapping().length > 0) await this.#reader.refresh();
    let expired: readonly Lease[] = [];
    const { sentAt: takenAt } = await this.#writer.append(context, async () => {
      expired = overlapping();
      for (const lease of expired) await this.#requireExpired(lease);
      expired = [...new Set([...expired, ...(await this.#expiredDeleters(context.target))])];
      const breaks = expired.map((lease) => leaseRow('break', lease.id));
      return [...breaks, { ...leaseRow('take', id), stacks, ttl_ms: ttlMs, digest }];
    });
    const renew = async () => (await this.#writer.append(context, () => [leaseRow('renew', id)])).sentAt;
    this.#broken = expired;
    this.#writer.leaseId = id;
    this.#held = new HeldLease({ ttlMs, takenAt, renew, now: this.#now });
    return { release: () => this.#release(id, context, []), releaseWith: (last) => this.#release(id, context, last) };
  }

  /** A failure loses nothing: the lease expires, and a later run writes the checkpoint. */
  async #release(id: string, context: RowContext, last: readonly RowBody[]): Promise<void> {
    this.#held?.stop();
    await this.append(context, [...last, leaseRow('release', id)])
      .then(() => writeCheckpointIfDue(this.#store, this.#reader.replica))
      .catch(causeOf);
    this.#held = null;
    this.#writer.leaseId = null;
  }

  async #requireExpired(lease: Lease): Promise<void> {
    if (!(await this.#reader.hasExpired(lease))) throw leaseHeld(lease);
  }

  #validRows(line: Line): readonly ParsedRow[] | null {
    return orNull(() => parseRows(line, this.options));
  }

  async #factsOf(digest: string, target: string): Promise<readonly ProviderFact[]> {
    const { replica } = this.#reader;
    const last = /^[0-9a-f]{64}$/.test(digest) ? replica.lastSegmentOf(digest) : undefined;
    if (last === undefined) return [];
    // Segments in memory cost nothing, and may hold an apply that was copied here without its plan.
    const [oldestKept = last] = replica.kept.keys();
    const first = Math.min(last, oldestKept, (await this.plans.lastStartOf(digest)) ?? last);
    // The next segment shows whether the last one has lost rows.
    return this.#factsIn(this.#reader.range(first, Math.min(last + 1, replica.head.segment)), digest, target);
  }

  async #factsIn(segments: AsyncIterable<Buffer | null>, digest: string, target: string): Promise<ProviderFact[]> {
    const { replica } = this.#reader;
    const facts: ProviderFact[] = [];
    for await (const bytes of segments) {
      if (bytes === null) return this.#factsIn(this.#reader.audit(), digest, target);
      const lines = linesIn(bytes).filter((line) => bytesOf(line).includes(digest));
      for (const { entry } of lines.flatMap((line) => replica.parse(line))) {
        const { item } = entry;
        if (item.kind === 'fact' && item.fact.digest === digest && entry.target === target) facts.push(item.fact);
      }
    }
    return facts;
  }

  async #download(report?: (problem: Diagnostic) => void): Promise<LogFile> {
    const copy = await spool(this.#reader.audit(report), tmpdir(), this.url);
    this.#copy?.handle.close();
    this.#copy = copy;
    return copy;
  }
}

/** For a resource that existed before its stack owned it. Of a create, the intent tells the same. */
function beginsClaim(
  { entry: { item, target, recordedAt } }: ParsedRow,
  stateOf: (target: string) => LogState,
): boolean {
  if (item.kind !== 'fact' || target === null) return false;
  const { urn, origin, renamed_from } = item.fact;
  if ((origin !== 'adopted' && origin !== 'found') || renamed_from !== undefined) return false;
  const mark = stateOf(target).marks?.get(urn);
  // Among several stacks, the time starts anew whenever another one writes.
  const hadOneStack = mark?.contested.length === 0 && mark.left.length === 0;
  return hadOneStack && mark.ownedSince !== null && mark.ownedSince === timeOf(recordedAt);
}

function isDelete({ intent }: OpenIntent): boolean {
  return intent.operation === 'delete' || intent.also_deletes !== undefined;
}
