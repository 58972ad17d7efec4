import { UnreadableLog } from '../problems.ts';
import { checkRowSize, eachChunk, type Line, type LogFile, lineOf, markBytes } from '../rows/lines.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const NEWLINE = 0x0a;
const COMMA = 0x2c;
const COLON = 0x3a;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_MAP = 0x7b;
const CLOSE_MAP = 0x7d;

/** An envelope is the reply around the preceding rows, with its list emptied. */
type OnValue = (value: Line, isEnvelope: boolean) => void;

/**
 * Streams the rows of a JSON document: the items of a list, of `records`, `result.records` or the `rows` of `log show`,
 * else whole top-level values.
 */
export async function eachDocumentRow(file: LogFile, onValue: OnValue): Promise<void> {
  const splitter = new RowSplitter(file.path, onValue);
  await eachChunk(file, 0, (chunk, position) => splitter.push(chunk, position));
  if (!splitter.complete)
    throw new UnreadableLog(file.path, null, 'it is one JSON document, and it ends early', 'fetch it again');
}

/** Whether a line begins a list of rows or a reply with records. */
export function wrapsRows(start: string): boolean {
  const splitter = new RowSplitter('', () => undefined);
  splitter.push(Buffer.from(start), 0);
  return splitter.hasList;
}

/** A row or envelope whose end has not been seen yet. */
interface Unfinished {
  readonly offset: number;
  readonly number: number;
  readonly pieces: Buffer[];
}

/** Finds where rows start and end by brackets and strings alone. Parsing a row later shows whether it is JSON. */
class RowSplitter {
  /** Whether a list of rows has begun. */
  hasList = false;
  readonly #path: string;
  readonly #onValue: OnValue;
  #depth = 0;
  #inString = false;
  #escaped = false;
  #line = 1;
  /** The depth inside the list of rows; null outside of it. */
  #itemDepth: number | null = null;
  /** The current keys of the two outermost objects. */
  #keys: [string, string] = ['', ''];
  /** The start of the latest string, enough to recognise a key. */
  #text = '';
  #isLogShow = false;
  #current: Unfinished | null = null;
  /** The top-level object around the list of rows. */
  #envelope: Unfinished | null = null;
  #block: Buffer = Buffer.alloc(0);
  /** The index in the block of the current value's first uncollected byte. */
  #start = 0;

  constructor(path: string, onValue: OnValue) {
    this.#path = path;
    this.#onValue = onValue;
  }

  get complete(): boolean {
    return this.#depth === 0 && !this.#inString && this.#current === null;
  }

  push(block: Buffer, position: number): void {
    this.#block = block;
    this.#start = 0;
    for (let index = position === 0 ? markBytes(block) : 0; index < block.length; index += 1) {
      const byte = block[index] ?? 0;
      if (byte === NEWLINE) this.#line += 1;
      if (this.#inString) {
        this.#string(byte);
        continue;
      }
      if (this.#current === null && this.#startsRow(byte)) {
        this.#current = { offset: position + index, number: this.#line, pieces: [] };
        this.#start = index;
      }
      this.#structure(byte, index);
    }
    this.#collect(block.length);
  }

  #string(byte: number): void {
    if (this.#escaped) this.#escaped = false;
    else if (byte === BACKSLASH) this.#escaped = true;
    else if (byte === QUOTE) this.#inString = false;
    if (this.#inString && this.#depth <= 2 && this.#text.length < 16) this.#text += String.fromCharCode(byte);
  }

  #startsRow(byte: number): boolean {
    if (byte <= 0x20 || byte === COMMA || byte === CLOSE_LIST || byte === CLOSE_MAP) return false;
    if (this.#itemDepth !== null) return this.#depth === this.#itemDepth;
    return this.#depth === 0 && byte !== OPEN_LIST;
  }

  #structure(byte: number, index: number): void {
    switch (byte) {
      case QUOTE:
        this.#inString = true;
        this.#text = '';
        break;
      case COLON:
        if (this.#depth === 1 || this.#depth === 2) this.#keys[this.#depth - 1] = this.#text;
        break;
      case COMMA:
        if (this.#depth === this.#itemDepth) this.#emit(index);
        else if (this.#depth === 1 && this.#keys[0] === 'command') this.#isLogShow = this.#text === 'log show';
        break;
      case OPEN_LIST:
      case OPEN_MAP:
        this.#open(byte, index);
        break;
      case CLOSE_LIST:
      case CLOSE_MAP:
        this.#close(index);
    }
  }

  #open(byte: number, index: number): void {
    const holdsRows = byte === OPEN_LIST && this.#itemDepth === null && this.#isAtRows();
    this.#depth += 1;
    if (this.#depth === 2) this.#keys[1] = '';
    if (!holdsRows) return;
    this.#itemDepth = this.#depth;
    this.hasList = true;
    this.#collect(index + 1);
    this.#envelope = this.#current;
    this.#current = null;
  }

  #isAtRows(): boolean {
    const [outer, inner] = this.#keys;
    if (this.#depth === 1) return outer === 'records' || (outer === 'rows' && this.#isLogShow);
    return this.#depth === 0 || (this.#depth === 2 && outer === 'result' && inner === 'records');
  }

  #close(index: number): void {
    if (this.#depth === this.#itemDepth) {
      this.#emit(index);
      this.#itemDepth = null;
      this.#current = this.#envelope;
      this.#start = index;
    }
    this.#depth -= 1;
    if (this.#depth === (this.#itemDepth ?? 0)) this.#emit(index + 1);
    if (this.#depth === 0) this.#isLogShow = false;
  }

  /** Copies the bytes, because the caller reuses the block. */
  #collect(end: number): void {
    if (this.#current === null) return;
    const { pieces, number } = this.#current;
    pieces.push(Buffer.from(this.#block.subarray(this.#start, end)));
    const bytes = pieces.reduce((sum, { length }) => sum + length, 0);
    checkRowSize(bytes, this.#path, number);
  }

  #emit(end: number): void {
    const value = this.#current;
    if (value === null) return;
    this.#current = null;
    const last = this.#block.subarray(this.#start, end);
    const bytes = value.pieces.length === 0 ? last : Buffer.concat([...value.pieces, last]);
    this.#onValue(lineOf(bytes, value.number, value.offset), value === this.#envelope);
  }
}
