import { basename, dirname } from 'node:path';
import { DiagnosticError, failure } from '../../core/diagnostics.ts';
import type { LogRow, NoteBody, RowBody, RowContext, Rows } from '../event-log.ts';
import type { OpenFile } from '../open-file.ts';
import { hasOtherRows, reason } from '../problems.ts';
import { encodeRow } from '../rows/encode.ts';
import { readTail } from '../rows/hash-chain.ts';
import { bytesOf, type Line, type LogFile } from '../rows/lines.ts';
import { openForAppending, syncFolder, writeNewFile } from './safe-file.ts';

/** Rows that one caller wants written. */
export interface AppendRequest {
  readonly context: RowContext;
  readonly rows: Rows;
}

interface Appender {
  now(): Date;
  /** The sequence number of the appender's own last row. */
  readonly lastWritten: number;
  /** Gets the log's whole rows before any request chooses its own. */
  catchUp(file: LogFile): Promise<void>;
}

/**
 * Appends the rows of all requests, all or none, and syncs them. The caller holds the append lock. Returns the rows
 * and the log's new size. Throws DiagnosticError: LOG_WRITE, LOG_INVALID, UNSAFE_PATH.
 */
export async function appendRows(
  path: string,
  requests: readonly AppendRequest[],
  { now, lastWritten, catchUp }: Appender,
): Promise<{ readonly written: readonly (readonly LogRow[])[]; readonly size: number }> {
  const { file, created } = openForAppending(path);
  using handle = file;
  try {
    if (created) await syncFolder(dirname(path));
    const { size } = handle.stat();
    let { sequence, prev, lastRow, torn } = readTail({ handle, size, path }, true);
    if (sequence < lastWritten) throw lostRows(path);
    const end = torn?.offset ?? size;
    await catchUp({ handle, size: end, path });
    const chosen = requests.map(({ context, rows }) => ({ context, rows: typeof rows === 'function' ? rows() : rows }));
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
    const written = chosen.map(({ context, rows }) => rows.map((body) => add(context, body)));
    const bytes = Buffer.from(text);
    if (bytes.length > 0) await writeWhole(handle, end, bytes);
    return { written, size: end + bytes.length };
  } catch (error) {
    if (error instanceof DiagnosticError) throw error;
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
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
  const { file, created } = openForAppending(path);
  using handle = file;
  try {
    if (created) await syncFolder(dirname(path));
    if (handle.stat().size !== size) throw hasOtherRows(path);
    for await (const bytes of chunks) await writeWhole(handle, size, bytes);
  } catch (error) {
    if (error instanceof DiagnosticError) throw error;
    throw failure('LOG_WRITE', `${path} can't be written: ${reason(error)}.`);
  }
}
