import { isList, isObject, type Json, type JsonObject } from '../../json.ts';
import type { FakeYcKnobs } from '../options.ts';

/**
 * A proto3 message as JSON, without the members that have their default value. An empty message stays, so pass empty
 * maps through `nonEmpty`.
 */
export function message(members: JsonObject): JsonObject {
  return Object.fromEntries(Object.entries(members).filter(([, value]) => !isDefault(value)));
}

function isDefault(value: Json | undefined): boolean {
  return isList(value) ? value.length === 0 : !value;
}

/** int64: a string; zero is the default and so left out. */
export function int64(value: number): string | undefined {
  return value === 0 ? undefined : String(value);
}

/** Undefined is the response of a delete. */
export type Output = JsonObject | readonly JsonObject[] | string | undefined;

export function render(output: Output, format: string, columns: readonly string[], knobs: FakeYcKnobs): string {
  if (output === undefined) return knobs.deleteOutput ?? '';
  const isEmpty = isList(output) && output.length === 0;
  if (format === 'json') return isEmpty ? (knobs.emptyList ?? '[]') : JSON.stringify(output, null, 2);
  if (typeof output === 'string') return output;
  if (format === 'text' && !isObject(output)) return table(output, columns);
  return isEmpty ? '[]' : yaml(output, '').join('\n');
}

function yaml(value: Json, indent: string): readonly string[] {
  if (isList(value))
    return value.flatMap((item) => {
      const [first = '', ...rest] = yaml(item, `${indent}  `);
      return [`${indent}- ${first.trimStart()}`, ...rest];
    });
  if (!isObject(value)) return [`${indent}${scalar(value)}`];
  return Object.entries(value).flatMap(([key, member = null]) => {
    const isBlock = isList(member) || (isObject(member) && Object.keys(member).length > 0);
    return isBlock ? [`${indent}${key}:`, ...yaml(member, `${indent}  `)] : `${indent}${key}: ${scalar(member)}`;
  });
}

/** Quotes strings that YAML would read as another type, such as a number or a date. */
function scalar(value: Json): string {
  const isWord = typeof value === 'string' && /^[A-Za-z][-\w./ ]*$/.test(value);
  return isWord && !/^(?:true|false|null|yes|no|on|off|y|n)$/i.test(value) ? value : JSON.stringify(value);
}

function table(rows: readonly JsonObject[], columns: readonly string[]): string {
  const cell = (value: Json = '') => (typeof value === 'string' ? value : JSON.stringify(value));
  const cells = rows.map((row) => columns.map((column) => cell(row[column])));
  const heads = columns.map((column) => column.replaceAll('_', ' ').toUpperCase());
  const widths = heads.map((head, at) => Math.max(head.length, ...cells.map((line) => line[at]?.length ?? 0)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+`;
  const line = (texts: readonly string[]) =>
    `|${texts.map((text, at) => ` ${text.padEnd(widths[at] ?? 0)} `).join('|')}|`;
  return [rule, line(heads), rule, ...cells.map(line), ...(cells.length === 0 ? [] : [rule])].join('\n');
}

/** The progress line that `yc` prints on stderr while it waits. */
export function progress(seconds: number): string {
  if (seconds === 0) return '';
  const ticks = Array.from({ length: Math.ceil((seconds - 1) / 5) }, (_, at) => `...${1 + at * 5}s`);
  return `${ticks.join('')}...done (${seconds}s)\n`;
}
