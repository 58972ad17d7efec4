// Follows a part of a step's input to the place where a person wrote it. A load records nothing for this.

import type { Rendered } from '../../core/secrets/secret.ts';
import type { Step } from '../../core/steps/step.ts';
import { type Json, jsonEquals } from '../../core/values/value.ts';
import { InstancePositions } from '../steps/build.ts';
import { rootOf } from '../template/evaluator.ts';
import { type Expression, partsOf, unlessFailing } from '../template/expression.ts';
import { asWritten, isKnownMap, type Known } from '../template/known-values.ts';
import { childOf } from '../template/path-lookup.ts';
import {
  child,
  filled,
  type ListNode,
  type MapNode,
  type ScalarNode,
  type SourceLocation,
  type TreeNode,
} from '../yaml/tree.ts';
import { type InputEdit, KEY_LABELS, type Keys, unspelt } from './input-edits.ts';
import { operandWith, pathOf } from './operands.ts';
import { refitted } from './refit-template.ts';
import type { NodePlace } from './splice-yaml.ts';
import { StepScope } from './step-scope.ts';

export interface Source {
  readonly node: TreeNode;
  /** The value is this literal in the node's template. */
  readonly literal?: Known;
  /** A template makes another value of the node's. */
  readonly isComputed?: true;
  /** The node's template with other plain text, which gives the live value. */
  readonly refitted?: string;
}

/** A member of a list or map. A map may be merged from several files, so its place is that of the member's key. */
interface Member {
  readonly node: NodePlace;
  readonly key: string | number;
  readonly place: SourceLocation;
}

/** A template, and the scope that it is rendered in. */
interface TemplateSite {
  readonly node: ScalarNode;
  readonly scope: StepScope;
}

export class Trace {
  /** Null if the step's files don't have the value. */
  readonly source: Source | null = null;
  /** The member to remove, or to insert before. */
  member: Member | null = null;
  /** The nodes on the way to the value, with the key under which the way goes on. */
  readonly way: { readonly node: NodePlace; readonly key: Member['key'] | null }[] = [];
  /** The paths in the workload of the run's playbook that the way asks for, outermost first. Some may be undefined. */
  readonly variables: Keys[] = [];
  /** The workload that `variables` are in. */
  readonly workload: StepScope['context']['variables'] | null = null;
  readonly #isRemoval: boolean;
  readonly #live: Json;
  /** False once `member` is found, until the way shows that a member further on is optional. */
  #seeksMember = true;

  constructor({ positions }: Step, edit: InputEdit) {
    this.#isRemoval = edit.kind === 'remove';
    this.#live = edit.kind === 'replace' ? edit.value : null;
    if (!(positions instanceof InstancePositions)) return;
    const { tool, entry, iter } = positions.rendered;
    let scope = StepScope.of(entry, iter);
    const keys = edit.keys[0] === KEY_LABELS ? edit.keys.with(0, 'labels') : ['input', ...edit.keys];
    this.source = unlessFailing(() => this.#inNode(tool, keys, scope)) ?? null;
    while (scope.caller !== null) scope = scope.caller.scope;
    this.workload = scope.context.variables;
  }

  /** A data file has no scope, because it has no templates. */
  #inNode(node: TreeNode, keys: Keys, given: StepScope | null): Source | null {
    this.way.push({ node, key: null });
    const scope = node.kind === 'map' ? given : (given?.ownerOf(node) ?? null);
    if (node.kind !== 'scalar') {
      if (keys.length === 0) return { node };
      return node.kind === 'map' ? this.#inMap(node, keys, scope) : this.#inList(node, keys, scope);
    }
    const template = scope?.templateOf(node) ?? null;
    if (scope === null || template === null) return keys.length === 0 ? { node } : null;
    if (node.overrides && scope.render(node) === undefined) return this.#inNode(node.overrides, keys, given);
    const [first] = template.parts;
    const site = { node, scope };
    if (template.whole && typeof first === 'object') return this.#inExpression(first, keys, site);
    const refit = this.#refitted(template.parts, site);
    if (refit !== null) return { node, refitted: refit };
    return this.#inText(
      template.parts.map((part) => (typeof part === 'string' ? { kind: 'literal', value: part } : part)),
      site,
    );
  }

  #refitted(parts: readonly (string | Expression)[], { node, scope }: TemplateSite): string | null {
    if (typeof this.#live !== 'string') return null;
    const values = parts.flatMap((part) => (typeof part === 'string' ? [] : String(asWritten(scope.evaluate(part)))));
    return refitted(String(node.value), values, this.#live);
  }

  #inMap({ entries }: MapNode, [key, ...rest]: Keys, scope: StepScope | null): Source | null {
    const name = String(key);
    const entry = entries.get(name) ?? [...entries.values()].find((one) => unspelt(one.key) === unspelt(name));
    if (entry === undefined) return null;
    this.#pass(
      { node: { kind: 'map', origin: entry.origin, offset: entry.offset }, key: entry.key, place: entry },
      rest,
    );
    return this.#inNode(entry.value, rest, scope);
  }

  #inList(list: ListNode, [key, ...rest]: Keys, scope: StepScope | null): Source | null {
    const elements = scope?.elementsOf(list) ?? list.items.map((node, index) => ({ node, index, scope }));
    const element = elements.at(Number(key));
    const index = element?.index ?? list.items.length;
    this.#pass({ node: list, key: index, place: list.items[index] ?? list }, rest);
    if (element === undefined) return rest.length === 0 ? { node: list } : null;
    // An element that a `$loop` makes goes with the element of the loop's list.
    const [iterator] = [...(element.scope?.loops.keys() ?? [])].filter((name) => !scope?.loops.has(name)).reverse();
    if (!this.#isRemoval || rest.length > 0 || iterator === undefined || element.scope === null)
      return this.#inNode(element.node, rest, element.scope);
    this.#seeksMember = true;
    return this.#inLoop([iterator], element.scope);
  }

  #pass(member: Member, rest: Keys): void {
    this.way.push(member);
    if (rest.length > 0 || !this.#seeksMember) return;
    [this.member, this.#seeksMember] = [member, false];
  }

  #inExpression(expression: Expression, keys: Keys, site: TemplateSite): Source | null {
    const { node, scope } = site;
    const root = rootOf(expression);
    if (root.kind === 'name') return this.#inVariable(root.name, [...pathOf(expression, scope), ...keys], site);
    if (expression.kind === 'literal' && keys.length === 0) return { node, literal: expression.value };
    if (expression.kind === 'binary' && expression.operator === '~') return this.#inText(joinedParts(expression), site);
    const part = operandWith(expression, keys, scope);
    if (part === null) return this.#computedFrom(partsOf(expression), site);
    if (expression.kind === 'list' || expression.kind === 'map') this.#seeksMember &&= part.keys.length > 0;
    if (expression.kind === 'filter' && expression.name === 'default') {
      const [fallback] = expression.args.positional;
      if (this.#isRemoval && fallback?.kind === 'name' && fallback.name === 'omit') this.#seeksMember = true;
      // A workload file could define the variable that is missing.
      if (part.operand !== expression.operand) this.#noting(() => this.#inExpression(expression.operand, keys, site));
    }
    return this.#inExpression(part.operand, part.keys, site);
  }

  /** Follows a way that does not give the value, for its nodes and variables. */
  #noting<T>(follow: () => T): T {
    const seeksMember = this.#seeksMember;
    this.#seeksMember = false;
    const result = follow();
    this.#seeksMember = seeksMember;
    return result;
  }

  /** A value that is computed from a single written one is named by that one. */
  #computedFrom(operands: readonly Expression[], site: TemplateSite): Source {
    const sources = operands.flatMap((operand) => this.#noting(() => this.#inExpression(operand, [], site)) ?? []);
    const [only = site.node, ...others] = new Set(sources.map(({ node }) => node).filter((node) => node !== site.node));
    return { node: others.length === 0 ? only : site.node, isComputed: true };
  }

  /** A string is named by the one part in which the live string differs. */
  #inText(parts: readonly Expression[], site: TemplateSite): Source | null {
    const [only, ...others] = parts.filter((part) => part.kind !== 'literal' || part.value !== '');
    if (only !== undefined && others.length === 0) return this.#inExpression(only, [], site);
    if (typeof this.#live !== 'string') return this.#computedFrom(parts, site);
    const [live, texts] = [this.#live, parts.map((part) => String(asWritten(site.scope.evaluate(part))))];
    const differs = (at: number) =>
      live.startsWith(texts.slice(0, at).join('')) && live.endsWith(texts.slice(at + 1).join(''));
    return this.#computedFrom(
      parts.filter((_, at) => differs(at)),
      site,
    );
  }

  #inVariable(name: string, keys: Keys, { node, scope }: TemplateSite): Source | null {
    const data = name === 'data' ? scope.context.variables.trees.data : null;
    if (data !== null) return this.#inNode(data, keys, null);
    if (name === 'workload') return this.#inWorkload(keys, scope);
    return (name === 'iter' ? this.#inLoop(keys, scope) : null) ?? { node, isComputed: true };
  }

  #inLoop([iterator = '', ...keys]: Keys, scope: StepScope): Source | null {
    const node = scope.loops.get(String(iterator));
    if (node === undefined) return null;
    const [list, element] = [scope.render(node) as Known, childOf(scope.iter as Known, iterator)];
    if (Array.isArray(list)) return this.#inNode(node, [positionIn(list, element, scope), ...keys], scope);
    const [member = 'value', ...rest] = keys;
    const isValue = isKnownMap(list) && member === 'value';
    return isValue ? this.#inNode(node, [String(childOf(element, 'key')), ...rest], scope) : null;
  }

  /** In a module, the caller's `with` comes before the module's own value. */
  #inWorkload(keys: Keys, scope: StepScope): Source | null {
    const [name = '', ...rest] = keys;
    const { caller, context } = scope;
    const { workload, inputs } = context.variables.trees;
    const declaration = inputs?.declarationOf(String(name)) ?? null;
    if (caller === null) this.variables.push(keys);
    const given = filled(caller?.step ?? null, 'with');
    if (caller !== null && given !== null) {
      const node = given.kind === 'map' ? child(given, String(name)) : given;
      const value = node === null ? undefined : (caller.scope.render(node) as Known | undefined);
      const isGiven = (given.kind === 'map' ? value : childOf(value, name)) != null;
      const follow = () => this.#inNode(given, keys, caller.scope);
      if (isGiven) return follow() ?? this.#inDeclaration(declaration, rest);
      this.#noting(follow);
    }
    // Only a whole input could be removed in the place of its default.
    if (rest.length === 0 && child(declaration, 'default') === child(workload, String(name))) this.#seeksMember = false;
    const own = new StepScope(context, null, new Map());
    return this.#inNode(workload, keys, own) ?? this.#inDeclaration(declaration, rest);
  }

  /** The default of an input's property. */
  #inDeclaration(declaration: TreeNode | null, [key, ...rest]: Keys): Source | null {
    const inner =
      key === undefined ? null : (filled(declaration, 'properties', String(key)) ?? child(declaration, 'items'));
    if (inner === null) return null;
    const fallback = child(inner, 'default');
    return (fallback && this.#inNode(fallback, rest, null)) ?? this.#inDeclaration(inner, rest);
  }
}

function joinedParts(expression: Expression): readonly Expression[] {
  const isJoined = expression.kind === 'binary' && expression.operator === '~';
  return isJoined ? partsOf(expression).flatMap(joinedParts) : [expression];
}

/** `iter.index` is the position in the innermost loop alone. */
function positionIn(list: readonly Rendered[], element: Rendered | undefined, { iter }: StepScope): number {
  const isElement = (item: Rendered | undefined) => item === element || unlessFailing(() => jsonEquals(item, element));
  const index = Number(iter?.['index']);
  return isElement(list[index]) ? index : list.findIndex(isElement);
}
