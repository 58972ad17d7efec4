// What each of CEL's functions and operators costs, told from its arguments before it runs.
import { countCuts } from '../../core/text/search.ts';
import { CHARACTERS_PER_STEP } from './budget.ts';
import type { Value } from './values.ts';

/** Every call also pays for all that is in its arguments. A method's receiver is its first argument. */
export interface Cost {
  /** In steps, the work beyond one pass over the arguments. */
  work(args: readonly Value[]): number;
  /** The length of the string that it makes. 0 if that is no longer than an argument. */
  length(args: readonly Value[]): number;
}

const NONE = () => 0;
/** Reads its arguments once, and makes nothing larger than they are. */
const ONE_PASS: Cost = { work: NONE, length: NONE };
/** Compares the part with the string at each position. */
const SEARCH: Cost = { work: ([text, part]) => (lengthOf(text) * lengthOf(part)) / CHARACTERS_PER_STEP, length: NONE };
/** Converts all the digits before it finds that they are too many. */
const WHOLE_NUMBER: Cost = { work: ([text]) => lengthOf(text) * 10, length: NONE };
/** May look up a time zone. */
const PART_OF_TIME: Cost = { work: () => 2000, length: NONE };

/** A function of the library that has no entry can't be called. */
export const COSTS: ReadonlyMap<string, Cost> = new Map(
  Object.entries<Cost>({
    '_+_': { work: NONE, length: ([a, b]) => lengthOf(a) + lengthOf(b) },
    '_-_': ONE_PASS,
    '_*_': ONE_PASS,
    '_/_': ONE_PASS,
    '_%_': ONE_PASS,
    '-_': ONE_PASS,
    '!_': ONE_PASS,
    '_==_': ONE_PASS,
    '_!=_': ONE_PASS,
    '_<_': ONE_PASS,
    '_<=_': ONE_PASS,
    '_>_': ONE_PASS,
    '_>=_': ONE_PASS,
    '@in': ONE_PASS,
    size: ONE_PASS,
    type: ONE_PASS,
    dyn: ONE_PASS,
    bool: ONE_PASS,
    double: ONE_PASS,
    string: ONE_PASS,
    duration: ONE_PASS,
    timestamp: ONE_PASS,
    int: WHOLE_NUMBER,
    uint: WHOLE_NUMBER,
    bytes: { work: NONE, length: ([text]) => Buffer.byteLength(textOf(text)) },
    getFullYear: PART_OF_TIME,
    getMonth: PART_OF_TIME,
    getDate: PART_OF_TIME,
    getDayOfMonth: PART_OF_TIME,
    getDayOfWeek: PART_OF_TIME,
    getDayOfYear: PART_OF_TIME,
    getHours: PART_OF_TIME,
    getMinutes: PART_OF_TIME,
    getSeconds: PART_OF_TIME,
    getMilliseconds: PART_OF_TIME,
    startsWith: ONE_PASS,
    endsWith: ONE_PASS,
    // `Functions` answers these two for strings, at their own cost. The library only refuses other types.
    contains: SEARCH,
    matches: SEARCH,
    indexOf: SEARCH,
    lastIndexOf: SEARCH,
    charAt: ONE_PASS,
    substring: ONE_PASS,
    trim: ONE_PASS,
    lowerAscii: { work: ([text]) => lengthOf(text) / 8, length: NONE },
    upperAscii: { work: ([text]) => lengthOf(text) / 8, length: NONE },
    'strings.quote': { work: NONE, length: ([text]) => 2 * lengthOf(text) + 2 },
    split: { work: matchCount, length: NONE },
    join: { work: NONE, length: lengthOfJoined },
    replace: { work: matchCount, length: lengthOfReplaced },
  }),
);

/** Of a string or of bytes; 0 for any other value. */
export function lengthOf(value: Value | undefined): number {
  return typeof value === 'string' || value instanceof Uint8Array ? value.length : 0;
}

function textOf(value: Value | undefined): string {
  return typeof value === 'string' ? value : '';
}

/** The matches of the second argument in the first. An empty text matches before each character, and at the end. */
function matchCount(args: readonly Value[]): number {
  const [text, part] = [textOf(args[0]), textOf(args[1])];
  if (part !== '') return countCuts(text, part);
  let count = 1;
  for (const _ of text) count += 1;
  return count;
}

function lengthOfJoined([list, separator]: readonly Value[]): number {
  const items: readonly Value[] = Array.isArray(list) ? list : [];
  return items.reduce<number>((sum, item, at) => sum + lengthOf(item) + (at > 0 ? lengthOf(separator) : 0), 0);
}

function lengthOfReplaced(args: readonly Value[]): number {
  const [text, old, replacement, limit] = args;
  const most = typeof limit === 'bigint' && limit >= 0n ? Number(limit) : Number.POSITIVE_INFINITY;
  return lengthOf(text) + Math.min(most, matchCount(args)) * (lengthOf(replacement) - lengthOf(old));
}
