import { isUtf8 } from 'node:buffer';
import { type Diagnostic, diagnostic, messageOf } from '../../core/diagnostics.ts';
import { encodingOf } from '../../core/text/text-encoding.ts';
import { eachDocumentRow, wrapsRows } from '../foreign/document.ts';
import { exportedFact, type ForeignMap, foreignEntry, NO_STACK } from '../foreign/foreign-rows.ts';
import { Coverage, NotALog, wrappedRecords } from '../foreign/replies.ts';
import { UnreadableLog } from '../problems.ts';
import { NewerRow, refuseNewerLine, refuseNewerRow } from './format.ts';
import { isTorn, startsOurLog } from './hash-chain.ts';
import { bytesOf, eachLine, type Line, type LinePlace, type LogFile, lineOf, type OnLine } from './lines.ts';
import { isLosslessObject, type LosslessJson, parseLossless, sequenceIn, tryParse } from './lossless-json.ts';
import { type Entry, isOwnRow, ownEntry } from './parse-own-rows.ts';

const PEEK_BYTES = 1 << 16;
export const SKIP_INVALID = 'restore the log from a backup, or skip broken rows with --skip-invalid';
const CHECK_SOURCE = 'check that --eventlog names an event log, or export the log again';
const KEEP_BOTH = "keep one side's version of the file, and read the other side's with --read-eventlog FILE";

export interface ReadOptions {
  /** Translates the facts of other tools. By default they stay as they are. */
  readonly mapForeign?: ForeignMap;
  /** `--skip-invalid`: broken lines are counted instead of refused. */
  readonly skipInvalid?: boolean;
}

/** One row of a line. `json` is the row alone, also where the line wraps several. */
export interface ParsedRow {
  readonly json: LosslessJson;
  readonly entry: Entry;
}

/** Throws NewerRow, or an Error if the row is invalid. */
export function parseRow(json: LosslessJson, { mapForeign }: ReadOptions): ParsedRow {
  refuseNewerRow(json);
  return { json, entry: isOwnRow(json) ? ownEntry(json, exportedFact) : foreignEntry(json, mapForeign) };
}

/** The row of a line, or the rows that it wraps. Throws as `parseRow` does. */
export function parseRows(line: Line, options: ReadOptions): readonly ParsedRow[] {
  const value = parseLossless(bytesOf(line).toString());
  return (wrappedRows(value) ?? [value]).map((json) => parseRow(json, options));
}

function wrappedRows(value: LosslessJson): readonly LosslessJson[] | null {
  if (isOwnRow(value)) return null;
  // A row of another format may look like a reply.
  refuseNewerRow(value);
  return wrappedRecords(value);
}

/** One pass over a log file of any accepted shape. It collects warnings on the way. */
export class RowReader {
  /** Whether a line was a saved reply. Only a pass over the whole file shows that no page is missing. */
  hasReplies = false;
  readonly #file: LogFile;
  readonly #options: ReadOptions;
  readonly #warnings = new RowWarnings();
  readonly #coverage = new Coverage();
  #tornBytes = 0;
  /** The rows of a document since its last envelope. */
  #page: { rows: number; first: number | null } = { rows: 0, first: null };

  constructor(file: LogFile, options: ReadOptions) {
    this.#file = file;
    this.#options = options;
  }

  /** Hands out unparsed rows. Returns where a later read can resume; null for a document. */
  async each(onLine: OnLine, from?: LinePlace): Promise<LinePlace | null> {
    const isLines = from !== undefined || !isDocument(this.#file);
    const end = isLines ? await this.#eachLine(onLine, from) : await this.#eachInDocument(onLine);
    const { shortfall } = this.#coverage;
    if (shortfall === null) return end;
    const why = `it holds only ${shortfall}, one page of a longer reply`;
    throw new UnreadableLog(this.#file.path, null, why, "append the other pages, or give --eventlog the server's URL");
  }

  #eachLine(onLine: OnLine, from?: LinePlace): Promise<LinePlace> {
    let isFirst = from === undefined;
    const checked: OnLine = (line) => {
      if (isFirst) refuseNewerLine(line, this.#file.path);
      if (isFirst && isTorn(line) && !startsOurLog(line))
        throw new UnreadableLog(this.#file.path, null, 'it holds no whole row', CHECK_SOURCE);
      isFirst = false;
      onLine(line);
    };
    return eachLine(this.#file, checked, from);
  }

  async #eachInDocument(onLine: OnLine): Promise<null> {
    await eachDocumentRow(this.#file, (line, isEnvelope) => {
      if (isEnvelope) {
        this.parse(line);
        this.#page = { rows: 0, first: null };
        return;
      }
      if (this.#page.rows === 0) this.#page.first = sequenceIn(line) ?? null;
      this.#page.rows += 1;
      onLine(line);
    });
    return null;
  }

  /** A line is one row or wraps several. No rows for a line that is skipped. Throws UnreadableLog for a broken one. */
  parse(line: Line): readonly ParsedRow[] {
    const bytes = bytesOf(line);
    try {
      const value = parseLossless(bytes.toString());
      const wrapped = wrappedRows(value);
      const rows = (wrapped ?? [value]).map((json) => parseRow(json, this.#options));
      if (!isUtf8(bytes) && rows.some(({ entry }) => entry.item.kind === 'fact'))
        throw new Error('it is not UTF-8 text');
      if (wrapped !== null && isLosslessObject(value)) {
        this.hasReplies = true;
        this.#coverage.add(value, rows.length || this.#page.rows, rows[0]?.entry.sequence ?? this.#page.first);
      }
      for (const { entry } of rows) this.#warnings.add(entry, line.number);
      return rows;
    } catch (error) {
      if (error instanceof NewerRow) throw error.refusal(this.#file.path);
      refuseNewerLine(line, this.#file.path);
      const broken = (why: string, hint: string) => new UnreadableLog(this.#file.path, line.number, why, hint);
      if (error instanceof NotALog) throw broken(error.message, CHECK_SOURCE);
      if (isTorn(line)) this.#tornBytes = bytes.length;
      else if (this.#options.skipInvalid) this.#warnings.skipped += 1;
      else if (/^(?:<{7}|={7}|>{7})/.test(bytes.toString('latin1', 0, 7)))
        throw broken('it is the marker of a merge conflict', KEEP_BOTH);
      else throw broken(whyBroken(error), SKIP_INVALID);
      return [];
    }
  }

  /** Parses a line that `each` has already passed. */
  reread(number: number, offset: number, length: number): Entry | undefined {
    return this.parse(lineOf(this.#file.handle.read(offset, offset + length), number, offset))[0]?.entry;
  }

  diagnostics(): readonly Diagnostic[] {
    const { path } = this.#file;
    return [...this.#warnings.list('Line', path), ...this.#coverage.warnings(path), ...tornNote(this.#tornBytes, path)];
  }
}

/**
 * Whether the log is one JSON document, over several lines or on one long line. A short one on one line can be read as
 * a line, and counts only with `evenIfShort`. Throws UnreadableLog for an encoding that can't be read.
 */
export function isDocument({ handle, path, size }: LogFile, evenIfShort = false): boolean {
  const bytes = handle.read(0, Math.min(size, PEEK_BYTES));
  if (encodingOf(bytes) !== 'utf-8')
    throw new UnreadableLog(path, null, 'it is UTF-16 text', 'convert it: iconv -f UTF-16 -t UTF-8');
  const lines = bytes.toString().trimStart().split('\n', 2);
  const [first = '', second] = lines.map((line) => line.trim());
  if (/\}\r+\{/.test(first))
    throw new UnreadableLog(path, null, 'its lines end with a carriage return alone', "convert it: tr '\\r' '\\n'");
  if (!/^[[{]/.test(first)) return false;
  const isShort = size <= PEEK_BYTES;
  if (second === undefined && !isShort) return wrapsRows(first);
  if (tryParse(first) !== undefined) return evenIfShort && isShort && !second && wrapsRows(first);
  // The second line tells a document from JSON lines whose first row is broken.
  return second !== undefined && (first.length === 1 || tryParse(second) === undefined);
}

/** A warning, the number of the first row that caused it, and how many more did. */
export interface FoundWarning {
  readonly warning: string;
  readonly first: number;
  readonly more: number;
}

/** Reports each kind of problem once, with its first place and a count. */
export class RowWarnings {
  skipped = 0;
  readonly #found: Map<string, FoundWarning>;

  constructor(earlier: readonly FoundWarning[] = []) {
    this.#found = new Map(earlier.map((found) => [found.warning, found]));
  }

  get found(): readonly FoundWarning[] {
    return [...this.#found.values()];
  }

  add({ warning }: Entry, number: number): void {
    if (warning === undefined) return;
    const { first = number, more = -1 } = this.#found.get(warning) ?? {};
    this.#found.set(warning, { warning, first, more: more + 1 });
  }

  list(unit: 'Line' | 'Row', path: string): readonly Diagnostic[] {
    const hint = 'correct the fact, or export the log again with all its fields';
    const facts = this.found.map(({ warning, first, more }) => {
      const others = more === 0 ? '' : ` (and ${more} more)`;
      return diagnostic('FACT_INVALID', `${unit} ${first} of ${path}${others}: ${warning}.`, {
        hint,
        unread: { hidesFacts: warning !== NO_STACK },
      });
    });
    if (this.skipped === 0) return facts;
    const lines = this.skipped === 1 ? `1 broken line of ${path} was` : `${this.skipped} broken lines of ${path} were`;
    return [
      diagnostic('LOG_INVALID', `${lines} passed over.`, { severity: 'warning', unread: { hidesFacts: true } }),
      ...facts,
    ];
  }
}

export function tornNote(bytes: number, path: string): readonly Diagnostic[] {
  if (bytes === 0) return [];
  return [diagnostic('LOG_TORN', `The last line of ${path} is unfinished (${bytes} bytes): it was passed over.`)];
}

export function whyBroken(error: unknown): string {
  return error instanceof SyntaxError ? 'it is not JSON' : messageOf(error);
}
