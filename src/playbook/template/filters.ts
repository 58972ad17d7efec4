import type { Json } from '../../core/value.ts';
import { integerArgument, mapOf, shown, textArgument } from './arguments.ts';
import type { Budget } from './budget.ts';
import { combine } from './combine.ts';
import { b64decode, b64encode, fromJson, hash, toYaml } from './encoding-filters.ts';
import { invalid, TemplateError } from './expression.ts';
import type { Apply, Arguments } from './list-filters.ts';
import * as lists from './list-filters.ts';
import { cidrHost, cidrSubnet } from './network-filters.ts';
import { exact, numberOf, toText } from './operators.ts';
import { range, slice } from './sequences.ts';

export interface Filter {
  /** docs/playbook.md prints the example and its value. */
  readonly example: string;
  /** Parameter names in positional order. Null: any arguments, the positional ones named by their index. */
  readonly parameters: readonly string[] | null;
  readonly apply: Apply;
}

function filter(example: string, apply: Apply, parameters: Filter['parameters'] = []): Filter {
  return { example, apply, parameters };
}

const BY_KEY = ['case_sensitive', 'attribute'];
const TEST = ['test', 'argument'];

/** Every filter except `default`, `secret` and `render`, which need more than JSON and so belong to the evaluator. */
export const FILTERS: ReadonlyMap<string, Filter> = new Map(
  Object.entries({
    int: filter("'42' | int", (value, args) => toInteger(value) ?? fallback(value, args, 'whole number'), ['default']),
    float: filter("'1.5' | float", (value, args) => toFloat(value) ?? fallback(value, args, 'number'), ['default']),
    string: filter('42 | string', (value, _args, budget) => toText(value, budget)),
    bool: filter("'yes' | bool", toBoolean),
    tojson: filter('[1, 2] | tojson', toJson, ['indent']),
    abs: filter('(-3) | abs', (value) => Math.abs(numberOf(value, 'abs'))),
    round: filter("1.25 | round(1, 'ceil')", round, ['precision', 'method']),
    lower: filter("'Web' | lower", (value, _, budget) => toText(textArgument(value, 'lower').toLowerCase(), budget)),
    upper: filter("'Web' | upper", (value, _, budget) => toText(textArgument(value, 'upper').toUpperCase(), budget)),
    trim: filter("' web ' | trim", trim, ['chars']),
    replace: filter("'a.b' | replace('.', '-')", replace, ['old', 'new', 'count']),
    split: filter("'folders/12' | split('/')", split, ['sep', 'maxsplit']),
    join: filter("['web', 'dev'] | join('-')", lists.join, ['d', 'attribute']),
    length: filter("['a', 'b'] | length", (value, _args, budget) => lengthOf(value, budget)),
    first: filter("['a', 'b'] | first", lists.first),
    last: filter("['a', 'b'] | last", lists.last),
    min: filter('[2, 1] | min', lists.min, BY_KEY),
    max: filter('[2, 1] | max', lists.max, BY_KEY),
    sort: filter("['b', 'a'] | sort", lists.sort, ['reverse', ...BY_KEY]),
    unique: filter("['a', 'b', 'A'] | unique", lists.unique, BY_KEY),
    union: filter("['a', 'b'] | union(['b', 'A'])", lists.union, ['other']),
    flatten: filter('[1, [2, [3]], none] | flatten', lists.flatten, ['levels']),
    map: filter("[{'id': 'web'}] | map(attribute='id') | map('upper')", map, null),
    select: filter("[1, 2, 3] | select('gt', 1)", lists.select, TEST),
    reject: filter("['a', 'b'] | reject('in', ['a'])", lists.reject, TEST),
    selectattr: filter("[{'n': 1}, {'n': 2}] | selectattr('n', 'equalto', 2)", lists.select, ['attribute', ...TEST]),
    rejectattr: filter("[{'n': 1}, {'m': 2}] | rejectattr('n', 'defined')", lists.reject, ['attribute', ...TEST]),
    list: filter("{'a': 1, 'b': 2} | list", lists.toList),
    items: filter("{'a': 1} | items", (value) => Object.entries(mapOf(value, 'items'))),
    dict: filter("[['a', 1]] | dict", lists.dict, null),
    combine: filter("{'a': 1, 'b': 1} | combine({'b': 2})", combine, ['other', 'recursive']),
    hash: filter("'web' | hash(8)", hash, ['length']),
    b64encode: filter("'web' | b64encode", b64encode),
    b64decode: filter("'d2Vi' | b64decode", b64decode),
    fromjson: filter("'[1, 2]' | fromjson", fromJson),
    toyaml: filter("{'a': 1} | toyaml", toYaml),
    cidrsubnet: filter("'10.0.0.0/16' | cidrsubnet(8, 2)", cidrSubnet, ['newbits', 'netnum']),
    cidrhost: filter("'10.0.2.0/24' | cidrhost(5)", cidrHost, ['hostnum']),
  }),
);

/** Syntax that the parser turns into a filter. */
const SYNTAX: ReadonlyMap<string, Omit<Filter, 'example'>> = new Map([
  ['range()', { apply: range, parameters: [] }],
  ['[:]', { apply: slice, parameters: ['start', 'stop', 'step'] }],
]);

export function filterNamed(name: string): Omit<Filter, 'example'> {
  const found = FILTERS.get(name) ?? SYNTAX.get(name);
  if (found === undefined) throw invalid(`There is no filter "${name}" that can be used here.`);
  return found;
}

function map(value: Json, args: Arguments, budget: Budget): Json {
  const list = lists.listOf(value, 'map');
  budget.steps(list.length);
  const [attribute, name] = [args.get('attribute'), args.get('0')];
  if (attribute !== undefined) return list.map((item) => attributeOr(item, attribute, args.get('default')));
  if (typeof name !== 'string') throw invalid('map takes attribute= or the name of a filter.');
  const { parameters, apply } = filterNamed(name);
  const rest = [...args].filter(([key]) => key !== '0');
  const passed = new Map(rest.map(([key, item]) => [parameters?.[Number(key) - 1] ?? key, item]));
  return list.map((item) => apply(item, passed, budget));
}

function attributeOr(item: Json, attribute: Json, otherwise: Json | undefined): Json {
  const found = lists.attributeOf(item, attribute);
  if (otherwise !== undefined) return found ?? otherwise;
  if (found !== undefined) return found;
  const detail = `An item has no attribute ${JSON.stringify(attribute)}.`;
  throw new TemplateError('TEMPLATE_UNDEFINED', detail, 'add default=... to map');
}

function fallback(value: Json, args: Arguments, expected: string): Json {
  const given = args.get('default');
  if (given === undefined) throw invalid(`${shown(value)} is not a ${expected}.`, 'give a default, as in `| int(0)`');
  return given;
}

function toInteger(value: Json): number | null {
  if (typeof value === 'boolean') return value ? 1 : 0;
  if (typeof value === 'number') return exact(Math.trunc(value));
  if (typeof value !== 'string' || !/^\s*[+-]?\d{1,400}\s*$/.test(value)) return null;
  return exact(Number(value));
}

function toFloat(value: Json): number | null {
  if (typeof value === 'number') return value;
  const decimal = /^[+-]?(\d{1,400}(\.\d{0,400})?|\.\d{1,400})([eE][+-]?\d{1,3})?$/;
  return typeof value === 'string' && decimal.test(value.trim()) ? exact(Number(value)) : null;
}

function toBoolean(value: Json): boolean {
  if (typeof value !== 'object' && /^(true|1|yes|on)$/i.test(String(value))) return true;
  if (typeof value !== 'object' && /^(false|0|no|off|)$/i.test(String(value))) return false;
  throw invalid(`${shown(value)} is neither true nor false.`);
}

function lengthOf(value: Json, budget: Budget): number {
  if (typeof value === 'string') {
    budget.steps(1 + value.length / 16);
    let count = 0;
    for (const _ of value) count += 1;
    return count;
  }
  if (Array.isArray(value)) return value.length;
  return Object.keys(mapOf(value, 'length')).length;
}

function trim(value: Json, args: Arguments, budget: Budget): Json {
  const text = textArgument(value, 'trim');
  const chars = args.get('chars');
  budget.steps(1 + text.length / 16);
  if (chars === undefined || chars === null) return text.trim();
  const set = new Set(textArgument(chars, 'trim'));
  let [start, end] = [0, text.length];
  while (start < end && set.has(text.charAt(start))) start += 1;
  while (end > start && set.has(text.charAt(end - 1))) end -= 1;
  return text.slice(start, end);
}

function replace(value: Json, args: Arguments, budget: Budget): Json {
  const text = textArgument(value, 'replace');
  const old = textArgument(args.get('old'), 'replace');
  const by = textArgument(args.get('new'), 'replace');
  if (old === '') throw invalid('replace needs a text to look for.');
  const pieces = splitAtMost(text, old, integerArgument(args.get('count'), Number.POSITIVE_INFINITY, 'replace'));
  budget.output(text.length + (pieces.length - 1) * by.length);
  return pieces.join(by);
}

function splitAtMost(text: string, separator: string, count: number): readonly string[] {
  const pieces = text.split(separator);
  if (pieces.length - 1 <= count || count < 0) return pieces;
  return [...pieces.slice(0, count), pieces.slice(count).join(separator)];
}

function split(value: Json, args: Arguments, budget: Budget): Json {
  const text = textArgument(value, 'split');
  budget.output(text.length);
  const separator = args.get('sep') ?? null;
  if (separator === '') throw invalid('split needs a separator that is not empty.');
  const pieces =
    separator === null
      ? (text.match(/\S+/g) ?? [])
      : splitAtMost(text, textArgument(separator, 'split'), integerArgument(args.get('maxsplit'), -1, 'split'));
  budget.steps(pieces.length);
  return pieces;
}

function toJson(value: Json, args: Arguments, budget: Budget): Json {
  const indent = integerArgument(args.get('indent') ?? undefined, 0, 'tojson');
  if (indent < 0 || indent > 10) throw invalid('tojson indents by at most 10.');
  return toText(JSON.stringify(value, null, indent), budget);
}

function round(value: Json, args: Arguments): Json {
  const precision = integerArgument(args.get('precision'), 0, 'round');
  if (precision < 0 || precision > 15) throw invalid('round takes a precision from 0 to 15.');
  const scale = 10 ** precision;
  const scaled = numberOf(value, 'round') * scale;
  const method = args.get('method') ?? 'common';
  if (method === 'common') return exact(roundHalfEven(scaled) / scale);
  if (method === 'ceil') return exact(Math.ceil(scaled) / scale);
  if (method === 'floor') return exact(Math.floor(scaled) / scale);
  throw invalid('round takes common, ceil or floor.');
}

/** As Python rounds, and so Jinja. */
function roundHalfEven(value: number): number {
  const floor = Math.floor(value);
  if (value - floor !== 0.5) return Math.round(value);
  return floor % 2 === 0 ? floor : floor + 1;
}
