// What can be known of a template before the results that it waits for: its paths, and the hash of their values.

import { isCollection, type Rendered } from '../../core/secrets/secret.ts';
import { Decimal } from '../../core/values/decimal.ts';
import {
  canonicalJson,
  isUnknown,
  onceWeakly,
  type Reference,
  requiredBy,
  sha256Hex,
  type Value,
} from '../../core/values/value.ts';
import { membersOf } from './collect-leaves.ts';
import type { Template } from './compiler.ts';
import type { Budget } from './cost-budget.ts';
import { defined, evaluateTemplate, member, rootOf, type Scope, unlessSkipped, unlessUndecided } from './evaluator.ts';
import { type Expression, invalid, partsOf, TemplateError, unlessFailing } from './expression.ts';
import { NeedsResult } from './pending-values.ts';

/** Looks up every path whose root is wanted, in all branches of a template. */
export function visitPaths(template: Template, isWanted: (root: string) => boolean, scope: Scope): void {
  const visit = (expression: Expression): void => {
    const root = rootOf(expression);
    if (root.kind === 'name' && isWanted(root.name)) member(expression, scope);
    else
      for (const part of partsOf(expression)) {
        if (part === optionalOperand(expression)) unlessSkipped(() => visit(part));
        else visit(part);
      }
  };
  try {
    for (const part of template.parts) if (typeof part === 'object') visit(part);
  } catch (error) {
    throw error instanceof NeedsResult ? invalid("A reference to a result can't depend on another result.") : error;
  }
}

export function optionalOperand(expression: Expression): Expression | null {
  if (expression.kind === 'filter' && expression.name === 'default') return expression.operand;
  return expression.kind === 'test' && expression.test === 'defined' ? expression.operand : null;
}

/** The values of the wanted paths in all branches of a template, as far as they can be read now. */
export function readPaths(template: Template, isWanted: (root: string) => boolean, scope: Scope): readonly Rendered[] {
  const read = (expression: Expression): readonly Rendered[] => {
    const root = rootOf(expression);
    try {
      if (root.kind === 'name' && isWanted(root.name))
        return [unlessFailing(() => defined(member(expression, scope))) ?? null];
    } catch (error) {
      // A result chooses the key, so any member may be used.
      if (!(error instanceof NeedsResult)) throw error;
    }
    return partsOf(expression).flatMap(read);
  };
  return template.parts.flatMap((part) => (typeof part === 'string' ? [] : read(part)));
}

/**
 * The results that a template reads whichever way its conditions go. Throws TemplateError if it reads an undefined
 * variable in that way, which would else stop an apply half-way.
 */
export function requiredResults(template: Template, scope: Scope): readonly Reference[] {
  const required = (expression: Expression): readonly Reference[] => {
    const root = rootOf(expression);
    if (root.kind !== 'name') return unconditionalParts(expression).flatMap(required);
    if (root.name === 'omit') return [];
    try {
      const value = defined(member(expression, scope)) as Value;
      return isUnknown(value) ? requiredBy(value) : [];
    } catch (error) {
      if (error instanceof NeedsResult) return [];
      throw error;
    }
  };
  return template.parts.flatMap((part) => (typeof part === 'string' ? [] : required(part)));
}

/**
 * Evaluates the parts of a template that read no result. Throws TemplateError if one exceeds the budget, or fails
 * whichever way the conditions go.
 */
export function evaluateKnownParts(template: Template, scope: Scope): void {
  const evaluate = (expression: Expression, isRequired: boolean): void => {
    try {
      scope.budget.template(() => evaluateTemplate({ parts: [expression], whole: true }, scope));
    } catch (error) {
      if (error instanceof TemplateError && !isRequired && error.code !== 'TEMPLATE_LIMIT') return;
      if (!(error instanceof NeedsResult)) throw error;
      const required = isRequired ? unconditionalParts(expression) : [];
      for (const part of partsOf(expression)) evaluate(part, required.includes(part));
    }
  };
  for (const part of template.parts) if (typeof part === 'object') evaluate(part, true);
}

/** Undefined if the expression fails, or must compute with a result. */
export function valueSoFar(expression: Expression, scope: Scope): Rendered | undefined {
  return unlessUndecided(() => evaluateTemplate({ parts: [expression], whole: true }, scope));
}

/** The pieces of a string that waits for a result. Null stands for a piece that is more than a text or a path. */
export function piecesOf({ parts }: Template, scope: Scope): readonly Rendered[] {
  const pieces = (part: string | Expression): readonly Rendered[] => {
    if (typeof part === 'string') return [part];
    if (part.kind === 'binary' && ['~', '+'].includes(part.operator)) return partsOf(part).flatMap(pieces);
    if (part.kind === 'filter' && part.name === 'format') {
      const format = valueSoFar(part.operand, scope);
      const texts = typeof format === 'string' && !/%(?!s)/.test(format) ? format.split('%s') : [];
      return [...texts.flatMap((text, at) => [text, ...part.args.positional.slice(at, at + 1).flatMap(pieces)]), null];
    }
    return [['name', 'literal'].includes(rootOf(part).kind) ? (valueSoFar(part, scope) ?? null) : null];
  };
  return parts.flatMap(pieces);
}

/** The parts of an expression that are always evaluated, and may not be undefined. */
function unconditionalParts(expression: Expression): readonly Expression[] {
  if (optionalOperand(expression) !== null) return [];
  if (expression.kind === 'if') return [expression.condition];
  if (expression.kind === 'filter' && expression.name === 'ternary') return [expression.operand];
  if (expression.kind === 'binary' && ['and', 'or'].includes(expression.operator)) return [expression.left];
  return partsOf(expression);
}

/** A hash of a value. The order of keys and the spelling of decimals count, because filters can see both. */
export function fingerprintOf(value: Rendered | undefined, budget: Budget): string {
  if (isCollection(value)) return fingerprintOfMembers(value, budget);
  const text = value instanceof Decimal ? `decimal ${value}` : canonicalJson(value ?? null);
  budget.read(text.length);
  return text;
}

/** Each pass of a loop may read the same large map. */
const fingerprintOfMembers = onceWeakly((value: object, budget: Budget): string => {
  const members = membersOf(value).map((member) => fingerprintOf(member, budget));
  budget.work(members.length);
  return sha256Hex(JSON.stringify([Array.isArray(value) ? null : Object.keys(value), members]));
});
