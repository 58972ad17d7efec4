import { canonicalJson, isJsonObject, type Json } from '../../core/value.ts';
import type { Budget } from './budget.ts';
import { invalid, TemplateError } from './expression.ts';
import { compare, operatorNamed, toText, truthy, typeName } from './operators.ts';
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
  if (pairs.every(isPair)) return Object.fromEntries(pairs);
  throw invalid('dict needs pairs of a text and a value.', "dict([['a', 1], ['b', 2]])");
}

function isPair(pair: Json): pair is [string, Json] {
  return Array.isArray(pair) && pair.length === 2 && typeof pair[0] !== 'object' && pair[0] !== '__proto__';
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

export function sort(value: Json, args: Arguments, budget: Budget): Json {
  const list = listOf(value, 'sort');
  budget.steps(list.length * (1 + Math.ceil(Math.log2(list.length + 1))));
  const keyed = list.map((item) => ({ item, key: keyOf(item, args) }));
  const sorted = keyed.sort((a, b) => compare(a.key, b.key)).map(({ item }) => item);
  return args.get('reverse') === true ? sorted.reverse() : sorted;
}

export function unique(value: Json, args: Arguments, budget: Budget): Json {
  const firstByKey = new Map<string, Json>();
  for (const item of listOf(value, 'unique')) {
    const key = canonicalJson(keyOf(item, args));
    budget.steps(1 + key.length / 16);
    if (!firstByKey.has(key)) firstByKey.set(key, item);
  }
  return [...firstByKey.values()];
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
  return items.map((item) => toText(item, budget)).join(separator);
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

function choose(value: Json, args: Arguments, budget: Budget, keep: boolean): Json {
  const list = listOf(value, 'select');
  const attribute = args.get('attribute');
  const matches = itemTest(args, budget);
  budget.steps(list.length);
  return list.filter((item) => matches(attribute === undefined ? item : attributeOf(item, attribute)) === keep);
}

function itemTest(args: Arguments, budget: Budget): (item: Json | undefined) => Json {
  const [name, argument] = [args.get('test'), args.get('argument')];
  if (name === undefined) return (item) => truthy(item ?? null);
  if (name === 'defined') return (item) => item !== undefined;
  if (name === 'undefined') return (item) => item === undefined;
  if (name === 'none') return (item) => item === null;
  const [operator] = COMPARISONS.find((names) => names.some((known) => known === name)) ?? [];
  if (!operator) throw invalid(`There is no test ${JSON.stringify(name)}.`, `tests: ${ITEM_TESTS.join(', ')}`);
  if (argument === undefined) throw invalid(`The test ${name} needs a value to compare with.`);
  return (item) => operatorNamed(operator)(item ?? null, argument, budget);
}
