// Gives the public text of a value that a template computes from a secret.

import { templateLiteral } from '../../core/advised-edits.ts';
import {
  BLANKED_LITERAL,
  type Blank,
  blankOf,
  hasLiteral,
  type PublicText,
  withoutLiterals,
} from '../../core/secrets/public-text.ts';
import { isCollection, type Rendered, Secret } from '../../core/secrets/secret.ts';
import { isSecretLeaf } from '../../core/secrets/secret-keys.ts';
import { isUnknown, piecesIn, type Unknown, type Value } from '../../core/values/value.ts';

export interface Operation {
  /** For an error, which must not quote an operand. */
  readonly name: string;
  publicText(operands: readonly Rendered[]): PublicText;
}

export const JOINING: Operation = { name: 'Joining strings', publicText: (operands) => operands.flatMap(publicTextOf) };

export function byOperator(operator: string): Operation {
  const write = ([first, second]: readonly string[]) =>
    second === undefined ? `${operator} ${first}` : `${first} ${operator} ${second}`;
  return { name: `\`${operator}\``, publicText: (operands) => [blankFor(operands, write)] };
}

export function byFilter(name: string, parameters: readonly string[] = []): Operation {
  const write = ([value, ...rest]: readonly string[]) => {
    const named = rest.map((one, at) => (/^\D/.test(parameters[at] ?? '') ? `${parameters[at]}=${one}` : one));
    return `${value} | ${name}${named.length === 0 ? '' : `(${named.join(', ')})`}`;
  };
  return { name: `The filter ${name}`, publicText: (operands) => [blankFor(operands, write)] };
}

/** It has both branches, because the chosen one would give the secret away. */
export function byCondition(condition: Secret, branches: readonly Rendered[]): Operation {
  const write = ([test, ifTrue, ifFalse]: readonly string[]) => `${ifTrue} if ${test} else ${ifFalse}`;
  return { name: 'A condition', publicText: () => [blankFor([condition, ...branches], write)] };
}

export function publicTextOf(value: Rendered): PublicText {
  if (value instanceof Secret) return value.publicText();
  if (isUnknown(value as Value)) return textOfUnknown(value as Unknown);
  return isCollection(value) ? [blankFor([value], String)] : [String(value)];
}

function textOfUnknown(unknown: Unknown): PublicText {
  return piecesIn(unknown).map((piece) => {
    if (typeof piece === 'string') return piece;
    if (!('from' in piece)) return blankOf(piece);
    return { expression: `expression ${unknown.template?.fingerprint.slice(0, 12)}` };
  });
}

/** One blank for an expression, which `write` makes from its written operands. */
export function blankFor(operands: readonly Rendered[], write: (operands: readonly string[]) => string): Blank {
  let isBlanked = false;
  const written = (value: Rendered): string => {
    if (!isCollection(value)) {
      const text = withoutLiterals(publicTextOf(value)).filter((part) => part !== '');
      isBlanked ||= hasLiteral(text);
      return typeof value === 'string' || typeof value === 'object' ? operandText(text) : String(value);
    }
    const members = Object.entries(value).map(([key, member]) => {
      const isSecret = isSecretLeaf(member, value, [key]);
      isBlanked ||= isSecret;
      const text = isSecret ? BLANKED_LITERAL.expression : written(member);
      return Array.isArray(value) ? text : `${templateLiteral(key)}: ${text}`;
    });
    return Array.isArray(value) ? `[${members.join(', ')}]` : `{${members.join(', ')}}`;
  };
  const expression = write(operands.map(written));
  return { expression, hasLiteral: isBlanked };
}

function operandText(text: PublicText): string {
  const joined = text.map((part) => (typeof part === 'string' ? templateLiteral(part) : part.expression)).join(' ~ ');
  const isSimple = text.length < 2 && (typeof text[0] !== 'object' || !joined.includes(' '));
  return isSimple ? joined || templateLiteral('') : `(${joined})`;
}
