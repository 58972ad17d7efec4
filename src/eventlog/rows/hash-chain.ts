import { advice, infra } from '../../core/command-hints.ts';
import { type Diagnostic, diagnostic, failure } from '../../core/diagnostics.ts';
import { sha256Hex } from '../../core/values/value.ts';
import { refuseNewerLine } from './format.ts';
import { bytesOf, eachLine, type Line, type LogFile, linesFromEnd } from './lines.ts';
import { sequenceIn } from './lossless-json.ts';

/** `prev` of the first row. */
export const FIRST_PREV = '0'.repeat(64);

// A row of ours ends with its seal: ,"prev":"<64 hex digits>","hash":"<64 hex digits>"}
const PREV_KEY = Buffer.from(',"prev":"');
const HASH_KEY = Buffer.from('","hash":"');
const ROW_END = Buffer.from('"}');
export const SEAL_BYTES = PREV_KEY.length + 64 + HASH_KEY.length + 64 + ROW_END.length;

/** Only rows that infra wrote begin like this. */
export const OWN_ROW_START =
  /^\{"global_sequence":\d+,"type":"[a-z.]+","recorded_at":"[^"]*","execution_id":\d+,"actor":\{/;
const HEAD_BYTES = 256;

export interface ChainReport {
  readonly rows: number;
  /** Rows without a hash of their own. */
  readonly unsealed: number;
  /** The length of an unfinished last line. */
  readonly torn: number;
  /** The first row that breaks the chain: its line, and its sequence number if readable. */
  readonly firstBad: { readonly line: number; readonly sequence: number | null; readonly why: string } | null;
  /** Whether the log contains the expected head. Null if none was given. */
  readonly headFound: boolean | null;
}

/** Walks the chain from the first row. Other tools' unsealed lines are links too. `head` is `<sequence>:<hash>`. */
export async function walkChain(file: LogFile, head: string | null = null): Promise<ChainReport> {
  const chain = new ChainWalk(head);
  await eachLine(file, (line) => {
    refuseNewerLine(line, file.path);
    chain.add(line);
  });
  return chain.report;
}

/** Checks lines in order, up to the first that does not fit. */
export class ChainWalk {
  readonly report: { -readonly [Key in keyof ChainReport]: ChainReport[Key] };
  /** The hashes that the next row may have as `prev`. */
  links: readonly string[];
  /** The previous line, if it is not JSON. It takes the blame when the next row does not follow it. */
  notJson: ChainReport['firstBad'] = null;
  readonly #head: { readonly sequence: string; readonly hash: string };

  constructor(head: string | null, links: readonly string[] = [FIRST_PREV]) {
    const [sequence = '', hash = ''] = head?.split(':') ?? [];
    this.#head = { sequence, hash };
    this.report = emptyChain(head);
    this.links = links;
  }

  add(line: Line): void {
    const { report } = this;
    if (report.firstBad !== null) return;
    if (isTorn(line)) {
      report.torn = line.end - line.start;
      if (report.rows === 0 && !startsOurLog(line))
        report.firstBad = { line: line.number, sequence: null, why: 'it holds no whole row' };
      return;
    }
    const seal = sealOf(line);
    report.firstBad = this.#faultIn(line, seal);
    report.rows += 1;
    if (seal === null) report.unsealed += 1;
    const isJson = seal !== null || sequenceIn(line) !== undefined;
    this.notJson = isJson ? null : { line: line.number, sequence: null, why: 'it is not JSON' };
    this.links = seal === null ? foreignLinks(line) : [seal.hash];
    const { sequence, hash } = this.#head;
    if (this.links.includes(hash) && sequence === String(sequenceIn(line) ?? sequence)) report.headFound = true;
  }

  #faultIn(line: Line, seal: Seal | null): ChainReport['firstBad'] {
    const bad = (why: string) => ({ line: line.number, sequence: sequenceIn(line) ?? null, why });
    if (seal === null) return OWN_ROW_START.test(startOf(line, HEAD_BYTES)) ? bad('its seal is damaged') : null;
    if (!this.links.includes(seal.prev)) return this.notJson ?? bad('it does not follow the row before it');
    return seal.isIntact ? null : bad('its content does not match its hash');
  }
}

export function emptyChain(head: string | null): ChainReport {
  return { rows: 0, unsealed: 0, torn: 0, firstBad: null, headFound: head === null ? null : false };
}

export function brokenChain(bad: NonNullable<ChainReport['firstBad']>, log: string): Diagnostic {
  const row = bad.sequence === null ? '' : ` (row ${bad.sequence})`;
  return diagnostic('CHAIN_BROKEN', `Line ${bad.line}${row} of ${log} does not fit: ${bad.why}.`, {
    hint: advice`restore the log from a backup, and check it with the last log row that an apply printed with -v or as JSON: \`${infra('log verify', '--head', { placeholder: '<sequence>:<hash>' })}\``,
  });
}

/** The end of a log, as an append needs it. */
export interface Tail {
  /** The last sequence number; 0 if there is none. */
  sequence: number;
  /** The `prev` that the next row must have. */
  prev: string;
  lastRow: Line | null;
  /** An unfinished line after the last row. */
  torn: Line | null;
}

/** With `isStrict`, throws DiagnosticError if the last line has a higher format, or is terminated but not JSON. */
export function readTail(file: LogFile, isStrict: boolean): Tail {
  const tail: Tail = { sequence: 0, prev: FIRST_PREV, lastRow: null, torn: null };
  for (const line of linesFromEnd(file)) {
    if (isStrict) refuseNewerLine(line, file.path);
    const sequence = sequenceIn(line);
    if (sequence === undefined && !line.terminated) tail.torn = line;
    else if (tail.lastRow === null) {
      if (sequence === undefined && isStrict)
        throw failure('LOG_INVALID', `The last line of ${file.path} is not a row, so infra will not append to it.`);
      tail.lastRow = line;
      tail.prev = sealOf(line)?.hash ?? sha256Hex(bytesOf(line));
    }
    if (typeof sequence === 'number') return { ...tail, sequence };
  }
  return tail;
}

/** Whether a crash cut this last line short. Valid JSON counts as a complete row. */
export function isTorn(line: Line): boolean {
  return !line.terminated && sequenceIn(line) === undefined;
}

/** Whether a torn line is the beginning of infra's own first row. */
export function startsOurLog(line: Line): boolean {
  const firstRow = '{"global_sequence":1,"type":"';
  return firstRow.startsWith(startOf(line, firstRow.length));
}

function startOf(line: Line, bytes: number): string {
  return bytesOf(line).toString('latin1', 0, bytes);
}

interface Seal {
  readonly prev: string;
  readonly hash: string;
  readonly isIntact: boolean;
}

/** Null for a line that another tool wrote. The hash covers the row as it was before `hash` was added. */
function sealOf(line: Line): Seal | null {
  const { buffer, start } = line;
  const end = endWithoutReturn(line);
  if (!endsWithSeal(line, end)) return null;
  const hashes = buffer.toString('latin1', end - SEAL_BYTES + PREV_KEY.length, end - ROW_END.length);
  const covered = Buffer.concat([buffer.subarray(start, end - SEAL_BYTES + PREV_KEY.length + 64), ROW_END]);
  const hash = hashes.slice(-64);
  return { prev: hashes.slice(0, 64), hash, isIntact: sha256Hex(covered) === hash };
}

/** The hash of the row that this one follows. Null for a line that another tool wrote. */
export function prevOf(line: Line): string | null {
  return sealOf(line)?.prev ?? null;
}

export function endsWithSeal({ buffer, start }: Line, end: number): boolean {
  const seal = end - SEAL_BYTES;
  const hasKeys = seal > start && isAt(buffer, seal, PREV_KEY) && isAt(buffer, seal + PREV_KEY.length + 64, HASH_KEY);
  return hasKeys && isAt(buffer, end - ROW_END.length, ROW_END);
}

/** For a few bytes, a loop is much faster than `Buffer.compare`. */
function isAt(buffer: Buffer, at: number, part: Buffer): boolean {
  for (let index = 0; index < part.length; index += 1) if (buffer[at + index] !== part[index]) return false;
  return true;
}

/** An unsealed line was hashed as it stood when the next row was written, with either kind of line end. */
function foreignLinks(line: Line): string[] {
  const bare = line.buffer.subarray(line.start, endWithoutReturn(line));
  return [sha256Hex(bare), sha256Hex(Buffer.concat([bare, Buffer.from('\r')]))];
}

/** Git and editors convert line ends, so the hash ignores a carriage return. */
function endWithoutReturn({ buffer, end }: Line): number {
  return buffer[end - 1] === 0x0d ? end - 1 : end;
}
