import { type Json, type JsonObject, listOf, objectOf, omit } from '../../../core/value.ts';
import { type Edit, elementChanges, topLevelKeys } from './edit.ts';
import type { Field } from './field.ts';
import {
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

/** The writes that carry an edit out. */
export function updateWrites(resource: Resource, edit: Edit): Write[] {
  const { rules, schema } = resource;
  const keys = topLevelKeys(edit);
  const setters = keys.flatMap((key) => setterWrite(resource, key, edit.after) ?? []);
  const patched = keys.filter((key) => methodFor(resource, [key]) === 'update');
  if (patched.length === 0) return setters;
  const removals = patched
    .filter((key) => schema.at(key).isIn('removeFirst'))
    .flatMap((key) => removalWrite(resource, key, edit) ?? []);
  const groups = rules.oneFieldPerUpdate === true ? patched.map((key) => [key]) : [patched];
  return [...removals, ...groups.map((group) => updateWrite(resource, narrowed(edit, group))), ...setters];
}

/** How a changed field is written: by a method of its own, by the kind's update, or not at all. */
export function methodFor(resource: Resource, [key = '']: readonly string[]): 'own' | 'update' | null {
  if (setterWrite(resource, key, () => ({})) !== null) return 'own';
  return resource.collection.update === undefined || resource.rules.own?.[key] !== undefined ? null : 'update';
}

/** The write of a field that has a method of its own. Null: it has none for the declared value. */
function setterWrite(resource: Resource, key: string, after: Edit['after']): Write | null {
  const own = resource.rules.own?.[key];
  if (typeof own === 'object')
    return ownWrite(resource, own[String(resource.fields[key] ?? false)] ?? '', () => ({ body: {} }));
  const [suffix = '', { as: slot = key } = {}] =
    Object.entries(resource.collection.own ?? {}).find(([, { sets }]) => sets === key) ?? [];
  return ownWrite(resource, own ?? suffix.slice(1), (live) => {
    const value = after(live)[key];
    if (slot === '') return { body: { ...objectOf(value), ...guardsOf(objectOf(live[key])) } };
    const guard = ['labelFingerprint', key === 'labels' ? live['labelFingerprint'] : null] as const;
    return { body: {}, slots: [[slot, value], guard] };
  });
}

/** The part of an edit that concerns these top-level fields. */
function narrowed(edit: Edit, keys: readonly string[]): Edit {
  const others = topLevelKeys(edit).filter((key) => !keys.includes(key));
  return {
    ...edit,
    paths: edit.paths.filter(([key = '']) => keys.includes(key)),
    after: (live) => edit.after(live, keys),
    patch: (live) => omit(edit.patch(live), others),
  };
}

function removalWrite(resource: Resource, list: string, edit: Edit): Write | null {
  const idOf = (element: Json | undefined) => objectOf(element)[resource.rules.keyed?.[list] ?? ''];
  const { added, edited, removed } = elementChanges(edit, [list]);
  const leaving = [...removed, ...edited.map((position) => listOf(resource.fields[list])[position])].map(idOf);
  if (leaving.length === 0 || added.length + edited.length === 0) return null;
  const patch = (live: JsonObject) => ({ [list]: listOf(live[list]).filter((one) => !leaving.includes(idOf(one))) });
  const after = (live: JsonObject) => ({ ...edit.after(live, []), ...patch(live) });
  return updateWrite(resource, { ...edit, paths: [[list]], patch, after });
}

function updateWrite(resource: Resource, edit: Edit): Write {
  const { collection, rules, schema } = resource;
  const method = collection.update ?? {};
  const { mask, wrapper, replaces = rules.replacesWhole } = method;
  const keys = topLevelKeys(edit);
  if (rules.part !== undefined) return partWrite(resource, 'update', ({ body }) => edit.after(body));
  const build = ({ name, body: live }: Live) => {
    const values = mask !== undefined || replaces ? edit.after(live) : edit.patch(live);
    // A masked field is replaced, so it carries the live values that the step does not manage.
    const sent = Object.entries(values).filter(([key]) => mask === undefined || keys.includes(key));
    const fields = { ...Object.fromEntries(sent), ...guardsOf(live) };
    const paths = maskPaths(edit.paths, live, schema);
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
function maskPaths(paths: Edit['paths'], live: JsonObject, object: Field): string[] {
  return topLevelKeys({ paths }).flatMap((key) => {
    const field = object.at(key);
    const below = paths.filter(([first]) => first === key).map((keys) => keys.slice(1));
    const hasFixedMember = Object.keys(objectOf(live[key])).some((member) => field.at(member).isFixed);
    const isWhole = !hasFixedMember || below.some((keys) => keys.length === 0);
    return isWhole ? [field.path] : maskPaths(below, objectOf(live[key]), field);
  });
}
