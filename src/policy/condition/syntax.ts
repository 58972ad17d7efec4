// The tree of a CEL expression, as the evaluator needs it.
import { celUint, parse } from '@bufbuild/cel';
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
  readonly goesOn: Expression;
  readonly step: Expression;
  readonly result: Expression;
}

export const RESULT = '@result';

/** Keeps every walk of the tree within the call stack. */
const DEEPEST = 250;

type Parsed = ReturnType<typeof parse>['expr'];

/** Throws an Error that says where the text is wrong. */
export function parseExpression(text: string): Expression {
  return fromLibrary(parse(text).expr, 0);
}

function fromLibrary(parsed: Parsed | undefined, depth: number): Expression {
  if (depth > DEEPEST) throw new Error('it nests too deep');
  const inner = (part: Parsed | undefined) => fromLibrary(part, depth + 1);
  const node = parsed?.exprKind;
  switch (node?.case) {
    case 'constExpr': {
      const { case: type, value } = node.value.constantKind;
      if (type === 'uint64Value') return { kind: 'literal', value: celUint(value) };
      return { kind: 'literal', value: type === 'nullValue' ? null : (value as Scalar) };
    }
    case 'identExpr':
      return { kind: 'name', name: node.value.name };
    case 'selectExpr':
      return { kind: 'field', of: inner(node.value.operand), key: node.value.field, isTest: node.value.testOnly };
    case 'callExpr': {
      const { function: name, target, args } = node.value;
      const isMethod = target !== undefined;
      return { kind: 'call', name, args: (isMethod ? [target, ...args] : args).map(inner), isMethod };
    }
    case 'listExpr':
      return { kind: 'list', items: node.value.elements.map(inner) };
    case 'structExpr': {
      if (node.value.messageName !== '') throw new Error(`there is no type ${node.value.messageName}`);
      const entries = node.value.entries.map(
        ({ keyKind, value }) => [inner(keyKind.case === 'mapKey' ? keyKind.value : undefined), inner(value)] as const,
      );
      return { kind: 'map', entries };
    }
    case 'comprehensionExpr': {
      const { iterVar, iterRange, accuInit, loopCondition, loopStep, result } = node.value;
      return {
        kind: 'loop',
        name: iterVar,
        over: inner(iterRange),
        start: inner(accuInit),
        goesOn: inner(loopCondition),
        step: inner(loopStep),
        result: inner(result),
      };
    }
    default:
      throw new Error('a part of it is no expression');
  }
}
