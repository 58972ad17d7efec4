import { shortList } from '../../core/diagnostics.ts';
import { type Rendered, type RenderedObject, Secret } from '../../core/secrets/secret.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import type { Unknown } from '../../core/values/value.ts';
import type { SourceLocation } from '../yaml/tree.ts';
import { gatherer } from './collect-leaves.ts';
import type { Budget } from './cost-budget.ts';
import { invalid, type Mistake } from './expression.ts';
import { isKnownMap, type Known, type KnownMap } from './known-values.ts';
import { SURROGATE, typeName } from './operators.ts';
import { isPending, NeedsResult } from './pending-values.ts';
import { blankFor } from './secret-operations.ts';
import { revealed, secretOf } from './secret-propagation.ts';
import { memberCount, PARSING, PER_KEY } from './value-size.ts';

/** A key of a map or a position in a list. */
export type Segment = string | number;
export type Path = readonly Segment[];

export const IF_OPTIONAL = 'use `| default(...)` if the value is optional';

/** An undefined value. Using it is an error, except with `default` and `is defined`. */
export class Missing {
  readonly what: string;
  /** With a budget, the search for a similar key is paid for first. */
  readonly hint: (budget?: Budget) => string | null;
  /** The place in a data file that lacks the value. */
  readonly place: SourceLocation | null;
  readonly mistake: Mistake | undefined;

  constructor(
    what: string,
    hint: Missing['hint'] = () => IF_OPTIONAL,
    place: SourceLocation | null = null,
    mistake?: Mistake,
  ) {
    this.mistake = mistake;
    this.what = what;
    this.hint = hint;
    this.place = place;
  }
}

/** A member that a live resource lacks. Clouds leave `false` out, so it counts as that wherever a value is needed. */
export class Lacking extends Missing {}

/** A misspelt key in a loop asks for its hint in each pass. */
export function withPaidHint(found: Rendered | Missing, budget: Budget, mistake?: Mistake): Rendered | Missing {
  if (found instanceof Lacking) return found;
  return found instanceof Missing ? new Missing(found.what, () => found.hint(budget), found.place, mistake) : found;
}

/** An edit distance takes the square of a name's length. */
const MOST_WORK_FOR_HINT = 1 << 24;

/** `did you mean "x"?`, or null if no key is similar or the maps are too large to search. */
export function similarKey(name: string, maps: readonly KnownMap[], budget?: Budget): string | null {
  const work = maps.reduce((count, map) => count + memberCount(map), 0) * (PER_KEY + PARSING * name.length ** 2);
  if (work > MOST_WORK_FOR_HINT) return null;
  budget?.read(work);
  return didYouMean(name, new Set(maps.flatMap(Object.keys)));
}

/** Never `default`, which would hide a wrong name for good. */
export function hintForKey(name: string, map: KnownMap, budget?: Budget): string | null {
  const count = memberCount(map);
  if (count === 0 || count > MOST_KEYS_TO_LIST) return similarKey(name, [map], budget);
  return similarKey(name, [map], budget) ?? `it has ${shortList(likeliestFirst(name, Object.keys(map)))}`;
}

const MOST_KEYS_TO_LIST = 1000;

function likeliestFirst(name: string, keys: readonly string[]): readonly string[] {
  const overlaps = (key: string) => Number(key.includes(name) || name.includes(key));
  return keys.toSorted((a, b) => overlaps(b) - overlaps(a));
}

type MemberReader = (path: Path) => Rendered | Missing;

const READER = Symbol('reader');

/** An entry of a loop's results. Its reader gives each of its members, even while the whole is unknown. */
interface LoopResult {
  readonly [READER]?: MemberReader;
}

/** A spread of an unknown entry keeps the reader. One of a map does not, since a filter may give it other members. */
export function asLoopResult<T extends Unknown | RenderedObject>(result: T, read: MemberReader): T & LoopResult {
  return Object.defineProperty({ ...result }, READER, { value: read, enumerable: isPending(result) });
}

/** Undefined unless the value is an entry of a loop's results. */
export function readerOf(value: Rendered | undefined): MemberReader | undefined {
  return typeof value === 'object' && value !== null ? (value as LoopResult)[READER] : undefined;
}

const NONE: readonly Rendered[] = [];

export const loopResultsIn = gatherer((leaf) => (leaf !== undefined && readerOf(leaf) ? [leaf] : NONE));

/** Follows a path from a variable, or from the value of an expression if `variable` is null. */
export function follow(
  base: Rendered,
  path: Path,
  variable: string | null,
  place: SourceLocation | null,
): Rendered | Missing {
  const upTo = (length: number) => formatPath([variable ?? 'value', ...path.slice(0, length)]);
  let current = base;
  for (const [index, key] of path.entries()) {
    const read = readerOf(current);
    if (read !== undefined) return read(path.slice(index));
    if (isPending(current)) throw new NeedsResult();
    if (current instanceof Secret) return followSecret(current, path.slice(index));
    const next = itemOf(current as Known, key);
    if (next === undefined) return missing(current as Known, key, upTo(index), place);
    current = next;
  }
  return current;
}

function followSecret(secret: Secret, path: Path): Rendered | Missing {
  const plain = revealed(secret);
  if (plain !== undefined && descendantOf(plain, path) === undefined) {
    const lack = `secret from ${secret.sources.join(', ')} has no ${formatPath(path)}`;
    // With `is defined`, a position in a string would tell the secret's length.
    if (typeof plain === 'string' && typeof path[0] === 'number') throw invalid(`The ${lack}.`, 'use a slice');
    return new Missing(`the ${lack}`);
  }
  const publicText = () => [blankFor([secret], ([whole]) => `${whole}.${formatPath(path)}`)];
  return secretOf(plain === undefined ? plain : descendantOf(plain, path), ...secret.sources).with({ publicText });
}

function missing(value: Known, key: Segment, where: string, place: SourceLocation | null): Missing {
  const name = JSON.stringify(key);
  if (isKnownMap(value))
    return new Missing(`${where} has no ${name}`, (budget) => hintForKey(String(key), value, budget), place);
  const problem = Array.isArray(value)
    ? `has ${value.length} items and no [${name}]`
    : `is ${typeName(value)} and has no ${name}`;
  const mayBeOptional = value === null || (Array.isArray(value) && typeof key === 'number');
  return new Missing(`${where} ${problem}`, () => (mayBeOptional ? IF_OPTIONAL : null), place);
}

/** Reads own keys and list positions only, so that a template can't reach JavaScript's prototypes. */
export function childOf(value: Known | undefined, key: Segment): Known | undefined {
  if (typeof value === 'string' && Number.isInteger(key)) return characterAt(value, Number(key));
  if (Array.isArray(value)) return Number.isInteger(Number(key)) ? value.at(Number(key)) : undefined;
  return isKnownMap(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** Counting characters takes time, which the budget does not see here. */
const MAX_POSITION = 1000;

function characterAt(text: string, position: number): string | undefined {
  if (Math.abs(position) > MAX_POSITION)
    throw invalid(`A position in a string is at most ${MAX_POSITION}.`, 'use a slice');
  const near = position < 0 ? text.slice(2 * position) : text.slice(0, 2 * position + 2);
  return (SURROGATE.test(near) ? [...near] : near).at(position);
}

/** For a key that a template chose. Jinja finds nothing at `list['0']`, and a default would hide that. */
export function itemOf(value: Known | undefined, key: Segment): Known | undefined {
  const item = childOf(value, key);
  if (item === undefined || typeof key === 'number' || !Array.isArray(value)) return item;
  throw invalid(`A position in a list is a number, not the string ${JSON.stringify(key)}.`, 'use `| int`');
}

export function descendantOf(value: Known, path: Path): Known | undefined {
  return path.reduce<Known | undefined>(childOf, value);
}

const PLAIN = /^[A-Za-z_][A-Za-z0-9_-]*$/;

/** Writes a path such as `resource.labels["a.b"][0]`. */
export function formatPath(segments: Path): string {
  return segments
    .map((segment, index) => {
      if (typeof segment === 'number') return `[${segment}]`;
      if (!PLAIN.test(segment)) return `[${JSON.stringify(segment)}]`;
      return index === 0 ? segment : `.${segment}`;
    })
    .join('');
}
