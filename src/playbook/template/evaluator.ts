import { isUnknown, type Json, type Reference, unknownOf, type Value, type ValueObject } from '../../core/value.ts';
import type { Budget } from './budget.ts';
import type { Template } from './compiler.ts';
import { type Expression, invalid, partsOf, TemplateError } from './expression.ts';
import { filterNamed } from './filters.ts';
import { exact, numberOf, operatorNamed, toText, truthy, typeName } from './operators.ts';
import { follow, Missing, type Path, type Segment } from './paths.ts';

/** Thrown when a filter, operator or condition needs a result that is not known yet. */
export class NeedsResult extends Error {}

export type Operand = Value | Missing;

/** The names that a template can use, and the work that it may do. */
export interface Scope {
  readonly budget: Budget;
  /** The value at a path below a variable or a step's result. Throws TemplateError for an unknown name. */
  lookup(name: string, path: Path): Operand;
}

/** The value may be or contain unknown values. Throws TemplateError or NeedsResult. */
export function evaluateTemplate({ parts, whole }: Template, scope: Scope): Value {
  const values = parts.map((part) => (typeof part === 'string' ? part : defined(evaluate(part, scope))));
  return whole ? (values[0] ?? null) : concatenate(values, scope.budget);
}

/** Looks up every path whose root is wanted, in all branches of a template. */
export function visitPaths(template: Template, isWanted: (root: string) => boolean, scope: Scope): void {
  const visit = (expression: Expression): void => {
    let root = expression;
    while (root.kind === 'member') root = root.object;
    if (root.kind === 'name' && isWanted(root.name)) member(expression, scope);
    else partsOf(expression).forEach(visit);
  };
  try {
    for (const part of template.parts) if (typeof part === 'object') visit(part);
  } catch (error) {
    throw error instanceof NeedsResult ? invalid("A reference to a result can't depend on another result.") : error;
  }
}

function evaluate(expression: Expression, scope: Scope): Operand {
  scope.budget.steps(1);
  switch (expression.kind) {
    case 'literal':
      return expression.value;
    case 'name':
    case 'member':
      return member(expression, scope);
    case 'list':
      return collection(expression.items.map((item) => defined(evaluate(item, scope))));
    case 'map':
      return mapLiteral(expression.entries, scope);
    case 'unary': {
      const value = known(evaluate(expression.operand, scope));
      if (expression.operator === 'not') return !truthy(value);
      return exact(numberOf(value, '`-`') * (expression.operator === '-' ? -1 : 1));
    }
    case 'binary':
      return binary(expression, scope);
    case 'filter':
      return expression.name === 'default' ? withDefault(expression, scope) : filter(expression, scope);
    case 'test': {
      const operand = evaluate(expression.operand, scope);
      if (!(operand instanceof Missing) && isUnknown(operand)) throw new NeedsResult();
      const holds = expression.test === 'defined' ? !(operand instanceof Missing) : defined(operand) === null;
      return holds !== expression.negate;
    }
    case 'if': {
      const branch = truthy(known(evaluate(expression.condition, scope))) ? expression.then : expression.otherwise;
      return branch ? evaluate(branch, scope) : new Missing('the condition does not hold and there is no else');
    }
  }
}

type Of<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

function defined(operand: Operand): Value {
  if (!(operand instanceof Missing)) return operand;
  const hint = operand.hint() ?? 'use `| default(...)` if the value is optional';
  throw new TemplateError('TEMPLATE_UNDEFINED', `${operand.what}.`, hint, operand.place);
}

/** Throws unless the whole value is known. */
function known(operand: Operand): Json {
  const value = defined(operand);
  if (isUnknown(value) || PARTLY_UNKNOWN.has(value as object)) throw new NeedsResult();
  return value as Json;
}

/** The lists and maps that contain unknown values. Marking them saves searching every operand. */
const PARTLY_UNKNOWN = new WeakSet<object>();

function collection<T extends readonly Value[] | ValueObject>(value: T): T {
  const items: readonly Value[] = Object.values(value);
  if (items.some((item) => isUnknown(item) || PARTLY_UNKNOWN.has(item as object))) PARTLY_UNKNOWN.add(value);
  return value;
}

function mapLiteral(entries: Of<'map'>['entries'], scope: Scope): Value {
  const pairs = entries.map(([key, value]) => {
    const name = known(evaluate(key, scope));
    if (typeof name !== 'string' || name === '__proto__')
      throw invalid('A key of a map is a text (and not `__proto__`).');
    return [name, defined(evaluate(value, scope))] as const;
  });
  return collection(Object.fromEntries(pairs));
}

function member(expression: Expression, scope: Scope): Operand {
  const path: Segment[] = [];
  let root = expression;
  for (; root.kind === 'member'; root = root.object) {
    const key = known(evaluate(root.property, scope));
    if (typeof key === 'string' || typeof key === 'number') path.unshift(key);
    else throw invalid(`A key in brackets is a text or a number, not ${typeName(key)}.`);
  }
  if (root.kind === 'name') return scope.lookup(root.name, path);
  const base = evaluate(root, scope);
  return base instanceof Missing ? base : follow(known(base), path, null, null);
}

function binary(expression: Of<'binary'>, scope: Scope): Operand {
  const { operator } = expression;
  const left = evaluate(expression.left, scope);
  if (operator === 'and' || operator === 'or') {
    const decided = truthy(known(left)) === (operator === 'or');
    return decided ? left : evaluate(expression.right, scope);
  }
  const right = evaluate(expression.right, scope);
  if (operator === '~') return concatenate([defined(left), defined(right)], scope.budget);
  if (operator === '+' && Array.isArray(left) && Array.isArray(right)) {
    scope.budget.steps(left.length + right.length);
    return collection([...left, ...right]);
  }
  return operatorNamed(operator)(known(left), known(right), scope.budget);
}

/** Joins values into a text. References become parts of an unknown text. */
function concatenate(values: readonly Value[], budget: Budget): Value {
  const parts: (string | Reference)[] = [];
  for (const value of values) {
    if (!isUnknown(value)) addPart(parts, toText(known(value), budget));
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

function filter({ name, operand, args }: Of<'filter'>, scope: Scope): Json {
  const value = known(evaluate(operand, scope));
  const { apply, parameters } = filterNamed(name);
  const values = new Map<string, Json>();
  for (const [index, argument] of args.positional.entries()) {
    const key = parameters === null ? String(index) : parameters[index];
    if (!key) throw invalid(`The filter takes ${parameters?.length} arguments, not ${args.positional.length}.`);
    values.set(key, known(evaluate(argument, scope)));
  }
  for (const [key, argument] of args.named) {
    if (parameters !== null && !parameters.includes(key)) throw invalid(`The filter has no argument "${key}".`);
    values.set(key, known(evaluate(argument, scope)));
  }
  return apply(value, values, scope.budget);
}

function withDefault({ operand: expression, args }: Of<'filter'>, scope: Scope): Operand {
  const operand = evaluate(expression, scope);
  const fallback = args.positional[0] ?? args.named.get('default_value');
  const emptyToo = args.positional[1] ?? args.named.get('boolean');
  const replacesEmpty = emptyToo !== undefined && truthy(known(evaluate(emptyToo, scope)));
  const absent = operand instanceof Missing || (replacesEmpty && !truthy(known(operand)));
  if (!absent) return known(operand);
  return fallback === undefined ? '' : evaluate(fallback, scope);
}
