import { basename, dirname } from 'node:path';
import { DiagnosticError, failure } from '../../core/diagnostics.ts';
import type { LogRow, NoteBody, RowBody, RowContext } from '../event-log.ts';
import type { OpenFile } from '../open-file.ts';
import { hasOtherRows, reason } from '../problems.ts';
import { readTail } from '../rows/chain.ts';
import { encodeRow } from '../rows/encode.ts';
import { bytesOf, type Line } from '../rows/lines.ts';
import { openForAppending, syncFolder, writeNewFile } from './safe-file.ts';

/** Rows that one caller wants written. */
export interface AppendRequest {
  readonly context: RowContext;
  readonly rows: readonly RowBody[];
}

/**
 * Appends the rows of all requests, all or none, and syncs them. The caller holds the append lock. `lastWritten` is the
 * sequence number of its own last row. Throws DiagnosticError: LOG_WRITE, LOG_INVALID, UNSAFE_PATH.
 */
export async function appendRows(
  path: string,
  requests: readonly AppendRequest[],
  now: () => Date,
  lastWritten: number,
): Promise<readonly (readonly LogRow[])[]> {
  const { handle, created } = openForAppending(path);
  try {
    if (created) await syncFolder(dirname(path));
    const { size } = handle.stat();
    let { sequence, prev, lastRow, torn } = readTail({ handle, size, path }, true);
    if (sequence < lastWritten) throw lostRows(path);
    const note = torn === null ? null : await setTornAside(handle, torn, `${path}.torn-${sequence + 1}`);
    const recordedAt = now().toISOString();
    let text = lastRow?.terminated === false ? '\n' : '';
    const add = (context: RowContext, body: RowBody): LogRow => {
      sequence += 1;
      const { line, row } = encodeRow(context, body, { sequence, prev, recordedAt });
      text += line;
      prev = row.hash;
      return row;
    };
    if (note !== null && requests[0] !== undefined) add(requests[0].context, note);
    const written = requests.map(({ context, rows }) => rows.map((body) => add(context, body)));
    await writeWhole(handle, torn?.offset ?? size, Buffer.from(text));
    return written;
  } catch (error) {
    if (error instanceof DiagnosticError) throw error;
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
  } finally {
    handle.close();
  }
}

function lostRows(path: string): Error {
  const detail = `${path} has lost rows of this run: it was deleted or replaced meanwhile.`;
  return failure('LOG_WRITE', detail, 'restore the log if you can, and plan again');
}

/** Copies an unfinished last line to its own file, syncs that file, and only then truncates the log. */
async function setTornAside(handle: OpenFile, torn: Line, name: string): Promise<NoteBody> {
  const bytes = bytesOf(torn);
  let aside = name;
  for (let attempt = 1; !writeNewFile(aside, bytes, true); attempt += 1) aside = `${name}.${attempt}`;
  await syncFolder(dirname(aside));
  await truncate(handle, torn.offset);
  const detail = { file: basename(aside), bytes: bytes.length };
  return { type: 'log.note', note: 'an unfinished last line was set aside', detail };
}

/** Truncates a partial write (a full disk), so that the log always ends with a whole row. */
async function writeWhole(handle: OpenFile, size: number, bytes: Buffer): Promise<void> {
  try {
    handle.write(bytes);
    await handle.sync();
  } catch (error) {
    // If this fails too, the next append sets the unfinished line aside.
    await truncate(handle, size).catch(() => undefined);
    throw error;
  }
}

async function truncate(handle: OpenFile, size: number): Promise<void> {
  handle.truncate(size);
  await handle.sync();
}

/** Appends whole lines as they are, to a log of `size` bytes. The caller holds the append lock. */
export async function appendBytes(path: string, size: number, chunks: AsyncIterable<Buffer>): Promise<void> {
  const { handle, created } = openForAppending(path);
  try {
    if (created) await syncFolder(dirname(path));
    if (handle.stat().size !== size) throw hasOtherRows(path);
    for await (const bytes of chunks) await writeWhole(handle, size, bytes);
  } catch (error) {
    if (error instanceof DiagnosticError) throw error;
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
  } finally {
    handle.close();
  }
}
