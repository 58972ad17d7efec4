import { type Json, type JsonObject, jsonEquals } from '../../../../../src/core/values/value.ts';
import type { Defaults } from '../../../../../src/providers/google/definition/default-values.ts';

/** Whether the entry for `path` takes the value for a default. `around` is both the resource and the value's holder. */
export function isDefault(defaults: Defaults | undefined, path: string, value: Json, around: JsonObject): boolean {
  const rule = defaults?.ofCreate?.[path] ?? defaults?.values?.[path];
  if (rule instanceof RegExp) return rule.test(String(value));
  return typeof rule === 'function' ? rule(value, { holder: around, resource: around }) : jsonEquals(rule, value);
}
