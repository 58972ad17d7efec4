import { REDACTED } from '../../../core/redaction.ts';
import { isJsonObject, type Json, type JsonObject, jsonEquals, listOf, objectOf } from '../../../core/value.ts';
import { membersOf } from './compare.ts';
import type { Field } from './field.ts';
import {
  filtered,
  guardsOf,
  type Live,
  ownWrite,
  partWrite,
  pathOf,
  type Slots,
  standardRequest,
  type Write,
} from './requests.ts';
import type { Resource } from './resource.ts';
import { mergePatch } from './tables.ts';

/** The top-level fields whose declared value is not the observed one. */
export function differingFields({ fields }: Resource, actual: JsonObject): string[] {
  return Object.keys(fields).filter((key) => {
    const declared = fields[key];
    if (!isJsonObject(declared) || key !== 'labels') return !jsonEquals(declared, actual[key]);
    return Object.entries(declared).some(([inner, value]) => !jsonEquals(value, objectOf(actual[key])[inner]));
  });
}

/** The declared fields that Google does not answer, at any depth. */
export function writeOnlyFields(value: Json, field: Field): Field[] {
  if (field.isWriteOnly || value === REDACTED) return [field];
  if (Array.isArray(value)) return value.flatMap((item) => writeOnlyFields(item, field.item));
  return Object.entries(objectOf(value)).flatMap(([key, item]) => writeOnlyFields(item, field.at(key)));
}

/** The top-level fields that a new `revision` sends again. */
export function revisedFields({ fields, schema, createOnly, collection }: Resource): string[] {
  const canChange = (field: Field) => !field.isFixed && !createOnly.includes(field.path);
  if (collection.update === undefined) return [];
  return Object.keys(fields).filter(
    (key) => canChange(schema.at(key)) && writeOnlyFields(fields[key] ?? null, schema.at(key)).some(canChange),
  );
}

/** The writes that lead from the observed values to the declared ones. */
export function updateWrites(resource: Resource, actual: JsonObject): Write[] {
  const { rules, schema } = resource;
  const revised = resource.isRevised(actual) ? revisedFields(resource) : [];
  const keys = [...new Set([...differingFields(resource, actual), ...revised])];
  const setters = keys.flatMap((key) => setterWrite(resource, key) ?? []);
  const patched = keys.filter((key) => setterWrite(resource, key) === null);
  if (patched.length === 0 || resource.collection.update === undefined) return setters;
  const removals = patched
    .filter((key) => schema.at(key).isIn('removeFirst'))
    .flatMap((key) => removalWrite(resource, key, actual) ?? []);
  const groups = rules.oneFieldPerUpdate === true ? patched.map((key) => [key]) : [patched];
  const updates = groups.map((group) =>
    updateWrite(resource, actual, (live) =>
      Object.fromEntries(group.map((key) => [key, newValue(resource, key, actual, live)])),
    ),
  );
  return [...removals, ...updates, ...setters];
}

/** The write of a field that has a method of its own. Null: it has none for the declared value. */
export function setterWrite(resource: Resource, key: string): Write | null {
  const declared = resource.fields[key] ?? null;
  const own = resource.rules.own?.[key];
  if (typeof own === 'object') return ownWrite(resource, own[String(declared ?? false)] ?? '', () => ({ body: {} }));
  const [suffix = '', { as: slot = key } = {}] =
    Object.entries(resource.collection.own ?? {}).find(([, { sets }]) => sets === key) ?? [];
  return ownWrite(resource, own ?? suffix.slice(1), (live) => {
    const value = isJsonObject(declared) ? mergePatch(live[key], declared) : declared;
    if (slot === '') return { body: objectOf(value) };
    const guard = ['labelFingerprint', key === 'labels' ? live['labelFingerprint'] : null] as const;
    return { body: {}, slots: [[slot, value], guard] };
  });
}

/** The elements of a keyed list whose key is, or is not, in another list. */
export function elementsBy(key: string, list: Json | undefined, others: Json | undefined, isAmong: boolean): Json[] {
  const keys = new Set(listOf(others).map((item) => objectOf(item)[key]));
  return listOf(list).filter((item) => keys.has(objectOf(item)[key]) === isAmong);
}

function removalWrite(resource: Resource, list: string, actual: JsonObject): Write | null {
  const key = resource.rules.keyed?.[list] ?? '';
  const declared = listOf(resource.fields[list]);
  const isKept = (item: Json) => declared.some((wanted) => jsonEquals(mergePatch(item, objectOf(wanted)), item));
  const leaving = listOf(actual[list]).filter((item) => !isKept(item));
  const gainsElements = declared.length > listOf(actual[list]).length - leaving.length;
  if (leaving.length === 0 || !gainsElements) return null;
  return updateWrite(resource, actual, (live) => ({ [list]: elementsBy(key, live[list], leaving, false) }));
}

/** A top-level field as a merge patch on the live resource. */
function newValue(resource: Resource, key: string, actual: JsonObject, live: JsonObject): Json {
  const { fields, schema, rules, createOnly } = resource;
  const patchOf = (declared: Json, current: Json | undefined, field: Field): Json => {
    // A list is replaced whole, so its elements repeat the live value of a `create_only` field.
    if (createOnly.includes(field.path)) return current ?? declared;
    if (Array.isArray(declared))
      return declared.map((item, index) => {
        const element = patchOf(item, listOf(current)[index], field.item);
        return isJsonObject(element) ? mergePatch({}, element) : element;
      });
    if (!isJsonObject(declared)) return declared;
    return Object.fromEntries(
      membersOf(declared, current, field).map(([inner, value]) => [
        inner,
        patchOf(value, objectOf(current)[inner], field.at(inner)),
      ]),
    );
  };
  const value = patchOf(filtered(fields, schema, () => true)[key] ?? null, live[key], schema.at(key));
  const elementKey = rules.keyed?.[key];
  if (elementKey === undefined) return value;
  return [...listOf(value), ...elementsBy(elementKey, live[key], [...listOf(value), ...listOf(actual[key])], false)];
}

function updateWrite(resource: Resource, actual: JsonObject, patchOf: (live: JsonObject) => JsonObject): Write {
  const { collection, rules, schema } = resource;
  const method = collection.update ?? {};
  const { mask, wrapper, replaces = rules.replacesWhole } = method;
  const whole = (live: JsonObject) => {
    // Google does not answer write-only values, so a replacement without them would erase them.
    const unread = revisedFields(resource).map((key) => [key, newValue(resource, key, actual, live)]);
    return mergePatch(schema.writablePart(live), { ...Object.fromEntries(unread), ...patchOf(live) });
  };
  if (rules.part !== undefined) return partWrite(resource, 'update', ({ body }) => whole(body));
  const build = ({ name, body: live }: Live) => {
    const patch = patchOf(live);
    const values = mask !== undefined || replaces ? whole(live) : patch;
    // A masked field is replaced, so it carries the live values that the step does not manage.
    const sent = Object.entries(values).filter(([key]) => mask === undefined || key in patch);
    const fields = { ...Object.fromEntries(sent), ...guardsOf(live) };
    const paths = Object.entries(patch).flatMap(([key, value]) =>
      maskPaths(value, actual[key], live[key], schema.at(key)),
    );
    const slots: Slots = [
      [mask ?? '', mask && paths.map((path) => (rules.maskPrefix ?? '') + path).join(',')],
      ['?ifMetagenerationMatch', method.options?.['ifMetagenerationMatch'] && live['metageneration']],
    ];
    const body = wrapper === undefined ? fields : { [wrapper]: fields };
    return standardRequest(resource, 'update', { path: pathOf(resource, name), name, body, slots });
  };
  return { method, build };
}

/** Most APIs take top-level fields in a mask. An object with a fixed member is refused whole, so its members are named. */
function maskPaths(declared: Json, actual: Json | undefined, live: Json | undefined, field: Field): string[] {
  const hasFixedMember = Object.keys(objectOf(live)).some((key) => field.at(key).isFixed);
  const changed = Object.entries(objectOf(declared)).filter(
    ([key, value]) => !jsonEquals(value, objectOf(actual)[key]),
  );
  if (!hasFixedMember || changed.length === 0) return [field.path];
  return changed.flatMap(([key, value]) => maskPaths(value, objectOf(actual)[key], objectOf(live)[key], field.at(key)));
}
