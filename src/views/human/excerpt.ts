import { hintText } from '../../core/command-hints.ts';
import { type Diagnostic, inOwnFile } from '../../core/diagnostics.ts';
import { sourceLine } from '../../core/secrets/redact-quoted-line.ts';
import { textOf } from '../../core/text/source-text.ts';
import { displayWidth, escapeText, hanging, truncate } from '../text.ts';
import { paint, type Style } from './style.ts';

const FOREIGN_TEMPLATE_POINTER =
  // biome-ignore lint/suspicious/noTemplateCurlyInString: this is Terraform's syntax
  '`${…}` is plain text in a playbook. A template is written "{{ workload.name }}".';

/** Columns that stay for the text after the caret, where a line is cut. */
const AFTER_CARET = 30;

/** An error's line of its file, and a caret under its column. */
export function excerptLines(found: Diagnostic, indent: string, style: Style): readonly string[] {
  const { severity } = found;
  const source = found.source && inOwnFile(found.source);
  // The text of a `--set` is a bare value: no key tells whether it is secret.
  const text =
    severity === 'error' && source !== null && !source.isWholeFile && source.file !== '--set'
      ? textOf(source)
      : undefined;
  const line = source === null || text === undefined ? null : sourceLine(text, source, found);
  if (source === null || line === null) return [];
  const number = String(source.line);
  const room = style.width - indent.length - number.length - ' | '.length;
  const after = escapeText(line.after);
  const before = lastColumns(escapeText(line.before), room - Math.min(AFTER_CARET, room >> 1, after.length + 1));
  const gutter = (label: string) => `${indent}${paint(style, 'dim', `${label.padStart(number.length)} |`)} `;
  return [
    gutter(number) + truncate(before + after, room),
    gutter('') + ' '.repeat(displayWidth(before)) + paint(style, 'error', '^'),
  ];
}

function lastColumns(text: string, width: number): string {
  const reversed = (one: string) => [...one].reverse().join('');
  return reversed(truncate(reversed(text), width));
}

/** For an error at a line that has Terraform's or a shell's `${name}`. */
export function pointerLines(
  { severity, source, detail }: Diagnostic,
  indent: string,
  style: Style,
): readonly string[] {
  if (severity !== 'error' || source === null) return [];
  const line = textOf(source)?.split('\n', source.line)[source.line - 1] ?? '';
  return /\$\{\s*[a-z_]/i.test(`${hintText(detail)} ${line}`)
    ? hanging(FOREIGN_TEMPLATE_POINTER, indent, style.width)
    : [];
}
