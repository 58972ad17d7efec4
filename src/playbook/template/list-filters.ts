import type { Budget } from './cost-budget.ts';
import { invalid, TemplateError } from './expression.ts';
import { shown } from './filter-arguments.ts';
import { asNumber, asWritten, isKnownMap, type Known } from './known-values.ts';
import { compare, identityOf, operatorNamed, toText, truthy, typeName } from './operators.ts';
import { childOf, hintForKey, itemOf, Missing, type Path, readerOf } from './path-lookup.ts';
import { isPending, NeedsResult } from './pending-values.ts';
import { textLength } from './value-size.ts';

/** A filter's arguments by parameter name. */
export type Arguments = ReadonlyMap<string, Known>;
export type Apply = (value: Known, args: Arguments, budget: Budget) => Known;

export const first: Apply = (value) => element(listOf(value, 'first'), 0, 'first');
export const last: Apply = (value) => element(listOf(value, 'last'), -1, 'last');
export const min: Apply = (value, args, budget) => extreme(value, args, budget, 'min', -1);
export const max: Apply = (value, args, budget) => extreme(value, args, budget, 'max', 1);
export const select: Apply = (value, args, budget) => choose(value, args, budget, true);
export const reject: Apply = (value, args, budget) => choose(value, args, budget, false);

export function toList(value: Known, _args: Arguments, budget: Budget): Known {
  const list = isKnownMap(value) ? Object.keys(value) : listOf(value, 'list');
  budget.steps(list.length);
  return list;
}

/** As in Ansible: nulls are dropped, at every level that is flattened. */
export function flatten(value: Known, args: Arguments, budget: Budget): Known {
  const levels = asNumber(args.get('levels')) ?? Number.MAX_SAFE_INTEGER;
  if (typeof levels !== 'number' || !Number.isInteger(levels) || levels < 0)
    throw invalid('flatten needs a whole number of levels.');
  const items: Known[] = [];
  const add = (list: readonly Known[], left: number): void => {
    budget.steps(list.length);
    for (const item of list)
      if (Array.isArray(item) && left > 0) add(item, left - 1);
      else if (item !== null) items.push(item);
  };
  add(listOf(value, 'flatten'), levels);
  return items;
}

export function union(value: Known, args: Arguments, budget: Budget): Known {
  const both = [...listOf(value, 'union'), ...listOf(args.get('other') ?? null, 'union')];
  return [...firstOfEach(both, budget).values()];
}

export const difference: Apply = (value, args, budget) => sieve(value, args, budget, 'difference', false);
export const intersect: Apply = (value, args, budget) => sieve(value, args, budget, 'intersect', true);

/** The items that the other list has, or lacks: each once, in order. */
function sieve(value: Known, args: Arguments, budget: Budget, filter: string, isShared: boolean): Known {
  const other = firstOfEach(listOf(args.get('other') ?? null, filter), budget);
  const own = [...firstOfEach(listOf(value, filter), budget)];
  return own.filter(([identity]) => other.has(identity) === isShared).map(([, item]) => item);
}

export function listOf(value: Known, filter: string): readonly Known[] {
  if (Array.isArray(value)) return value as readonly Known[];
  const hint = isKnownMap(value) ? "write `| values` before it for the map's values, or `| list` for its keys" : null;
  throw invalid(`${filter} needs a list, not ${typeName(value)}.`, hint);
}

function element(list: readonly Known[], index: number, filter: string): Known {
  const found = list.at(index);
  if (found === undefined) throw new TemplateError('TEMPLATE_UNDEFINED', `${filter} of an empty list.`);
  return found;
}

/** A filter asks for the same attribute of each item, and parsing it takes longer than following it. */
let latest: { readonly written: string | null; readonly path: Path } = { written: null, path: [] };

/** An attribute is dotted (`a.b`) or a position. */
export function attributePath(attribute: Known): Path {
  const written = asWritten(attribute);
  if (typeof written === 'number') return [written];
  if (typeof written !== 'string') throw invalid('An attribute must be a name or a position.');
  if (written !== latest.written) {
    const path = written.split('.').map((key) => (/^(0|[1-9]\d{0,8})$/.test(key) ? Number(key) : key));
    latest = { written, path };
  }
  return latest.path;
}

export function attributeOf(item: Known, attribute: Known): Known | undefined {
  const path = attributePath(attribute);
  let member: Known | undefined = item;
  for (const [index, key] of path.entries()) {
    const found = readerOf(member)?.(path.slice(index));
    if (found !== undefined) return found instanceof Missing ? undefined : (found as Known);
    if (isPending(member)) throw new NeedsResult();
    member = itemOf(member, key);
  }
  return member;
}

/** For the first key of the attribute that the item lacks. */
export function hintForAttribute(item: Known, attribute: Known): string | null {
  let owner: Known | undefined = item;
  for (const key of attributePath(attribute)) {
    if (isKnownMap(owner) && !Object.hasOwn(owner, key)) return hintForKey(String(key), owner);
    owner = childOf(owner, key);
  }
  return null;
}

/** The item itself if the filter has no `attribute`. */
export function attributeOrItem(item: Known, args: Arguments): Known {
  const attribute = args.get('attribute') ?? null;
  const value = attribute === null ? item : attributeOf(item, attribute);
  if (value === undefined)
    throw new TemplateError(
      'TEMPLATE_UNDEFINED',
      `An item has no attribute "${attribute}".`,
      hintForAttribute(item, attribute),
    );
  return value;
}

function keyOf(item: Known, args: Arguments, budget: Budget): Known {
  const value = attributeOrItem(item, args);
  budget.read(textLength(value));
  return typeof value === 'string' && !truthy(args.get('case_sensitive') ?? false) ? value.toLowerCase() : value;
}

/** Equal items keep their order, also in reverse. */
export function sort(value: Known, args: Arguments, budget: Budget): Known {
  const list = listOf(value, 'sort');
  const reverse = args.has('reverse') && args.get('reverse');
  if (typeof reverse !== 'boolean' && reverse !== 0 && reverse !== 1)
    throw invalid('reverse of sort is true or false.');
  budget.steps(list.length * (1 + Math.ceil(Math.log2(list.length + 1))));
  const keyed = list.map((item) => ({ item, key: keyOf(item, args, budget) }));
  return keyed.sort((a, b) => compare(a.key, b.key, budget) * (reverse ? -1 : 1)).map(({ item }) => item);
}

export function unique(value: Known, args: Arguments, budget: Budget): Known {
  return [...firstOfEach(listOf(value, 'unique'), budget, (item) => keyOf(item, args, budget)).values()];
}

function firstOfEach(list: readonly Known[], budget: Budget, key = (item: Known) => item): ReadonlyMap<string, Known> {
  const byIdentity = new Map<string, Known>();
  for (const item of list) {
    const identity = identityOf(key(item), budget);
    budget.steps(1 + identity.length / 16);
    byIdentity.getOrInsert(identity, item);
  }
  return byIdentity;
}

function extreme(value: Known, args: Arguments, budget: Budget, filter: string, sign: number): Known {
  const list = listOf(value, filter);
  budget.steps(list.length);
  const start = element(list, 0, filter);
  return list.reduce(
    (best, item) => (compare(keyOf(item, args, budget), keyOf(best, args, budget), budget) * sign > 0 ? item : best),
    start,
  );
}

export function join(value: Known, args: Arguments, budget: Budget): Known {
  const separator = args.has('d') ? asWritten(args.get('d')) : '';
  if (typeof separator !== 'string') throw invalid('join needs a string as its separator.');
  const list = listOf(value, 'join');
  budget.steps(list.length);
  budget.output(separator.length * list.length);
  return list.map((item) => toText(attributeOrItem(item, args), budget)).join(separator);
}

/** Each operator that is also a test, followed by its other names. */
const COMPARISONS: readonly (readonly string[])[] = [
  ['in'],
  ['==', 'eq', 'equalto'],
  ['!=', 'ne'],
  ['<', 'lt', 'lessthan'],
  ['<=', 'le'],
  ['>', 'gt', 'greaterthan'],
  ['>=', 'ge'],
];
/** The tests of select, reject, selectattr and rejectattr. */
export const ITEM_TESTS = ['defined', 'undefined', 'none', ...COMPARISONS.flat()];

function choose(value: Known, args: Arguments, budget: Budget, keep: boolean): Known {
  const list = listOf(value, 'select');
  const attribute = args.get('attribute');
  const matches = itemTest(args, budget);
  budget.steps(list.length);
  return list.filter((item) => matches(attribute === undefined ? item : attributeOf(item, attribute)) === keep);
}

const BY_PATTERN = "to keep the strings that start with web, write | map('regex_search', '^web.*') | select";

function itemTest(args: Arguments, budget: Budget): (item: Known | undefined) => Known {
  const [name, argument] = [args.get('test'), args.get('argument')];
  if (name === undefined) return (item) => truthy(item ?? null);
  if (name === 'defined') return (item) => item !== undefined;
  if (name === 'undefined') return (item) => item === undefined;
  if (name === 'none') return (item) => item === null;
  const [operator] = COMPARISONS.find((names) => names.some((known) => known === name)) ?? [];
  const isOfPattern = name === 'match' || name === 'search' || name === 'regex';
  if (!operator)
    throw invalid(`There is no test ${shown(name)}.`, isOfPattern ? BY_PATTERN : `tests: ${ITEM_TESTS.join(', ')}`);
  if (argument === undefined) throw invalid(`The test ${name} needs a value to compare with.`);
  // A missing attribute equals nothing, not even none.
  const isEquality = ['==', '!='].includes(operator) || (operator === 'in' && Array.isArray(argument));
  return (item) =>
    item === undefined && isEquality ? operator === '!=' : operatorNamed(operator)(item ?? null, argument, budget);
}
