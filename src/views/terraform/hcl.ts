// Keeps the cloud's texts inert in Terraform's language.
import { escapeText } from '../text.ts';

/** Invisible characters, and those that could make a command for a CI's runner. */
const WRITTEN_AS_CODE = /[\p{C}\p{Zl}\p{Zp}]|(?<=#)#|(?<=:):/gu;

export function hclString(text: string): string {
  const literal = text.replace(/["\\]/g, '\\$&').replace(/[$%](?=\{)/g, '$&$&');
  return `"${literal.replace(WRITTEN_AS_CODE, codeOf)}"`;
}

function codeOf(character: string): string {
  const digits = Number(character.codePointAt(0)).toString(16);
  return digits.length > 4 ? `\\U${digits.padStart(8, '0')}` : `\\u${digits.padStart(4, '0')}`;
}

export function hclComments(lines: readonly string[]): string {
  return lines.map((line) => `${`# ${escapeText(line)}`.trimEnd()}\n`).join('');
}
