import { didYouMean } from '../../core/text/did-you-mean.ts';
import { lastId } from '../../core/text/last-part.ts';
import { splitAtMost } from '../../core/text/search.ts';
import { combine } from './combine-filter.ts';
import type { Budget } from './cost-budget.ts';
import { b64decode, b64encode, fromJson, hash, slug, toYaml } from './encoding-filters.ts';
import { invalid, TemplateError } from './expression.ts';
import { bindArguments, integerArgument, isPosition, mapOf, shown, textArgument } from './filter-arguments.ts';
import { type Cost, FIXED, INDENTED, ITEMS, ITEMS_WITH_ARGUMENTS, MEMBERS, TEXTS, WHOLE } from './filter-costs.ts';
import { format } from './format-filter.ts';
import { asNumber, asWritten, isKnownMap, jsonText, type Known } from './known-values.ts';
import type { Apply, Arguments } from './list-filters.ts';
import * as lists from './list-filters.ts';
import { cidrHost, cidrSubnet } from './network-filters.ts';
import { round, sum, toFloat, toInteger } from './number-filters.ts';
import { isScalar, numberOf, SPACE, stripped, toText, truthy } from './operators.ts';
import { dict, dictToItems, items, itemsToDict, product, valuesOf, zip } from './pair-filters.ts';
import { regexReplace, regexSearch } from './regex-filters.ts';
import { range, slice } from './sequences.ts';
import { memberCount, STEPS_PER, shortestText, textLength, weightOf } from './value-size.ts';

export interface Filter {
  /** docs/reference/values.md prints the example and its value. */
  readonly example: string;
  /** Parameter names in positional order. Null: any arguments, the positional ones named by their index. */
  readonly parameters: readonly string[] | null;
  /** Charges its cost first. */
  readonly apply: Apply;
}

function filter(cost: Cost, example: string, run: Apply, parameters: Filter['parameters'] = []): Filter {
  const apply: Apply = (value, args, budget) => {
    budget.read(cost(value, args));
    return run(value, args, budget);
  };
  return { example, apply, parameters };
}

const BY_KEY = ['case_sensitive', 'attribute'];
const TEST = ['test', 'argument'];
const MEMBER_NAMES = ['key_name', 'value_name'];
const REPLACEMENT = ['pattern', 'replacement', 'ignorecase', 'multiline', 'count', 'mandatory_count'];
const ONE_SPACE = new RegExp(`[${SPACE}]`);
const WORDS = new RegExp(`[^${SPACE}]+`, 'g');

/** Every filter except `default`, `secret` and `render`, which need more than JSON and so belong to the evaluator. */
export const FILTERS: ReadonlyMap<string, Filter> = new Map(
  Object.entries({
    int: filter(TEXTS, "'42' | int", toInteger, ['default']),
    float: filter(TEXTS, "'1.5' | float", toFloat, ['default']),
    string: filter(TEXTS, '42 | string', (value, _args, budget) => toText(value, budget)),
    bool: filter(TEXTS, "'yes' | bool", toBoolean),
    ternary: filter(FIXED, "(2 > 1) | ternary('big', 'small')", ternary, ['true_val', 'false_val', 'none_val']),
    tojson: filter(INDENTED, '[1, 2] | tojson', toJson, ['indent']),
    abs: filter(FIXED, '(-3) | abs', (value) => Math.abs(numberOf(value, 'abs'))),
    round: filter(FIXED, "1.25 | round(1, 'ceil')", round, ['precision', 'method']),
    lower: filter(
      TEXTS,
      "'Web' | lower",
      recased('lower', (text) => text.toLowerCase()),
    ),
    upper: filter(
      TEXTS,
      "'Web' | upper",
      recased('upper', (text) => text.toUpperCase()),
    ),
    capitalize: filter(TEXTS, "'web SHOP' | capitalize", recased('capitalize', capitalized)),
    trim: filter(TEXTS, "' web ' | trim", trim, ['chars']),
    replace: filter(TEXTS, "'a.b' | replace('.', '-')", replace, ['old', 'new', 'count']),
    regex_replace: filter(TEXTS, String.raw`'web-12' | regex_replace('-(\d+)$', '.\\1')`, regexReplace, REPLACEMENT),
    regex_search: filter(TEXTS, "'europe-west1-b' | regex_search('^[a-z]+')", regexSearch, null),
    format: filter(TEXTS, "'%s-%02d' | format('web', 7)", format, null),
    split: filter(TEXTS, "'folders/12' | split('/')", split, ['sep', 'maxsplit']),
    basename: filter(TEXTS, "'projects/acme/topics/orders' | basename", basename),
    join: filter(ITEMS, "['web', 'dev'] | join('-')", lists.join, ['d', 'attribute']),
    length: filter(TEXTS, "['a', 'b'] | length", (value, _args, budget) => lengthOf(value, budget)),
    first: filter(FIXED, "['a', 'b'] | first", lists.first),
    last: filter(FIXED, "['a', 'b'] | last", lists.last),
    min: filter(ITEMS, '[2, 1] | min', lists.min, BY_KEY),
    max: filter(ITEMS, '[2, 1] | max', lists.max, BY_KEY),
    sum: filter(ITEMS, '[1, 2.5] | sum', sum, ['attribute', 'start']),
    sort: filter(ITEMS, "['b', 'a'] | sort", lists.sort, ['reverse', ...BY_KEY]),
    unique: filter(ITEMS, "['a', 'b', 'A'] | unique", lists.unique, BY_KEY),
    union: filter(MEMBERS, "['a', 'b'] | union(['b', 'A'])", lists.union, ['other']),
    difference: filter(MEMBERS, "['a', 'b', 'a'] | difference(['b'])", lists.difference, ['other']),
    intersect: filter(MEMBERS, "['a', 'b', 'a'] | intersect(['a', 'c'])", lists.intersect, ['other']),
    flatten: filter(MEMBERS, '[1, [2, [3]], none] | flatten', lists.flatten, ['levels']),
    map: filter(ITEMS_WITH_ARGUMENTS, "[{'id': 'web'}] | map(attribute='id') | map('upper')", map, null),
    map_values: filter(ITEMS_WITH_ARGUMENTS, "{'a': {'id': 'web'}} | map_values(attribute='id')", mapValues, null),
    select: filter(ITEMS, "[1, 2, 3] | select('gt', 1)", lists.select, TEST),
    reject: filter(ITEMS, "['a', 'b'] | reject('in', ['a'])", lists.reject, TEST),
    selectattr: filter(ITEMS, "[{'n': 1}, {'n': 2}] | selectattr('n', 'equalto', 2)", lists.select, [
      'attribute',
      ...TEST,
    ]),
    rejectattr: filter(ITEMS, "[{'n': 1}, {'m': 2}] | rejectattr('n', 'defined')", lists.reject, [
      'attribute',
      ...TEST,
    ]),
    list: filter(MEMBERS, "{'a': 1, 'b': 2} | list", lists.toList),
    values: filter(MEMBERS, "{'a': 1, 'b': 2} | values", valuesOf),
    items: filter(MEMBERS, "{'a': 1} | items", items),
    dict: filter(MEMBERS, "[['a', 1]] | dict", dict, null),
    dict2items: filter(MEMBERS, "{'a': 1} | dict2items", dictToItems, MEMBER_NAMES),
    items2dict: filter(MEMBERS, "[{'key': 'a', 'value': 1}] | items2dict", itemsToDict, MEMBER_NAMES),
    zip: filter(FIXED, "['a', 'b'] | zip([1, 2])", zip, null),
    product: filter(MEMBERS, "['a', 'b'] | product([1, 2])", product, null),
    combine: filter(MEMBERS, "{'a': 1, 'b': 1} | combine({'b': 2})", combine, ['other', 'recursive']),
    hash: filter(WHOLE, "'web' | hash(8)", hash, ['length']),
    slug: filter(TEXTS, "'Feature/Login' | slug(20)", slug, ['length']),
    b64encode: filter(TEXTS, "'web' | b64encode", b64encode),
    b64decode: filter(TEXTS, "'d2Vi' | b64decode", b64decode),
    fromjson: filter(TEXTS, "'[1, 2]' | fromjson", fromJson),
    toyaml: filter(INDENTED, "{'a': 1} | toyaml", toYaml),
    cidrsubnet: filter(TEXTS, "'10.0.0.0/16' | cidrsubnet(8, 2)", cidrSubnet, ['newbits', 'netnum']),
    cidrhost: filter(TEXTS, "'10.0.2.0/24' | cidrhost(5)", cidrHost, ['hostnum']),
  }),
);

/** Syntax that the parser turns into a filter. */
const SYNTAX: ReadonlyMap<string, Filter> = new Map([
  ['range()', filter(MEMBERS, 'range(3)', range)],
  ['[:]', filter(TEXTS, "'web'[1:]", slice, ['start', 'stop', 'step'])],
]);

export function filterNamed(name: string): Filter {
  const found = FILTERS.get(name) ?? SYNTAX.get(name);
  if (found === undefined)
    throw invalid(`There is no filter "${name}" that can be used here.`, didYouMean(name, FILTERS.keys()));
  return found;
}

function map(value: Known, args: Arguments, budget: Budget): Known {
  if (isKnownMap(value))
    throw invalid(
      'map needs a list, not a map.',
      "write `| values` before it for a list; map_values keeps a map's keys",
    );
  const list = lists.listOf(value, 'map');
  budget.steps(list.length);
  const name = args.get('0');
  if (name === undefined && args.has('attribute')) {
    const given = bindArguments(['attribute', 'default'], [], args);
    return list.map((item) => attributeOrDefault(item, list, given, budget));
  }
  if (typeof name !== 'string') throw invalid('map takes attribute= or the name of a filter.');
  const isAttribute = !FILTERS.has(name) && isKnownMap(list[0]) && lists.attributeOf(list[0], name) !== undefined;
  if (isAttribute) throw invalid(`There is no filter "${name}".`, `write attribute='${name}'`);
  const { parameters, apply } = filterNamed(name);
  const positional = [...args].filter(([key]) => isPosition(key)).map(([, argument]) => argument);
  const passed = bindArguments(
    parameters,
    positional.slice(1),
    [...args].filter(([key]) => !isPosition(key)),
  );
  return list.map((item) => apply(item, passed, budget));
}

function mapValues(value: Known, args: Arguments, budget: Budget): Known {
  const entries = Object.entries(mapOf(value, 'map_values'));
  budget.keys(entries.length);
  const values = lists.listOf(
    map(
      entries.map(([, item]) => item),
      args,
      budget,
    ),
    'map_values',
  );
  return Object.fromEntries(entries.map(([key], index) => [key, values[index] ?? null]));
}

function attributeOrDefault(item: Known, list: readonly Known[], args: Arguments, budget: Budget): Known {
  const [attribute = null, otherwise] = [args.get('attribute'), args.get('default')];
  const found = lists.attributeOf(item, attribute);
  if (found !== undefined) return found;
  if (otherwise !== undefined) return copied(otherwise, budget);
  const detail = `An item has no attribute ${JSON.stringify(attribute)}.`;
  const isOptional = list.some((other) => lists.attributeOf(other, attribute) !== undefined);
  const hint = isOptional ? 'add default=... to map' : lists.hintForAttribute(item, attribute);
  throw new TemplateError('TEMPLATE_UNDEFINED', detail, hint);
}

/** `map` can put one large argument into a list many times. */
function copied(value: Known, budget: Budget): Known {
  budget.charge(value);
  return value;
}

/** For `map('ternary', ...)`. The evaluator does the same, but evaluates only the chosen value. */
function ternary(value: Known, args: Arguments, budget: Budget): Known {
  const [ifTrue, ifFalse] = ternaryBranches(args);
  return copied(truthy(value) ? ifTrue : ((value === null ? args.get('none_val') : null) ?? ifFalse), budget);
}

export function ternaryBranches<T>(args: ReadonlyMap<string, T>): readonly [T, T] {
  const [ifTrue, ifFalse] = [args.get('true_val'), args.get('false_val')];
  if (ifTrue !== undefined && ifFalse !== undefined) return [ifTrue, ifFalse];
  throw invalid('ternary needs a value for true and one for false.', "ternary('big', 'small')");
}

function toBoolean(value: Known): boolean {
  const text = isScalar(value) ? String(asNumber(value)) : null;
  if (text !== null && /^(true|1|yes|on)$/i.test(text)) return true;
  if (text !== null && /^(false|0|no|off|)$/i.test(text)) return false;
  throw invalid(`${shown(value)} is neither true nor false.`);
}

function lengthOf(given: Known, budget: Budget): number {
  const value = asWritten(given);
  if (typeof value === 'string') {
    budget.steps(1 + value.length / 16);
    let count = 0;
    for (const _ of value) count += 1;
    return count;
  }
  return memberCount(Array.isArray(value) ? value : mapOf(value, 'length'));
}

function recased(name: string, change: (text: string) => string): Apply {
  return (value, _args, budget) => budget.text(textLength(value), () => change(textArgument(value, name)));
}

/** Digraphs and Georgian letters, whose title case is not their upper case. */
const OWN_TITLE_CASE = /[\u01c4-\u01cc\u01f1-\u01f3\u10d0-\u10ff]/;

/** Jinja puts the first letter in title case, which JavaScript lacks. */
function capitalized(text: string): string {
  const [first = ''] = text;
  const upper = first.toUpperCase();
  if (upper.length !== first.length || OWN_TITLE_CASE.test(first))
    throw invalid(`capitalize knows no capital for the letter "${first}".`);
  return upper + text.toLowerCase().slice(first.toLowerCase().length);
}

function basename(value: Known): Known {
  return lastId(textArgument(value, 'basename'));
}

function trim(value: Known, args: Arguments, budget: Budget): Known {
  const text = textArgument(value, 'trim');
  const chars = args.get('chars');
  budget.steps(1 + text.length / 16);
  if (chars === undefined || chars === null) return stripped(text, (character) => ONE_SPACE.test(character));
  const set = new Set(textArgument(chars, 'trim'));
  return stripped(text, (character) => set.has(character));
}

function replace(value: Known, args: Arguments, budget: Budget): Known {
  const text = textArgument(value, 'replace');
  const old = textArgument(args.get('old'), 'replace');
  const by = textArgument(args.get('new'), 'replace');
  if (old === '') throw invalid('replace needs a string to look for.');
  budget.output(text.length);
  const pieces = splitAtMost(text, old, integerArgument(args.get('count'), -1, 'replace'));
  budget.output((pieces.length - 1) * by.length);
  budget.work(pieces.length * STEPS_PER.piece);
  return pieces.join(by);
}

function split(value: Known, args: Arguments, budget: Budget): Known {
  const text = textArgument(value, 'split');
  budget.output(text.length);
  const separator = args.get('sep') ?? null;
  if (separator === '') throw invalid('split needs a separator that is not empty.');
  const count = integerArgument(args.get('maxsplit'), -1, 'split');
  const pieces =
    separator === null ? splitAtBlanks(text, count) : splitAtMost(text, textArgument(separator, 'split'), count);
  budget.steps(pieces.length);
  return pieces;
}

/** After `count` words, the rest of the text is one piece. */
function splitAtBlanks(text: string, count: number): readonly string[] {
  const words: string[] = [];
  for (const { 0: word, index } of text.matchAll(WORDS)) {
    if (words.length === count) return [...words, text.slice(index)];
    words.push(word);
  }
  return words;
}

function toJson(value: Known, args: Arguments, budget: Budget): Known {
  const indent = integerArgument(args.get('indent') ?? undefined, 0, 'tojson');
  if (indent < 0 || indent > 10) throw invalid('tojson indents by at most 10.');
  budget.keys(weightOf(value).keys);
  return budget.text(shortestText(value), () => jsonText(value, ' '.repeat(indent)));
}
