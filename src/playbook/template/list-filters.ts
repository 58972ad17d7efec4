import { canonicalJson, isJsonObject, type Json } from '../../core/value.ts';
import type { Budget } from './budget.ts';
import { invalid, TemplateError } from './expression.ts';
import { compare, contains, equal, textOf, truthy, typeName } from './operators.ts';
import { valueAt } from './paths.ts';

/** A filter's arguments by parameter name. */
export type Arguments = ReadonlyMap<string, Json>;
export type Apply = (value: Json, args: Arguments, budget: Budget) => Json;

export const first: Apply = (value) => element(listOf(value, 'first'), 0, 'first');
export const last: Apply = (value) => element(listOf(value, 'last'), -1, 'last');
export const min: Apply = (value, args, budget) => extreme(value, args, budget, 'min', -1);
export const max: Apply = (value, args, budget) => extreme(value, args, budget, 'max', 1);
export const select: Apply = (value, args, budget) => choose(value, args, budget, true);
export const reject: Apply = (value, args, budget) => choose(value, args, budget, false);

export function toList(value: Json, _args: Arguments, budget: Budget): Json {
  const list = isJsonObject(value) ? Object.keys(value) : listOf(value, 'list');
  budget.steps(list.length);
  return list;
}

/** As in Ansible: nulls are dropped, at every level that is flattened. */
export function flatten(value: Json, args: Arguments, budget: Budget): Json {
  const levels = args.get('levels') ?? Number.MAX_SAFE_INTEGER;
  if (typeof levels !== 'number' || !Number.isInteger(levels) || levels < 0)
    throw invalid('flatten needs a whole number of levels.');
  const flat = (list: readonly Json[], left: number): readonly Json[] => {
    budget.steps(list.length);
    return list
      .filter((item) => item !== null)
      .flatMap((item) => (Array.isArray(item) && left > 0 ? flat(item, left - 1) : [item]));
  };
  return flat(listOf(value, 'flatten'), levels);
}

export function union(value: Json, args: Arguments, budget: Budget): Json {
  const both = [...listOf(value, 'union'), ...listOf(args.get('other') ?? null, 'union')];
  return unique(both, new Map([['case_sensitive', true]]), budget);
}

/** As in Python: pairs or a map, then the named arguments. The last value of a key wins. */
export function dict(value: Json, args: Arguments, budget: Budget): Json {
  if (args.has('0')) throw invalid('dict takes one list of pairs, and named values.', "dict([['a', 1]], b=2)");
  const pairs = [...(isJsonObject(value) ? Object.entries(value) : listOf(value, 'dict')), ...args];
  budget.steps(pairs.length);
  return Object.fromEntries(
    pairs.map((pair) => {
      if (Array.isArray(pair) && pair.length === 2 && typeof pair[0] !== 'object' && pair[0] !== '__proto__')
        return pair;
      throw invalid('dict needs pairs of a text and a value.', "dict([['a', 1], ['b', 2]])");
    }),
  );
}

export function listOf(value: Json, filter: string): readonly Json[] {
  if (!Array.isArray(value)) throw invalid(`${filter} needs a list, not ${typeName(value)}.`);
  return value as readonly Json[];
}

function element(list: readonly Json[], index: number, filter: string): Json {
  const found = list.at(index);
  if (found === undefined) throw new TemplateError('TEMPLATE_UNDEFINED', `${filter} of an empty list.`);
  return found;
}

/** `path` is dotted (`a.b`) or a position. */
export function attributeOf(value: Json, path: Json): Json | undefined {
  if (typeof path !== 'string' && typeof path !== 'number') throw invalid('An attribute must be a name or a position.');
  return valueAt(value, String(path).split('.'));
}

function keyOf(item: Json, args: Arguments): Json {
  const attribute = args.get('attribute');
  const value = attribute === undefined || attribute === null ? item : attributeOf(item, attribute);
  if (value === undefined)
    throw new TemplateError('TEMPLATE_UNDEFINED', `An item has no attribute "${String(attribute)}".`);
  return typeof value === 'string' && args.get('case_sensitive') !== true ? value.toLowerCase() : value;
}

function sorted(list: readonly Json[], args: Arguments, budget: Budget): readonly Json[] {
  budget.steps(list.length * (1 + Math.ceil(Math.log2(list.length + 1))));
  const keyed = list.map((item) => ({ item, key: keyOf(item, args) }));
  return keyed.sort((a, b) => compare(a.key, b.key)).map(({ item }) => item);
}

export function sort(value: Json, args: Arguments, budget: Budget): Json {
  const list = sorted(listOf(value, 'sort'), args, budget);
  return args.get('reverse') === true ? [...list].reverse() : list;
}

export function unique(value: Json, args: Arguments, budget: Budget): Json {
  const seen = new Set<string>();
  return listOf(value, 'unique').filter((item) => {
    const key = canonicalJson(keyOf(item, args));
    budget.steps(1 + key.length / 16);
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}

function extreme(value: Json, args: Arguments, budget: Budget, filter: string, sign: number): Json {
  const list = listOf(value, filter);
  budget.steps(list.length);
  const start = element(list, 0, filter);
  return list.reduce((best, item) => (compare(keyOf(item, args), keyOf(best, args)) * sign > 0 ? item : best), start);
}

export function join(value: Json, args: Arguments, budget: Budget): Json {
  const separator = args.get('d') ?? '';
  if (typeof separator !== 'string') throw invalid('join needs a text as its separator.');
  const attribute = args.get('attribute');
  const list = listOf(value, 'join');
  budget.steps(list.length);
  budget.output(separator.length * list.length);
  const items = attribute === undefined ? list : list.map((item) => attributeOf(item, attribute) ?? null);
  return items.map((item) => textOf(item, budget)).join(separator);
}

type ItemTest = (item: Json | undefined, argument: Json, budget: Budget) => boolean;

const EQUAL: ItemTest = (item, argument, budget) => equal(item ?? null, argument, budget);
const UNEQUAL: ItemTest = (item, argument, budget) => !equal(item ?? null, argument, budget);
const BELOW: ItemTest = (item, argument) => compare(item ?? null, argument) < 0;
const AT_MOST: ItemTest = (item, argument) => compare(item ?? null, argument) <= 0;
const ABOVE: ItemTest = (item, argument) => compare(item ?? null, argument) > 0;
const AT_LEAST: ItemTest = (item, argument) => compare(item ?? null, argument) >= 0;

/** The tests of select, reject, selectattr and rejectattr. */
export const ITEM_TESTS: ReadonlyMap<string, ItemTest> = new Map<string, ItemTest>([
  ['defined', (item) => item !== undefined],
  ['undefined', (item) => item === undefined],
  ['none', (item) => item === null],
  ['in', (item, argument, budget) => contains(item ?? null, argument, budget)],
  ['==', EQUAL],
  ['eq', EQUAL],
  ['equalto', EQUAL],
  ['!=', UNEQUAL],
  ['ne', UNEQUAL],
  ['<', BELOW],
  ['lt', BELOW],
  ['lessthan', BELOW],
  ['<=', AT_MOST],
  ['le', AT_MOST],
  ['>', ABOVE],
  ['gt', ABOVE],
  ['greaterthan', ABOVE],
  ['>=', AT_LEAST],
  ['ge', AT_LEAST],
]);
const WITHOUT_ARGUMENT = new Set(['defined', 'undefined', 'none']);

function choose(value: Json, args: Arguments, budget: Budget, keep: boolean): Json {
  const list = listOf(value, 'select');
  const attribute = args.get('attribute');
  const matches = itemTest(args.get('test'), args.get('argument'), budget);
  budget.steps(list.length);
  return list.filter((item) => matches(attribute === undefined ? item : attributeOf(item, attribute)) === keep);
}

function itemTest(
  name: Json | undefined,
  argument: Json | undefined,
  budget: Budget,
): (item: Json | undefined) => boolean {
  if (name === undefined) return (item) => item !== undefined && truthy(item);
  const test = typeof name === 'string' ? ITEM_TESTS.get(name) : undefined;
  if (test === undefined)
    throw invalid(`There is no test ${JSON.stringify(name)}.`, `tests: ${[...ITEM_TESTS.keys()].join(', ')}`);
  if (argument === undefined && !WITHOUT_ARGUMENT.has(String(name)))
    throw invalid(`The test ${String(name)} needs a value to compare with.`);
  return (item) => test(item, argument ?? null, budget);
}
