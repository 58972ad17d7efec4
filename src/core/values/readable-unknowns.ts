// How a report for people words an unknown value. Digests, stored plans and JSON keep the placeholder of `display`.

import { hasSecretForm } from '../secrets/secret-forms.ts';
import { isSecretPlace } from '../secrets/secret-keys.ts';
import { SOURCES } from '../secrets/secret-sources.ts';
import { isPublicText } from '../secrets/secret-words.ts';
import { eachLeaf, mapLeaves } from '../value-paths.ts';
import { shownResult } from './declared-results.ts';
import { holdsHidden } from './redaction-marks.ts';
import {
  display,
  expressionPlaceholder,
  isUnknown,
  type Json,
  knownAfterApply,
  type Piece,
  piecesIn,
  type Reference,
  referencesIn,
  referenceText,
  type Unknown,
  unknownsIn,
  type Value,
} from './value.ts';

/** Stands for a result while a value is judged by its form. */
export const PLAIN_WORD = 'result';

/** No form takes a shell's variable for a secret. With this for each result, only the text around them is judged. */
export const NO_SECRET = '$result';

/** The pieces as one string, with `word` for each unknown one. */
export function textWith(pieces: readonly (string | object)[], word: string): string {
  return pieces.map((piece) => (typeof piece === 'string' ? piece : word)).join('');
}

/**
 * Returns a function that rewords the placeholders of the unknown values in `values`, in any data made from them. Null
 * if there is nothing to reword. Once an apply has ended, a result that is still unknown is `isMissing`, even a declared
 * one.
 */
export function rewording(values: Value, showsHashes: boolean, isMissing = false): (<T>(data: T) => T) | null {
  const texts = new Map<string, string>();
  const withheld = isMissing ? new Set(referencesIn(values).map(referenceText)) : resultsInSecrets(values);
  for (const { unknown } of unknownsIn(values)) {
    const [placeholder, text] = [String(display(unknown)), readableText(unknown, showsHashes, withheld)];
    if (text !== placeholder) texts.set(placeholder, text);
  }
  if (texts.size === 0) return null;
  // `display` may put a type before a placeholder, so one can contain another.
  const pairs = [...texts].sort(([one], [other]) => other.length - one.length);
  const reword = (text: string) =>
    texts.get(text) ?? pairs.reduce((done, [from, to]) => done.replaceAll(from, () => to), text);
  return <T>(data: T) => mapLeaves(data as Json, (leaf) => (typeof leaf === 'string' ? reword(leaf) : leaf)) as T;
}

/**
 * The results in a secret's sources, and in a field that is named like a secret, unless that gets the name of a key or
 * a secret. They keep their placeholders.
 */
function resultsInSecrets(values: Value): ReadonlySet<string> {
  const found = new Set<string>();
  eachLeaf(values, (leaf, keys) => {
    const value = leaf as Value;
    if (!isUnknown(value)) return;
    const isName = () => isPublicText(textWith(piecesIn(value).map(withShownResult), PLAIN_WORD));
    if (keys.includes(SOURCES) || (isSecretPlace(values, keys) && !isName()))
      for (const ref of referencesIn(value)) found.add(referenceText(ref));
  });
  return found;
}

/** Declared results, and the text around the unknown parts, are shown unless their form makes a secret. */
function readableText(unknown: Unknown, showsHash: boolean, withheld: ReadonlySet<string>): string {
  const { template, refs } = unknown;
  const computedFrom = (sources: readonly Reference[]) =>
    showsHash && template !== null
      ? expressionPlaceholder(template, sources)
      : knownAfterApply({ address: `from ${[...new Set(sources.map(referenceText))].join(', ')}`, path: '' });
  const word = (piece: Piece) => {
    if (typeof piece === 'string') return piece;
    return 'from' in piece ? computedFrom(piece.from) : knownAfterApply(piece);
  };
  const pieces = piecesIn(unknown);
  const filled = refs.some((ref) => withheld.has(referenceText(ref))) ? pieces : pieces.map(withShownResult);
  const shown = [filled, pieces].find((some) => !hasSecretForm(textWith(some, NO_SECRET), true));
  return shown === undefined ? computedFrom(refs) : shown.map(word).join('');
}

/** A list or a map stays unknown, because a report would show it as a string. */
function withShownResult(piece: Piece): Piece {
  const value = typeof piece === 'string' ? piece : shownResult(piece);
  return value === undefined || typeof value === 'object' || holdsHidden(value) ? piece : String(value);
}
