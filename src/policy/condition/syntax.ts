// The tree of a CEL expression, as the evaluator needs it.
import type { Scalar } from './values.ts';

export type Expression =
  | { readonly kind: 'literal'; readonly value: Scalar }
  | { readonly kind: 'name'; readonly name: string }
  /** `isTest`: inside `has()`. */
  | { readonly kind: 'field'; readonly of: Expression; readonly key: string; readonly isTest: boolean }
  /** Operators have CEL's names: `_==_`. A method's receiver is its first argument. */
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly isMethod: boolean }
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [Expression, Expression])[] }
  | Loop;

/** `all`, `exists`, `exists_one`, `filter` and `map`. `RESULT` names the value so far. */
export interface Loop {
  readonly kind: 'loop';
  readonly name: string;
  readonly over: Expression;
  readonly start: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

export const RESULT = '@result';

/** Keeps every walk of the tree within the call stack. */
export const DEEPEST = 250;

export function childrenOf(node: Expression): readonly Expression[] {
  switch (node.kind) {
    case 'literal':
    case 'name':
      return [];
    case 'field':
      return [node.of];
    case 'call':
      return node.args;
    case 'list':
      return node.items;
    case 'map':
      return node.entries.flat();
    case 'loop':
      return [node.over, node.start, node.step, node.result];
  }
}
