import { canonicalJson, type Json, scalarText } from '../../core/value.ts';
import type { Budget } from './budget.ts';
import { invalid } from './expression.ts';

/** A value's type as messages name it. */
export function typeName(value: Json): string {
  if (value === null) return 'none';
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object') return 'a map';
  if (typeof value === 'string') return 'a text';
  return typeof value === 'number' ? 'a number' : 'a boolean';
}

/** As in Jinja: none, false, 0 and everything empty is false. */
export function truthy(value: Json): boolean {
  if (Array.isArray(value)) return value.length > 0;
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0;
  return Boolean(value);
}

const FALSE_TEXT = /^(?:false|no|off|none|null|0|)$/i;

/** For `when` and `$when`, where a variable of the environment may say "false". */
export function conditionHolds(value: Json): boolean {
  return typeof value === 'string' ? !FALSE_TEXT.test(value.trim()) : truthy(value);
}

/** Refuses none, which would silently give a name such as "web-null". */
export function toText(value: Json, budget: Budget): string {
  if (value === null) throw invalid("None can't be part of a text.", 'use `| default(..., true)`');
  const text = scalarText(value);
  budget.output(text.length);
  return text;
}

function equal(a: Json, b: Json, budget: Budget): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  const [left, right] = [canonicalJson(a), canonicalJson(b)];
  budget.steps(left.length + right.length);
  return left === right;
}

/** Orders two numbers or two texts. */
export function compare(a: Json, b: Json): number {
  const comparable =
    (typeof a === 'number' && typeof b === 'number') || (typeof a === 'string' && typeof b === 'string');
  if (!comparable) throw invalid(`${typeName(a)} and ${typeName(b)} can't be ordered.`);
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function contains(item: Json, container: Json, budget: Budget): boolean {
  if (Array.isArray(container)) {
    budget.steps(container.length);
    return container.some((element: Json) => equal(element, item, budget));
  }
  if (typeof container === 'string' && typeof item === 'string') {
    budget.steps(1 + container.length / 64);
    return container.includes(item);
  }
  if (typeof container === 'object' && container !== null)
    return typeof item === 'string' && Object.hasOwn(container, item);
  throw invalid(`\`in\` looks into lists, maps and texts, not for ${typeName(item)} in ${typeName(container)}.`);
}

type Operator = (left: Json, right: Json, budget: Budget) => Json;

const sum = arithmetic('+', (a, b) => a + b);

/** The operators that need both operands known. The evaluator has `and`, `or`, `~`, and `+` on lists. */
const OPERATORS: Readonly<Record<string, Operator>> = {
  '==': equal,
  '!=': (a, b, budget) => !equal(a, b, budget),
  '<': (a, b) => compare(a, b) < 0,
  '<=': (a, b) => compare(a, b) <= 0,
  '>': (a, b) => compare(a, b) > 0,
  '>=': (a, b) => compare(a, b) >= 0,
  in: contains,
  'not in': (a, b, budget) => !contains(a, b, budget),
  '+': (a, b, budget) => (typeof a === 'string' && typeof b === 'string' ? toText(a + b, budget) : sum(a, b, budget)),
  '-': arithmetic('-', (a, b) => a - b),
  '*': arithmetic('*', (a, b) => a * b),
  '/': arithmetic('/', (a, b) => a / b),
  '//': arithmetic('//', (a, b) => Math.floor(a / b)),
  '%': arithmetic('%', (a, b) => a - b * Math.floor(a / b)),
};

export function operatorNamed(name: string): Operator {
  const operator = OPERATORS[name];
  if (operator === undefined) throw invalid(`The operator ${name} is not accepted.`);
  return operator;
}

function arithmetic(operator: string, compute: (left: number, right: number) => number): Operator {
  const joinHint = '`+` also joins two lists or two texts; `~` joins anything into a text';
  const hint = operator === '+' ? joinHint : 'use `| int` or `| float`';
  return (left, right) => {
    if (typeof left !== 'number' || typeof right !== 'number')
      throw invalid(`\`${operator}\` needs two numbers, not ${typeName(left)} and ${typeName(right)}.`, hint);
    if (right === 0 && ['/', '//', '%'].includes(operator)) throw invalid('Division by zero.');
    return exact(compute(left, right));
  };
}

export function numberOf(value: Json, what: string): number {
  if (typeof value !== 'number') throw invalid(`${what} needs a number, not ${typeName(value)}.`);
  return value;
}

/** Refuses a number that a double can't represent exactly. */
export function exact(value: number): number {
  const fits = Number.isFinite(value) && (!Number.isInteger(value) || Number.isSafeInteger(value));
  if (!fits) throw invalid("A number above 2^53 can't be kept exact.", 'keep large numbers as texts');
  return Object.is(value, -0) ? 0 : value;
}
