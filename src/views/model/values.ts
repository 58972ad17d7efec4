import { SOURCES } from '../../core/secrets/secret-sources.ts';
import { isJsonObject, type Json, objectOf } from '../../core/values/value.ts';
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
  return escapeText(isModifier(path) ? `the step's ${path.slice(1)}` : path);
}

/** The results that each secret is made from, by the secret's place in the input. */
export function sourcesByPlace(sources: Json): ReadonlyMap<string, string> {
  const listed = Array.isArray(sources) ? sources.map(objectOf) : [];
  return new Map(
    listed.map(({ name, from = [] }) => [escapeText(String(name)), [from].flat().map(valueText).join(', ')]),
  );
}

function sourceTexts(sources: Json): readonly string[] {
  return [...sourcesByPlace(sources)].map(([place, from]) => `the secret in ${place} comes from ${from}`);
}
