// Keeps the cloud's texts inert in Terraform's language.
import { unicodeEscape } from '../../core/text/characters.ts';
import { escapeText } from '../text.ts';

/** Invisible characters, and those that could make a command for a CI's runner. */
const WRITTEN_AS_CODE = /[\p{C}\p{Zl}\p{Zp}]|(?<=#)#|(?<=:):/gu;

export function hclString(text: string): string {
  const literal = text.replace(/["\\]/g, '\\$&').replace(/[$%](?=\{)/g, '$&$&');
  return `"${literal.replace(WRITTEN_AS_CODE, unicodeEscape)}"`;
}

export function hclComments(lines: readonly string[]): string {
  return lines.map((line) => `${`# ${escapeText(line)}`.trimEnd()}\n`).join('');
}
