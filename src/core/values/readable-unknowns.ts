// How a report for people words an unknown value. Digests, stored plans and JSON keep the placeholder of `display`.

import { hasSecretForm } from '../secrets/secret-keys.ts';
import { mapLeaves } from '../value-paths.ts';
import {
  display,
  expressionPlaceholder,
  type Json,
  knownAfterApply,
  type Piece,
  piecesIn,
  referenceText,
  type Unknown,
  undecidedIn,
  type Value,
} from './value.ts';

/** Stands for a result while a value is judged by its form. */
export const PLAIN_WORD = 'result';

/** The pieces as one string, with `word` for each unknown one. */
export function textWith(pieces: readonly Piece[], word: string): string {
  return pieces.map((piece) => (typeof piece === 'string' ? piece : word)).join('');
}

/**
 * Returns a function that rewords the placeholders of the unknown values in `values`, in any data made from them. Null
 * if there is nothing to reword.
 */
export function rewording(values: Value, showsHashes: boolean): (<T>(data: T) => T) | null {
  const texts = new Map(undecidedIn(values).map((one) => [String(display(one)), readableText(one, showsHashes)]));
  if (texts.size === 0) return null;
  // `display` may put a type before a placeholder, so one can contain another.
  const pairs = [...texts].sort(([one], [other]) => other.length - one.length);
  const reword = (text: string) => pairs.reduce((done, [from, to]) => done.replaceAll(from, () => to), text);
  return <T>(data: T) => mapLeaves(data as Json, (leaf) => (typeof leaf === 'string' ? reword(leaf) : leaf)) as T;
}

/** The literal text around the unknown parts is left out if its form makes it a secret. */
function readableText(unknown: Unknown, showsHash: boolean): string {
  const { template, refs } = unknown;
  const pieces = piecesIn(unknown);
  const word = (piece: Piece) => {
    if (typeof piece === 'string') return piece;
    if (!('from' in piece)) return knownAfterApply(piece);
    if (showsHash && template !== null) return expressionPlaceholder(template, piece.from);
    return knownAfterApply({ address: `from ${[...new Set(piece.from.map(referenceText))].join(', ')}`, path: '' });
  };
  return hasSecretForm(textWith(pieces, PLAIN_WORD), true) ? word({ from: refs }) : pieces.map(word).join('');
}
