import { isModifier } from '../../core/changes/differences.ts';
import { SOURCES } from '../../core/secrets/secret-sources.ts';
import { inlineValue } from '../../core/text/inline-value.ts';
import { type Json, objectOf } from '../../core/values/value.ts';
import { escapeText } from '../text.ts';

/** One value on one line, escaped. */
export function valueText(value: Json): string {
  return escapeText(inlineValue(value));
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
