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
  // The bash 3.2 of macOS lacks `\u`, and later ones need a UTF-8 locale for it.
  return [...new TextEncoder().encode(character)].map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
}
