import { randomBytes } from 'node:crypto';
import { unlink } from 'node:fs/promises';
import { join } from 'node:path';
import { DiagnosticError, failure } from '../../core/diagnostics.ts';
import { OpenFile } from '../open-file.ts';
import { reason } from '../problems.ts';
import type { LogFile } from '../rows/lines.ts';

/** Copies the stream into an unlinked file, which disappears with the process even after a crash. */
export async function spool(input: AsyncIterable<unknown>, folder: string, name: string): Promise<LogFile> {
  const path = join(folder, `infra-${randomBytes(16).toString('hex')}`);
  let handle: OpenFile;
  try {
    handle = new OpenFile(path, 'wx+');
  } catch (error) {
    throw failure('LOG_INVALID', `${name} can't be kept in ${folder}: ${reason(error)}.`);
  }
  try {
    await unlink(path);
    let size = 0;
    for await (const chunk of input) {
      const bytes = Buffer.isBuffer(chunk) ? chunk : Buffer.from(String(chunk), 'utf8');
      handle.write(bytes);
      size += bytes.length;
    }
    return { handle, size, path: name };
  } catch (error) {
    handle.close();
    if (error instanceof DiagnosticError) throw error;
    throw failure('LOG_INVALID', `${name} could not be read to its end: ${reason(error)}.`);
  }
}
