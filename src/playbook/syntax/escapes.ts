import { unicodeEscape } from '../../core/text/characters.ts';

// The characters that a written playbook must not show as they are.

// Control and format characters (bidi controls, zero-width ones), lone surrogates, line and paragraph separators.
const UNSAFE = /[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/u;
const UNSAFE_ALL = new RegExp(UNSAFE.source, 'gu');
// CI runners read `##[...]` as a command.
const RUNNER = /##(?=\w*\[)/g;

export function needsEscapes(text: string): boolean {
  return UNSAFE.test(text) || text.includes('##');
}

/** Whether a block, which has no escapes, can hold the text. */
export function fitsBlock(text: string): boolean {
  return !UNSAFE.test(text.replace(/[\n\t]/g, '')) && text.search(RUNNER) === -1;
}

export function escapeLine(line: string): string {
  return line.replace(UNSAFE_ALL, unicodeEscape).replace(RUNNER, '#\\x23');
}
