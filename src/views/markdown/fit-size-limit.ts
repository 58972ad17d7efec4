import { count } from '../text.ts';

/** A piece of a document that can be shortened. */
export interface Part {
  /** For the notice; Markdown. */
  readonly name: string;
  /** Lower numbers get their room first. */
  readonly priority: number;
  readonly lines: readonly string[];
  /** Ever shorter forms of the lines. */
  shorter(): readonly (readonly string[])[];
  /** A form that is harder to read. It is used only if lines would otherwise be left out. */
  abbreviated?(): readonly string[];
  frame(lines: readonly string[]): string;
}

/** GitHub refuses a comment of more than 65,536 characters, and whoever posts this one may add to it. */
export const LIMIT = 59_900;
const NOTICE_ROOM = 900;
const NOTICE_NAMES_ROOM = 600;
const ENCODER = new TextEncoder();

/** In bytes, which no way of counting characters exceeds. */
const sizeOf = (text: string) => ENCODER.encode(text).length;
const textOf = (part: Part, lines: readonly string[]) => (lines.length === 0 ? '' : `${part.frame(lines)}\n\n`);

interface Fitted {
  readonly part: Part;
  readonly forms: readonly (readonly string[])[];
  text: string;
  /** The number of lines that are left out. */
  missing: number;
}

/** Joins the parts. If they are too long, each gets its shortest form first, and then the longest that has room. */
export function joinWithinLimit(parts: readonly Part[], limit = LIMIT): string {
  const whole = parts.map((part) => textOf(part, part.lines)).join('');
  if (sizeOf(whole) <= limit) return `${whole.trimEnd()}\n`;
  const fitted = parts.map((part): Fitted => ({ part, forms: [part.lines, ...part.shorter()], text: '', missing: 0 }));
  // Short parts first, so that a thousand deletions don't push out one public grant.
  const byPriority = fitted.toSorted(
    ({ part: a }, { part: b }) => a.priority - b.priority || a.lines.length - b.lines.length,
  );
  let room = limit - NOTICE_ROOM;
  for (const item of byPriority) {
    const roomForLines = room - sizeOf(textOf(item.part, ['']));
    const shortest = shortestForm(item, roomForLines);
    const kept = linesWithin(shortest, roomForLines);
    item.text = textOf(item.part, kept);
    item.missing = shortest.length - kept.length;
    room -= sizeOf(item.text);
  }
  for (const item of byPriority.filter(({ missing }) => missing === 0)) {
    const available = room + sizeOf(item.text);
    const texts = item.forms.map((lines) => textOf(item.part, lines));
    item.text = texts.find((text) => sizeOf(text) <= available) ?? item.text;
    room = available - sizeOf(item.text);
  }
  const body = fitted.map(({ text }) => text).join('');
  return `${notice(byPriority)}\n\n${body.trimEnd()}\n`;
}

function shortestForm({ part, forms }: Fitted, room: number): readonly string[] {
  const lines = forms.at(-1) ?? [];
  const fits = linesWithin(lines, room).length === lines.length;
  return fits ? lines : (part.abbreviated?.() ?? lines);
}

function linesWithin(lines: readonly string[], room: number): readonly string[] {
  let used = 0;
  for (const [index, line] of lines.entries()) {
    used += sizeOf(line) + 1;
    if (used > room) return lines.slice(0, index);
  }
  return lines;
}

function notice(fitted: readonly Fitted[]): string {
  const losses = fitted
    .filter(({ part, text }) => text !== textOf(part, part.lines))
    .map(
      ({ part, missing }) => `${part.name}: ${missing === 0 ? 'details' : `**${count(missing, 'line')}**`} left out.`,
    );
  const named = linesWithin(losses, NOTICE_NAMES_ROOM);
  const more = named.length === losses.length ? [] : [`${count(losses.length - named.length, 'more section')} cut.`];
  const advice = 'The formats <code>human</code> and <code>json</code> have everything.';
  return ['> ⚠️ **This report was cut to fit in a comment.**', ...named, ...more, advice].join(' ');
}
