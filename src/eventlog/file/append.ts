import type { FileHandle } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { DiagnosticError, failure } from '../../core/diagnostics.ts';
import type { ProviderFact } from '../../core/facts.ts';
import { sha256Hex } from '../../core/value.ts';
import type { LogRow, NoteBody, RowBody, RowContext } from '../event-log.ts';
import { reason } from '../problems.ts';
import { readTail } from '../rows/chain.ts';
import { bytesOf, type Line } from '../rows/lines.ts';
import { openForAppending, syncFolder, writeNewFile } from './safe-file.ts';

/** Rows that one caller wants written. */
export interface AppendRequest {
  readonly context: RowContext;
  readonly rows: readonly RowBody[];
}

/**
 * Appends the rows of all requests, all or none, and syncs them. The caller holds the append lock. Throws
 * DiagnosticError: LOG_WRITE, LOG_INVALID, UNSAFE_PATH.
 */
export async function appendRows(
  path: string,
  requests: readonly AppendRequest[],
  now: () => Date,
): Promise<readonly (readonly LogRow[])[]> {
  const { handle, created } = await openForAppending(path);
  try {
    if (created) await syncFolder(dirname(path));
    const { size } = await handle.stat();
    let { sequence, prev, lastRow, torn } = await readTail({ handle, size, path }, true);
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
    await handle.close();
  }
}

/** Copies an unfinished last line to its own file, syncs that file, and only then truncates the log. */
async function setTornAside(handle: FileHandle, torn: Line, name: string): Promise<NoteBody> {
  const bytes = bytesOf(torn);
  let aside = name;
  for (let attempt = 1; !(await writeNewFile(aside, bytes, true)); attempt += 1) aside = `${name}.${attempt}`;
  await syncFolder(dirname(aside));
  await truncate(handle, torn.offset);
  const detail = { file: basename(aside), bytes: bytes.length };
  return { type: 'log.note', note: 'an unfinished last line was set aside', detail };
}

/** Truncates a partial write (a full disk), so that the log always ends with a whole row. */
async function writeWhole(handle: FileHandle, size: number, bytes: Buffer): Promise<void> {
  try {
    let written = 0;
    while (written < bytes.length) written += (await handle.write(bytes, written, bytes.length - written)).bytesWritten;
    await handle.sync();
  } catch (error) {
    // If this fails too, the next append sets the unfinished line aside.
    await truncate(handle, size).catch(() => undefined);
    throw error;
  }
}

async function truncate(handle: FileHandle, size: number): Promise<void> {
  await handle.truncate(size);
  await handle.sync();
}

// `desired` comes last, so that the short fields are near the front of the row.
const FACT_KEYS = [
  'urn',
  'provider',
  'service',
  'resource_type',
  'verb',
  'outcome',
  'stack',
  'execution_id',
  'resource_id',
  'origin',
  'protect',
  'step',
  'digest',
  'credential',
  'playbook',
  'forgotten',
  'renamed_to',
  'renamed_from',
  'desired',
  'depends_on',
  'memory',
] as const satisfies readonly (keyof ProviderFact)[];

/** One JSON line with its line end, chained to `prev` and sealed with its own hash. */
export function encodeRow(
  { execution_id, actor: { user, host }, infra, target }: RowContext,
  body: RowBody,
  place: { readonly sequence: number; readonly prev: string; readonly recordedAt: string },
): { readonly line: string; readonly row: LogRow } {
  const { sequence: global_sequence, recordedAt: recorded_at, prev } = place;
  const common = { global_sequence, type: body.type, recorded_at, execution_id, actor: { user, host }, infra, target };
  const open = `${JSON.stringify(common).slice(0, -1)},${payload(body)},"prev":"${prev}"`;
  const hash = sha256Hex(`${open}}`);
  return { line: `${open},"hash":"${hash}"}\n`, row: { global_sequence, recorded_at, prev, hash } };
}

function payload(body: RowBody): string {
  switch (body.type) {
    case 'provider.fact':
      return `"provider_fact":{${members(body.provider_fact, FACT_KEYS)}}`;
    case 'provider.intent': {
      const request = members(body, ['address', 'urn', 'stack', 'operation', 'operation_id', 'digest', 'restarts']);
      // Marked as planned, so that other tools do not mistake an intent for ownership.
      return `${request},"provider_fact":{${members({ ...body.provider_fact, outcome: 'planned' }, FACT_KEYS)}}`;
    }
    case 'provider.outcome':
      return members(body, ['intent_sequence', 'status', 'code', 'operation_name']);
    case 'log.note':
      return members(body, ['note', 'detail']);
  }
}

/** JSON members in the order of `keys`. An `execution_id` beyond 2^53 keeps every digit. */
function members<T>(record: T, keys: readonly (keyof T & string)[]): string {
  return keys
    .filter((key) => record[key] !== undefined)
    .map((key) => `"${key}":${key === 'execution_id' ? integerText(String(record[key])) : JSON.stringify(record[key])}`)
    .join(',');
}

function integerText(id: string): string {
  if (!/^-?\d{1,20}$/.test(id)) throw new TypeError('an execution id is an integer');
  return id;
}
