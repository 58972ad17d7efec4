import { setImmediate as nextTurn } from 'node:timers/promises';
import type { OpenFile } from '../open-file.ts';
import { UnreadableLog } from '../problems.ts';

const NEWLINE = 0x0a;
const BYTE_ORDER_MARK = Buffer.from([0xef, 0xbb, 0xbf]);
const CHUNK_BYTES = 1 << 20;
const TAIL_BYTES = 1 << 16;
const MAX_ROW_MIB = 64;

/** An open log file. Readers stop at `size`, so rows that are appended meanwhile do not disturb them. */
export interface LogFile {
  readonly handle: OpenFile;
  readonly size: number;
  /** The file's name in diagnostics. */
  readonly path: string;
}

/** One line without its `\n`. It spans `start` to `end` of a buffer that is valid only until the next line is read. */
export interface Line {
  readonly buffer: Buffer;
  readonly start: number;
  readonly end: number;
  /** From 1; 0 where lines are read from the end. */
  readonly number: number;
  /** The byte offset in the file. */
  readonly offset: number;
  /** False for a last line without `\n`. */
  readonly terminated: boolean;
}

export type OnLine = (line: Line) => void;

/** A place between two lines of a file. */
export interface LinePlace {
  readonly offset: number;
  /** The number of earlier lines, including blank ones. */
  readonly lines: number;
}

/** A line with a buffer of its own. The file's first line loses its byte order mark. */
export function lineOf(buffer: Buffer, number: number, offset: number, terminated = true): Line {
  const start = offset === 0 ? markBytes(buffer) : 0;
  return { buffer, start, end: buffer.length, number, offset: offset + start, terminated };
}

export function bytesOf({ buffer, start, end }: Line): Buffer {
  return buffer.subarray(start, end);
}

/** Calls back for every line that is not blank. Returns the place after the last line that is terminated. */
export async function eachLine(file: LogFile, onLine: OnLine, from?: LinePlace): Promise<LinePlace> {
  let { offset, lines } = from ?? { offset: 0, lines: 0 };
  /** The start of a line that goes on in the next chunk. */
  const pieces: Buffer[] = [];
  const emit: OnLine = (line) => {
    if (!isBlank(line)) onLine(line);
  };
  await eachChunk(file, offset, (buffer, position) => {
    let start = 0;
    for (let end = buffer.indexOf(NEWLINE); end !== -1; end = buffer.indexOf(NEWLINE, start)) {
      lines += 1;
      checkRowSize(position + end - offset, file.path, lines);
      if (start > 0) emit({ buffer, start, end, number: lines, offset, terminated: true });
      else emit(lineOf(Buffer.concat([...pieces.splice(0), buffer.subarray(0, end)]), lines, offset));
      start = end + 1;
      offset = position + start;
    }
    checkRowSize(position + buffer.length - offset, file.path, lines + 1);
    pieces.push(Buffer.from(buffer.subarray(start)));
  });
  emit(lineOf(Buffer.concat(pieces), lines + 1, offset, false));
  return { offset, lines };
}

/** The lines of a part of a log that are not blank. `before` is the number of earlier lines. */
export function linesIn(buffer: Buffer, before = 0): readonly Line[] {
  const lines: Line[] = [];
  for (let start = markBytes(buffer), number = before + 1; start < buffer.length; number += 1) {
    const found = buffer.indexOf(NEWLINE, start);
    const line = {
      buffer,
      start,
      end: found === -1 ? buffer.length : found,
      number,
      offset: start,
      terminated: found !== -1,
    };
    if (!isBlank(line)) lines.push(line);
    start = line.end + 1;
  }
  return lines;
}

/** One buffer serves all chunks, so a chunk must not be kept. Between two chunks, signals and timers get a turn. */
export async function eachChunk(
  { handle, size }: LogFile,
  from: number,
  onChunk: (chunk: Buffer, position: number) => void,
): Promise<void> {
  const buffer = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, size - from));
  for (let position = from; position < size;) {
    if (position > from) await nextTurn();
    const chunk = handle.readInto(buffer.subarray(0, size - position), position);
    if (chunk.length === 0) return;
    onChunk(chunk, position);
    position += chunk.length;
  }
}

/** Reads the file's non-blank lines lazily, from last to first. */
export function* linesFromEnd(file: LogFile): Generator<Line> {
  const pieces: Buffer[] = [];
  let terminated = false;
  for (let end = file.size; end > 0; end -= TAIL_BYTES) {
    const position = Math.max(0, end - TAIL_BYTES);
    const buffer = file.handle.read(position, end);
    let rest = buffer.length;
    for (let at = lineEndBefore(buffer, rest); at !== -1; at = lineEndBefore(buffer, rest)) {
      const [start, offset] = [at + 1, position + at + 1];
      const line =
        pieces.length === 0
          ? { buffer, start, end: rest, number: 0, offset, terminated }
          : lineOf(Buffer.concat([buffer.subarray(start), ...pieces.splice(0)]), 0, offset, terminated);
      if (!isBlank(line)) yield line;
      terminated = true;
      rest = at;
    }
    pieces.unshift(buffer.subarray(0, rest));
    checkRowSize((pieces.length - 2) * TAIL_BYTES, file.path, null);
  }
  const first = lineOf(Buffer.concat(pieces), 0, 0, terminated);
  if (!isBlank(first)) yield first;
}

function lineEndBefore(buffer: Buffer, end: number): number {
  return end === 0 ? -1 : buffer.lastIndexOf(NEWLINE, end - 1);
}

/** Bounds the memory that a file without line ends can take. */
export function checkRowSize(bytes: number, path: string, line: number | null): void {
  if (bytes < MAX_ROW_MIB << 20) return;
  const hint = 'check that --eventlog names an event log, with one JSON object a line';
  throw new UnreadableLog(path, line, `a row must be shorter than ${MAX_ROW_MIB} MiB`, hint);
}

/** The length of the UTF-8 byte order mark, or 0. */
export function markBytes(start: Buffer): number {
  return start.subarray(0, BYTE_ORDER_MARK.length).equals(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK.length : 0;
}

function isBlank({ buffer, start, end }: Line): boolean {
  for (let at = start; at < end; at += 1) {
    const byte = buffer[at];
    if (byte !== 0x20 && byte !== 0x09 && byte !== 0x0d) return false;
  }
  return true;
}
