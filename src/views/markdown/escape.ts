import { escapeText } from '../text.ts';

/** Characters with a meaning in GitHub's Markdown. */
const MARKUP = /[\\`*_[\]<>#|~&$]/g;
/** GitHub notifies the user of an `@name`. An email address is not a mention. */
const MENTION = /(?<![A-Za-z0-9_])@(?=[A-Za-z0-9_-])/g;
const AUTOLINK = /\b(https?|ftp|mailto|www)(?=[:.])/gi;
/** A zero-width space. */
const BREAK = '&#8203;';

/** Escapes text to one line without markup, mentions or links. */
export function plain(text: string): string {
  return inert(escapeText(text))
    .replace(MENTION, `&#64;${BREAK}`)
    .replaceAll('@', '&#64;')
    .replace(AUTOLINK, `$1${BREAK}`);
}

/**
 * Inline code. It gets no zero-width spaces, so that a copied URN stays valid. Entities keep URLs from becoming links.
 */
export function code(text: string): string {
  if (text === '') return '';
  const spelt = inert(escapeText(text))
    .replaceAll('@', '&#64;')
    .replace(/:(?=\/\/)/g, '&#58;')
    .replace(/w(?=ww\.)/gi, entity);
  return `<code>${spelt}</code>`;
}

function inert(text: string): string {
  return text.replace(MARKUP, entity);
}

function entity(character: string): string {
  return `&#${character.charCodeAt(0)};`;
}

/** The cells must already be escaped. A table without rows is left out. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const line = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
  return rows.length === 0 ? [] : [line(head), line(head.map(() => '---')), ...rows.map(line)];
}

/** The lines must already be escaped. */
export function document(lines: readonly string[]): string {
  return `${lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim()}\n`;
}
