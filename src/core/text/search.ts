// Substring search in linear time. For a long substring, JavaScript's own search can take time proportional to the
// product of both lengths.

/** The longest substring that is left to `indexOf`. V8's skip tables cover only this many characters. */
const LONGEST_NATIVE = 250;

/**
 * The positions at which `part` occurs in `text`, from left to right and without overlaps. `part` must not be empty.
 */
function* positionsIn(text: string, part: string): Generator<number, void> {
  if (part.length <= LONGEST_NATIVE)
    for (let at = text.indexOf(part); at !== -1; at = text.indexOf(part, at + part.length)) yield at;
  else if (part.length <= text.length) yield* knuthMorrisPratt(text, part);
}

function* knuthMorrisPratt(text: string, part: string): Generator<number, void> {
  /** For each prefix of `part`, the length of its longest proper prefix that is also its suffix. */
  const borders = new Int32Array(part.length);
  const extended = (length: number, character: number): number => {
    let matched = length;
    while (matched > 0 && part.charCodeAt(matched) !== character) matched = borders[matched - 1] ?? 0;
    return part.charCodeAt(matched) === character ? matched + 1 : 0;
  };
  for (let at = 1; at < part.length; at += 1) borders[at] = extended(borders[at - 1] ?? 0, part.charCodeAt(at));
  for (let at = 0, matched = 0; at < text.length; at += 1) {
    matched = extended(matched, text.charCodeAt(at));
    if (matched < part.length) continue;
    yield at + 1 - matched;
    matched = 0;
  }
}

export function containsText(text: string, part: string): boolean {
  return part.length <= LONGEST_NATIVE ? text.includes(part) : positionsIn(text, part).next().done !== true;
}

/** How often the separator occurs in the string, without overlaps. The separator must not be empty. */
export function countCuts(text: string, separator: string): number {
  let count = 0;
  for (const _ of positionsIn(text, separator)) count += 1;
  return count;
}

/**
 * Splits the string at no more than `most` separators; the rest is the last piece. A negative `most` means no limit.
 * The separator must not be empty.
 */
export function splitAtMost(text: string, separator: string, most = -1): readonly string[] {
  const pieces: string[] = [];
  let start = 0;
  for (const at of positionsIn(text, separator)) {
    if (pieces.length === most) break;
    pieces.push(text.slice(start, at));
    start = at + separator.length;
  }
  pieces.push(text.slice(start));
  return pieces;
}
