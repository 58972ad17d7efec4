import { isUtf8 } from 'node:buffer';
import { readSync } from 'node:fs';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { isTorn, sequenceIn, startsOurs } from './chain.ts';
import { eachDocumentRow, isDocument } from './document.ts';
import {
  type Cutoff,
  type Deferred,
  type Folded,
  type RecordedFact,
  type SequenceState,
  scanFact,
  sortRows,
  startCutoff,
  startLogFold,
  startSequence,
} from './fold-log.ts';
import { eachLine, FILE_START, Line, type LinePlace, type LogFile } from './lines.ts';
import { type Entry, type ForeignMap, type ParsedRow, parseLine } from './parse-row.ts';
import { UnreadableLog } from './problems.ts';
import { Coverage, RefusalError } from './replies.ts';

export interface ReadOptions {
  readonly target: string;
  readonly mapForeign: ForeignMap;
  /** Counts broken lines instead of failing on the first. */
  readonly skipInvalid: boolean;
  /** Milliseconds since the epoch: later rows are left out. */
  readonly until?: number | undefined;
}

/** A fold of a log's first lines, from which a later read can go on. */
export interface Resumable {
  readonly place: LinePlace;
  readonly sequence: SequenceState;
  readonly folded: Folded;
}

export interface ReadResult extends Folded {
  readonly diagnostics: readonly Diagnostic[];
  /** Null if no checkpoint may be saved: a document, rows out of order, an unterminated last line, or warnings. */
  readonly resumable: Resumable | null;
}

/** Streams a log into a fold. Throws DiagnosticError (LOG_INVALID) on a broken line. */
export async function foldFile(file: LogFile, options: ReadOptions, from?: Resumable): Promise<ReadResult> {
  const reader = new RowReader(file, options);
  const fold = startLogFold(options.target, (row) => reader.reread(row), from?.folded);
  const sequence = startSequence(from?.sequence);
  const cutoff = startCutoff(options.until);
  let ordered = true;
  const isFolded = (row: Pick<Entry, 'sequence' | 'key' | 'recordedAt'>): boolean => {
    const placement = ordered ? sequence.place(row) : 'disorder';
    if (placement === 'disorder') ordered = false;
    return placement === 'fold' && cutoff.isWithin(row.recordedAt);
  };
  const end = await reader.each((line) => {
    // Only parsing finds the broken lines that --skip-invalid has to count.
    const fact = options.skipInvalid ? null : scanFact(line);
    if (fact !== null && isFolded(fact)) fold.defer(fact);
    if (fact === null) for (const { entry } of reader.parse(line)) if (isFolded(entry)) fold.add(entry);
  }, from?.place);
  if (!ordered) return foldSorted(file, options);
  const folded = fold.finish();
  const warnings = reader.diagnostics();
  // A checkpoint would hide the warnings from the next read.
  const resumable =
    end?.offset === file.size && warnings.length === 0 ? { place: end, sequence: sequence.state(), folded } : null;
  return { ...folded, diagnostics: [...warnings, ...foldNotes(cutoff, folded, file.path)], resumable };
}

/** For rows out of order, as after a merge. This is the only reader that holds every row in memory. */
async function foldSorted(file: LogFile, options: ReadOptions): Promise<ReadResult> {
  const entries: Entry[] = [];
  const reader = new RowReader(file, options);
  await reader.each((line) => {
    for (const { entry } of reader.parse(line)) entries.push(entry);
  });
  const fold = startLogFold(options.target, (row) => reader.reread(row));
  const cutoff = startCutoff(options.until);
  for (const entry of sortRows(entries, (row) => row)) if (cutoff.isWithin(entry.recordedAt)) fold.add(entry);
  const folded = fold.finish();
  return {
    ...folded,
    diagnostics: [...reader.diagnostics(), ...foldNotes(cutoff, folded, file.path)],
    resumable: null,
  };
}

const KEYS_NAMED = 10;

export function foldNotes({ untimed }: Cutoff, { dropped }: Folded, path: string): readonly Diagnostic[] {
  const undated = `${untimed} rows of ${path} have no recorded_at; each was taken to be as old as the row before it.`;
  const more = dropped.length > KEYS_NAMED ? `, and ${dropped.length - KEYS_NAMED} more` : '';
  const named = `${dropped.slice(0, KEYS_NAMED).join(', ')}${more}`;
  return [
    ...(untimed === 0 ? [] : [diagnostic('LOG_INVALID', undated, { severity: 'note' })]),
    ...(dropped.length === 0 ? [] : [diagnostic('FOREIGN_KEYS', `infra ignores these fields in ${path}: ${named}.`)]),
  ];
}

/** One pass over a log file of any accepted shape. It collects warnings on the way. */
export class RowReader {
  /** Whether a line was a saved reply. Only a pass over the whole file shows that no page is missing. */
  hasReplies = false;
  readonly #file: LogFile;
  readonly #options: ReadOptions;
  readonly #warnings = new RowWarnings('Line');
  readonly #coverage = new Coverage();
  #torn: Line | null = null;
  /** The rows of a document since its last envelope. */
  #page: { rows: number; first: number | null } = { rows: 0, first: null };

  constructor(file: LogFile, options: ReadOptions) {
    this.#file = file;
    this.#options = options;
  }

  /** Hands out unparsed rows. Returns where a later read can resume; null for a document. */
  async each(onLine: (line: Line) => void, from = FILE_START): Promise<LinePlace | null> {
    const isLines = from.offset > 0 || !(await isDocument(this.#file));
    const end = isLines ? await this.#eachLine(onLine, from) : await this.#eachInDocument(onLine);
    const { shortfall } = this.#coverage;
    if (shortfall === null) return end;
    const why = `it holds only ${shortfall}, one page of a longer reply`;
    throw new UnreadableLog(this.#file.path, null, why, "append the other pages, or give --eventlog the server's URL");
  }

  #eachLine(onLine: (line: Line) => void, from: LinePlace): Promise<LinePlace> {
    let isFirst = from.offset === 0;
    const checked = (line: Line): void => {
      if (isFirst && isTorn(line) && !startsOurs(line))
        throw new UnreadableLog(this.#file.path, null, 'it holds no whole row', CHECK_SOURCE);
      isFirst = false;
      onLine(line);
    };
    return eachLine(this.#file, checked, from);
  }

  async #eachInDocument(onLine: (line: Line) => void): Promise<null> {
    const onRow = (line: Line): void => {
      if (this.#page.rows === 0) this.#page.first = sequenceIn(line);
      this.#page.rows += 1;
      onLine(line);
    };
    await eachDocumentRow(this.#file, onRow, (envelope) => {
      this.parse(envelope);
      this.#page = { rows: 0, first: null };
    });
    return null;
  }

  /** No rows for a line that is skipped. Throws UnreadableLog for a broken one. */
  parse(line: Line): readonly ParsedRow[] {
    const { bytes, number } = line;
    try {
      const { rows, reply } = parseLine(bytes.toString('utf8'), this.#options.mapForeign);
      if (!isUtf8(bytes) && rows.some(({ entry }) => entry.item.kind === 'fact'))
        throw new Error('it is not UTF-8 text');
      if (reply !== null) {
        this.hasReplies = true;
        this.#coverage.add(reply, rows.length || this.#page.rows, rows[0]?.entry.sequence ?? this.#page.first);
      }
      for (const { entry } of rows) this.#warnings.add(entry, number);
      return rows;
    } catch (error) {
      const { path } = this.#file;
      if (error instanceof RefusalError) throw new UnreadableLog(path, number, error.message, CHECK_SOURCE);
      if (isTorn(line)) this.#torn = line;
      else if (this.#options.skipInvalid) this.#warnings.skipped += 1;
      else if (/^(?:<{7}|={7}|>{7})/.test(bytes.toString('latin1', 0, 7)))
        throw new UnreadableLog(path, number, 'it is the marker of a merge conflict', KEEP_BOTH);
      else throw new UnreadableLog(path, number, whyBroken(error), SKIP_INVALID);
      return [];
    }
  }

  reread({ offset, length, line }: Deferred): RecordedFact {
    const bytes = Buffer.allocUnsafe(length);
    const read = readSync(this.#file.handle.fd, bytes, 0, length, offset);
    const entry = this.parse(new Line(bytes.subarray(0, read), { number: line, offset, terminated: true }))[0]?.entry;
    if (entry?.item.kind !== 'fact') throw new TypeError('a deferred row is a fact');
    return { fact: entry.item.fact, recordedAt: entry.recordedAt };
  }

  diagnostics(): readonly Diagnostic[] {
    const { path } = this.#file;
    return [...this.#warnings.list(path), ...this.#coverage.warnings(path), ...tornNote(this.#torn?.length ?? 0, path)];
  }
}

/** Reports each kind of problem once, with its first place and a count. */
export class RowWarnings {
  skipped = 0;
  readonly #unit: string;
  readonly #found = new Map<string, { readonly first: number; more: number }>();

  constructor(unit: 'Line' | 'Row') {
    this.#unit = unit;
  }

  add({ warning }: Entry, number: number): void {
    if (warning === undefined) return;
    const known = this.#found.get(warning);
    if (known === undefined) this.#found.set(warning, { first: number, more: 0 });
    else known.more += 1;
  }

  list(path: string): readonly Diagnostic[] {
    const facts = [...this.#found].map(([warning, { first, more }]) => {
      const detail = `${this.#unit} ${first} of ${path}${more === 0 ? '' : ` (and ${more} more)`}: ${warning}.`;
      return diagnostic('FACT_INVALID', detail, {
        hint: 'correct the fact, or export the log again with all its fields',
      });
    });
    return [...skippedRows(this.skipped, { path }), ...facts];
  }
}

export function tornNote(bytes: number, path: string): readonly Diagnostic[] {
  if (bytes === 0) return [];
  return [diagnostic('LOG_TORN', `The last line of ${path} is unfinished (${bytes} bytes): it was passed over.`)];
}

export function skippedRows(skipped: number, { path }: Pick<LogFile, 'path'>): readonly Diagnostic[] {
  if (skipped === 0) return [];
  const what = skipped === 1 ? '1 broken line' : `${skipped} broken lines`;
  const detail = `${what} of ${path} ${skipped === 1 ? 'was' : 'were'} passed over.`;
  return [diagnostic('LOG_INVALID', detail, { severity: 'warning' })];
}

export const SKIP_INVALID = 'restore the log from a backup, or skip broken rows with --skip-invalid';
const CHECK_SOURCE = 'check that --eventlog names an event log, or export the log again';
const KEEP_BOTH = "keep one side's version of the file, and read the other side's with --read-eventlog FILE";

export function whyBroken(error: unknown): string {
  if (error instanceof SyntaxError) return 'it is not JSON';
  return error instanceof Error ? error.message : String(error);
}
