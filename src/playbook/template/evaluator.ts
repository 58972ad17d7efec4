import {
  isUnknown,
  type Json,
  type Reference,
  type Unknown,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../core/value.ts';
import type { Budget } from './budget.ts';
import type { Template } from './compiler.ts';
import { type Expression, type FilterArguments, invalid, partsOf, TemplateError } from './expression.ts';
import { filterNamed } from './filters.ts';
import type { Arguments } from './list-filters.ts';
import { applyBinary, exact, negate, textOf, truthy, typeName } from './operators.ts';
import { follow, Missing, type Segment } from './paths.ts';

/** Thrown when a filter, operator or condition needs a result that is not known yet. */
export class NeedsResult extends Error {}

export type Operand = Value | Missing;

export interface Names {
  /** The value at a path below a variable or a step's result. Throws TemplateError for an unknown name. */
  lookup(name: string, path: readonly Segment[]): Operand;
}

/** The value may be or contain unknown values. Throws TemplateError or NeedsResult. */
export function evaluateTemplate({ parts, whole }: Template, names: Names, budget: Budget): Value {
  const values = parts.map((part) => (typeof part === 'string' ? part : present(evaluate(part, names, budget))));
  return whole ? (values[0] ?? null) : concatenate(values, budget);
}

/** Looks up every path whose root is wanted, in all branches of a template. */
export function visitPaths(
  template: Template,
  isWanted: (root: string) => boolean,
  names: Names,
  budget: Budget,
): void {
  const visit = (expression: Expression): void => {
    let root = expression;
    while (root.kind === 'member') root = root.object;
    if (root.kind === 'name' && isWanted(root.name)) member(expression, names, budget);
    else partsOf(expression).forEach(visit);
  };
  try {
    for (const part of template.parts) if (typeof part === 'object') visit(part);
  } catch (error) {
    throw error instanceof NeedsResult ? invalid("A reference to a result can't depend on another result.") : error;
  }
}

function evaluate(expression: Expression, names: Names, budget: Budget): Operand {
  budget.steps(1);
  switch (expression.kind) {
    case 'literal':
      return expression.value;
    case 'name':
    case 'member':
      return member(expression, names, budget);
    case 'list':
      return literal(expression.items.map((item) => present(evaluate(item, names, budget))));
    case 'map':
      return mapLiteral(expression.entries, names, budget);
    case 'unary':
      return unary(expression, names, budget);
    case 'binary':
      return binary(expression, names, budget);
    case 'filter':
      return filter(expression, names, budget);
    case 'test':
      return test(expression, names, budget);
    case 'conditional':
      return conditional(expression, names, budget);
  }
}

type Of<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

function present(operand: Operand): Value {
  if (operand instanceof Missing)
    throw new TemplateError(
      'TEMPLATE_UNDEFINED',
      `${operand.what}.`,
      operand.hint() ?? 'use `| default(...)` if the value is optional',
      operand.place,
    );
  return operand;
}

/** Throws unless the whole value is known. */
function known(operand: Operand): Json {
  const value = present(operand);
  if (isUnknown(value) || PARTLY_UNKNOWN.has(value as object)) throw new NeedsResult();
  return value as Json;
}

/** The lists and maps that contain unknown values. Marking them saves searching every operand. */
const PARTLY_UNKNOWN = new WeakSet<object>();

function literal<T extends readonly Value[] | ValueObject>(value: T): T {
  const items: readonly Value[] = Object.values(value);
  if (items.some((item) => isUnknown(item) || PARTLY_UNKNOWN.has(item as object))) PARTLY_UNKNOWN.add(value);
  return value;
}

function mapLiteral(entries: Of<'map'>['entries'], names: Names, budget: Budget): Value {
  const pairs = entries.map(([key, value]) => {
    const name = known(evaluate(key, names, budget));
    if (typeof name !== 'string' || name === '__proto__')
      throw invalid('A key of a map is a text (and not `__proto__`).');
    return [name, present(evaluate(value, names, budget))] as const;
  });
  return literal(Object.fromEntries(pairs));
}

function segment(value: Json): Segment {
  if (typeof value === 'string' || typeof value === 'number') return value;
  throw invalid(`A key in brackets is a text or a number, not ${typeName(value)}.`);
}

function member(expression: Expression, names: Names, budget: Budget): Operand {
  const path: Segment[] = [];
  let root = expression;
  for (; root.kind === 'member'; root = root.object)
    path.unshift(segment(known(evaluate(root.property, names, budget))));
  if (root.kind === 'name') return names.lookup(root.name, path);
  const base = evaluate(root, names, budget);
  return base instanceof Missing ? base : follow(known(base), path, null, null);
}

function unary(expression: Of<'unary'>, names: Names, budget: Budget): Json {
  const value = known(evaluate(expression.operand, names, budget));
  if (expression.operator === 'not') return !truthy(value);
  return expression.operator === '-' ? exact(negate(value)) : exact(-negate(value));
}

function binary(expression: Of<'binary'>, names: Names, budget: Budget): Operand {
  const { operator } = expression;
  const left = evaluate(expression.left, names, budget);
  if (operator === 'and' || operator === 'or') {
    const decided = truthy(known(left)) === (operator === 'or');
    return decided ? left : evaluate(expression.right, names, budget);
  }
  const right = evaluate(expression.right, names, budget);
  if (operator === '~') return concatenate([present(left), present(right)], budget);
  if (operator === '+' && Array.isArray(left) && Array.isArray(right)) {
    budget.steps(left.length + right.length);
    return literal([...left, ...right]);
  }
  return applyBinary(operator, known(left), known(right), budget);
}

/** Joins values into a text. References become parts of an unknown text. */
function concatenate(values: readonly Value[], budget: Budget): string | Unknown {
  const parts: (string | Reference)[] = [];
  for (const value of values) {
    if (!isUnknown(value)) addPart(parts, textOf(known(value), budget));
    else if (value.parts === null) throw new NeedsResult();
    else for (const part of value.parts) addPart(parts, part);
  }
  const [first, ...more] = parts;
  if (more.length === 0 && typeof first !== 'object') return first ?? '';
  // The empty part makes this a text. A lone reference would keep its result's type.
  return unknownOf(more.length === 0 ? [...parts, ''] : parts);
}

function addPart(parts: (string | Reference)[], part: string | Reference): void {
  const last = parts.at(-1);
  if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
  else parts.push(part);
}

function filter(expression: Of<'filter'>, names: Names, budget: Budget): Operand {
  const operand = evaluate(expression.operand, names, budget);
  if (expression.name === 'default') return defaulted(operand, expression.args, names, budget);
  const value = known(operand);
  const found = filterNamed(expression.name);
  return found.apply(value, argumentsOf(expression.args, found.parameters, names, budget), budget);
}

function defaulted(operand: Operand, args: FilterArguments, names: Names, budget: Budget): Operand {
  const fallback = args.positional[0] ?? args.named.get('default_value');
  const emptyToo = args.positional[1] ?? args.named.get('boolean');
  const replacesEmpty = emptyToo !== undefined && truthy(known(evaluate(emptyToo, names, budget)));
  const absent = operand instanceof Missing || (replacesEmpty && !truthy(known(operand)));
  if (!absent) return known(operand);
  return fallback === undefined ? '' : evaluate(fallback, names, budget);
}

function argumentsOf(
  args: FilterArguments,
  parameters: readonly string[] | null,
  names: Names,
  budget: Budget,
): Arguments {
  const values = new Map<string, Json>();
  for (const [index, expression] of args.positional.entries()) {
    const name = parameters === null ? String(index) : parameters[index];
    if (name === undefined)
      throw invalid(`The filter takes ${parameters?.length ?? 0} arguments, not ${args.positional.length}.`);
    values.set(name, known(evaluate(expression, names, budget)));
  }
  for (const [name, expression] of args.named) {
    if (parameters !== null && !parameters.includes(name)) throw invalid(`The filter has no argument "${name}".`);
    values.set(name, known(evaluate(expression, names, budget)));
  }
  return values;
}

function test(expression: Of<'test'>, names: Names, budget: Budget): boolean {
  const operand = evaluate(expression.operand, names, budget);
  if (isUnknownOperand(operand)) throw new NeedsResult();
  const holds = expression.test === 'defined' ? !(operand instanceof Missing) : present(operand) === null;
  return holds !== expression.negate;
}

function isUnknownOperand(operand: Operand): boolean {
  return !(operand instanceof Missing) && isUnknown(operand);
}

function conditional(expression: Of<'conditional'>, names: Names, budget: Budget): Operand {
  if (truthy(known(evaluate(expression.condition, names, budget)))) return evaluate(expression.then, names, budget);
  if (expression.otherwise !== null) return evaluate(expression.otherwise, names, budget);
  return new Missing('the condition does not hold and there is no else');
}
