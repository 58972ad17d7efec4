import { displayWidth, PASTED } from '../text.ts';
import type { Style } from './style.ts';

// biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes start with ESC
const COLOUR = /\u001b\[[\d;]*m/g;
const SHELL_WORD = /(?:\$'(?:[^'\\]|\\.)*'|'[^']*'|\\.|[^ ])+/g;
const STARTS_WITH_COMMAND = new RegExp(String.raw`^ *(?:\$ infra |${PASTED})`);
const CONTINUATION = ' \\';

export function visibleWidth(text: string): number {
  return displayWidth(text.includes('\u001b') ? text.replace(COLOUR, '') : text);
}

/** Breaks the lines that are wider than the window, at blanks. Without a window they stay whole, for `grep`. */
export function fitted(text: string, { hasWindow, width }: Style): string {
  if (!hasWindow) return text;
  const fit = (line: string) => {
    if (visibleWidth(line) <= width) return line;
    return STARTS_WITH_COMMAND.test(line) ? foldCommand(line, width) : foldLine(line, width);
  };
  return text.split('\n').flatMap(fit).join('\n');
}

/** Continues a command with backslashes, so that it can still be pasted. No word is broken. */
export function foldCommand(line: string, width: number): readonly string[] {
  if (visibleWidth(line) <= width) return [line];
  const indent = indentOf(line);
  const words = (line.match(SHELL_WORD) ?? []).map((word) => ` ${word}`);
  const lines = fill(words, indent, `${indent}  `, width - CONTINUATION.length);
  return lines.map((one, index) => (index < lines.length - 1 ? one + CONTINUATION : one));
}

function foldLine(line: string, width: number): readonly string[] {
  const indent = indentOf(line);
  const hanging = ' '.repeat(Math.min(indent.length + 4, width >> 1));
  return fill(line.match(/ *[^ ]+/g) ?? [], indent, hanging, width).map((one) => pulledLeft(one, width));
}

/** A name is never broken, so that it can be copied. A long one gives up its indent, or is left to the terminal. */
function pulledLeft(line: string, width: number): string {
  const room = width - visibleWidth(line.trimStart());
  return room > 0 && room < indentOf(line).length ? ' '.repeat(room) + line.trimStart() : line;
}

/** Each piece has its leading blanks, which are dropped at the start of a line. */
function fill(pieces: readonly string[], first: string, hanging: string, width: number): readonly string[] {
  const [head = '', ...rest] = pieces;
  const lines: string[] = [];
  let line = first + head.trimStart();
  for (const piece of rest) {
    if (visibleWidth(line + piece) <= width) {
      line += piece;
      continue;
    }
    lines.push(line.trimEnd());
    line = hanging + piece.trimStart();
  }
  return [...lines, line];
}

function indentOf(line: string): string {
  return line.slice(0, line.length - line.trimStart().length);
}
