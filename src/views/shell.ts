import { quoteArgument } from '../core/command-hints.ts';
import { escapeText, isUnsafe } from './text.ts';

/**
 * Quotes one word for a POSIX shell. Characters that are unsafe to print use the `$'...'` form of bash, zsh and ksh.
 */
export function shellQuote(word: string): string {
  if (isUnsafe(word) || escapeText(word) !== word) return `$'${[...word].map(ansiC).join('')}'`;
  return quoteArgument(word);
}

export function shellCommand(words: readonly string[]): string {
  return words.map(shellQuote).join(' ');
}

function ansiC(character: string): string {
  if (character === "'" || character === '\\') return `\\${character}`;
  if (character !== '#' && !isUnsafe(character)) return character;
  const code = character.codePointAt(0) ?? 0;
  if (code < 0x80) return `\\x${code.toString(16).padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${code.toString(16).padStart(4, '0')}` : `\\U${code.toString(16).padStart(8, '0')}`;
}
