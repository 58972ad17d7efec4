import type { SourcePosition } from '../diagnostics.ts';

const TEXT = Symbol('text');

/**
 * Attaches the file's text to a position, so that an error can quote its line. The text may hold secrets, so it is a
 * hidden property: a copy, the JSON or a printout of the position does not have it.
 */
export function withText(position: SourcePosition, text: string | undefined): SourcePosition {
  return Object.defineProperty(position, TEXT, { value: text });
}

/**
 * The file's text that `withText` attached to the position. It is the text as parsed, even if the file changed since.
 */
export function textOf(position: SourcePosition & { readonly [TEXT]?: string }): string | undefined {
  return position[TEXT];
}
