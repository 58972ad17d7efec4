import { createHash, randomBytes } from 'node:crypto';
import type { BigIntStats, Stats } from 'node:fs';
import { type FileHandle, lstat, mkdir, open, realpath, rename, unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { sha256Hex } from '../core/value.ts';
import { type Binding, CHECKPOINT_FORMAT, decodeBinding, decodeCheckpoint, encodeCheckpoint } from './checkpoint.ts';
import type { LogFile } from './lines.ts';
import { foldFile, type ReadOptions, type ReadResult, type Resumable } from './read-log.ts';
import { openForReading } from './safe-file.ts';

/** Where folds are kept for the next read. */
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

interface OpenedLog {
  readonly path: string;
  readonly handle: FileHandle;
  readonly stats: BigIntStats;
  readonly target: string;
}

const TAIL_BYTES = 1 << 16;
const MAX_BYTES = 512 << 20;
const WHOLE_BYTES = 64 << 20;
const CHUNK_BYTES = 1 << 20;
const HASH_LINE = 64 + 1;
const NEWLINE = 0x0a;

/** Null when there is no checkpoint, or any doubt that it matches the log. */
async function loadCheckpoint(cache: CheckpointCache, log: OpenedLog): Promise<Resumable | null> {
  try {
    if (!(await isPrivateFolder(cache))) return null;
    const lines = await readOwnLines(await checkpointPath(cache, log), cache);
    if (lines === null) return null;
    const kept = decodeBinding(lines[0] ?? '');
    const { offset } = kept.place;
    if (BigInt(offset) > log.stats.size) return null;
    const current = await bindingOf(cache, log, offset);
    if (BOUND.some((key) => kept[key] !== current[key])) return null;
    const grown = BigInt(offset) < log.stats.size;
    const fits = grown ? await isSamePrefix(kept, log) : kept.changed === current.changed;
    return fits ? decodeCheckpoint(lines) : null;
  } catch {
    // An unreadable checkpoint counts as missing.
    return null;
  }
}

/** A log that grew may also have been edited further up. */
async function isSamePrefix({ whole, place }: ReturnType<typeof decodeBinding>, log: OpenedLog): Promise<boolean> {
  return whole === null || whole === (await hashOfPrefix(log.handle, place.offset));
}

const BOUND = [
  'format',
  'version',
  'target',
  'log',
  'device',
  'inode',
  'tail',
] as const satisfies readonly (keyof Binding)[];

/** Replaces the checkpoint atomically. A failure only costs time later, so it is not an error. */
async function saveCheckpoint(cache: CheckpointCache, log: OpenedLog, fold: Resumable): Promise<boolean> {
  try {
    await mkdir(cache.folder, { recursive: true, mode: 0o700 });
    if (!(await isPrivateFolder(cache))) return false;
    const path = await checkpointPath(cache, log);
    const draft = `${path}.${randomBytes(8).toString('hex')}.new`;
    try {
      await writeDraft(draft, encodeCheckpoint(await wholeBindingOf(cache, log, fold), fold));
      await rename(draft, path);
    } catch (error) {
      await unlink(draft).catch(() => undefined);
      throw error;
    }
    return true;
  } catch {
    return false;
  }
}

/** One file for each log and target. */
async function checkpointPath(cache: CheckpointCache, log: OpenedLog): Promise<string> {
  return join(cache.folder, `log-${sha256Hex(`${await realpath(log.path)}\0${log.target}`).slice(0, 32)}.fold`);
}

async function wholeBindingOf(cache: CheckpointCache, log: OpenedLog, { place, folded }: Resumable): Promise<Binding> {
  const isLong = place.offset > (cache.wholeBytes ?? WHOLE_BYTES);
  const whole = folded.sealed && isLong ? null : await hashOfPrefix(log.handle, place.offset);
  return { ...(await bindingOf(cache, log, place.offset)), whole };
}

async function bindingOf(cache: CheckpointCache, log: OpenedLog, prefix: number): Promise<Omit<Binding, 'whole'>> {
  const { dev, ino, ctimeNs } = log.stats;
  return {
    format: CHECKPOINT_FORMAT,
    version: cache.version,
    target: log.target,
    log: await realpath(log.path),
    device: String(dev),
    inode: String(ino),
    changed: String(ctimeNs),
    tail: await hashOfTail(log.handle, prefix),
  };
}

async function hashOfTail(handle: FileHandle, end: number): Promise<string> {
  const length = Math.min(TAIL_BYTES, end);
  const bytes = Buffer.alloc(length);
  const { bytesRead } = await handle.read(bytes, 0, length, end - length);
  return sha256Hex(bytes.subarray(0, bytesRead));
}

async function hashOfPrefix(handle: FileHandle, end: number): Promise<string> {
  const hash = createHash('sha256');
  const bytes = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end));
  for (let offset = 0; offset < end; ) {
    const { bytesRead } = await handle.read(bytes, 0, Math.min(bytes.length, end - offset), offset);
    if (bytesRead === 0) break;
    hash.update(bytes.subarray(0, bytesRead));
    offset += bytesRead;
  }
  return hash.digest('hex');
}

async function writeDraft(path: string, lines: Iterable<string>): Promise<void> {
  const file = await open(path, 'wx', 0o600);
  try {
    const hash = createHash('sha256');
    for (const line of lines) {
      const bytes = Buffer.from(`${line}\n`, 'utf8');
      hash.update(bytes);
      await file.writeFile(bytes);
    }
    await file.writeFile(`${hash.digest('hex')}\n`);
  } finally {
    await file.close();
  }
}

/** Null unless the file belongs to the user and matches its checksum. */
async function readOwnLines(path: string, cache: CheckpointCache): Promise<readonly string[] | null> {
  const file = await openForReading(path);
  if (file === null) return null;
  try {
    const stats = await file.stat();
    if (!isOwn(stats, cache) || stats.nlink !== 1 || stats.size > MAX_BYTES) return null;
    const bytes = await file.readFile();
    const end = bytes.length - HASH_LINE;
    if (end <= 0 || bytes.toString('latin1', end, bytes.length - 1) !== sha256Hex(bytes.subarray(0, end))) return null;
    return [...linesOf(bytes.subarray(0, end))];
  } finally {
    await file.close();
  }
}

function* linesOf(bytes: Buffer): Generator<string> {
  for (let start = 0; start < bytes.length; ) {
    const end = bytes.indexOf(NEWLINE, start);
    yield bytes.toString('utf8', start, end === -1 ? bytes.length : end);
    start = end === -1 ? bytes.length : end + 1;
  }
}

async function isPrivateFolder(cache: CheckpointCache): Promise<boolean> {
  const stats = await lstat(cache.folder).catch(() => null);
  return stats?.isDirectory() === true && isOwn(stats, cache);
}

/** Owned by the user, and closed to everyone else. */
function isOwn(stats: Stats, cache: CheckpointCache): boolean {
  const uid = cache.uid ?? process.getuid?.();
  return uid === undefined || (stats.uid === uid && (stats.mode & 0o077) === 0);
}

const MIN_BYTES = 8 << 20;

/**
 * Resumes the fold from a matching checkpoint, and saves a new one after a long read. An edit in the middle of a long,
 * sealed log is not noticed here; every apply finds it by walking the chain.
 */
export async function foldCheckpointed(
  file: LogFile,
  options: ReadOptions,
  cache: CheckpointCache | null,
): Promise<ReadResult> {
  // A checkpoint can't count the broken lines that it covers, or go back in time.
  if (cache === null || options.skipInvalid || options.until !== undefined) return foldFile(file, options);
  const log = { ...file, stats: await file.handle.stat({ bigint: true }), target: options.target };
  const { size } = file;
  // The file grew since it was opened, so its change time does not describe the bytes that are read.
  if (log.stats.size !== BigInt(size)) return foldFile(file, options);
  const minBytes = cache.minBytes ?? MIN_BYTES;
  const from = size < minBytes ? null : await loadCheckpoint(cache, log);
  const result = await foldFile(file, options, from ?? undefined);
  const read = size - (from?.place.offset ?? 0);
  if (result.resumable !== null && read >= minBytes) await saveCheckpoint(cache, log, result.resumable);
  return result;
}
