import { basename, dirname, resolve } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/log/facts.ts';
import type { Actor, Follower, HeldLocks, LogRow, LogState, OpenIntent, RowContext, Rows } from '../event-log.ts';
import { type FoldOptions, LogFold } from '../fold/fold-log.ts';
import type { InspectableLog } from '../history.ts';
import { isStackRunning, listLocks, lockAppend, lockStacks } from '../leases/lock.ts';
import { refuseWriting } from '../problems.ts';
import { readTail } from '../rows/hash-chain.ts';
import { bytesOf, eachLine, type LogFile, type OnLine } from '../rows/lines.ts';
import { isDocument, RowReader } from '../rows/read-log.ts';
import { type AppendRequest, appendBytes, appendRows } from './append.ts';
import { FileLog, type FileLogOptions } from './file-log.ts';
import { checkInfraFolder, prepareInfraFolder, refuseLink, refuseOthers } from './infra-folder.ts';
import { makeFolder, openForReading } from './safe-file.ts';

export interface JsonlLogOptions extends FileLogOptions {
  /** The log file; it need not exist. */
  readonly path: string;
  /** The `.infra` that holds the log: checked before reads, created before writes. Null for a log elsewhere. */
  readonly infraFolder: string | null;
  /** The holder of locks. */
  readonly actor: Actor;
  /** The clock of `recorded_at`. */
  readonly now?: () => Date;
}

/** A log in a JSONL file. Opening touches nothing; reading never writes. */
export function openJsonlLog(options: JsonlLogOptions): JsonlLog {
  return new JsonlLog(options);
}

export class JsonlLog extends FileLog<JsonlLogOptions> implements InspectableLog {
  readonly url = this.options.path;
  readonly writable = true;
  readonly #path = resolve(this.options.path);
  readonly folder = dirname(this.#path);
  /** The requests for the next write. */
  readonly #waiting: AppendRequest[] = [];
  #lastWrite: Promise<readonly (readonly LogRow[])[]> = Promise.resolve([]);
  #isPrepared = false;
  #lastWritten = 0;
  /** The stacks that this run has locked. The process id can't tell: one process may have several runs. */
  readonly #locked = new Set<string>();
  /** The follower has had the rows before `offset`. */
  #following: { readonly follower: Follower; offset: number } | null = null;

  override async read(target: string, follower?: Follower): Promise<LogState> {
    const options = { ...this.options, target };
    const { state, offset } = await this.withFile(
      { state: new LogFold(options).finish(''), offset: 0 },
      async (file) => ({
        state: await this.fold(file, options),
        offset: isDocument(file) ? file.size : (readTail(file, false).torn?.offset ?? file.size),
      }),
    );
    if (follower !== undefined) this.#following = { follower, offset };
    return { ...state, openIntents: await this.#markRunning(state.openIntents, offset) };
  }

  /** `offset` is the end of the rows that left these intents open. */
  async #markRunning(intents: readonly OpenIntent[], offset: number): Promise<readonly OpenIntent[]> {
    const others = new Set(intents.map(({ intent }) => intent.stack).filter((stack) => !this.#locked.has(stack)));
    if (others.size === 0) return intents;
    const running = new Set([...others].filter((stack) => isStackRunning(this.folder, stack, this.options.actor.host)));
    // A run may have ended, and dropped its lock, while the log was being folded. Its outcomes are then in the log.
    const answered = new Set<number>();
    await this.withFile(undefined, (file) =>
      this.#eachRowFrom(file, offset, ({ item }) => {
        if (item.kind === 'outcome') answered.add(item.outcome.intent_sequence);
      }),
    );
    const isRunning = ({ intent, sequence }: OpenIntent) => running.has(intent.stack) || answered.has(sequence);
    return intents.map((open) => (isRunning(open) ? { ...open, isRunning: true } : open));
  }

  async #eachRowFrom(file: LogFile, offset: number, follower: Follower): Promise<void> {
    if (offset >= file.size) return;
    const reader = new RowReader(file, this.options);
    const onLine: OnLine = (line) => {
      for (const { entry } of reader.parse(line)) follower(entry);
    };
    await eachLine(file, onLine, { offset, lines: 0 });
  }

  async isLocked(): Promise<boolean> {
    return (await listLocks(this.folder, this.options.actor.host)).some(({ liveness }) => liveness !== 'dead');
  }

  async lock(stacks: readonly string[], timeoutMs: number): Promise<HeldLocks> {
    await this.#prepare();
    const held = await lockStacks(this.folder, stacks, this.options.actor, timeoutMs);
    for (const stack of stacks) this.#locked.add(stack);
    return {
      release: () => {
        for (const stack of stacks) this.#locked.delete(stack);
        return held.release();
      },
    };
  }

  /** Appends that arrive during a write share the next lock, write and fsync. */
  async append(context: RowContext, rows: Rows): Promise<readonly LogRow[]> {
    if (typeof rows !== 'function' && rows.length === 0) return [];
    const index = this.#waiting.push({ context, rows }) - 1;
    const write = () => this.#write(this.#waiting.splice(0));
    // The first request of a batch queues its write, which runs even if the previous one failed.
    if (index === 0) this.#lastWrite = this.#lastWrite.then(write, write);
    return (await this.#lastWrite)[index] ?? [];
  }

  /** Adds the rows of `log copy`. */
  async extend(chunks: AsyncIterable<Buffer>, size: number): Promise<void> {
    await this.#prepare();
    const lock = await lockAppend(this.folder, basename(this.#path), this.options.actor);
    await appendBytes(this.#path, size, chunks).finally(() => lock.release());
  }

  async #write(batch: readonly AppendRequest[]): Promise<readonly (readonly LogRow[])[]> {
    const { actor, now = () => new Date() } = this.options;
    await this.#prepare();
    const lock = await lockAppend(this.folder, basename(this.#path), actor);
    const following = this.#following;
    const catchUp = async (file: LogFile) => {
      if (following === null) return;
      await this.#eachRowFrom(file, following.offset, following.follower);
      following.offset = file.size;
    };
    const appender = { now, lastWritten: this.#lastWritten, catchUp };
    const { written, size } = await appendRows(this.#path, batch, appender).finally(() => lock.release());
    if (following !== null) following.offset = size;
    this.#lastWritten = written.flat().at(-1)?.global_sequence ?? this.#lastWritten;
    return written;
  }

  async #prepare(): Promise<void> {
    const { infraFolder } = this.options;
    if (this.#isPrepared) return;
    if (infraFolder !== null) await prepareInfraFolder(infraFolder);
    makeFolder(this.folder);
    await this.withFile(undefined, (file) => this.#refuseDocument(file));
    this.#isPrepared = true;
  }

  /** A row appended to a JSON document, such as a saved reply, would break the document. */
  async #refuseDocument(file: LogFile): Promise<void> {
    if (!isDocument(file, true)) return;
    // A broken document is reported as broken, not as read-only.
    await new RowReader(file, this.options).each(() => undefined);
    await refuseWriting(`${this.#path} is one JSON document, not JSON lines, so it`);
  }

  async withFile<T>(missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    const { infraFolder } = this.options;
    using handle = openForReading(this.#path);
    if (handle === null) {
      if (infraFolder !== null) refuseLink(infraFolder);
      return missing;
    }
    if (infraFolder !== null) await checkInfraFolder(infraFolder);
    const stats = handle.stat();
    refuseOthers(stats, this.#path);
    return await body({ handle, size: stats.size, path: this.#path });
  }

  protected override async fold(file: LogFile, options: FoldOptions): Promise<LogState> {
    return { ...(await super.fold(file, options)), factsOf: (digest) => factsUnder(digest, file, options) };
  }
}

/** Opens the folded file again and scans its bytes for the digest, so that the fold need not remember any row. */
async function factsUnder(digest: string, folded: LogFile, options: FoldOptions): Promise<readonly ProviderFact[]> {
  if (!/^[0-9a-f]{64}$/.test(digest)) return [];
  using handle = openForReading(folded.path);
  if (handle === null) throw failure('LOG_INVALID', `${folded.path} was removed while infra was reading it.`);
  const file = { ...folded, handle };
  const reader = new RowReader(file, { ...options, skipInvalid: true });
  const needle = Buffer.from(digest);
  const facts = new Map<unknown, ProviderFact>();
  await eachLine(file, (line) => {
    if (!bytesOf(line).includes(needle)) return;
    for (const { entry } of reader.parse(line)) {
      const { key, target, item } = entry;
      if (item.kind !== 'fact' || item.fact.digest !== digest || facts.has(key)) continue;
      // A row without a key is never a duplicate.
      if (target === null || target === options.target) facts.set(key ?? entry, item.fact);
    }
  });
  return [...facts.values()];
}
