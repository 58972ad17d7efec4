import { createHash } from 'node:crypto';
import type { BigIntStats, Stats } from 'node:fs';
import { lstat, mkdir, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { sha256Hex } from '../../core/values/value.ts';
import type { LogState } from '../event-log.ts';
import { CHECKPOINT_FORMAT, decodeResources, encodeResources } from '../fold/checkpoint.ts';
import { type Checkpoint, type FoldOptions, foldFile } from '../fold/fold-log.ts';
import { eachChunk, type LogFile } from '../rows/lines.ts';
import { openForReading, writeAtomically } from './safe-file.ts';

const MIN_BYTES = 8 << 20;
const WHOLE_BYTES = 64 << 20;
const TAIL_BYTES = 1 << 16;
const MAX_BYTES = 512 << 20;
const CHECKSUM_LINE = 64 + 1;

/** Keeps folds for the next read. */
export interface CheckpointCache {
  /** A folder of the user's own, outside of any repository; it need not exist. */
  readonly folder: string;
  /** infra's version. Checkpoints of other versions are ignored. */
  readonly version: string;
  /** A checkpoint is saved after a read of at least this many bytes; 8 MiB by default. */
  readonly minBytes?: number;
  /** A sealed log up to this size is hashed whole to validate a checkpoint; 64 MiB by default. */
  readonly wholeBytes?: number;
  /** The user whose checkpoints are trusted; the current user by default. */
  readonly uid?: number;
}

interface CachedLog extends LogFile {
  readonly cache: CheckpointCache;
  readonly stats: BigIntStats;
  readonly target: string;
}

/** The first line of a checkpoint's file. It also has the fields of `bindingOf`. */
interface Header extends Omit<Checkpoint, 'model' | 'marks'>, Record<string, unknown> {
  /** The log's ctime in nanoseconds. It is compared only if the log has not grown. */
  readonly changed: string;
  /** SHA-256 of the whole prefix. Null for a long, fully sealed log, which the chain protects. */
  readonly whole: string | null;
}

/**
 * Resumes the fold from a matching checkpoint, and saves a new one after a long read. An edit in the middle of a long,
 * sealed log is not noticed here; every apply finds it by walking the chain.
 */
export async function foldCached(file: LogFile, options: FoldOptions, cache?: CheckpointCache): Promise<LogState> {
  const minBytes = cache?.minBytes ?? MIN_BYTES;
  // A checkpoint can't count the broken lines that it covers, or go back in time.
  if (cache === undefined || file.size < minBytes || options.skipInvalid || options.until !== undefined)
    return (await foldFile(file, options)).state;
  const log = { ...file, cache, stats: file.handle.exactStat(), target: options.target };
  // The file grew since it was opened, so its change time does not describe the bytes that are read.
  if (log.stats.size !== BigInt(file.size)) return (await foldFile(file, options)).state;
  // Trouble with the cache only costs time, so it is not an error.
  const from = await loadCheckpoint(log).catch(() => undefined);
  const { state, checkpoint } = await foldFile(file, options, from);
  const isLongRead = file.size - (from?.place.offset ?? 0) >= minBytes;
  if (checkpoint !== undefined && isLongRead) await saveCheckpoint(log, checkpoint).catch(() => undefined);
  return state;
}

/** Undefined if there is any doubt that the checkpoint matches the log. */
async function loadCheckpoint(log: CachedLog): Promise<Checkpoint | undefined> {
  const bytes = readPrivateFile(await checkpointPath(log), log.cache);
  if (bytes === null) return undefined;
  const body = bytes.subarray(0, -CHECKSUM_LINE);
  if (bytes.toString('latin1', body.length, bytes.length - 1) !== sha256Hex(body)) return undefined;
  const lines = linesOf(body);
  const header: Header = JSON.parse(lines.next().value);
  return (await matches(header, log)) ? { ...header, ...decodeResources(lines) } : undefined;
}

async function matches(header: Header, log: CachedLog): Promise<boolean> {
  const { offset } = header.place;
  if (offset > log.size) return false;
  if (Object.entries(await bindingOf(log, offset)).some(([key, value]) => header[key] !== value)) return false;
  if (offset === log.size) return header.changed === String(log.stats.ctimeNs);
  // A log that grew may also have been edited further up.
  return header.whole === null || header.whole === (await hashOfRange(log, 0, offset));
}

async function saveCheckpoint(log: CachedLog, { model, marks, ...rest }: Checkpoint): Promise<void> {
  const { cache, size, stats } = log;
  await mkdir(cache.folder, { recursive: true, mode: 0o700 });
  const path = await checkpointPath(log);
  const whole = rest.sealed && size > (cache.wholeBytes ?? WHOLE_BYTES) ? null : await hashOfRange(log, 0, size);
  const header: Header = { ...(await bindingOf(log, size)), changed: String(stats.ctimeNs), whole, ...rest };
  writeAtomically(path, withChecksum([JSON.stringify(header)], encodeResources({ model, marks })));
}

/** One file for each log and target. Throws unless the folder is private. */
async function checkpointPath({ cache, path, target }: CachedLog): Promise<string> {
  const folder = await lstat(cache.folder);
  if (!folder.isDirectory() || !isPrivate(folder, cache)) throw new Error('the cache is not a private folder');
  return join(cache.folder, `log-${sha256Hex(`${await realpath(path)}\0${target}`).slice(0, 32)}.fold`);
}

/** Identifies the reader, the file, and the prefix of it that a checkpoint covers. */
async function bindingOf(log: CachedLog, prefix: number) {
  return {
    format: CHECKPOINT_FORMAT,
    version: log.cache.version,
    target: log.target,
    log: await realpath(log.path),
    device: String(log.stats.dev),
    inode: String(log.stats.ino),
    tail: await hashOfRange(log, Math.max(0, prefix - TAIL_BYTES), prefix),
  };
}

async function hashOfRange(file: LogFile, start: number, end: number): Promise<string> {
  const hash = createHash('sha256');
  await eachChunk({ ...file, size: end }, start, (chunk) => hash.update(chunk));
  return hash.digest('hex');
}

function* withChecksum(...parts: readonly Iterable<string>[]): Generator<Buffer> {
  const hash = createHash('sha256');
  for (const lines of parts) {
    for (const line of lines) {
      const bytes = Buffer.from(`${line}\n`);
      hash.update(bytes);
      yield bytes;
    }
  }
  yield Buffer.from(`${hash.digest('hex')}\n`);
}

function* linesOf(bytes: Buffer): Generator<string> {
  let start = 0;
  for (let end = bytes.indexOf('\n'); end !== -1; end = bytes.indexOf('\n', start)) {
    yield bytes.toString('utf8', start, end);
    start = end + 1;
  }
}

function readPrivateFile(path: string, cache: CheckpointCache): Buffer | null {
  using handle = openForReading(path);
  if (handle === null) return null;
  const stats = handle.stat();
  const isTrusted = isPrivate(stats, cache) && stats.nlink === 1 && stats.size <= MAX_BYTES;
  return isTrusted ? handle.read(0, stats.size) : null;
}

/** Owned by the user, and closed to everyone else. */
function isPrivate(stats: Stats, { uid = process.getuid?.() }: CheckpointCache): boolean {
  return uid === undefined || (stats.uid === uid && (stats.mode & 0o077) === 0);
}
