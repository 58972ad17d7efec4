// The results of a loop are a map. Some mistakes in filtering them are certain before any result is known.

import { diagnostic } from '../../core/diagnostics.ts';
import type { Rendered } from '../../core/secrets/secret.ts';
import { isUnknown, type Reference, requiredBy } from '../../core/values/value.ts';
import { isRenderedMap } from './combine-filter.ts';
import type { Template } from './compiler.ts';
import { rootOf, type Scope } from './evaluator.ts';
import { type Expression, partsOf } from './expression.ts';
import type { Known } from './known-values.ts';
import { valueSoFar } from './lookahead.ts';
import { truthy } from './operators.ts';
import { readerOf } from './path-lookup.ts';
import { awaitedBy, isPending } from './pending-values.ts';
import { holdsSecret, isSecretFilter } from './secret-propagation.ts';

type Filter = Extract<Expression, { readonly kind: 'filter' }>;

// biome-ignore format: a table
const TAKES_MAP = [
  'default', 'secret', 'ternary', 'string', 'tojson', 'toyaml', 'hash',
  'length', 'list', 'values', 'items', 'dict', 'dict2items', 'map_values', 'combine',
];

function refusesMap(filter: Filter): boolean {
  const { name, args } = filter;
  const hasFallback = ['int', 'float'].includes(name) && args.positional.length + args.named.size > 0;
  return !TAKES_MAP.includes(name) && !hasFallback && !isSecretFilter(filter);
}

/**
 * The results that a waiting template's filters are sure to read, for the plan to check. A filter that refuses its map
 * gives a result with a `refusal`. If a result decides whether that filter runs, the scope is warned instead.
 */
export function filteredResults(template: Template, scope: Scope): readonly Reference[] {
  const visit = (expression: Expression, isCertain: boolean): readonly Reference[] => {
    const own = expression.kind === 'filter' ? readBy(expression, isCertain, scope) : [];
    const choice = choiceIn(expression);
    if (choice === null) return [...own, ...partsOf(expression).flatMap((part) => visit(part, isCertain))];
    const { condition, ifTrue, ifFalse } = choice;
    const holds = choice.isOpen || !hasFilter(ifTrue, ifFalse) ? null : verdictOf(condition, scope);
    const branches = [holds !== false && ifTrue, holds !== true && ifFalse].flatMap((one) => one || []);
    return [...visit(condition, isCertain), ...branches.flatMap((one) => visit(one, isCertain && holds !== null))];
  };
  return template.parts.flatMap((part) => (typeof part === 'string' ? [] : visit(part, true)));
}

function hasFilter(...expressions: readonly (Expression | undefined)[]): boolean {
  return expressions.some((one) => one !== undefined && (one.kind === 'filter' || hasFilter(...partsOf(one))));
}

interface Choice {
  readonly condition: Expression;
  readonly ifTrue?: Expression | undefined;
  readonly ifFalse?: Expression | undefined;
  /** More than the truth of the condition decides. */
  readonly isOpen?: boolean;
}

function choiceIn(one: Expression): Choice | null {
  if (one.kind === 'if') return { condition: one.condition, ifTrue: one.then, ifFalse: one.otherwise };
  if (one.kind === 'binary' && one.operator === 'and') return { condition: one.left, ifTrue: one.right };
  if (one.kind === 'binary' && one.operator === 'or') return { condition: one.left, ifFalse: one.right };
  if (one.kind !== 'filter' || !['default', 'ternary'].includes(one.name)) return null;
  return { condition: one.operand, ifTrue: { kind: 'list', items: partsOf(one).slice(1) }, isOpen: true };
}

function verdictOf(condition: Expression, scope: Scope): boolean | null {
  const value = valueSoFar(condition, scope);
  return value === undefined || isPending(value) || holdsSecret(value) ? null : truthy(value as Known);
}

function readBy(filter: Filter, isCertain: boolean, scope: Scope): readonly Reference[] {
  const { name, operand } = filter;
  if (name === 'map' && operand.kind === 'filter' && operand.name === 'values') {
    const members = isCertain ? valueSoFar(filter, scope) : undefined;
    return Array.isArray(members) ? members.flatMap((one) => (isUnknown(one) ? requiredBy(one) : [])) : [];
  }
  const value = refusesMap(filter) && rootOf(operand).kind === 'name' ? valueSoFar(operand, scope) : undefined;
  if (value === undefined || !isRenderedMap(value)) return [];
  const [first] = awaitedBy(value);
  if (first === undefined) return [];
  const { detail, hint } = refusalOf(filter, value);
  if (isCertain) return [{ address: first.address, path: '', refusal: { detail, hint } }];
  scope.warn?.({ ...diagnostic('TEMPLATE_INVALID', detail, { hint }), severity: 'warning' });
  return [];
}

/** The number of maps around each result of a step's loops. Zero for any other value. */
function loopDepth(value: Rendered | undefined): number {
  if (value === undefined || !isRenderedMap(value)) return 0;
  const [first] = Object.values(value);
  if (readerOf(first) !== undefined) return 1;
  const inner = loopDepth(first);
  return inner && inner + 1;
}

function refusalOf({ name, args }: Filter, map: Rendered) {
  const depth = loopDepth(map);
  const toList = `| values${" | map('values') | flatten".repeat(Math.max(0, depth - 1))}`;
  const namesField = depth === 0 || args.named.has('attribute') || name.endsWith('attr');
  const edit = namesField ? toList : `${toList} | map(attribute='resource.<field>')`;
  const what = depth === 0 ? 'this value is one' : "the results of a loop are one, by the loop's keys";
  return {
    detail: `${name === '[:]' ? 'A slice' : `The filter ${name}`} takes no map, and ${what}.`,
    hint: `for a list, write \`${edit}\` before it`,
  };
}
