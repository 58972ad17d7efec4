// List elements of the form `{ $loop, $when, $value }`.

import { usePublicValue } from '../../core/secrets/public-env.ts';
import { isCollection, type Rendered, type RenderedObject, Secret } from '../../core/secrets/secret.ts';
import { didYouMean } from '../../core/text/did-you-mean.ts';
import { withDeclared } from '../../core/values/declared-results.ts';
import type { Value } from '../../core/values/value.ts';
import { ITERATOR } from '../syntax/value-types.ts';
import { isTemplate } from '../template/compiler.ts';
import type { Budget } from '../template/cost-budget.ts';
import { TemplateError } from '../template/expression.ts';
import { type Known, withoutDecimals } from '../template/known-values.ts';
import { conditionHolds } from '../template/operators.ts';
import { isPending } from '../template/pending-values.ts';
import { parseAs } from '../yaml/key-table.ts';
import {
  child,
  describe,
  describeValue,
  type MapNode,
  type SourceLocation,
  scalarOf,
  type TreeNode,
} from '../yaml/tree.ts';
import { outlineOf } from './deferred-templates.ts';

const FORM_KEYS = ['$loop', '$when', '$value'];
const LOOP_KEYS = ['in', 'iterator'];
const LONG_FORM = 'write $loop: { in: <the list>, iterator: each }, and read the element as iter.each';

/** The value of `iter`. Null outside of a loop. */
export type Iterators = RenderedObject | null;

interface ElementScope {
  readonly budget: Budget;
  /** Undefined: an error was reported. */
  render(node: TreeNode, iter: Iterators): Rendered | undefined;
}

/** A node to render, and the iterators that it sees. */
export interface ListElement {
  readonly node: TreeNode;
  readonly iter: Iterators;
}

export function isForm(node: TreeNode): boolean {
  return node.kind === 'map' && FORM_KEYS.some((key) => node.entries.has(key));
}

/** `$value` alone may be a key of somebody's data. Throws TemplateError. */
export function refuseStrayForm({ entries }: MapNode): void {
  const entry = entries.get('$loop') ?? entries.get('$when');
  if (entry === undefined) return;
  const hint = 'put `- ` before it; for an optional key, write "{{ value if condition else omit }}"';
  throw wrong(`${entry.key} works only on an element of a list.`, entry, hint);
}

/** The elements that one written element stands for. Throws TemplateError. */
export function expandElement(element: ListElement, scope: ElementScope): readonly ListElement[] {
  const { node } = element;
  if (node.kind !== 'map' || !isForm(node)) return [element];
  checkForm(node, FORM_KEYS, 'An element with $loop, $when or $value');
  const [loop, when, value] = [child(node, '$loop'), child(node, '$when'), required(node, '$value', 'The element')];
  let passes: readonly Iterators[] = [element.iter];
  for (const one of loopsIn(loop)) passes = passes.flatMap((outer) => iterate(one, outer, scope));
  const kept = passes.filter((iter) => when === null || holds(when, iter, scope));
  scope.budget.values(kept.length * value.size);
  return kept.flatMap((iter) => expandElement({ node: value, iter }, scope));
}

function loopsIn(loop: TreeNode | null): readonly TreeNode[] {
  if (loop === null) return [];
  return loop.kind === 'list' && loop.items.length > 0 ? loop.items : [loop];
}

function iterate(loop: TreeNode, outer: Iterators, scope: ElementScope): readonly Iterators[] {
  if (loop.kind !== 'map') throw wrong(`$loop must be { in, iterator }, not ${describe(loop)}.`, loop, LONG_FORM);
  checkForm(loop, LOOP_KEYS, '$loop');
  const [source, iterator] = [required(loop, 'in', '$loop'), required(loop, 'iterator', '$loop')];
  const name = scalarOf(iterator);
  if (typeof name !== 'string' || !parseAs(ITERATOR, name).success)
    throw wrong(`$loop.iterator must be ${ITERATOR.expected}.`, iterator);
  if (outer !== null && Object.hasOwn(outer, name))
    throw wrong(`An outer loop already has the iterator "${name}". Each loop needs its own.`, iterator);
  const list = decided(source, '$loop.in', outlineOf(scope.render(source, outer)));
  if (list === undefined) return [];
  if (!isCollection(list))
    throw wrong(`$loop.in must be a list or a map, not ${describeValue(withoutDecimals(list as Known))}.`, source);
  const items = Array.isArray(list) ? list : Object.entries(list).map(([key, value]) => ({ key, value }));
  scope.budget.elements(items.length);
  return items.map((item, index) => ({ ...outer, [name]: item, index }));
}

/** As in a step's `when`, the braces are optional. */
function holds(when: TreeNode, iter: Iterators, scope: ElementScope): boolean {
  if (when.kind !== 'scalar' || when.value === null)
    throw wrong(`$when must be a quoted expression, not ${describe(when)}.`, when);
  const written = String(when.value).trim();
  const text = isTemplate(written) ? written : `{{ ${written} }}`;
  // "{{ a }} == b" renders to a string, which would always count as true.
  if (text.lastIndexOf('{{') !== 0 || !text.endsWith('}}'))
    throw wrong('$when has text outside of {{ }}.', when, 'put the whole condition into one {{ }}');
  return conditionHolds((decided(when, '$when', scope.render({ ...when, value: text }, iter)) ?? null) as Known);
}

/** A plan shows how many elements a list has. */
function decided(node: TreeNode, what: string, value: Rendered | undefined): Rendered | undefined {
  if (value instanceof Secret) {
    const detail = `${what} can't use the secret from ${value.sources.join(', ')}: the list would give it away.`;
    throw new TemplateError('SECRET_MISPLACED', detail, usePublicValue(value), node);
  }
  const declared = isPending(value) ? withDeclared(value as Value) : value;
  if (!isPending(declared)) return declared;
  const detail = `${what} can't wait for another step's result; it must be known before anything runs.`;
  throw new TemplateError('STATIC_REQUIRED', detail, 'use the result in $value', node);
}

function checkForm(map: MapNode, keys: readonly string[], what: string): void {
  const stray = [...map.entries.values()].find(({ key }) => !keys.includes(key));
  if (stray === undefined) return;
  const hint = didYouMean(stray.key, keys) ?? `keys: ${keys.join(', ')}`;
  throw new TemplateError('UNKNOWN_KEY', `${what} has no key "${stray.key}".`, hint, stray);
}

function required(map: MapNode, key: string, what: string): TreeNode {
  const node = child(map, key);
  if (node === null) throw new TemplateError('MISSING_KEY', `${what} lacks the key "${key}".`, null, map);
  return node;
}

function wrong(detail: string, place: SourceLocation, hint: string | null = null): TemplateError {
  return new TemplateError('INVALID_VALUE', detail, hint, place);
}
