import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Diagnostic, diagnostic, failure, shortList, throwErrors } from '../core/diagnostics.ts';
import { hideCopies } from '../core/secrets/secret-keys.ts';
import { countMarks } from '../core/values/redaction-marks.ts';
import type { Json } from '../core/values/value.ts';
import type { FileLog, FileLogOptions } from './file/file-log.ts';
import { historyRow } from './history.ts';
import { hasOtherRows } from './problems.ts';
import { refuseNewerLog } from './rows/format.ts';
import { readTail } from './rows/hash-chain.ts';
import { bytesOf, type Line, type LogFile, linesIn } from './rows/lines.ts';
import { losslessText } from './rows/lossless-json.ts';
import { isDocument, type ParsedRow, type ReadOptions } from './rows/read-log.ts';
import { Replica } from './shared/replica.ts';

type ChainedLog = FileLog<FileLogOptions> & { readonly url: string };

interface CopyTarget extends ChainedLog {
  /** Adds whole lines. Throws DiagnosticError if the log is no longer `size` bytes long. */
  extend(chunks: AsyncIterable<Buffer>, size: number): Promise<void>;
}

interface CopyOptions extends ReadOptions {
  /** The values of secret variables. An older row may hold one under a harmless name. */
  readonly secrets: readonly string[];
}

export interface CopyReport {
  readonly rows: number;
  /** The rows that the target did not have yet. */
  readonly copied: number;
  readonly diagnostics: readonly Diagnostic[];
}

/** A log's whole rows. `size` includes the last row's line end, even if the file lacks it. */
interface Source {
  readonly file: LogFile;
  readonly size: number;
}

const SEGMENT_BYTES = 1 << 20;

/** Verifies `from`, then adds its bytes to `to`, which must be empty or a beginning of it. */
export async function copyLog(from: ChainedLog, to: CopyTarget, options: CopyOptions): Promise<CopyReport> {
  const { rows, diagnostics } = await from.walk(null);
  throwErrors(diagnostics);
  await refuseNewerLog(to);
  const report = await from.withFile(null, async (file) => {
    const source = wholeRowsOf(file);
    const warnings = await inspect(source, options);
    const start = await to.withFile(0, async (existing) => lengthAsBeginning(existing, source));
    let copied = 0;
    async function* counted() {
      for await (const chunk of chunksOf(source, start)) {
        copied += linesIn(chunk).length;
        yield chunk;
      }
    }
    await to.extend(counted(), start);
    return { rows, copied, diagnostics: [...diagnostics, ...warnings] };
  });
  if (report === null) throw failure('FILE_UNREADABLE', `There is no event log at ${from.url}.`);
  return report;
}

function wholeRowsOf(file: LogFile): Source {
  if (isDocument(file, true))
    throw failure('USAGE', `${file.path} is one JSON document, not JSON lines.`, 'read it with --read-eventlog');
  const { lastRow } = readTail(file, false);
  return { file, size: lastRow === null ? 0 : lastRow.offset + bytesOf(lastRow).length + 1 };
}

function bytesBetween({ file }: Source, start: number, end: number): Buffer {
  const bytes = file.handle.read(start, Math.min(end, file.size));
  return end > file.size ? Buffer.concat([bytes, Buffer.from('\n')]) : bytes;
}

/** Cuts at line ends. A longer row makes a longer chunk. Between two chunks, signals and timers get a turn. */
async function* chunksOf(source: Source, from: number): AsyncGenerator<Buffer> {
  for (let start = from, length = SEGMENT_BYTES; start < source.size;) {
    const end = Math.min(start + length, source.size);
    const bytes = bytesBetween(source, start, end);
    const whole = bytes.lastIndexOf('\n') + 1;
    if (whole > 0) yield bytes.subarray(0, whole);
    else if (end === source.size) throw failure('LOG_INVALID', `${source.file.path} changed while it was copied.`);
    start += whole;
    length = whole > 0 ? SEGMENT_BYTES : length * 2;
    await nextTurn();
  }
}

function lengthAsBeginning(existing: LogFile, source: Source): number {
  if (existing.size > source.size) throw hasOtherRows(existing.path);
  for (let start = 0; start < existing.size; start += SEGMENT_BYTES) {
    const end = Math.min(start + SEGMENT_BYTES, existing.size);
    const isSame = existing.handle.read(start, end).equals(bytesBetween(source, start, end));
    if (!isSame) throw hasOtherRows(existing.path);
  }
  return existing.size;
}

/** Nothing can be taken out of a shared log, so the rows are first read as its readers will read them. */
async function inspect(source: Source, options: CopyOptions): Promise<readonly Diagnostic[]> {
  const { path } = source.file;
  const rehearsal = new Replica(path, options);
  const exposed: string[] = [];
  for await (const chunk of chunksOf(source, 0)) {
    for (const line of linesIn(chunk, rehearsal.head.lines))
      if (holdsSecret(line, rehearsal.parse(line), options.secrets)) exposed.push(String(line.number));
    rehearsal.add(chunk);
  }
  rehearsal.snapshot();
  if (exposed.length === 0) return [];
  const detail = `Older rows of ${path} hold secrets in plain text, and so does the copy: line ${shortList(exposed)}.`;
  return [diagnostic('LOG_HAS_SECRETS', detail, { hint: 'rotate those secrets, and limit who may read the copy' })];
}

/** Reading a row hides its secrets, so such a row has more placeholders than its line. */
function holdsSecret(line: Line, rows: readonly ParsedRow[], secrets: readonly string[]): boolean {
  const hidden = losslessText(hideCopies(rows.map(contentOf), secrets));
  return countMarks(hidden) > countMarks(bytesOf(line).toString());
}

function contentOf(row: ParsedRow): Json {
  const { item, isSealed } = row.entry;
  if (!isSealed) return historyRow(0, row).json as Json;
  if (item.kind === 'intent') return item.intent.provider_fact.desired;
  return item.kind === 'fact' ? item.fact.desired : null;
}
