import { isCollection } from '../../core/secrets/secret.ts';
import { containsText } from '../../core/text/search.ts';
import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { asNumber, asWritten, isKnownMap, jsonText, type Known, type KnownMap } from './known-values.ts';
import { memberCount, STEPS_PER, shortestText, textLength } from './value-size.ts';

/** A value's type as messages name it. */
export function typeName(value: Known): string {
  if (value === null) return 'none';
  if (Array.isArray(value)) return 'a list';
  if (typeof asNumber(value) === 'number') return 'a number';
  if (typeof value === 'object') return 'a map';
  return typeof value === 'string' ? 'a string' : 'a boolean';
}

/** A string, a number or a boolean. */
export function isScalar(value: Known): boolean {
  return typeof asNumber(value) !== 'object';
}

/** As in Jinja: none, false, 0 and everything empty is false. */
export function truthy(value: Known): boolean {
  return isCollection(value) ? memberCount(value) > 0 : Boolean(asNumber(value));
}

const FALSE_TEXT = /^(?:false|no|off|none|null|0|)$/i;

/** For `when` and `$when`, where a variable of the environment may say "false". */
export function conditionHolds(value: Known): boolean {
  return typeof value === 'string' ? !FALSE_TEXT.test(value.trim()) : truthy(value);
}

export const NONE_IN_TEXT = "None can't be part of a string.";

/** Refuses none, which would silently give a name such as "web-null". */
export function toText(value: Known, budget: Budget): string {
  if (value === null) throw invalid(NONE_IN_TEXT, 'use `| default(..., true)`');
  if (isCollection(value)) {
    budget.readWhole(value);
    return budget.text(shortestText(value), () => jsonText(value));
  }
  const text = String(value);
  budget.output(text.length);
  return text;
}

/** Python's white space, which is not quite JavaScript's. */
export const SPACE = String.raw`\t-\r\x1c- \x85\xa0\u1680\u2000-\u200a\u2028\u2029\u202f\u205f\u3000`;

/** A string without the characters at its ends that `isDropped` accepts. */
export function stripped(text: string, isDropped: (character: string) => boolean): string {
  let [start, end] = [0, text.length];
  for (const character of text) {
    if (!isDropped(character)) break;
    start += character.length;
  }
  while (end > start) {
    const width = (text.codePointAt(end - 2) ?? 0) > 0xffff ? 2 : 1;
    if (!isDropped(text.slice(end - width, end))) break;
    end -= width;
  }
  return text.slice(start, end);
}

/** The same string for equal values. As in Python, `1`, `1.0` and `true` are equal. */
export function identityOf(value: Known, budget: Budget): string {
  budget.readWhole(value);
  return spelledOut(value);
}

function spelledOut(value: Known): string {
  if (Array.isArray(value)) return `[${value.map(spelledOut)}]`;
  if (!isKnownMap(value)) return JSON.stringify(comparable(value));
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${spelledOut(value[key] ?? null)}`)}}`;
}

function comparable(value: Known): Known {
  return typeof value === 'boolean' ? Number(value) : asNumber(value);
}

function equal(a: Known, b: Known, budget: Budget): boolean {
  if (isCollection(a) && isCollection(b)) {
    const [left, right] = [identityOf(a, budget), identityOf(b, budget)];
    budget.steps(left.length + right.length);
    return left === right;
  }
  budget.read(Math.min(textLength(a), textLength(b)));
  // Jinja says false, but whoever compares `version: 1.10` with '1.10' expects true.
  if (typeof a !== typeof b && typeof asWritten(a) === 'string' && asWritten(a) === asWritten(b))
    throw invalid(`The number ${a} is compared with the string "${b}".`, 'quote it where it is set, or use `| string`');
  return comparable(a) === comparable(b);
}

export const SURROGATE = /[\ud800-\udfff]/;

/** Orders two numbers or two strings. */
export function compare(left: Known, right: Known, budget: Budget): number {
  const [a, b] = [asNumber(left), asNumber(right)];
  if (typeof a === 'number' && typeof b === 'number') return Math.sign(a - b);
  if (typeof a !== 'string' || typeof b !== 'string')
    throw invalid(`${typeName(a)} and ${typeName(b)} can't be ordered.`);
  budget.read(a.length + b.length);
  if (!SURROGATE.test(a) && !SURROGATE.test(b)) return Number(a > b) - Number(a < b);
  // `<` would put an emoji before U+FF5E. UTF-8 has the order of the code points.
  budget.work(STEPS_PER.pair + (a.length + b.length) * STEPS_PER.encodedCharacter);
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}

function contains(item: Known, container: Known, budget: Budget): boolean {
  if (Array.isArray(container)) {
    budget.steps(container.length);
    return container.some((element: Known) => equal(element, item, budget));
  }
  const [part, text] = [asWritten(item), asWritten(container)];
  if (typeof text === 'string' && typeof part === 'string') {
    budget.steps(1 + text.length / 64);
    return containsText(text, part);
  }
  budget.read(textLength(item));
  if (isKnownMap(container) && !Array.isArray(item) && !isKnownMap(item)) return hasKey(container, part);
  throw invalid(`\`in\` looks into lists, maps and strings, not for ${typeName(item)} in ${typeName(container)}.`);
}

/** YAML's key `80` and its key `"80"` are one text here, and Jinja finds the number 80 only in the first. */
function hasKey(map: KnownMap, key: Known): boolean {
  const isThere = Object.hasOwn(map, String(key));
  if (typeof key === 'string' || !isThere) return isThere;
  throw invalid(`The keys of a map are strings, and ${key} is ${typeName(key)}.`, 'write `(value | string) in map`');
}

type Operator = (left: Known, right: Known, budget: Budget) => Known;

const sum = arithmetic('+', (a, b) => a + b);

/**
 * The operators that need both operands known. The evaluator has `and`, `or`, `~`, and `+` on lists.
 * Each one that takes more than numbers charges its own work, because filters call it for every item.
 */
export const OPERATORS: Readonly<Record<string, Operator>> = {
  '==': equal,
  '!=': (a, b, budget) => !equal(a, b, budget),
  '<': (a, b, budget) => compare(a, b, budget) < 0,
  '<=': (a, b, budget) => compare(a, b, budget) <= 0,
  '>': (a, b, budget) => compare(a, b, budget) > 0,
  '>=': (a, b, budget) => compare(a, b, budget) >= 0,
  in: contains,
  'not in': (a, b, budget) => !contains(a, b, budget),
  '+': plus,
  '-': arithmetic('-', (a, b) => a - b),
  '*': arithmetic('*', (a, b) => a * b),
  '/': arithmetic('/', (a, b) => a / b),
  '//': arithmetic('//', (a, b) => Math.round((a - modulo(a, b)) / b)),
  '%': arithmetic('%', modulo),
};

export function operatorNamed(name: string): Operator {
  const operator = OPERATORS[name];
  if (operator === undefined) throw invalid(`The operator ${name} is not accepted.`);
  return operator;
}

/** Beside a string, a decimal is its spelling. */
function plus(a: Known, b: Known, budget: Budget): Known {
  const joins =
    [a, b].some((one) => typeof one === 'string') && [a, b].every((one) => typeof asWritten(one) === 'string');
  return joins ? budget.text(textLength(a) + textLength(b), () => `${a}${b}`) : sum(a, b, budget);
}

/** As in Python, the result has the sign of the divisor. */
function modulo(a: number, b: number): number {
  const rest = a % b;
  return rest !== 0 && rest < 0 !== b < 0 ? rest + b : rest;
}

function arithmetic(operator: string, compute: (left: number, right: number) => number): Operator {
  const joinHint = '`~` joins anything into a string, and binds tighter than a sum: write (n + 1) ~ name';
  const hint = operator === '+' ? joinHint : 'use `| int` or `| float`';
  return (a, b) => {
    const [left, right] = [asNumber(a), asNumber(b)];
    if (typeof left !== 'number' || typeof right !== 'number')
      throw invalid(`\`${operator}\` needs two numbers, not ${typeName(left)} and ${typeName(right)}.`, hint);
    if (right === 0 && ['/', '//', '%'].includes(operator)) throw invalid('Division by zero.');
    return exact(compute(left, right));
  };
}

export function numberOf(value: Known, what: string): number {
  const number = asNumber(value);
  if (typeof number !== 'number') throw invalid(`${what} needs a number, not ${typeName(value)}.`);
  return number;
}

/** Refuses a number that a double can't represent exactly. */
export function exact(value: number): number {
  const fits = Number.isFinite(value) && (!Number.isInteger(value) || Number.isSafeInteger(value));
  if (!fits) throw invalid("A number above 2^53 can't be kept exact.", 'keep large numbers as strings');
  return Object.is(value, -0) ? 0 : value;
}
