// Reads a condition's text with the library's parser, and turns its tree into ours.
import { celUint, parse } from '@bufbuild/cel';
import { sha256Hex } from '../../core/values/value.ts';
import { DEEPEST, type Expression } from './syntax.ts';
import type { Scalar } from './values.ts';

type Parsed = ReturnType<typeof parse>['expr'];

/** The library's parser takes quadratic time in white space. */
const LONG_GAP = /(?<!\s)\s{501}/;

/** A comment or a string, whose characters mean nothing to the parser. */
const COMMENT_OR_TEXT =
  /\/\/.*|\b(?:[bB]?[rR])(?:"""[\s\S]*?(?:"""|$)|'''[\s\S]*?(?:'''|$)|"[^"]*"?|'[^']*'?)|("""|'''|"|')(?:\\[\s\S]|[^\\])*?(?:\1|\\?$)/;

// Valid CEL that the library's parser refuses.
/** `` labels.`cost-center` `` */
const QUOTED_FIELD = /\.\s*`([\w./ -]+)`(?!\w|\s*\()/;
/** `trueName`, which the library reads as `true` and a rest. */
const NAME_LIKE_BOOLEAN = /\b((?:true|false)\w+)/;
/** `size( )` */
const SPACED_BRACKETS = /\((\s+)\)/;

const UNREADABLE_FORM = new RegExp(
  [COMMENT_OR_TEXT, QUOTED_FIELD, NAME_LIKE_BOOLEAN, SPACED_BRACKETS].map(({ source }) => source).join('|'),
  'g',
);

/** Throws an Error that says where the text is wrong. */
export function parseExpression(text: string): Expression {
  if (LONG_GAP.test(text)) throw new Error('it has more than 500 spaces in a row');
  const { plain, standIns } = forLibrary(text);
  return fromLibrary(parse(plain).expr, 0, standIns);
}

/** Rewrites the forms that the library's parser refuses. `standIns` has the written name for each made-up one. */
function forLibrary(text: string) {
  const standIns = new Map<string, string>();
  const unused = `_${sha256Hex(text).slice(0, 8)}_`;
  const standInFor = (written: string) => {
    const standIn = unused + standIns.size;
    standIns.set(standIn, written);
    return standIn;
  };
  const plain = text.replace(UNREADABLE_FORM, (found, _quote, field?: string, name?: string, gap?: string) => {
    if (field !== undefined) return `.${standInFor(field)}`;
    if (name !== undefined) return standInFor(name);
    return gap === undefined ? found : `()${gap}`;
  });
  return { plain, standIns };
}

function fromLibrary(parsed: Parsed | undefined, depth: number, standIns: ReadonlyMap<string, string>): Expression {
  if (depth > DEEPEST) throw new Error('it nests too deep');
  const inner = (part: Parsed | undefined) => fromLibrary(part, depth + 1, standIns);
  const written = (name: string) => standIns.get(name) ?? name;
  const node = parsed?.exprKind;
  switch (node?.case) {
    case 'constExpr': {
      const { case: type, value } = node.value.constantKind;
      if (type === 'uint64Value') return { kind: 'literal', value: celUint(value) };
      return { kind: 'literal', value: type === 'nullValue' ? null : (value as Scalar) };
    }
    case 'identExpr': {
      const replaced = standIns.get(node.value.name.replace('.', ''));
      if (replaced !== undefined && !NAME_LIKE_BOOLEAN.test(replaced))
        throw new Error('only a field can stand in backticks');
      return { kind: 'name', name: replaced ?? node.value.name };
    }
    case 'selectExpr': {
      const { operand, field, testOnly } = node.value;
      return { kind: 'field', of: inner(operand), key: written(field), isTest: testOnly };
    }
    case 'callExpr': {
      const { function: name, target, args } = node.value;
      if (name === 'quote' && target?.exprKind.case === 'identExpr' && target.exprKind.value.name === 'strings')
        return { kind: 'call', name: 'strings.quote', args: args.map(inner), isMethod: false };
      const isMethod = target !== undefined;
      return { kind: 'call', name: written(name), args: (isMethod ? [target, ...args] : args).map(inner), isMethod };
    }
    case 'listExpr':
      return { kind: 'list', items: node.value.elements.map(inner) };
    case 'structExpr': {
      if (node.value.messageName !== '') throw new Error(`there is no type ${written(node.value.messageName)}`);
      const entries = node.value.entries.map(
        ({ keyKind, value }) => [inner(keyKind.case === 'mapKey' ? keyKind.value : undefined), inner(value)] as const,
      );
      return { kind: 'map', entries };
    }
    case 'comprehensionExpr': {
      const { iterVar, iterRange, accuInit, loopStep, result } = node.value;
      return {
        kind: 'loop',
        name: written(iterVar),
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
