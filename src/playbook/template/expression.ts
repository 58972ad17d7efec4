import type { Hint } from '../../core/command-hints.ts';
import type { Code } from '../../core/diagnostics.ts';
import type { SourceLocation } from '../yaml/tree.ts';
import type { Known } from './known-values.ts';

/** All the syntax that a template can use. */
export type Expression =
  | { readonly kind: 'literal'; readonly value: Known }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'member'; readonly object: Expression; readonly property: Expression }
  | { readonly kind: 'unary'; readonly operator: '+' | '-' | 'not'; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'filter'; readonly name: string; readonly operand: Expression; readonly args: FilterArguments }
  | { readonly kind: 'render'; readonly text: Expression; readonly variables: Expression; readonly parse: Parse }
  | { readonly kind: 'test'; readonly test: 'defined' | 'none'; readonly negate: boolean; readonly operand: Expression }
  | { readonly kind: 'if'; readonly condition: Expression; readonly then: Expression; readonly otherwise?: Expression };

/** Throws TemplateError. */
export type Parse = (text: string) => Expression;

export interface FilterArguments {
  readonly positional: readonly Expression[];
  readonly named: ReadonlyMap<string, Expression>;
}

/** What a template got wrong, for the search for a hint: an expression that does not parse, or a path to nothing. */
export type Mistake =
  { readonly expression: string } | { readonly name: string; readonly path: readonly (string | number)[] };

/** The renderer catches this and reports it at the template's position. */
export class TemplateError extends Error {
  readonly code: Code;
  readonly hint: Hint | null;
  /** Set if the fault is not in the template but in a workload value or data file that it reads. */
  readonly place: SourceLocation | null;
  mistake: Mistake | undefined;

  constructor(
    code: TemplateError['code'],
    detail: string,
    hint: Hint | null = null,
    place: SourceLocation | null = null,
  ) {
    super(detail);
    this.name = 'TemplateError';
    this.code = code;
    this.hint = hint;
    this.place = place;
  }

  /** The first mistake that is noted stays, since it is the innermost. */
  about(mistake: Mistake | undefined): this {
    this.mistake ??= mistake;
    return this;
  }
}

export function invalid(detail: string, hint: Hint | null = null): TemplateError {
  return new TemplateError('TEMPLATE_INVALID', detail, hint);
}

export function exceeded(detail: string): TemplateError {
  return new TemplateError('TEMPLATE_LIMIT', detail);
}

/** For looking ahead: a template that fails is an error only where a step uses it. */
export function unlessFailing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof TemplateError) return undefined;
    throw error;
  }
}

/** Jinja's keywords and constants. */
const WORDS = new Set(['true', 'false', 'none', 'True', 'False', 'None', 'not', 'and', 'or', 'in', 'is', 'if', 'else']);
const PATH = /^\s*[A-Za-z_][A-Za-z0-9_]*(?:\.[A-Za-z_][A-Za-z0-9_]*)*\s*$/;

/** Parses a plain path such as `a.b.c`, so that most playbooks never load the full parser. Null for anything else. */
export function parsePath(text: string): Expression | null {
  if (!PATH.test(text)) return null;
  const [root, ...rest] = text.trim().split('.');
  if (root === undefined || WORDS.has(root)) return null;
  return rest.reduce<Expression>(
    (object, name) => ({ kind: 'member', object, property: { kind: 'literal', value: name } }),
    { kind: 'name', name: root },
  );
}

export function partsOf(expression: Expression): readonly Expression[] {
  switch (expression.kind) {
    case 'list':
      return expression.items;
    case 'map':
      return expression.entries.flat();
    case 'member':
      return [expression.object, expression.property];
    case 'unary':
    case 'test':
      return [expression.operand];
    case 'binary':
      return [expression.left, expression.right];
    case 'filter':
      return [expression.operand, ...expression.args.positional, ...expression.args.named.values()];
    case 'render':
      return [expression.text, expression.variables];
    case 'if':
      return [expression.condition, expression.then, ...(expression.otherwise ? [expression.otherwise] : [])];
    default:
      return [];
  }
}
