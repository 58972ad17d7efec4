import { isUtf8 } from 'node:buffer';
import { type ScalarTag, stringify } from 'yaml';
import { Decimal } from '../../core/values/decimal.ts';
import { canonicalJson, type Json, sha256Hex } from '../../core/values/value.ts';
import type { Budget } from './cost-budget.ts';
import { exceeded, invalid } from './expression.ts';
import { integerArgument, shown, textArgument } from './filter-arguments.ts';
import { withoutDecimals } from './known-values.ts';
import type { Apply } from './list-filters.ts';
import { exact, toText } from './operators.ts';
import { STEPS_PER, shortestText, textLength, weightOf } from './value-size.ts';

const HASH_DIGITS = 64;
const MAX_DEPTH = 100;

export const hash: Apply = (value, args, budget) => {
  const length = integerArgument(args.get('length'), HASH_DIGITS, 'hash');
  if (length < 1 || length > HASH_DIGITS) throw invalid(`hash gives 1 to ${HASH_DIGITS} digits, not ${length}.`);
  budget.charge(value);
  budget.keys(weightOf(value).keys);
  budget.work(STEPS_PER.hash);
  const plain = withoutDecimals(value);
  return sha256Hex(typeof plain === 'string' ? plain : canonicalJson(plain)).slice(0, length);
};

const NAME = /^[a-z]([a-z0-9-]*[a-z0-9])?$/;
const LONGEST_NAME = 63;
const SLUG_DIGITS = 6;

/** A name that most clouds take. A string that had to change ends in its hash, so that two strings keep two names. */
export const slug: Apply = (value, args, budget) => {
  const length = integerArgument(args.get('length'), LONGEST_NAME, 'slug');
  if (length < 2) throw invalid(`slug needs room for at least 2 characters, not ${length}.`);
  const text = toText(typeof value === 'number' ? value : textArgument(value, 'slug'), budget);
  if (text.length <= length && NAME.test(text)) return text;
  budget.work(text.length * STEPS_PER.slugCharacter);
  const digits = sha256Hex(text).slice(0, Math.min(SLUG_DIGITS, length - 1));
  const unaccented = text.normalize('NFKD').replace(/\p{M}/gu, '');
  const words = (unaccented.toLowerCase().match(/[a-z0-9]+/g) ?? []).join('-');
  const stem = /^[a-z]/.test(words) ? words : `x${words}`;
  const room = length - digits.length - 1;
  return room < 1 ? stem.charAt(0) + digits : `${stem.slice(0, room).replace(/-$/, '')}-${digits}`;
};

export const b64encode: Apply = (value, _args, budget) =>
  budget.text(textLength(value), () => Buffer.from(textArgument(value, 'b64encode')).toString('base64'));

/** Takes both alphabets, and line breaks. Node would skip any other character without a word. */
export const b64decode: Apply = (value, _args, budget) => {
  const digits = toText(textArgument(value, 'b64decode'), budget).replace(/\r?\n/g, '').trim().replace(/==?$/, '');
  if (/[^\w+/-]/.test(digits) || digits.length % 4 === 1) throw invalid(`b64decode: ${shown(value)} is not base64.`);
  const bytes = Buffer.from(digits, 'base64');
  if (!isUtf8(bytes)) throw invalid('b64decode gives bytes that are not UTF-8 text.', 'pass binary data on as base64');
  return bytes.toString();
};

export const fromJson: Apply = (value, _args, budget) => {
  const text = toText(textArgument(value, 'fromjson'), budget);
  try {
    const parsed: Json = JSON.parse(text);
    checkParsed(parsed, 0, budget);
    return parsed;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const [place = ''] = / at position \d+/.exec(error.message) ?? [];
    throw invalid(`fromjson: ${shown(text)} is not valid JSON${place}.`);
  }
};

function checkParsed(value: Json, depth: number, budget: Budget): void {
  budget.steps(1);
  budget.work(STEPS_PER.parsedValue);
  if (typeof value === 'number') exact(value);
  if (typeof value !== 'object' || value === null) return;
  if (depth > MAX_DEPTH) throw exceeded(`fromjson reads at most ${MAX_DEPTH} levels.`);
  if (Object.hasOwn(value, '__proto__')) throw invalid("fromjson: a key can't be `__proto__`.");
  for (const item of Object.values(value)) checkParsed(item, depth + 1, budget);
}

const DECIMAL_TAG: ScalarTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  identify: (value) => value instanceof Decimal,
  resolve: Number,
  stringify: ({ value }) => String(value),
};

/** Quotes `yes` and `0644` too, because cloud-init reads YAML 1.1. */
export const toYaml: Apply = (value, _args, budget) => {
  budget.steps(budget.sizeOf(value));
  budget.work(budget.sizeOf(value) * STEPS_PER.yamlValue);
  const options = { compat: 'yaml-1.1', aliasDuplicateObjects: false, lineWidth: 0, customTags: [DECIMAL_TAG] };
  return budget.text(shortestText(value), () => stringify(value, options));
};
