// Filters that make pairs, or maps of pairs. They move values and never read them, so a value may be a secret.

import { invalid, TemplateError } from './expression.ts';
import { integerArgument, mapOf, positionalArguments, textArgument } from './filter-arguments.ts';
import { isKnownMap, type Known } from './known-values.ts';
import { type Apply, type Arguments, listOf } from './list-filters.ts';
import { isScalar } from './operators.ts';
import { childOf } from './path-lookup.ts';
import { memberCount, STEPS_PER } from './value-size.ts';

/** As in Python: pairs or a map, then the named arguments. The last value of a key wins. */
export const dict: Apply = (value, args, budget) => {
  if (args.has('0')) throw invalid('dict takes one list of pairs, and named values.', "dict([['a', 1]], b=2)");
  const pairs = [...(isKnownMap(value) ? Object.entries(value) : listOf(value, 'dict')), ...args];
  budget.steps(pairs.length);
  budget.keys(pairs.length);
  if (pairs.every(isPair)) return Object.fromEntries(pairs);
  throw invalid('dict needs pairs of a string and a value.', "dict([['a', 1], ['b', 2]])");
};

function isPair(pair: Known): pair is [string, Known] {
  return Array.isArray(pair) && pair.length === 2 && isScalar(pair[0]) && pair[0] !== '__proto__';
}

export const items: Apply = (value, _args, budget) => {
  const map = mapOf(value, 'items');
  budget.keys(memberCount(map));
  return Object.entries(map);
};

export const valuesOf: Apply = (value, _args, budget) => {
  const map = mapOf(value, 'values');
  budget.keys(memberCount(map));
  return Object.values(map);
};

export const dictToItems: Apply = (value, args, budget) => {
  const [keyName, valueName] = memberNames(args, 'dict2items');
  const entries = Object.entries(mapOf(value, 'dict2items'));
  budget.steps(entries.length);
  budget.keys(entries.length);
  return entries.map(([key, item]) => ({ [keyName]: key, [valueName]: item }));
};

export const itemsToDict: Apply = (value, args, budget) => {
  const names = memberNames(args, 'items2dict');
  const memberOf = (item: Known, name: string) => {
    const member = childOf(mapOf(item, 'An item of items2dict'), name);
    if (member !== undefined) return member;
    throw new TemplateError('TEMPLATE_UNDEFINED', `An item has no "${name}".`, 'set key_name= and value_name=');
  };
  const pairs = listOf(value, 'items2dict').map((item) => names.map((name) => memberOf(item, name)));
  budget.steps(pairs.length);
  budget.keys(pairs.length);
  if (pairs.every(isPair)) return Object.fromEntries(pairs);
  throw invalid(`items2dict needs a string that is no secret as each item's "${names[0]}".`);
};

function memberNames(args: Arguments, filter: string): readonly [string, string] {
  const nameOf = (parameter: string, otherwise: string) => {
    const name = args.has(parameter) ? textArgument(args.get(parameter), filter) : otherwise;
    if (name === '__proto__') throw invalid(`${filter}: a key can't be \`__proto__\`.`);
    return name;
  };
  return [nameOf('key_name', 'key'), nameOf('value_name', 'value')];
}

/** Stops at the end of the shortest list. */
export const zip: Apply = (value, args, budget) => {
  const lists = [value, ...positionalArguments(args, [], 'zip')].map((list) => listOf(list, 'zip'));
  const length = Math.min(...lists.map((list) => list.length));
  budget.steps(length * lists.length);
  budget.work(length * STEPS_PER.pair);
  return Array.from({ length }, (_, index) => lists.map((list) => list[index] ?? null));
};

/** The last list changes fastest. */
export const product: Apply = (value, args, budget) => {
  const lists = [value, ...positionalArguments(args, ['repeat'], 'product')].map((list) => listOf(list, 'product'));
  const repeat = integerArgument(args.get('repeat'), 1, 'product');
  if (repeat < 0) throw invalid("repeat of product can't be negative.");
  budget.steps(repeat * lists.length);
  const factors = Array.from({ length: repeat }, () => lists).flat();
  const length = factors.some((list) => list.length === 0) ? 0 : factors.reduce((all, list) => all * list.length, 1);
  budget.steps(length * factors.length);
  budget.work(length * STEPS_PER.pair);
  const rows = Array.from({ length }, (_, row) => {
    let stride = length;
    return factors.map((list) => {
      stride /= list.length;
      return list[Math.floor(row / stride) % list.length] ?? null;
    });
  });
  budget.charge(rows);
  return rows;
};
