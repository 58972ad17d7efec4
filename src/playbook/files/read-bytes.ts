import { createReadStream, readFileSync, type Stats, statSync } from 'node:fs';
import { failure } from '../../core/diagnostics.ts';
import { withoutPassword } from '../../core/text/urls.ts';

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

/** Reads a file or a shell's pipe, up to the size limit. Throws DiagnosticError, which calls the file `shownAs`. */
export async function readBytes(path: string, shownAs: string): Promise<Buffer> {
  const result = await bytesOrReason(path).catch(
    ({ code = 'unknown reason' }: NodeJS.ErrnoException) => READ_ERRORS[code] ?? `could not be read (${code})`,
  );
  if (typeof result === 'string') throw failure('FILE_UNREADABLE', `${withoutPassword(shownAs)} ${result}.`);
  return result;
}

async function bytesOrReason(path: string): Promise<Buffer | string> {
  const info = statSync(path);
  if (info.isDirectory()) return 'is a folder';
  if (info.isFile()) return info.size > MAX_BYTES ? TOO_LARGE : readFileSync(path);
  if (!SHELL_PIPE.test(path)) return `is a ${specialKind(info)}, not a file`;
  return (await limitedBytes(createReadStream(path))) ?? TOO_LARGE;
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
