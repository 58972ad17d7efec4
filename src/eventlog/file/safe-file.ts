import { randomUUID } from 'node:crypto';
import {
  closeSync,
  constants,
  fchmodSync,
  fsyncSync,
  mkdirSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { OpenFile } from '../open-file.ts';
import { reason, systemCode } from '../problems.ts';

// Non-blocking, so that a pipe in the log's place is refused instead of waited for.
const GUARDED = constants.O_NOFOLLOW | constants.O_NONBLOCK;
const NEW = GUARDED | constants.O_CREAT | constants.O_EXCL;
const NOT_A_FILE = new Set(['ELOOP', 'EMLINK', 'EISDIR', 'ENXIO', 'ENODEV']);

/** Opens a regular file for reading, never through a symlink; null where there is none. */
export function openForReading(path: string): OpenFile | null {
  return openGuarded(path, constants.O_RDONLY);
}

/** Opens a regular file for reading and appending; made with mode 0600 where it is missing. */
export function openForAppending(path: string): { readonly file: OpenFile; readonly created: boolean } {
  const flags = constants.O_RDWR | constants.O_APPEND;
  const existing = openGuarded(path, flags);
  if (existing !== null) return { file: existing, created: false };
  try {
    return { file: new OpenFile(path, flags | NEW), created: true };
  } catch (error) {
    throwUnlessExists(error, path);
    return openForAppending(path);
  }
}

/** Creates a file (0600); false if it exists. On failure it removes the file and throws DiagnosticError (LOG_WRITE). */
export function writeNewFile(path: string, content: Uint8Array | Iterable<string>, sync: boolean): boolean {
  let descriptor: number;
  try {
    descriptor = openSync(path, constants.O_WRONLY | NEW, 0o600);
  } catch (error) {
    throwUnlessExists(error, path);
    return false;
  }
  try {
    for (const piece of content instanceof Uint8Array ? [content] : content) writeFileSync(descriptor, piece);
    if (sync) fsyncSync(descriptor);
    return true;
  } catch (error) {
    rmSync(path, { force: true });
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
  } finally {
    closeSync(descriptor);
  }
}

/** Renames a finished draft over the path, so that nobody reads half a file. A failure leaves no draft. */
export function writeAtomically(path: string, pieces: Iterable<string | Uint8Array>, mode?: number): void {
  const draft = draftBeside(path);
  const descriptor = openSync(draft, constants.O_WRONLY | NEW, 0o600);
  try {
    try {
      for (const piece of pieces) writeFileSync(descriptor, piece);
      if (mode !== undefined) fchmodSync(descriptor, mode);
    } finally {
      closeSync(descriptor);
    }
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}

export function draftBeside(path: string): string {
  return `${path}.${randomUUID()}.tmp`;
}

/** Creates a folder (0700) if it is missing. */
export function makeFolder(path: string): void {
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 });
  } catch (error) {
    throw failure('LOG_WRITE', `The folder ${path} can't be made: ${reason(error)}.`);
  }
}

/** Makes a folder's entries durable. */
export async function syncFolder(path: string): Promise<void> {
  using handle = new OpenFile(path, constants.O_RDONLY | constants.O_DIRECTORY);
  await handle.sync();
}

function throwUnlessExists(error: unknown, path: string): void {
  if (systemCode(error) !== 'EEXIST')
    throw failure('LOG_WRITE', `${path} can't be made in ${dirname(path)}: ${reason(error)}.`);
}

function openGuarded(path: string, flags: number): OpenFile | null {
  let handle: OpenFile;
  try {
    handle = new OpenFile(path, flags | GUARDED);
  } catch (error) {
    const code = systemCode(error);
    if (code === 'ENOENT') return null;
    if (code !== null && NOT_A_FILE.has(code)) throw unsafe(path);
    const isRead = flags === constants.O_RDONLY;
    throw failure(isRead ? 'LOG_INVALID' : 'LOG_WRITE', `${path} can't be opened: ${reason(error)}.`);
  }
  if (handle.stat().isFile()) return handle;
  handle.close();
  throw unsafe(path);
}

function unsafe(path: string): Error {
  return failure('UNSAFE_PATH', `${path} is a symbolic link or not a regular file; infra doesn't follow it.`);
}
