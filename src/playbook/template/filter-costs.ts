// What a filter is charged before it runs. It covers a result that is no larger than the operands.
// A filter that can make more, such as `replace` or `product`, charges that itself before it builds it.
import type { Known } from './known-values.ts';
import { memberCount, PARSING, PER_KEY, PER_VALUE, textLength, weightOf, wholeOf } from './value-size.ts';

/** In characters, for `Budget.read`. */
export type Cost = (value: Known, args: ReadonlyMap<string, Known>) => number;

function sumOver(args: ReadonlyMap<string, Known>, measure: (argument: Known) => number): number {
  let sum = 0;
  for (const argument of args.values()) sum += measure(argument);
  return sum;
}

function membersOf(value: Known): number {
  return memberCount(value) * (Array.isArray(value) ? PER_VALUE : PER_KEY);
}

/** Picks from its operands, and reads no string and no map. */
export const FIXED: Cost = () => 0;

export const TEXTS: Cost = (value, args) => textLength(value) + PARSING * sumOver(args, textLength);

/** Visits the members of its lists and maps, but not what is in them. */
export const MEMBERS: Cost = (value, args) => membersOf(value) + sumOver(args, membersOf) + TEXTS(value, args);

/** Follows `attribute` in each item. Comparing and printing charge for what they find there. */
export const ITEMS: Cost = (value, args) =>
  memberCount(value) * (PER_VALUE + PARSING * textLength(args.get('attribute')));

/** Each item's result may hold all the arguments. */
export const ITEMS_WITH_ARGUMENTS: Cost = (value, args) =>
  ITEMS(value, args) + memberCount(value) * sumOver(args, wholeOf);

export const WHOLE: Cost = (value) => wholeOf(value);

/** Each value has a line, and each line of a string in YAML is indented too. */
export const INDENTED: Cost = (value) => {
  const { values, characters, depth } = weightOf(value);
  return wholeOf(value) + (values * 10 + characters / 2) * depth;
};
