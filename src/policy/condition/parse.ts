// Reads a condition's text. The library's parser takes the rare forms, and alone reports errors.
import { celUint, parse } from '@bufbuild/cel';
import { parseOrdinary } from './ordinary.ts';
import { DEEPEST, type Expression } from './syntax.ts';
import type { Scalar } from './values.ts';

type Parsed = ReturnType<typeof parse>['expr'];

/** The library's parser takes quadratic time in white space. */
const LONG_GAP = /(?<!\s)\s{501}/;

/** Throws an Error that says where the text is wrong. */
export function parseExpression(text: string): Expression {
  return parseOrdinary(text) ?? parseByLibrary(text);
}

export function parseByLibrary(text: string): Expression {
  if (LONG_GAP.test(text)) throw new Error('it has more than 500 spaces in a row');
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
      const { iterVar, iterRange, accuInit, loopStep, result } = node.value;
      return {
        kind: 'loop',
        name: iterVar,
        over: inner(iterRange),
        start: inner(accuInit),
        step: inner(loopStep),
        result: inner(result),
      };
    }
    default:
      throw new Error('a part of it is no expression');
  }
}
