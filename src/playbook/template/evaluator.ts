import type { Diagnostic } from '../../core/diagnostics.ts';
import { usePublicValue } from '../../core/secrets/public-env.ts';
import { isCollection, type Rendered, Secret, UNKNOWN_RESULT } from '../../core/secrets/secret.ts';
import { isUnknown, OMITTED, type Reference, unknownOf, type Value } from '../../core/values/value.ts';
import { isRenderedMap } from './combine-filter.ts';
import { compileFile, type Template } from './compiler.ts';
import type { Budget } from './cost-budget.ts';
import { type Expression, invalid, partsOf, TemplateError, unlessFailing } from './expression.ts';
import { bindArguments, textArgument } from './filter-arguments.ts';
import { filterNamed, ternaryBranches } from './filters.ts';
import { hashedFileset } from './hashed-filesets.ts';
import { asWritten, type Known } from './known-values.ts';
import { type AttributeUse, attributeUse } from './misspelt-attributes.ts';
import { exact, numberOf, operatorNamed, toText, truthy, typeName } from './operators.ts';
import { leavesPendingUnread, READS_OUTLINE } from './partly-known-collections.ts';
import { SkippedResult } from './passed-template-text.ts';
import { follow, Lacking, loopResultsIn, Missing, type Path, type Segment, withPaidHint } from './path-lookup.ts';
import { awaitedBy, isPending, NeedsResult } from './pending-values.ts';
import { byCondition, byFilter, byOperator, JOINING } from './secret-operations.ts';
import {
  derive,
  holdsSecret,
  isSecretFilter,
  keepWrittenSecrets,
  leavesSecretsClosed,
  markSecret,
  revealed,
  secretsIn,
} from './secret-propagation.ts';
import { PARSING, PER_VALUE, textLength } from './value-size.ts';

export type Operand = Rendered | Missing;

const OMIT = new Missing('`omit` is not a value', () => 'it must be the whole value of a key or of a list element');

const NO_ELSE = new Missing(
  'the condition does not hold and there is no else',
  () => "add `else ''`, or `else omit` to leave the key out",
);

/** The names that a template can use, and the work that it may do. */
export interface Scope {
  readonly budget: Budget;
  /** The result only serves to find the variables in it. Those that merely choose a value don't count. */
  readonly isTracing?: boolean;
  /** False: a secret may be empty or missing, and is then left without a value. */
  readonly needsSecrets?: boolean;
  /** The result is only shown, so the text around a secret can stay readable. */
  readonly isProse?: boolean;
  /** The template is part of a string that the filter `render` fills. */
  readonly isInText?: boolean;
  /** The template may pass on unknown results: it has read those of a loop, or it has waited and is evaluated again. */
  readonly isEntrywise?: boolean;
  /** The value at a path below a variable or a step's result. Throws TemplateError for an unknown name. */
  lookup(name: string, path: Path): Operand;
  /** Runs a read that only asks whether a value exists, and so takes no result. */
  probe?(read: () => Operand): Operand;
  /** Stands in for a member of a written list or map that needs a result. Without it, the whole template waits. */
  readonly deferMember?: (member: Expression) => Rendered;
  /** Hears which attributes the filters found in their items. */
  readonly noteAttribute?: ((use: AttributeUse) => void) | undefined;
  /** Hears which values are joined into one string. */
  noteJoined?(values: readonly Rendered[]): void;
  warn?(warning: Diagnostic): void;
}

/** The value may be or contain unknown values, or be OMITTED. Throws TemplateError or NeedsResult. */
export function evaluateTemplate({ parts, whole }: Template, scope: Scope): Rendered {
  const operands = parts.map((part) => (typeof part === 'string' ? part : evaluate(part, scope)));
  if (whole && operands[0] === OMIT) return OMITTED;
  const values = operands.map(defined);
  return whole ? (values[0] ?? null) : concatenate(scope.isProse ? values.map(redactedIfSecret) : values, scope);
}

function redactedIfSecret(value: Rendered): Rendered {
  return value instanceof Secret ? String(value) : value;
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
      return expression.items
        .map((item) => writtenMember(item, scope))
        .filter((item) => item !== OMIT)
        .map(defined);
    case 'map':
      return mapLiteral(expression.entries, scope);
    case 'unary':
      return derive(
        byOperator(expression.operator),
        [known(evaluate(expression.operand, scope))],
        scope.budget,
        (value) => unary(expression.operator, value),
      );
    case 'binary':
      return binary(expression, scope);
    case 'filter':
      if (expression.name === 'ternary') return ternary(expression, scope);
      return expression.name === 'default' ? withDefault(expression, scope) : filter(expression, scope);
    case 'render':
      return render(expression, scope);
    case 'test':
      return test(expression, scope) !== expression.negate;
    case 'if': {
      const { condition, then, otherwise } = expression;
      return choose(evaluate(condition, scope), scope, (holds) => {
        const branch = holds ? then : otherwise;
        return branch ? evaluate(branch, scope) : NO_ELSE;
      });
    }
  }
}

function unary(operator: Of<'unary'>['operator'], value: Known): Known {
  return operator === 'not' ? !truthy(value) : exact(numberOf(value, '`-`') * (operator === '-' ? -1 : 1));
}

/** For `default` and `is defined`, to which the result of a skipped step is undefined. */
export function unlessSkipped<T>(read: () => T): T | Missing {
  try {
    return read();
  } catch (error) {
    if (error instanceof SkippedResult && error.isOptional) return new Missing('the step is skipped');
    throw error;
  }
}

/** Whether a secret is set is no secret. */
function test(expression: Of<'test'>, scope: Scope): boolean {
  const read = () => evaluate(expression.operand, scope);
  const probe = () => (scope.probe ? scope.probe(read) : read());
  const operand = present(expression.test === 'defined' ? unlessSkipped(probe) : read());
  if (isPending(operand)) {
    if (isGiven(expression.operand)) return expression.test === 'defined';
    throw new NeedsResult();
  }
  if (expression.test === 'none') return defined(operand) === null;
  return operand instanceof Secret ? operand.reveal() !== undefined : !(operand instanceof Missing);
}

/** A branch that a secret chose would give the secret away, so it is secret too. */
function choose(operand: Operand, scope: Scope, branch: (holds: boolean) => Operand): Operand {
  const condition = outlined(operand);
  if (!(condition instanceof Secret)) return branch(truthy(condition));
  const plain = revealed(condition);
  const holds = truthy(plain ?? null);
  if (scope.isTracing === true) return branch(holds);
  const chosen = plain === undefined ? condition : branch(holds);
  if (chosen instanceof Missing) return chosen;
  const branches = [true, false].map((side) =>
    plain !== undefined && side === holds ? chosen : (unlessUndecided(() => known(branch(side))) ?? null),
  );
  return derive(byCondition(condition, branches), [known(chosen), condition], scope.budget, (value) => value);
}

/** Undefined if the read fails, or must compute with a result. */
export function unlessUndecided<T>(read: () => T): T | undefined {
  try {
    return unlessFailing(read);
  } catch (error) {
    if (error instanceof NeedsResult) return undefined;
    throw error;
  }
}

/** Throws NeedsResult for the stand-in of a result, which may turn out to be missing or null. */
function present<T extends Operand>(operand: T): T {
  if (operand instanceof Secret && operand.sources.includes(UNKNOWN_RESULT)) throw new NeedsResult();
  return operand;
}

type Of<K extends Expression['kind']> = Extract<Expression, { readonly kind: K }>;

export function defined(operand: Operand): Rendered {
  if (!(operand instanceof Missing)) return operand;
  if (operand instanceof Lacking) return false;
  throw new TemplateError('TEMPLATE_UNDEFINED', `${operand.what}.`, operand.hint(), operand.place).about(
    operand.mistake,
  );
}

/** Throws unless the whole value is known. A list or map may still hold secrets. */
function known(operand: Operand): Known | Secret {
  const value = defined(operand);
  if (awaitedBy(value).length > 0) throw new NeedsResult();
  return value as Known;
}

/** Throws if the value itself is pending. The members of a list or map may be. */
function outlined(operand: Operand): Known | Secret {
  if (isPending(operand)) throw new NeedsResult();
  return defined(operand) as Known;
}

/** A result that a variable carries was given. One that is read from its step may turn out to be missing. */
function isGiven(expression: Expression): boolean {
  const root = rootOf(expression);
  return root.kind === 'name' && (root.name === 'workload' || root.name === 'iter');
}

export function rootOf(expression: Expression): Expression {
  return expression.kind === 'member' ? rootOf(expression.object) : expression;
}

function keyOf(expression: Expression, scope: Scope): Known {
  const key = asWritten(known(evaluate(expression, scope)));
  scope.budget.read(PARSING * textLength(key));
  if (!(key instanceof Secret)) return key;
  if (scope.isTracing === true) return key.reveal() ?? null;
  throw invalid(
    `The secret from ${key.sources.join(', ')} can't be a key, because keys are shown.`,
    usePublicValue(key),
  );
}

function writtenMember(expression: Expression, scope: Scope): Operand {
  try {
    return evaluate(expression, scope);
  } catch (error) {
    if (!(error instanceof NeedsResult) || scope.deferMember === undefined || mayGiveOmit(expression)) throw error;
    return scope.deferMember(expression);
  }
}

function mayGiveOmit(expression: Expression): boolean {
  return expression.kind === 'name' ? expression.name === 'omit' : partsOf(expression).some(mayGiveOmit);
}

function mapLiteral(entries: Of<'map'>['entries'], scope: Scope): Rendered {
  const pairs = entries.flatMap(([key, value]) => {
    const name = keyOf(key, scope);
    if (typeof name !== 'string' || name === '__proto__')
      throw invalid('A key of a map is a string (and not `__proto__`).');
    const item = writtenMember(value, scope);
    return item === OMIT ? [] : [[name, defined(item)] as const];
  });
  return Object.fromEntries(pairs);
}

export function member(expression: Expression, scope: Scope): Operand {
  const path: Segment[] = [];
  let root = expression;
  for (; root.kind === 'member'; root = root.object) {
    const key = keyOf(root.property, scope);
    if (typeof key === 'string' || typeof key === 'number') path.unshift(key);
    else throw invalid(`A key in brackets is a string or a number, not ${typeName(key)}.`);
  }
  if (root.kind === 'name' && root.name === 'omit' && path.length === 0) return OMIT;
  if (root.kind === 'name') return variable(root.name, path, scope);
  const base = evaluate(root, scope);
  if (base instanceof Missing) return base;
  return withPaidHint(follow(isEntrywise(base, scope) ? base : known(base), path, null, null), scope.budget);
}

function variable(name: string, path: Path, scope: Scope): Operand {
  // A rendered text has other variables than the template around it.
  const mistake = scope.isInText ? undefined : { name, path };
  try {
    return withPaidHint(scope.lookup(name, path), scope.budget, mistake);
  } catch (error) {
    const isOfPath = error instanceof TemplateError && error.place === null && !(error instanceof SkippedResult);
    throw isOfPath && ['TEMPLATE_UNDEFINED', 'UNKNOWN_STEP'].includes(error.code) ? error.about(mistake) : error;
  }
}

/**
 * Whether the known entries of a list or map can be used while others are unknown. On its first evaluation a template
 * with other results waits as a whole, so that its step depends on each of their steps.
 */
function isEntrywise(value: Rendered, scope: Scope): boolean {
  return awaitedBy(value).length > 0 && (scope.isEntrywise === true || loopResultsIn(value).length > 0);
}

/** These operators refuse `false`, and an error would also end the rest of an `until`. `not in` is the negation. */
const FALSE_IF_LACKING: readonly string[] = ['<', '<=', '>', '>=', 'in', 'not in'];

function binary(expression: Of<'binary'>, scope: Scope): Operand {
  const { operator } = expression;
  const left = evaluate(expression.left, scope);
  if (operator === 'and' || operator === 'or')
    return choose(left, scope, (holds) => (holds === (operator === 'or') ? left : evaluate(expression.right, scope)));
  const right = evaluate(expression.right, scope);
  if (FALSE_IF_LACKING.includes(operator) && (left instanceof Lacking || right instanceof Lacking))
    return operator === 'not in';
  if (operator === '~') return concatenate([defined(left), defined(right)], scope);
  if (operator === '+' && Array.isArray(left) && Array.isArray(right)) {
    scope.budget.steps(left.length + right.length);
    return [...left, ...right];
  }
  const [first, second] = [known(left), outlined(right)];
  if (operator === '+' && typeof first === 'string' && typeof second === 'string') scope.noteJoined?.([first, second]);
  const apply = (a: Known, b: Known) => operatorNamed(operator)(a, b, scope.budget);
  const readsOnlyKeys = operator.endsWith('in') && isCollection(second) && !Array.isArray(second);
  if (readsOnlyKeys && typeof first === 'string') return apply(first, second);
  return derive(byOperator(operator), [first, known(second)], scope.budget, apply);
}

/** Joins values into a string. References become parts of an unknown string. */
function concatenate(values: readonly Rendered[], scope: Scope): Rendered {
  const { budget } = scope;
  scope.noteJoined?.(values);
  if (values.some(holdsSecret))
    return derive(JOINING, values.map(known), budget, (...plain) => plain.map((part) => toText(part, budget)).join(''));
  const parts: (string | Reference)[] = [];
  for (const value of values as readonly Value[]) {
    if (!isUnknown(value)) addPart(parts, toText(known(value) as Known, budget));
    else if (value.parts === null) throw new NeedsResult();
    else {
      budget.read(PER_VALUE * value.parts.length);
      for (const part of value.parts) addPart(parts, part);
    }
  }
  const [first, ...more] = parts;
  if (more.length === 0 && typeof first !== 'object') return first ?? '';
  // The empty part makes this a string. A lone reference would keep its result's type.
  return unknownOf(more.length === 0 ? [...parts, ''] : parts);
}

function addPart(parts: (string | Reference)[], part: string | Reference): void {
  const last = parts.at(-1);
  if (typeof part === 'string' && typeof last === 'string') parts[parts.length - 1] = last + part;
  else parts.push(part);
}

/** Fills the templates in a string. They see only the given variables, which may be secret or pending. */
function render(expression: Of<'render'>, scope: Scope): Rendered {
  const { budget, isInText, noteAttribute } = scope;
  if (isInText)
    throw invalid("A rendered text can't use render itself.", 'render the inner text first, and pass it in');
  const fill = (text: Known, variables: Rendered, listener?: Scope['noteAttribute']): Rendered => {
    if (!isRenderedMap(variables)) throw invalid('render needs a map of variables.', "render({'port': 80})");
    const lookup: Scope['lookup'] = (name, path) =>
      Object.hasOwn(variables, name)
        ? follow(variables[name] ?? null, path, name, null)
        : new Missing(`The text uses "${name}", which render was not given`, () => `write render({'${name}': ...})`);
    return evaluateTemplate(compileFile(textArgument(text, 'render'), expression.parse, budget), {
      budget,
      lookup,
      isInText: true,
      noteAttribute: listener,
    });
  };
  const [text, variables] = [known(evaluate(expression.text, scope)), outlined(evaluate(expression.variables, scope))];
  if (!(text instanceof Secret || variables instanceof Secret)) return fill(text, variables, noteAttribute);
  return derive(
    byFilter('render'),
    [text, known(variables)],
    budget,
    (plain, given) => revealed(fill(plain, given)) ?? null,
  );
}

/** Whether a filter can pass pending members on unread. */
function keepsPending({ name, operand }: Of<'filter'>, { deferMember }: Scope): boolean {
  if (READS_OUTLINE.includes(name)) return isGiven(operand) || deferMember !== undefined;
  return ['combine', '[:]', 'zip', 'product'].includes(name);
}

/** As in Jinja, these give an undefined value for an empty list. */
const PICKS_ITEM = ['first', 'last', 'min', 'max'];

function filter(expression: Of<'filter'>, scope: Scope): Operand {
  const { name, operand } = expression;
  if (isSecretFilter(expression)) return asSecret(expression, scope);
  const value = outlined(evaluate(operand, scope));
  const { apply, parameters } = filterNamed(name);
  const args = argumentsOf(expression, parameters, scope);
  const operands = [value, ...args.values()];
  // `map_values` reads a map's values just as `map` reads a list.
  const [reader, read] = name === 'map_values' && isRenderedMap(value) ? ['map', Object.values(value)] : [name, value];
  const isUnread =
    keepsPending(expression, scope) || (isEntrywise(value, scope) && leavesPendingUnread(reader, read, args));
  if (!isUnread) operands.forEach(known);
  for (const one of operands) scope.budget.read(PER_VALUE * secretsIn(one).length);
  if (PICKS_ITEM.includes(name) && Array.isArray(value) && value.length === 0)
    return new Missing(`${name} of an empty list`);
  const operation = byFilter(name, [...args.keys()]);
  if (!operands.some(holdsSecret) || leavesSecretsClosed(reader, read, args)) {
    const open = args as ReadonlyMap<string, Known>;
    const result = apply(value as Known, open, scope.budget);
    const use = attributeUse(reader, read as Known, open, scope.budget);
    if (use !== null) scope.noteAttribute?.(use);
    const warning = hashedFileset(expression);
    if (warning !== null) scope.noteAttribute?.({ attribute: '| hash', warning });
    return keepWrittenSecrets(operation, operands, result, name === 'b64encode');
  }
  return derive(operation, operands.map(known), scope.budget, (plain, ...rest) =>
    apply(plain, new Map([...args.keys()].map((key, index) => [key, rest[index] ?? null])), scope.budget),
  );
}

function asSecret(expression: Of<'filter'>, scope: Scope): Secret {
  const { name, operand } = expression;
  if (name === 'secret') argumentsOf(expression, [], scope);
  const read = () => known(evaluate(operand, scope));
  const value = scope.needsSecrets === false ? unlessFailing(read) || undefined : read();
  const secret = markSecret(value, operand, scope.budget);
  if (value !== '' && value !== null) return secret;
  throw invalid(
    `The value from ${secret.sources.join(', ')} is a secret, and it is empty.`,
    'give it a value, or leave it out',
  );
}

function argumentsOf({ args }: Of<'filter'>, parameters: readonly string[] | null, scope: Scope) {
  const bound = [...bindArguments(parameters, args.positional, args.named)];
  return new Map(bound.map(([key, argument]) => [key, outlined(evaluate(argument, scope))]));
}

/** Like `if`, so the chosen value may be `omit` or a step's result. */
function ternary({ operand, args }: Of<'filter'>, scope: Scope): Operand {
  const branches = bindArguments(filterNamed('ternary').parameters, args.positional, args.named);
  const [[ifTrue, ifFalse], ifNone] = [ternaryBranches(branches), branches.get('none_val')];
  const condition = outlined(evaluate(operand, scope));
  const isNone = (condition instanceof Secret ? condition.reveal() : condition) === null;
  return choose(condition, scope, (holds) =>
    holds ? evaluate(ifTrue, scope) : ((isNone && ifNone ? evaluate(ifNone, scope) : null) ?? evaluate(ifFalse, scope)),
  );
}

function withDefault({ operand: expression, args }: Of<'filter'>, scope: Scope): Operand {
  const operand = present(unlessSkipped(() => evaluate(expression, scope)));
  const bound = bindArguments(['default_value', 'boolean'], args.positional, args.named);
  const [fallback, emptyToo] = [bound.get('default_value'), bound.get('boolean')];
  const replacement = () => (fallback === undefined ? '' : evaluate(fallback, scope));
  return choose(emptyToo === undefined ? false : evaluate(emptyToo, scope), scope, (replacesEmpty) => {
    if (operand instanceof Missing) return replacement();
    if (isGiven(expression) && isPending(operand) && !replacesEmpty) return operand;
    const value = isGiven(expression) ? outlined(operand) : known(operand);
    if (scope.isTracing === true && value instanceof Secret && value.reveal() === undefined) {
      const other = replacement();
      return other instanceof Secret ? other : value;
    }
    return replacesEmpty ? choose(value, scope, (isFilled) => (isFilled ? value : replacement())) : value;
  });
}
