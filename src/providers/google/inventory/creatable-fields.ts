import { valueAt, withValue } from '../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import type { Collection } from '../generic/model/collections.ts';
import { withoutPaths } from '../generic/model/common-rules.ts';
import { Field } from '../generic/model/field.ts';
import type { Rules } from '../generic/model/kind-rules.ts';
import { profileOf, rowsOf } from '../generic/model/profile.ts';

export function withoutReported(fields: JsonObject, collection: Collection): JsonObject {
  return objectOf(without(fields, Field.of(collection), (_, field) => profileOf(field).outputOnly));
}

export function withoutRollouts(fields: JsonObject, schema: Field): JsonObject {
  const isRolledOut = (_: Json, field: Field) => {
    const { isRollout = false, onlyIn } = profileOf(field).moved ?? {};
    return isRollout && (onlyIn?.(fields) ?? true);
  };
  return objectOf(without(fields, schema, isRolledOut));
}

/** Makes a resource's fields fit for a create, which refuses a setting that comes in two forms. */
export function creatable(fields: JsonObject, rules: Rules): JsonObject {
  return rowsOf(rules).reduce((all, { path, facts: { newer, notImported, whenEmpty } }) => {
    const value = valueAt(all, path);
    if (value === undefined) return all;
    const isOlderForm = newer !== undefined && valueAt(fields, newer.path) !== undefined;
    const values: readonly Json[] = Array.isArray(value) && value.length > 0 ? value : [value];
    const kept = values.filter((one) => !isOlderForm && !notImported?.(fields, one));
    if (kept.length === 0) return withoutPaths(all, [path]);
    if (kept.length < values.length) return withValue(all, path.split('.'), kept);
    return whenEmpty && jsonEquals(value, {}) ? withValue(all, path.split('.'), whenEmpty) : all;
  }, fields);
}

/** Also drops the objects that are left empty, unless an empty object has a meaning of its own. */
export function without(value: Json, field: Field, isDropped: (value: Json, field: Field) => boolean): Json {
  if (Array.isArray(value)) return value.map((item) => without(item, field.item, isDropped));
  if (!isJsonObject(value)) return value;
  const members = Object.entries(value).flatMap(([key, member]) => {
    const inner = field.at(key);
    if (isDropped(member, inner)) return [];
    const kept = without(member, inner, isDropped);
    const isEmptied = jsonEquals(kept, {}) && !jsonEquals(member, {}) && !inner.hasPresence;
    return isEmptied ? [] : [[key, kept]];
  });
  return Object.fromEntries(members);
}
