import { isUtf8 } from 'node:buffer';
import { type ScalarTag, stringify } from 'yaml';
import { Decimal } from '../../core/values/decimal.ts';
import { canonicalJson, type Json, sha256Hex } from '../../core/values/value.ts';
import { integerArgument, shown, textArgument } from './arguments.ts';
import type { Budget } from './budget.ts';
import { exceeded, invalid } from './expression.ts';
import { withoutDecimals } from './known.ts';
import type { Apply } from './list-filters.ts';
import { exact, toText } from './operators.ts';

const HASH_DIGITS = 64;
const MAX_DEPTH = 100;

export const hash: Apply = (value, args, budget) => {
  const length = integerArgument(args.get('length'), HASH_DIGITS, 'hash');
  if (length < 1 || length > HASH_DIGITS) throw invalid(`hash gives 1 to ${HASH_DIGITS} digits, not ${length}.`);
  budget.charge(value);
  const plain = withoutDecimals(value);
  return sha256Hex(typeof plain === 'string' ? plain : canonicalJson(plain)).slice(0, length);
};

export const b64encode: Apply = (value, _args, budget) =>
  toText(Buffer.from(textArgument(value, 'b64encode')).toString('base64'), budget);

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
  const options = { compat: 'yaml-1.1', aliasDuplicateObjects: false, lineWidth: 0, customTags: [DECIMAL_TAG] };
  return toText(stringify(value, options), budget);
};
