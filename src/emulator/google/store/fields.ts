import { isDeepStrictEqual } from 'node:util';
import { isObject, type Json, type JsonObject, objectAt } from '../../json.ts';
import { ApiError } from '../wire/errors.ts';
import { camelCase } from '../wire/request-decoder.ts';

/** JSON merge patch (RFC 7396). */
export function merge(base: JsonObject, patch: JsonObject): JsonObject {
  const merged = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key);
    else merged.set(key, isObject(value) ? merge(objectAt(base, key) ?? {}, value) : value);
  }
  return Object.fromEntries(merged);
}

export function copyPath(target: JsonObject, source: JsonObject, [head = '', ...rest]: readonly string[]): JsonObject {
  const key = Object.hasOwn(source, head) || Object.hasOwn(target, head) ? head : camelCase(head);
  const value =
    rest.length === 0 ? source[key] : copyPath(objectAt(target, key) ?? {}, objectAt(source, key) ?? {}, rest);
  return { ...target, [key]: value };
}

export function valueAt(resource: JsonObject | undefined, path: string): Json | undefined {
  return path.split('.').reduce<Json | undefined>((value, key) => (isObject(value) ? value[key] : undefined), resource);
}

export function withValue(resource: JsonObject, path: string, value: Json | undefined): JsonObject {
  const [key = '', ...rest] = path.split('.');
  return {
    ...resource,
    [key]: rest.length === 0 ? value : withValue(objectAt(resource, key) ?? {}, rest.join('.'), value),
  };
}

/** A 400 with the `errors` list of the older APIs. */
export function refusal(message: string, reason = 'invalid'): ApiError {
  return new ApiError('INVALID_ARGUMENT', message, [], reason);
}

/** An absent value is not compared, since the emulator does not know every default. */
export function checkFixed(paths: readonly string[], resource: JsonObject, live: JsonObject): void {
  for (const path of paths) {
    const [before, after] = [valueAt(live, path), valueAt(resource, path)];
    if (before !== undefined && after !== undefined && !isDeepStrictEqual(before, after))
      throw refusal(`Invalid value for field '${path}': it cannot be changed after creation.`);
  }
}

export function checkDiskGrows(path: string, resource: JsonObject, live: JsonObject | undefined): void {
  if (Number(valueAt(resource, path)) < Number(valueAt(live, path)))
    throw refusal(`Invalid value for field '${path}': the disk size cannot decrease.`);
}
