// The public text of a secret is its string with a blank for each secret value, as in `run --safe {{ env.TOKEN }}`. The
// digest covers it, a plan may show it, and `drift` compares it.

import { type Reference, referenceText } from '../values/value.ts';
import { blankSecrets } from './secret-forms.ts';

export interface Blank {
  /** As a template would write it. */
  readonly expression: string;
  /** A secret that is written out has been blanked here, or inside the expression. */
  readonly hasLiteral?: boolean;
}

export type PublicText = readonly (string | Blank)[];

export const BLANKED_LITERAL: Blank = { expression: 'secret', hasLiteral: true };

export function blankOf(result: Reference): Blank {
  return { expression: `steps.${referenceText(result)}` };
}

/** A blank with its position in the text. The recogniser leaves such a placeholder alone. */
const PLACEHOLDER = /\{\{blank_at_(\w+)\}\}/;

function withPlaceholders(text: PublicText): string {
  return text.map((part, at) => (typeof part === 'string' ? part : `{{blank_at_${at}}}`)).join('');
}

/** Also blanks the secrets that are written out in the text, such as a URL's password. */
export function withoutLiterals(text: PublicText): PublicText {
  return blankSecrets(withPlaceholders(text), '{{blank_at_literal}}')
    .split(PLACEHOLDER)
    .map((piece, at) => (at % 2 === 0 ? piece : (text[Number(piece)] ?? BLANKED_LITERAL)));
}

export function hasLiteral(text: PublicText): boolean {
  return text.some((part) => typeof part !== 'string' && part.hasLiteral);
}

/**
 * For a field that is a secret as a whole. `Bearer` in `Bearer {{ env.TOKEN }}` is public, but a word that touches a
 * blank is a part of the secret, and so is an expression's operand.
 */
export function withoutSecretWords(text: PublicText): PublicText {
  return withPlaceholders(text)
    .split(/([\s:/@=;&,"']+)/)
    .map((word) => (PLACEHOLDER.test(word) ? BLANKED_LITERAL : word));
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
  const pieces = withPlaceholders(text).trim().split(PLACEHOLDER);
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
