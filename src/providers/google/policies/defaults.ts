// The value that a policy reads in a field that has none.

import {
  CLOUD_DECIDES,
  type DependentDefault,
  type FieldDefault,
  type KindFields,
  OUTPUT_ONLY,
} from '../../../core/policies/catalogue.ts';
import { lastKey } from '../../../core/text/last-part.ts';
import { type Keys, mapLeaves, memberAt, withValue } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import { isUnspecified } from '../generic/merge/scalars.ts';
import { Field, type FieldType } from '../generic/model/field.ts';
import type { Rules } from '../generic/model/kind-rules.ts';
import {
  BOOKKEEPING,
  type Default,
  hasDefaultAccount,
  profileOf,
  spellingsOf,
  TOP_IDS,
  TOP_TIMES,
} from '../generic/model/profile.ts';
import { fieldsAlong } from '../generic/secrets/live-secrets.ts';

/** Google fills in such a field so often that its empty value would be a guess. */
const OFTEN_FILLED: readonly FieldType[] = ['enum', 'integer', 'int64', 'number', 'duration'];

/** A create lacks the `name` only if Google assigns it. */
const OWN_FIELDS = ['name', ...TOP_IDS, ...TOP_TIMES];

export const defaultOf: KindFields['defaultOf'] = (field, absence, hasHolder) => {
  if (!(field instanceof Field)) return undefined;
  const { absent, created = absent, needsHolder } = profileOf(field);
  const applies = hasHolder || !needsHolder;
  // Some APIs don't return the default account that they use.
  if (absent === undefined && hasHolder && hasDefaultAccount(field)) return CLOUD_DECIDES;
  if (absence === 'response') return applies && absent ? readingOf(absent, undefined) : undefined;
  if (applies && created) return readingOf(created, CLOUD_DECIDES);
  if (absence === 'reset') return undefined;
  if (isSetByGoogle(field)) return OUTPUT_ONLY;
  return OFTEN_FILLED.includes(field.type) ? CLOUD_DECIDES : undefined;
};

export const isAlias: KindFields['isAlias'] = (field, text) =>
  field instanceof Field && profileOf(field).pickedBy === text;

function readingOf(known: Default, ifUntold: FieldDefault): FieldDefault | DependentDefault {
  const told = (value: Json | undefined) => (value === undefined ? ifUntold : value);
  return known.isComputed ? (around) => told(known.valueIn(around)) : told(known.value);
}

export function isSetByGoogle(field: Field): boolean {
  const isBookkeeping = BOOKKEEPING.test(lastKey(field.path)) || OWN_FIELDS.includes(field.path);
  return !field.isDeclarable || profileOf(field).outputOnly || isBookkeeping;
}

/** A create treats an enum's `UNSPECIFIED` as if the field were omitted. */
export function withUnspecifiedFilled(fields: JsonObject, schema: Field): JsonObject {
  const filled = mapLeaves(fields, (leaf, keys) => {
    const field = typeof leaf === 'string' && fieldsAlong(schema, keys, fields).at(-1);
    if (!field || !isUnspecified(leaf, field)) return leaf;
    const holder = objectOf(memberAt(fields, keys.slice(0, -1)));
    return profileOf(field).created?.valueIn({ holder, resource: fields }) ?? leaf;
  });
  return objectOf(filled);
}

/** Google copies a setting to its other spelling. Of two that differ, the one that has changed since `before` holds. */
export function inBothSpellings(fields: JsonObject, before: JsonObject, rules: Rules): JsonObject {
  return spellingsOf(rules).reduce((all, { older, newer }) => {
    const [olderKeys, newerKeys] = [older.split('.'), newer.path.split('.')];
    const hasChanged = (keys: Keys) => !jsonEquals(memberAt(fields, keys), memberAt(before, keys));
    const copied = (into: JsonObject, from: Keys, to: Keys, convert = (value: Json) => value) => {
      const value = memberAt(fields, from);
      const isOutdated = !hasChanged(to) && (hasChanged(from) || (value != null && memberAt(fields, to) == null));
      if (!isOutdated) return into;
      return withValue(into, to, value == null || isHidden(value) ? (value ?? null) : convert(value));
    };
    return copied(copied(all, olderKeys, newerKeys, newer.fromOlder), newerKeys, olderKeys, newer.toOlder);
  }, fields);
}
