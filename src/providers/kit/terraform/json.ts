import { isJsonObject, type Json, type JsonObject } from '../../../core/values/value.ts';

export function textsIn(value: Json): string[] {
  if (typeof value === 'string') return value === '' ? [] : [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

export function objectsIn(list: Json | undefined): JsonObject[] {
  return Array.isArray(list) ? list.filter(isJsonObject) : [];
}

/** Follows keys and list positions. Null where the path ends early. */
export function memberAt(root: Json | undefined, ...path: readonly string[]): Json {
  let value = root ?? null;
  for (const key of path)
    value = typeof value === 'object' && value !== null && Object.hasOwn(value, key) ? Object(value)[key] : null;
  return value;
}
