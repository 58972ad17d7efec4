import { SOURCES } from '../secrets/secret-sources.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, memberOf } from '../values/value.ts';
import type { Differing, FieldDiff, Leaf } from './change.ts';

export type LeafDiff = FieldDiff & Pick<Leaf, 'path'> & Partial<Omit<Leaf, 'field'>>;

/**
 * The single differing values to show for `diff`. For each of its fields, these are the field's entries in `leaves`,
 * such as `template.containers[app].image`. A field without such entries gives one value for each differing key if it
 * is a map, such as `labels.team`, and otherwise one value for the whole field.
 */
export function differencesOf({ diff, leaves = [] }: Differing): readonly LeafDiff[] {
  return Object.entries(diff).flatMap<LeafDiff>(([field, sides]) => {
    if (field === SOURCES) return { path: field, ...sides };
    const own = leaves.filter((leaf) => leaf.field === field);
    return own.length > 0 ? own : splitMap(field, sides);
  });
}

/**
 * Whether a path in `desired` belongs to a key beside the step's `input`, such as `revision`, and not to a field of the
 * resource. `desired` stores such keys with the prefix `@`.
 */
export function isModifier(path: string): boolean {
  return path.startsWith('@');
}

/** The key of a diff that deploys new content. No `desired` has it, so it never reaches a fact. */
export const SOURCE_CONTENT = '@source_content';

/** The key of a diff that sends a secret version which has an earlier one's name. No `desired` has it either. */
export const REMADE_VERSION = '@secret_version';

function splitMap(path: string, { desired, actual }: FieldDiff): readonly LeafDiff[] {
  const whole = [{ path, desired, actual }];
  if (!isMapOrNull(desired) || !isMapOrNull(actual)) return whole;
  const differing = Object.keys({ ...actual, ...desired })
    .map((key) => ({
      path: `${path}.${key}`,
      desired: memberOf(desired, key) ?? null,
      actual: memberOf(actual, key) ?? null,
    }))
    .filter((sides) => !jsonEquals(sides.desired, sides.actual));
  return differing.length === 0 ? whole : differing;
}

function isMapOrNull(value: Json): value is JsonObject | null {
  return value === null || isJsonObject(value);
}
