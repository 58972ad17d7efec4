import type { SourcePosition } from '../diagnostics.ts';

const TEXT = Symbol('text');

/** Lets an error quote its line. The text may hold secrets, so no copy, JSON or inspection of the position has it. */
export function withText(position: SourcePosition, text: string | undefined): SourcePosition {
  return Object.defineProperty(position, TEXT, { value: text });
}

/** The text that was parsed, which the file on disk may no longer have. */
export function textOf(position: SourcePosition & { readonly [TEXT]?: string }): string | undefined {
  return position[TEXT];
}
