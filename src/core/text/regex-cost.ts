// Estimates the cost of compiling a regular expression. RE2 matches in linear time, but even a short pattern can take a
// second to compile.

/**
 * One token of a regular expression: a `\Q...\E` quotation, an escape, a character class, a `{n,m}` count, or a
 * character.
 */
const TOKEN = /\\Q.*?(?:\\E|$)|\\[pPx]\{\w*\}|\\.|\[\^?\]?(?:\[:\^?\w+:\]|\\.|[^\\\]])*\]|\{\d+(?:,\d*)?\}|./gs;
const PER_CHARACTER = 5;
const PER_INSTRUCTION = 4;
const PER_UNICODE_CLASS = 600;
/** To ignore case, RE2 visits each character of a range such as `a-z`. This many visits make one unit of work. */
const FOLDS_PER_UNIT = 5;
const LAST_WITH_CASE = 0x1e943;

/** Estimates the work of compiling a regular expression from its text alone, in units of about a microsecond. */
export function workToCompile(source: string, ignoresCase: boolean): number {
  const classes = source.match(/\\p/gi)?.length ?? 0;
  const folds = ignoresCase || /\(\?[a-zA-Z]*i/.test(source) ? foldedCharacters(source) : 0;
  const parsing = source.length * PER_CHARACTER + classes * PER_UNICODE_CLASS + folds / FOLDS_PER_UNIT;
  return parsing + instructionsOf(source) * PER_INSTRUCTION;
}

function foldedCharacters(source: string): number {
  let count = 0;
  for (const [, hex, end = ''] of source.matchAll(/-(?=\\x\{([\da-f]+)|(.))/gisu))
    count += Math.min(LAST_WITH_CASE, hex === undefined ? (end.codePointAt(0) ?? 0) : Number.parseInt(hex, 16));
  return count;
}

/**
 * Estimates the number of RE2 instructions for a pattern. Counted repetitions multiply it: `x{3}` is compiled as `xxx`.
 */
function instructionsOf(source: string): number {
  const groupStarts: number[] = [];
  let [total, last] = [0, 0];
  for (const token of source.match(TOKEN) ?? []) {
    const counts = token.startsWith('{') ? token.match(/\d+/g) : null;
    if (counts !== null) {
      // A count above 1,000 costs nothing, because RE2 rejects the pattern before it expands any repetition.
      const repeated = last * Math.max(1, ...counts.map(Number).filter((count) => count <= 1000));
      [total, last] = [total - last + repeated, repeated];
      continue;
    }
    if (token === '(') groupStarts.push(total);
    total += token.startsWith('\\Q') ? token.length : 1;
    last = token === ')' ? total - (groupStarts.pop() ?? 0) : 1;
  }
  return total;
}
