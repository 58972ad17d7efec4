import { closeSync, constants, fstatSync, fsyncSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { reason, systemCode } from '../problems.ts';

// Non-blocking, so that a pipe in the log's place is refused instead of waited for.
const GUARDED = constants.O_NOFOLLOW | constants.O_NONBLOCK;
const NEW = GUARDED | constants.O_CREAT | constants.O_EXCL;
const NOT_A_FILE = new Set(['ELOOP', 'EMLINK', 'EISDIR', 'ENXIO', 'ENODEV']);

/** Opens a regular file for reading, never through a symlink; null where there is none. */
export async function openForReading(path: string): Promise<FileHandle | null> {
  return openGuarded(path, constants.O_RDONLY);
}

/** Opens a regular file for reading and appending; made with mode 0600 where it is missing. */
export async function openForAppending(
  path: string,
): Promise<{ readonly handle: FileHandle; readonly created: boolean }> {
  const flags = constants.O_RDWR | constants.O_APPEND;
  const existing = await openGuarded(path, flags);
  if (existing !== null) return { handle: existing, created: false };
  const made = await open(path, flags | NEW, 0o600).catch((error: unknown) => throwUnlessExists(error, path));
  return made === undefined ? openForAppending(path) : { handle: made, created: true };
}

/** Creates a file (0600); false if it exists. On failure it removes the file and throws DiagnosticError (LOG_WRITE). */
export function writeNewFile(path: string, bytes: Uint8Array, sync: boolean): boolean {
  let descriptor: number;
  try {
    descriptor = openSync(path, constants.O_WRONLY | NEW, 0o600);
  } catch (error) {
    throwUnlessExists(error, path);
    return false;
  }
  try {
    writeFileSync(descriptor, bytes);
    if (sync) fsyncSync(descriptor);
    return true;
  } catch (error) {
    rmSync(path, { force: true });
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
  } finally {
    closeSync(descriptor);
  }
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
  const handle = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  await handle.sync().finally(() => handle.close());
}

function throwUnlessExists(error: unknown, path: string): void {
  if (systemCode(error) !== 'EEXIST')
    throw failure('LOG_WRITE', `${path} can't be made in ${dirname(path)}: ${reason(error)}.`);
}

async function openGuarded(path: string, flags: number): Promise<FileHandle | null> {
  const handle = await open(path, flags | GUARDED).catch((error: unknown) => {
    const code = systemCode(error);
    if (code === 'ENOENT') return null;
    if (code !== null && NOT_A_FILE.has(code)) throw unsafe(path);
    const isRead = flags === constants.O_RDONLY;
    throw failure(isRead ? 'LOG_INVALID' : 'LOG_WRITE', `${path} can't be opened: ${reason(error)}.`);
  });
  if (handle === null || fstatSync(handle.fd).isFile()) return handle;
  await handle.close();
  throw unsafe(path);
}

function unsafe(path: string): Error {
  return failure('UNSAFE_PATH', `${path} is a symbolic link or not a regular file; infra doesn't follow it.`);
}
