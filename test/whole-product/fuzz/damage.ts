import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Draw, pick } from './expressions.ts';

/** The texts of the files below a folder of the repository, in the order of their names. */
export function textsIn(folder: string, ending: RegExp): readonly string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => ending.test(name));
  return names.sort().map((name) => readFileSync(join(folder, name), 'utf8'));
}

/** Up to `most` neighbouring lines of a text. */
export function someLines(draw: Draw, text: string, most: number): string {
  const lines = text.split('\n');
  const start = draw(lines.length);
  return `${lines.slice(start, start + 1 + draw(most)).join('\n')}\n`;
}

/** The text after up to three mishaps of typing, merging or copying. */
export function damaged(draw: Draw, whole: string, snippets: readonly string[]): string {
  let text = whole;
  for (let edits = draw(4); edits > 0; edits -= 1)
    text = draw(3) === 0 ? withLinesEdited(draw, text, snippets) : withTypo(draw, text, snippets);
  return draw(12) === 0 ? text.replaceAll('\n', '\r\n') : text;
}

function withTypo(draw: Draw, text: string, snippets: readonly string[]): string {
  const at = draw(text.length + 1);
  if (draw(20) === 0) return text.slice(0, at);
  const insert = draw(5) === 0 ? '' : pick(draw, snippets).repeat(draw(40) === 0 ? draw(200) : 1);
  return text.slice(0, at) + insert + text.slice(at + (draw(2) === 0 ? draw(4) : 0));
}

function withLinesEdited(draw: Draw, text: string, snippets: readonly string[]): string {
  const lines = text.split('\n');
  const at = draw(lines.length);
  const line = lines[at] ?? '';
  const replacements = [
    [],
    [line, pick(draw, lines)],
    [` ${line}`],
    [line.slice(1)],
    [line + pick(draw, snippets)],
    [' '.repeat(draw(6)) + pick(draw, snippets), line],
  ];
  return lines.toSpliced(at, 1, ...(replacements[draw(replacements.length)] ?? [])).join('\n');
}

/** Adds the input to the error of a failed check. */
export function failedOn(input: string, cause: unknown): Error {
  return new Error(`${JSON.stringify(input)}: ${cause}`, { cause });
}
