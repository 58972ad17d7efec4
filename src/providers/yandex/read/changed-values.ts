import type { Change, FieldDiff, Leaf } from '../../../core/changes/change.ts';
import type { FieldRules } from '../../../core/changes/diff.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, memberOf } from '../../../core/values/value.ts';
import { fieldKey } from '../define-kind.ts';
import type { Field, KindDefinition } from '../kind-types.ts';

type PathDiff = FieldDiff & { readonly path: string };

/** The changed values inside each field. `rules` are the step's, in which `allow_restart` frees some fields. */
export function leavesOf({ fields }: KindDefinition, { diff, fixed }: Change, rules: FieldRules): readonly Leaf[] {
  return fields.flatMap((one) => {
    const field = fieldKey(one);
    const sides = diff[field];
    if (sides === undefined) return [];
    const isRefused = rules[field] === 'fixed' || Boolean(one.refusal?.(sides.desired, sides.actual));
    const changeable = fixed.includes(field) || isRefused ? 'no' : 'yes';
    const unset = one.isAcceptedByRemoval?.(sides.actual) && { unsetPath: field };
    return differences({ ...sides, path: field }, one).map((leaf): Leaf => ({ field, ...leaf, changeable, ...unset }));
  });
}

function differences(whole: PathDiff, field: Field): readonly PathDiff[] {
  const { path, desired, actual } = whole;
  if (jsonEquals(desired, actual)) return [];
  const inside = (wanted: JsonObject, live: JsonObject, pathOf: (key: string) => string) =>
    Object.keys({ ...wanted, ...live }).flatMap((key) =>
      differences(
        { path: pathOf(key), desired: memberOf(wanted, key) ?? null, actual: memberOf(live, key) ?? null },
        field,
      ),
    );
  if (isJsonObject(desired) && isJsonObject(actual)) return inside(desired, actual, (key) => `${path}.${key}`);
  for (const member of namingMembers(field)) {
    const [wanted, live] = [byMember(desired, member), byMember(actual, member)];
    if (wanted !== null && live !== null) return inside(wanted, live, (key) => `${path}[${key}]`);
  }
  return [whole];
}

/** The members that may tell a list's elements apart, best first. */
function namingMembers({ input, isUnkeyed, keyedBy }: Field): readonly string[] {
  if (keyedBy !== undefined) return [keyedBy];
  return isUnkeyed ? [] : (input.item?.members?.map(({ key }) => key) ?? []);
}

/** Null unless each element of the list has a string of its own there. */
function byMember(list: Json, member: string): JsonObject | null {
  if (!Array.isArray(list)) return null;
  const names = list.map((element: Json) => memberOf(element, member));
  const isDistinct = names.every((name) => typeof name === 'string') && new Set(names).size === names.length;
  return isDistinct ? Object.fromEntries(names.map((name, index) => [name, list[index]])) : null;
}
