// Compares what a page shows with what the program has printed or written.
import { expect } from 'vitest';
import { parse } from 'yaml';
import { expectQuoted } from '../../../support/program/quoted-output.ts';

/** The page may break lines, and leave text out at a `…`. */
export function expectShown(output: string, quote: string): void {
  const parts = quote.split(/[\n…]/).map((part) => comparable(part).trim());
  expectQuoted(comparable(output), parts.join('\n'));
}

/** The page shows a generated file without its comments, and with `# …` for other lines. */
export function expectAbridged(file: string, quote: string): void {
  expect(parse(quote)).toBeTypeOf('object');
  expectQuoted(file, quote.replace(/^ *# .*\n/gm, '').replaceAll('…', ''));
}

/** Without what differs by the terminal, the run or the emulator: line breaks, hashes, times and its flag. */
function comparable(output: string): string {
  return output
    .replace(/\\$/gm, '')
    .replace(/\s+/g, ' ')
    .replaceAll(' --emulator', '')
    .replace(/\b[0-9a-f]{64}\b/g, 'DIGEST')
    .replace(/\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d[:\d.]*Z?/g, 'TIME')
    .replace(/\b\d+ minutes? ago\b/g, 'just now');
}
