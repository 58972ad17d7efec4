import { isJsonObject, type Json, type JsonObject, objectOf } from '../../../../core/values/value.ts';
import type { Around } from '../../definition/field-facts.ts';
import type { Collection } from '../../generic/model/collections.ts';
import { isUnasked } from '../../generic/model/defaults.ts';
import { Field } from '../../generic/model/field.ts';
import { profileOf } from '../../generic/model/profile.ts';
import { without } from '../../inventory/creatable-fields.ts';
import { singular } from '../../tables/names.ts';
import { traitsOf } from '../attribute-traits.ts';
import { folded } from '../find-kind-and-name.ts';

// Server-side defaults: values that a user may set, and that Google returns even if nobody did.

interface Declared {
  readonly fields: JsonObject;
  /** The paths that a create needs, and that Google manages afterwards. */
  readonly createOnly: readonly string[];
}

/** A resource's fields in the live and in the offline step, and the IP addresses of the state's other resources. */
interface LiveFields {
  readonly live: JsonObject;
  readonly offline: JsonObject;
  readonly reserved: ReadonlySet<Json>;
}

/** Whether Google has picked the value, such as an address that nothing reserves. */
export function isLeftToGoogle(collection: Collection, { live, reserved }: Omit<LiveFields, 'offline'>) {
  // People plan their internal addresses, but leave the range of a peering to Google.
  const isPlanned = (value: Json) =>
    collection.kind === 'addresses'
      ? live['addressType'] === 'INTERNAL' && live['purpose'] !== 'VPC_PEERING'
      : reserved.has(value);
  return (value: Json, field: Field) => profileOf(field).isPicked && !isPlanned(value);
}

/**
 * The part of a live resource that a person would declare: no default and none of Google's usual choices, unless the
 * offline step has the field too.
 */
export function declaredOfLive(collection: Collection, sides: LiveFields): JsonObject {
  const isGoogles = isLeftToGoogle(collection, sides);
  const around = { holder: {}, resource: sides.live };
  const stored = new Set(pathsIn(sides.offline));
  const isUsual = (value: Json, field: Field) => isUnasked(value, field, around);
  const fields = without(
    sides.live,
    Field.of(collection),
    (value, field) =>
      !stored.has(field.path) && (isGoogles(value, field) || (!profileOf(field).needsHolder && isUsual(value, field))),
  );
  return withoutDefaults(fields, collection, (value, field) => !stored.has(field.path) && isUsual(value, field));
}

/** The paths of a live step that a create needs, and that Google manages afterwards. */
export function chosenPaths(collection: Collection, step: Omit<LiveFields, 'offline'>): string[] {
  const [isGoogles, paths] = [isLeftToGoogle(collection, step), new Set<string>()];
  without(step.live, Field.of(collection), (value, field) => {
    if (isGoogles(value, field) && profileOf(field).isPickedOnce) paths.add(field.path);
    return false;
  });
  return [...paths];
}

/** The dotted paths of all members, without list positions. */
function pathsIn(value: Json, prefix = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsIn(item, prefix));
  return Object.entries(objectOf(value)).flatMap(([key, member]) => [
    prefix + key,
    ...pathsIn(member, `${prefix}${key}.`),
  ]);
}

/** Whether a create without the field may give this value: one that Google picks, or one of the table of defaults. */
export function mayBeUnasked(value: Json, field: Field, around?: Around): boolean {
  return profileOf(field).isPicked || isUnasked(value, field, around) || /UNSPECIFIED$/.test(String(value));
}

/** The end of an attribute's or a field's path, in a form that both share. */
function plain(path: string): string {
  return path
    .split('.')
    .slice(-2)
    .map((key) => folded(singular(key)))
    .join('.');
}

/** Whether a live `false` has to be written, because a resource of this type would get another value without it. */
export function meansFalse(type: string): (field: Field) => boolean {
  const nested = [...traitsOf('sentWhenZero', type).keys()].filter((path) => path.includes('.'));
  const meant = new Set([...traitsOf('meantWhenZero', type).keys(), ...nested].map(plain));
  return (field) => meant.has(plain(field.path));
}

/** A trait of the attribute that is named like the field. */
export function traitOfField(trait: 'preset' | 'mayBeComputed', type: string, field: Field): string | undefined {
  return [...traitsOf(trait, type)].find(([path]) => plain(path) === plain(field.path))?.[1];
}

/** An object that has no other member keeps its defaults, because its presence may have a meaning. */
function withoutDefaults(fields: Json, collection: Collection, isDefault: (value: Json, field: Field) => boolean) {
  const strip = (value: Json, field: Field): Json => {
    if (Array.isArray(value)) return value.map((item) => strip(item, field.item));
    if (!isJsonObject(value)) return value;
    const kept = Object.entries(value).filter(([key, member]) => !isDefault(member, field.at(key)));
    if (kept.length === 0 && field.path !== '') return value;
    return Object.fromEntries(kept.map(([key, member]) => [key, strip(member, field.at(key))]));
  };
  return objectOf(strip(fields, Field.of(collection)));
}

/** Whether no step should declare the field. One that a create may choose is not Google's alone. */
export function isGooglesAlone(field: Field): boolean {
  const { outputOnly, isPicked } = profileOf(field);
  return outputOnly && !isPicked;
}

/** A state does not say who chose a value. One that Google may have chosen is kept for a create, and not enforced. */
export function declaredOfState(stored: JsonObject, collection: Collection): Declared {
  const createOnly = new Set<string>();
  const fields = without(stored, Field.of(collection), (_, field) => {
    if (profileOf(field).isPickedOnce) createOnly.add(field.path);
    return isGooglesAlone(field);
  });
  return { fields: objectOf(fields), createOnly: [...createOnly] };
}
