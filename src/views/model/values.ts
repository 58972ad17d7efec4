import { SOURCES } from '../../core/secret-sources.ts';
import { isJsonObject, type Json, objectOf } from '../../core/value.ts';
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
    .flatMap(([field, value]) => (field === SOURCES ? sourceTexts(value) : `${fieldName(field)}: ${valueText(value)}`));
}

/** `desired` keeps the keys beside a step's `input` under `@`, apart from the resource's own fields. */
export function isModifier(path: string): boolean {
  return path.startsWith('@');
}

/** A field's path in the playbook's words. */
export function fieldName(path: string): string {
  if (!isModifier(path)) return escapeText(path);
  const [, place] = /^@sources\[(.*)\]/.exec(path) ?? [];
  if (place !== undefined) return escapeText(`the source of the secret in ${place}`);
  return path === SOURCES ? 'the sources of its secrets' : escapeText(`the step's ${path.slice(1)}`);
}

function sourceTexts(sources: Json): readonly string[] {
  return [sources].flat().map((source) => {
    const { name, from = [] } = objectOf(source);
    return `the secret in ${escapeText(String(name))} comes from ${[from].flat().map(valueText).join(', ')}`;
  });
}
