import { closeSync, createReadStream, openSync, readFileSync, readSync, type Stats, statSync } from 'node:fs';
import { type DiagnosticError, failure } from '../../core/diagnostics.ts';
import { withoutPassword } from '../../core/text/urls.ts';
import { readRecorder } from './read-recorder.ts';

export const MAX_BYTES = 64 * 1024 * 1024;
export const TOO_LARGE = 'is larger than 64 MiB';

const READ_ERRORS: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist',
  ENOTDIR: 'does not exist',
  EACCES: 'may not be read (permission denied)',
  EPERM: 'may not be read (permission denied)',
  EISDIR: 'is a folder',
  ELOOP: 'is a loop of symbolic links',
  ENAMETOOLONG: 'has a name that is too long',
};

/** Pipes that the shell has opened: `<(...)` and /dev/stdin. Any other pipe may have no writer, and would block. */
export const SHELL_PIPE = /^\/dev\/(stdin|fd\/\d+)$|^\/proc\/(self|\d+)\/fd\/\d+$/;

/**
 * Reads a file or a shell's pipe, up to the size limit. The result is a part of `room` if the file fits into it. Throws
 * DiagnosticError, which calls the file `shownAs`.
 */
export async function readBytes(path: string, shownAs: string, room?: Buffer): Promise<Buffer> {
  const info = fileInfo(path, shownAs);
  let bytes: Buffer | null;
  try {
    bytes = info.isFile()
      ? ((room && readInto(room, path)) ?? readFileSync(path))
      : await limitedBytes(createReadStream(path));
  } catch (error) {
    throw unreadable(shownAs, reasonOf(error));
  }
  if (bytes === null) throw unreadable(shownAs, TOO_LARGE);
  readRecorder.getStore()?.read(path, bytes, info.mode);
  return bytes;
}

/** Null if the file may be longer than `room`. */
function readInto(room: Buffer, path: string): Buffer | null {
  const descriptor = openSync(path, 'r');
  try {
    for (let length = 0; length < room.length;) {
      const more = readSync(descriptor, room, length, room.length - length, length);
      if (more === 0) return room.subarray(0, length);
      length += more;
    }
    return null;
  } finally {
    closeSync(descriptor);
  }
}

/** Makes the checks of `readBytes` that open nothing. */
export function fileInfo(path: string, shownAs: string): Stats {
  readRecorder.getStore()?.lookedAt(path);
  let info: Stats;
  try {
    info = statSync(path);
  } catch (error) {
    throw unreadable(shownAs, reasonOf(error));
  }
  if (info.isDirectory()) throw unreadable(shownAs, 'is a folder');
  if (!info.isFile() && !SHELL_PIPE.test(path)) throw unreadable(shownAs, `is a ${specialKind(info)}, not a file`);
  if (info.size > MAX_BYTES) throw unreadable(shownAs, TOO_LARGE);
  return info;
}

function reasonOf(error: unknown): string {
  const { code = 'unknown reason' } = error as NodeJS.ErrnoException;
  return READ_ERRORS[code] ?? `could not be read (${code})`;
}

function unreadable(shownAs: string, reason: string): DiagnosticError {
  return failure('FILE_UNREADABLE', `${withoutPassword(shownAs)} ${reason}.`);
}

/** Null above the size limit. */
export async function limitedBytes(stream: AsyncIterable<Buffer | string>): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > MAX_BYTES) return null;
    chunks.push(Buffer.from(chunk));
  }
  return Buffer.concat(chunks);
}

function specialKind(info: Stats): string {
  if (info.isFIFO()) return 'named pipe';
  return info.isSocket() ? 'socket' : 'device';
}
