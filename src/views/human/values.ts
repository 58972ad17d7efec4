import type { FieldDiff, PlanStep } from '../../core/plan.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals } from '../../core/value.ts';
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

/** `change` prints `old → new`; `compare` prints `declared x, live y`. */
export type DiffStyle = 'change' | 'compare';

/** One line per differing field, or per key of a map. */
export function diffTexts(diff: PlanStep['diff'], style: DiffStyle): readonly string[] {
  return Object.entries(diff)
    .flatMap(([field, sides]) => splitMap(field, sides))
    .map(([field, sides]) => `${escapeText(field)}: ${sidesText(sides, style)}`);
}

function splitMap(field: string, sides: FieldDiff): readonly (readonly [string, FieldDiff])[] {
  const { desired, actual } = sides;
  if (!isMapOrNull(desired) || !isMapOrNull(actual) || (desired === null && actual === null)) return [[field, sides]];
  const keys = [...new Set([...Object.keys(actual ?? {}), ...Object.keys(desired ?? {})])];
  const split = keys.map(
    (key) => [`${field}.${key}`, { desired: ownValue(desired, key), actual: ownValue(actual, key) }] as const,
  );
  const differing = split.filter(([, side]) => !jsonEquals(side.desired, side.actual));
  return differing.length === 0 ? [[field, sides]] : differing;
}

// Ignores inherited members, because a key may be `constructor`.
function ownValue(map: JsonObject | null, key: string): Json {
  return map !== null && Object.hasOwn(map, key) ? (map[key] ?? null) : null;
}

function isMapOrNull(value: Json): value is JsonObject | null {
  return value === null || isJsonObject(value);
}

function sidesText({ desired, actual }: FieldDiff, style: DiffStyle): string {
  if (style === 'compare')
    return `declared ${desired === null ? 'nothing' : valueText(desired)}, live ${actual === null ? 'nothing' : valueText(actual)}`;
  return `${actual === null ? '(not set)' : valueText(actual)} → ${desired === null ? '(removed)' : valueText(desired)}`;
}
