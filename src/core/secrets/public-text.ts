// The public text of a secret is its string with a blank for each secret value, as in `run --safe {{ env.TOKEN }}`. The
// digest covers it, a plan may show it, and `drift` compares it.

import { blankSecrets } from './secret-forms.ts';

export interface Blank {
  /** As a template would write it. */
  readonly expression: string;
  /** A secret that is written out has been blanked here, or inside the expression. */
  readonly hasLiteral?: boolean;
}

export type PublicText = readonly (string | Blank)[];

export const BLANKED_LITERAL: Blank = { expression: 'secret', hasLiteral: true };

/** Stands for a blank while the recogniser reads the text. To that, it is a value like any other. */
const WORD = 'b1ank0f5ecret';
const NUMBERED_WORD = /b1ank0f5ecret(\d*)x/g;

export function sampleText(text: PublicText): string {
  return text.map((part, at) => (typeof part === 'string' ? part : `${WORD}${at}x`)).join('');
}

/** Also blanks the secrets that are written out in the text, such as a URL's password. */
export function withoutLiterals(text: PublicText): PublicText {
  const sample = sampleText(text);
  const blanked = blankSecrets(sample, `${WORD}x`);
  const isSame = blanked.replace(NUMBERED_WORD, '') === sample.replace(NUMBERED_WORD, '');
  const blankAt = (position: string) => text[Number.parseInt(position, 10)] ?? BLANKED_LITERAL;
  return isSame ? text : blanked.split(NUMBERED_WORD).map((piece, at) => (at % 2 === 0 ? piece : blankAt(piece)));
}

export function hasLiteral(text: PublicText): boolean {
  return text.some((part) => typeof part !== 'string' && part.hasLiteral);
}

/**
 * For a field that is a secret as a whole. `Bearer` in `Bearer {{ env.TOKEN }}` is public, but a word that touches a
 * blank is a part of the secret, and so is an expression's operand.
 */
export function withoutSecretWords(text: PublicText): PublicText {
  return sampleText(text)
    .split(/([\s:/@=;&,"']+)/)
    .map((word) => (word.includes(WORD) ? BLANKED_LITERAL : word));
}

export function printedText(text: PublicText): string {
  return text.map((part) => (typeof part === 'string' ? part : `{{ ${part.expression} }}`)).join('');
}

/** Whether there is anything to compare besides the secret. */
export function hasWords(text: PublicText): boolean {
  return text.some((part) => typeof part === 'string' && part.trim() !== '');
}

/**
 * Whether a live string has the public text, with any value in each blank. Undefined if it has it only with white space
 * in a blank: that may be a key of several lines, or a command that somebody has added beside the secret.
 */
export function hasPublicText(live: string, text: PublicText): boolean | undefined {
  const pieces = sampleText(text).trim().split(NUMBERED_WORD);
  const [first = '', ...others] = pieces.filter((_, at) => at % 2 === 0);
  const [whole, last] = [live.trim(), others.pop() ?? ''];
  if (pieces.length === 1) return whole === first;
  if (!whole.startsWith(first) || !whole.slice(first.length).endsWith(last)) return false;
  let [rest, values] = [whole.slice(first.length, whole.length - last.length), ''];
  for (const piece of others) {
    const start = rest.indexOf(piece);
    if (start < 0) return false;
    [values, rest] = [values + rest.slice(0, start), rest.slice(start + piece.length)];
  }
  return /\s/.test(values + rest) ? undefined : true;
}
