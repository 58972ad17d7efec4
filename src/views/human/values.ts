import { isJsonObject, type Json } from '../../core/value.ts';
import { escapeText } from '../text.ts';

const BARE = /^[A-Za-z][\w./:@-]*$/;
const SCALAR_WORDS: ReadonlySet<string> = new Set(['true', 'false', 'null', 'yes', 'no']);
const KNOWN_LATER = /^\(known after apply: .*\)$/;

/** One value on one line, never cut: plain words bare, other texts quoted, lists and maps inline. */
export function valueText(value: Json): string {
  if (typeof value === 'string') return stringText(value);
  if (Array.isArray(value)) return `[${value.map((item: Json) => valueText(item)).join(', ')}]`;
  if (!isJsonObject(value)) return JSON.stringify(value);
  const members = Object.entries(value).map(([key, item]) => `${escapeText(key)}: ${valueText(item)}`);
  return members.length === 0 ? '{}' : `{ ${members.join(', ')} }`;
}

function stringText(value: string): string {
  if (KNOWN_LATER.test(value)) return escapeText(value);
  if (BARE.test(value) && !SCALAR_WORDS.has(value)) return value;
  return `"${escapeText(value.replace(/["\\]/g, '\\$&'))}"`;
}

/** One `field: value` line per field that the subject does not already mention. */
export function fieldTexts(
  fields: Readonly<Record<string, Json>> | null,
  mentioned: ReadonlySet<string>,
): readonly string[] {
  return Object.entries(fields ?? {})
    .filter(([field, value]) => !mentioned.has(field) && value !== null)
    .map(([field, value]) => `${escapeText(field)}: ${valueText(value)}`);
}
