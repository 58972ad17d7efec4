import { type Diagnostic, diagnostic, failure } from '../core/diagnostics.ts';
import { sha256Hex } from '../core/value.ts';
import { isDocument } from './document.ts';
import { FIRST_PREV, linkOf, sealedHash, sealOf, withoutReturn } from './encode-row.ts';
import { eachLine, type Line, type LogFile, linesFromEnd } from './lines.ts';
import { isLosslessObject, parseLossless } from './lossless.ts';
import { sequenceOf } from './parse-row.ts';

/** The result of verifying the chain. */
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
  const wanted = head === null ? null : { sequence: head.split(':')[0] ?? '', hash: head.slice(head.indexOf(':') + 1) };
  let rows = 0;
  let torn = 0;
  let unsealed = 0;
  let links = [FIRST_PREV];
  /** The previous line, if it is not JSON. It takes the blame when the next row does not follow it. */
  let noJson: number | null = null;
  let firstBad: ChainReport['firstBad'] = null;
  let headFound = head === null ? null : false;
  await eachLine(file, (line) => {
    if (firstBad !== null) return;
    if (isTorn(line)) {
      torn = line.bytes.length;
      if (rows === 0 && !startsOurs(line))
        firstBad = { line: line.number, sequence: null, why: 'it holds no whole row' };
      return;
    }
    const seal = sealOf(line.bytes);
    const why = seal === null ? lostSeal(line.bytes) : misfit(line.bytes, seal, links);
    if (why === DOES_NOT_FOLLOW && noJson !== null) firstBad = { line: noJson, sequence: null, why: 'it is not JSON' };
    else if (why !== null) firstBad = { line: line.number, sequence: sequenceIn(line), why };
    noJson = seal === null && parseOrNull(line.bytes) === null ? line.number : null;
    rows += 1;
    if (seal === null) unsealed += 1;
    links = seal === null ? foreignLinks(line.bytes) : [seal.hash];
    if (
      wanted !== null &&
      links.includes(wanted.hash) &&
      wanted.sequence === String(sequenceIn(line) ?? wanted.sequence)
    )
      headFound = true;
  });
  return { rows, unsealed, torn, firstBad, headFound };
}

export function brokenChain(bad: NonNullable<ChainReport['firstBad']>, log: string): Diagnostic {
  const row = bad.sequence === null ? '' : ` (row ${bad.sequence})`;
  return diagnostic('CHAIN_BROKEN', `Line ${bad.line}${row} of ${log} does not fit: ${bad.why}.`, { hint: RESTORE });
}

const RESTORE =
  'restore the log from a backup, and check it with the head that the last apply printed: `infra log verify --head <sequence>:<hash>`';

const DOES_NOT_FOLLOW = 'it does not follow the row before it';

/** Only rows that infra wrote begin like this. */
export const OWN_ROW_START =
  /^\{"global_sequence":\d+,"type":"[a-z.]+","recorded_at":"[^"]*","execution_id":\d+,"actor":\{/;
const HEAD_BYTES = 256;

/** Only other tools' rows may lack a seal. */
function lostSeal(bytes: Buffer): string | null {
  return OWN_ROW_START.test(bytes.toString('latin1', 0, HEAD_BYTES)) ? 'its seal is damaged' : null;
}

function misfit(
  bytes: Buffer,
  seal: { readonly prev: string; readonly hash: string },
  links: readonly string[],
): string | null {
  if (!links.includes(seal.prev)) return DOES_NOT_FOLLOW;
  return sealedHash(bytes) === seal.hash ? null : 'its content does not match its hash';
}

/** An unsealed line was hashed as it stood when the next row was written, with either kind of line end. */
function foreignLinks(line: Buffer): string[] {
  const bare = withoutReturn(line);
  return [sha256Hex(bare), sha256Hex(Buffer.concat([bare, Buffer.from('\r')]))];
}

export function sequenceIn(line: Line): number | null {
  return parseOrNull(line.bytes)?.sequence ?? null;
}

/** The end of a log, as an append needs it. */
export interface Tail {
  /** The last sequence number; 0 if there is none. */
  readonly sequence: number;
  /** The `prev` that the next row must have. */
  readonly prev: string;
  readonly empty: boolean;
  /** Whether the last row lacks its `\n`. */
  readonly unterminated: boolean;
  /** An unfinished last line: where it starts, its bytes. */
  readonly torn: { readonly offset: number; readonly bytes: Buffer } | null;
}

/** Reads a log's end. With `isStrict`, a last line that is ended but not JSON throws DiagnosticError (LOG_INVALID). */
export async function readTail(file: LogFile, isStrict: boolean): Promise<Tail> {
  let torn: Tail['torn'] = null;
  let last: { readonly prev: string; readonly unterminated: boolean } | null = null;
  for await (const line of linesFromEnd(file)) {
    const value = parseOrNull(line.bytes);
    if (value === null && !line.terminated) {
      torn = { offset: line.offset, bytes: line.bytes };
      continue;
    }
    if (value === null && last === null && isStrict) {
      throw failure('LOG_INVALID', `The last line of ${file.path} is not a row, so infra will not append to it.`);
    }
    last ??= { prev: linkOf(line.bytes), unterminated: !line.terminated };
    const sequence = value === null ? null : value.sequence;
    if (sequence !== null) return { sequence, ...last, empty: false, torn };
  }
  return {
    sequence: 0,
    prev: last?.prev ?? FIRST_PREV,
    unterminated: last?.unterminated ?? false,
    empty: last === null,
    torn,
  };
}

/** `<sequence>:<hash>` of a log's last row; null for a log without rows, and for a document, which has no chain. */
export async function readHead(file: LogFile): Promise<string | null> {
  if (await isDocument(file)) return null;
  const { empty, sequence, prev } = await readTail(file, false);
  return empty ? null : `${sequence}:${prev}`;
}

/** Whether a crash cut this last line short. Valid JSON counts as a complete row. */
export function isTorn(line: Line): boolean {
  return !line.terminated && parseOrNull(line.bytes) === null;
}

const FIRST_ROW = '{"global_sequence":1,"type":"';

/** Whether a piece of a line is the start of infra's own first row, cut off while it was written. */
export function startsOurs({ bytes, terminated }: Line): boolean {
  const start = bytes.toString('latin1', 0, FIRST_ROW.length);
  return !terminated && FIRST_ROW.startsWith(start);
}

function parseOrNull(bytes: Buffer): { readonly sequence: number | null } | null {
  try {
    const value = parseLossless(bytes.toString('utf8'));
    if (isLosslessObject(value)) return { sequence: sequenceOf(value) };
    return Array.isArray(value) ? { sequence: null } : null;
  } catch {
    return null;
  }
}
