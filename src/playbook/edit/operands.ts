// Which operand of an expression gives a part of the expression's value unchanged, and where the operand has that part.
import { isCollection, type Rendered } from '../../core/secrets/secret.ts';
import { rootOf } from '../template/evaluator.ts';
import type { Expression } from '../template/expression.ts';
import { bindArguments } from '../template/filter-arguments.ts';
import { filterNamed } from '../template/filters.ts';
import { asWritten, type Known } from '../template/known-values.ts';
import { attributePath } from '../template/list-filters.ts';
import { truthy } from '../template/operators.ts';
import { childOf, descendantOf } from '../template/path-lookup.ts';
import type { Keys } from './input-edits.ts';
import type { StepScope } from './step-scope.ts';

/** A part of an operand's value. */
interface OperandPart {
  readonly operand: Expression;
  readonly keys: Keys;
}

type Filter = Extract<Expression, { readonly kind: 'filter' }>;

/** Null if the expression computes the part. The last key may be the position behind a list's end. */
export function operandWith(expression: Expression, keys: Keys, scope: StepScope): OperandPart | null {
  const [key, ...rest] = keys;
  const holds = (condition: Expression) => truthy((scope.evaluate(condition) ?? null) as Known);
  switch (expression.kind) {
    case 'if':
      return partOf(holds(expression.condition) ? expression.then : expression.otherwise, keys);
    case 'list':
      return partOf(expression.items.filter((item) => scope.evaluate(item) !== undefined)[Number(key)], rest);
    case 'map':
      return partOf(expression.entries.findLast(([name]) => scope.evaluate(name) === key)?.[1], rest);
    case 'member':
      return partOf(rootOf(expression), [...pathOf(expression, scope), ...keys]);
    case 'filter':
      return (FILTER_RULES[expression.name] ?? (() => null))(new FilterCall(expression, scope), keys);
    case 'binary': {
      const { operator, left, right } = expression;
      if (operator === 'or' || operator === 'and')
        return partOf(holds(left) === (operator === 'or') ? left : right, keys);
      const first = operator === '+' && key !== undefined ? scope.evaluate(left) : undefined;
      if (!Array.isArray(first)) return null;
      return Number(key) < first.length ? partOf(left, keys) : partOf(right, [Number(key) - first.length, ...rest]);
    }
    default:
      return null;
  }
}

/** The keys behind the root of `a.b[c]`. */
export function pathOf(expression: Expression, scope: StepScope): Keys {
  if (expression.kind !== 'member') return [];
  const key = asWritten(scope.evaluate(expression.property));
  return [...pathOf(expression.object, scope), typeof key === 'number' ? key : String(key)];
}

function partOf(operand: Expression | undefined, keys: Keys): OperandPart | null {
  return operand === undefined ? null : { operand, keys };
}

class FilterCall {
  readonly filter: Filter;
  readonly scope: StepScope;

  constructor(filter: Filter, scope: StepScope) {
    [this.filter, this.scope] = [filter, scope];
  }

  get operand(): Expression {
    return this.filter.operand;
  }

  argument(parameter: string): Expression | undefined {
    const { name, args } = this.filter;
    const parameters = name === 'default' ? ['default_value', 'boolean'] : filterNamed(name).parameters;
    return bindArguments(parameters, args.positional, args.named).get(parameter);
  }

  value(expression: Expression | undefined): Known | undefined {
    return expression && (this.scope.evaluate(expression) as Known | undefined);
  }

  /** The name of a pair's key or value, for `dict2items` and `items2dict`. */
  memberName(member: 'key' | 'value'): string {
    return String(this.value(this.argument(`${member}_name`)) ?? member);
  }
}

type FilterRule = (call: FilterCall, keys: Keys) => OperandPart | null;

/** An edit keeps the type that the value is written in. */
const converted: FilterRule = ({ operand }, keys) => partOf(operand, keys);

const chosenByDefault: FilterRule = (call, keys) => {
  const value = call.value(call.operand);
  const isReplaced = value === undefined || (truthy(call.value(call.argument('boolean')) ?? false) && !truthy(value));
  return partOf(isReplaced ? call.argument('default_value') : call.operand, keys);
};

const chosenByTernary: FilterRule = (call, keys) => {
  const condition = call.value(call.operand) ?? null;
  const otherwise = (condition === null ? call.argument('none_val') : undefined) ?? call.argument('false_val');
  return partOf(truthy(condition) ? call.argument('true_val') : otherwise, keys);
};

const combined: FilterRule = (call, keys) => {
  const other = call.argument('other');
  const holder = descendantOf(call.value(other) ?? null, keys.slice(0, -1));
  const isInOther = Array.isArray(holder) || childOf(holder, keys.at(-1) ?? '') !== undefined;
  return keys.length === 0 ? null : partOf(isInOther ? other : call.operand, keys);
};

const mapped: FilterRule = (call, [index, ...rest]) => {
  const attribute = call.value(call.argument('attribute'));
  if (attribute === undefined || index === undefined) return null;
  const keys = [index, ...attributePath(attribute)];
  const isDefault = descendantOf(call.value(call.operand) ?? null, keys) === undefined;
  return isDefault ? partOf(call.argument('default'), rest) : partOf(call.operand, [...keys, ...rest]);
};

const paired: FilterRule = (call, [index, member, ...rest]) => {
  const key = Object.keys(call.value(call.operand) ?? {})[Number(index)];
  const isValue = String(member) === (call.filter.name === 'items' ? '1' : call.memberName('value'));
  return key !== undefined && isValue ? partOf(call.operand, [key, ...rest]) : null;
};

const listed: FilterRule = (call, [index, ...rest]) => {
  const key = Object.keys(call.value(call.operand) ?? {})[Number(index)];
  return key === undefined ? null : partOf(call.operand, [key, ...rest]);
};

const unpaired: FilterRule = (call, [key, ...rest]) => {
  const [pairs, name] = [call.value(call.operand), call.memberName('key')];
  const index = Array.isArray(pairs) ? pairs.findLastIndex((pair) => String(childOf(pair, name)) === key) : -1;
  return index === -1 ? null : partOf(call.operand, [index, call.memberName('value'), ...rest]);
};

/** Such a filter gives the very lists and maps that its operands hold, so the outermost of them shows the way. */
const moved: FilterRule = (call, keys) => {
  const { filter } = call;
  const operands = [filter.operand, ...filter.args.positional].map((operand) => ({
    operand,
    literal: { kind: 'literal', value: call.value(operand) ?? null } as const,
  }));
  const [operand = filter.operand, ...positional] = operands.map(({ literal }) => literal);
  const result = call.value({ ...filter, operand, args: { ...filter.args, positional } }) ?? null;
  const lists = operands.filter(
    ({ literal }, at) => Array.isArray(literal.value) && (at === 0 || JOINS.has(filter.name)),
  );
  const last = lists.at(-1);
  if (Array.isArray(result) && keys.length === 1 && keys[0] === result.length)
    return partOf(last?.operand, [Object.keys(last?.literal.value ?? []).length]);
  for (let length = 0; length <= keys.length; length += 1) {
    const part = descendantOf(result, keys.slice(0, length));
    for (const { operand: list, literal } of lists) {
      const [path] = pathsTo(part, literal.value);
      if (path !== undefined) return partOf(list, [...path, ...keys.slice(length)]);
    }
  }
  return null;
};

/** Their arguments give elements too. */
const JOINS = new Set(['union', 'zip', 'product']);

/** Searches a list, and the lists in it. */
function pathsTo(part: Rendered | undefined, list: Rendered): readonly Keys[] {
  if (!isCollection(list) || !Array.isArray(list)) return [];
  const index = list.indexOf(part);
  return index === -1 ? list.flatMap((item, at) => pathsTo(part, item).map((path) => [at, ...path])) : [[index]];
}

const MOVING = ['select', 'reject', 'selectattr', 'rejectattr', 'sort', 'unique', 'list', 'flatten', '[:]', 'dict'];
const PICKING = ['first', 'last', 'min', 'max', 'difference', 'intersect'];

/** Any other filter computes its result. */
const FILTER_RULES: Readonly<Record<string, FilterRule>> = {
  string: converted,
  int: converted,
  float: converted,
  bool: converted,
  default: chosenByDefault,
  ternary: chosenByTernary,
  combine: combined,
  map: mapped,
  values: listed,
  items: paired,
  dict2items: paired,
  items2dict: unpaired,
  ...Object.fromEntries([...MOVING, ...PICKING, ...JOINS].map((name) => [name, moved])),
};
