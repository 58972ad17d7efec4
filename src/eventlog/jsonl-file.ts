import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { failure } from '../core/diagnostics.ts';
import type { ProviderFact } from '../core/facts.ts';
import { type AppendRequest, appendRows } from './append.ts';
import { isOneDocument } from './document.ts';
import type { Actor, HeldLocks, LogRow, RowBody, RowContext } from './event-log.ts';
import { FileLog, type FileLogOptions } from './file-log.ts';
import { checkInfraFolder, prepareInfraFolder, refuseLink, refuseOthers } from './folder.ts';
import type { InspectableLog } from './history.ts';
import type { LogFile } from './lines.ts';
import { lockAppend, lockStacks } from './lock.ts';
import { type Entry, parseLine } from './parse-row.ts';
import { reason, refuseWriting } from './problems.ts';
import { type ReadOptions, RowReader } from './read-log.ts';
import { openForReading } from './safe-file.ts';

export interface JsonlLogOptions extends FileLogOptions {
  /** The log file; it need not exist. */
  readonly path: string;
  /** The `.infra` that holds the log: checked before reads, created before writes. Null for a log elsewhere. */
  readonly infraFolder: string | null;
  /** Who locks are held for. */
  readonly actor: Actor;
  /** The clock of `recorded_at`. */
  readonly now?: () => Date;
}

/** A log in a JSONL file. Opening touches nothing; reading never writes. */
export function openJsonlLog(options: JsonlLogOptions): JsonlLog {
  return new JsonlLog(options);
}

interface Waiting extends AppendRequest {
  done(rows: readonly LogRow[]): void;
  refuse(error: unknown): void;
}

export class JsonlLog extends FileLog implements InspectableLog {
  readonly url: string;
  readonly writable = true;
  readonly folder: string;
  readonly #options: JsonlLogOptions;
  readonly #path: string;
  #waiting: Waiting[] = [];
  #writing = false;
  #prepared = false;

  constructor(options: JsonlLogOptions) {
    super(options);
    this.#options = options;
    this.#path = resolve(options.path);
    this.url = options.path;
    this.folder = dirname(this.#path);
  }

  async lock(stacks: readonly string[], timeoutMs: number): Promise<HeldLocks> {
    await this.#prepare();
    return lockStacks(this.folder, stacks, this.#options.actor, timeoutMs);
  }

  append(context: RowContext, rows: readonly RowBody[]): Promise<readonly LogRow[]> {
    if (rows.length === 0) return Promise.resolve([]);
    return new Promise((done, refuse) => {
      this.#waiting.push({ context, rows, done, refuse });
      void this.#drain();
    });
  }

  /** Concurrent appends of this process share one lock, one write and one fsync. */
  async #drain(): Promise<void> {
    if (this.#writing) return;
    this.#writing = true;
    while (this.#waiting.length > 0) {
      const batch = this.#waiting;
      this.#waiting = [];
      try {
        const written = await this.#write(batch);
        batch.forEach((waiting, index) => {
          waiting.done(written[index] ?? []);
        });
      } catch (error) {
        for (const waiting of batch) waiting.refuse(error);
      }
    }
    this.#writing = false;
  }

  async #write(batch: readonly AppendRequest[]): Promise<readonly (readonly LogRow[])[]> {
    await this.#prepare();
    const lock = await lockAppend(this.folder, basename(this.#path), this.#options.actor);
    try {
      return await appendRows(this.#path, batch, this.#options.now ?? (() => new Date()));
    } finally {
      await lock.release();
    }
  }

  protected async withFile<T>(missing: T, body: (file: LogFile) => Promise<T>): Promise<T> {
    const { infraFolder } = this.#options;
    const handle = await openForReading(this.#path);
    if (handle === null) {
      if (infraFolder !== null) await refuseLink(infraFolder);
      return missing;
    }
    try {
      if (infraFolder !== null) await checkInfraFolder(infraFolder);
      const stats = await handle.stat();
      refuseOthers(stats, this.#path);
      return await body({ handle, size: stats.size, path: this.#path });
    } finally {
      await handle.close();
    }
  }

  /** Scans the bytes for the digest, so that the fold need not remember any row. */
  protected factsOf(digest: string, { path, size }: LogFile, options: ReadOptions): readonly ProviderFact[] {
    if (!DIGEST.test(digest)) return [];
    const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
    try {
      return fstatSync(file).isFile() ? factsIn(file, digest, size, options) : [];
    } finally {
      closeSync(file);
    }
  }

  /** A row appended to a JSON document, such as a saved reply, would break the document. */
  #refuseDocument(): Promise<void> {
    return this.withFile(undefined, async (file) => {
      if (!(await isOneDocument(file))) return;
      // A broken document is reported as broken, not as read-only.
      await new RowReader(file, this.readOptions()).each(() => undefined);
      await refuseWriting(`${this.#path} is one JSON document, not JSON lines, so it`);
    });
  }

  async #prepare(): Promise<void> {
    const { infraFolder } = this.#options;
    const isFirst = !this.#prepared;
    if (infraFolder !== null && isFirst) await prepareInfraFolder(infraFolder);
    await mkdir(this.folder, { recursive: true, mode: 0o700 }).catch((error: unknown) => {
      throw failure('LOG_WRITE', `The folder ${this.folder} can't be made: ${reason(error)}.`);
    });
    if (isFirst) await this.#refuseDocument();
    this.#prepared = true;
  }
}

const DIGEST = /^[0-9a-f]{64}$/;
const SCAN_BYTES = 1 << 20;

function factsIn(file: number, digest: string, size: number, options: ReadOptions): readonly ProviderFact[] {
  const facts: ProviderFact[] = [];
  const seen = new Set<string>();
  for (const line of linesWith(digest, file, size)) {
    for (const { key, target, item } of safeEntries(line, options)) {
      if (item.kind !== 'fact' || item.fact.digest !== digest || (target !== null && target !== options.target))
        continue;
      if (key !== null && seen.has(key)) continue;
      if (key !== null) seen.add(key);
      facts.push(item.fact);
    }
  }
  return facts;
}

function safeEntries(text: string, options: ReadOptions): readonly Entry[] {
  try {
    return parseLine(text, options.mapForeign).rows.map(({ entry }) => entry);
  } catch {
    return [];
  }
}

function* linesWith(needle: string, file: number, size: number): Generator<string> {
  let held = Buffer.alloc(0);
  for (let position = 0; position < size; ) {
    const block = Buffer.allocUnsafe(Math.min(SCAN_BYTES, size - position));
    const read = readSync(file, block, 0, block.length, position);
    if (read === 0) break;
    position += read;
    const bytes = Buffer.concat([held, block.subarray(0, read)]);
    const end = position >= size ? bytes.length : bytes.lastIndexOf(0x0a) + 1;
    yield* matching(bytes.subarray(0, end), needle);
    held = bytes.subarray(end);
  }
}

function* matching(bytes: Buffer, needle: string): Generator<string> {
  for (let at = bytes.indexOf(needle); at !== -1; ) {
    const start = bytes.lastIndexOf(0x0a, at) + 1;
    const newline = bytes.indexOf(0x0a, at);
    const end = newline === -1 ? bytes.length : newline;
    yield bytes.toString('utf8', start, end);
    at = bytes.indexOf(needle, end);
  }
}
