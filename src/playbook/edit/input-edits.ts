// From a field that differs from the live resource to the smallest edits of the step's input.
import { diffArrays } from 'diff/lib/diff/array.js';
import type { SourcePosition } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import { elementAtEnd, elementAtStart, isPosition } from '../../core/value-paths.ts';
import {
  displayObject,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonEquals,
  mapMembers,
  memberOf,
} from '../../core/values/value.ts';

export type Keys = readonly (string | number)[];

/** `keys` lead through the step's input. For a list, `insert` puts the value before the element that they name. */
export type InputEdit = { readonly keys: Keys } & (
  | { readonly kind: 'replace'; readonly value: Json }
  | { readonly kind: 'insert'; readonly value: Json }
  | { readonly kind: 'remove' }
);

export interface InputDiff {
  /** As plans print it: `template.containers[app].image`. */
  readonly path: string;
  readonly desired: Json;
  readonly actual: Json;
  /** See `Leaf`. */
  readonly unsetPath?: string | undefined;
}

/** In an edit's keys, it stands for the key `labels` beside the input. */
export const KEY_LABELS = '@labels';

/** The values that edits change: the step's input, and the labels from its keys. */
export function editableValues({ input, commonKeys }: Step): JsonObject {
  return displayObject({ ...input, [KEY_LABELS]: commonKeys?.labels ?? {} });
}

/** Joins the differences inside a block that the live resource lacks, because the block can only be removed whole. */
export function withWholeBlocks(differences: readonly InputDiff[], declared: Json): readonly InputDiff[] {
  const whole = differences.map((difference): InputDiff => {
    const { unsetPath: path } = difference;
    return path === undefined
      ? difference
      : { path, desired: valueAtPath(declared, path), actual: null, unsetPath: path };
  });
  return whole.filter(({ unsetPath: path }, at) => path === undefined || whole[at - 1]?.unsetPath !== path);
}

/** Null if the input has no such field, or writes it in another form. */
export function inputEdits(input: JsonObject, difference: InputDiff): readonly InputEdit[] | null {
  const { path, desired, actual, unsetPath } = difference;
  const extraElement = desired === null ? elementAtEnd(path) : undefined;
  const found = locate(input, `.${extraElement?.list ?? path}`, []);
  if (found === null) return null;
  const { keys, value } = found;
  if (unsetPath === path) return [{ kind: 'remove', keys }];
  if (extraElement === undefined) return hasSameForm(value, desired) ? editsBetween(value, actual, keys) : null;
  return Array.isArray(value) ? [{ kind: 'insert', keys: [...keys, value.length], value: actual }] : null;
}

/** The keys of the input's innermost value around the path. For a member that the input lacks, that is its map. */
export function holderOf(input: JsonObject, path: string): Keys {
  const around = path.replace(/\.?[^.]*$/, '');
  return around === '' ? [] : (locate(input, `.${around}`, [])?.keys ?? holderOf(input, around));
}

/** The keys of the value at a path, or else of the innermost value around it. */
export function nearestKeys(input: JsonObject, path: string): Keys {
  const shorter = path.slice(0, Math.max(0, path.lastIndexOf('.'), path.lastIndexOf('[')));
  return path === '' ? [] : (locate(input, `.${path}`, [])?.keys ?? nearestKeys(input, shorter));
}

/** The place of the field in the step, or of the nearest value around it. */
export function placeOfField(step: Step, path: string, input = displayObject(step.input)): SourcePosition {
  const { positions, source } = step;
  const keys = ['input', ...(locate(input, `.${path}`, [])?.keys ?? [])];
  const places = keys.map((_, length) => positions.get(keys.slice(0, length + 1).join('.')));
  return places.findLast((place) => place !== undefined) ?? source;
}

/** The value at a path as plans print it. Null if there is none. */
export function valueAtPath(value: Json, path: string): Json {
  return locate(value, `.${path}`, [])?.value ?? null;
}

/** The innermost places at which two values differ. */
export function differingKeys(a: Json, b: Json, keys: Keys = []): readonly Keys[] {
  if (Array.isArray(a) && Array.isArray(b) && a.length === b.length)
    return a.flatMap((element, at) => differingKeys(element, b[at] ?? null, [...keys, at]));
  if (!isJsonObject(a) || !isJsonObject(b)) return isSameValue(a, b) ? [] : [keys];
  return Object.keys({ ...a, ...b }).flatMap((key) => {
    const [one, other] = [memberOf(a, key), memberOf(b, key)];
    return one === undefined || other === undefined ? [[...keys, key]] : differingKeys(one, other, [...keys, key]);
  });
}

/** A key may hold dots and brackets itself, so the value decides where the path's parts end. */
function locate(value: Json, path: string, keys: Keys): { readonly keys: Keys; readonly value: Json } | null {
  if (path === '') return { keys, value };
  for (const { key, member, length } of membersAt(value, path)) {
    const found = locate(member, path.slice(length), [...keys, key]);
    if (found !== null) return found;
  }
  return null;
}

/** The members that the start of the path may name, with the length of that name. */
function membersAt(value: Json, path: string) {
  if (Array.isArray(value)) {
    const id = elementAtStart(path)?.name;
    if (id === undefined) return [];
    const elements = value.map((member, key) => ({ key, member, length: id.length + 2 }));
    // Plans name an element by its `name`, by another member that tells the elements apart, or by its position.
    const named = elements.filter(({ member }) => `${memberOf(member, 'name')}` === id);
    const known = named.length > 0 ? named : elements.filter(({ member }) => hasId(member, id));
    // The input may have a short name where the plan has the full one.
    const short = [2, 1].flatMap((length) => (id.includes('/') ? id.split('/').slice(-length).join('/') : []));
    const byShort = short.flatMap((name) => elements.filter(({ member }) => hasId(member, name)));
    return [...known, ...elements.filter(({ key }) => `${key}` === id), ...byShort];
  }
  if (!isJsonObject(value) || !path.startsWith('.')) return [];
  const names = [...path.matchAll(/(?<=.)(?:[.[]|$)/g)].map(({ index }) => path.slice(1, index));
  return names.flatMap((name) => {
    const key = name in value ? name : Object.keys(value).find((other) => unspelt(other) === unspelt(name));
    return key === undefined ? [] : { key, member: value[key] ?? null, length: name.length + 1 };
  });
}

/** Among elements with names, a number is a position: `[0]` does not mean `{ name: a, value: "0" }`. */
function hasId(element: Json, id: string): boolean {
  const meansPosition = isPosition(id) && memberOf(element, 'name') !== undefined;
  return !meansPosition && Object.values(isJsonObject(element) ? element : {}).some((one) => `${one}` === id);
}

/** `displayName` in the input is the field `display_name`. */
export function unspelt(name: string): string {
  return name.replaceAll('_', '').toLowerCase();
}

/** A provider may report a list of objects in a form of its own, or by its elements' names alone. */
function hasSameForm(written: Json, reported: Json): boolean {
  return !(Array.isArray(written) && written.some(isJsonObject)) || isSameValue(written, reported);
}

function editsBetween(declared: Json, live: Json, keys: Keys): readonly InputEdit[] {
  if (isSameValue(declared, live)) return [];
  if (Array.isArray(declared) && (live === null || Array.isArray(live))) return listEdits(declared, live ?? [], keys);
  if (isJsonObject(declared) && isJsonObject(live)) return mapEdits(declared, live, keys);
  // Clouds leave `false` out of their responses.
  if (live === null && declared !== true) return [{ kind: 'remove', keys }];
  return [{ kind: 'replace', keys, value: typedLike(declared, live ?? false) }];
}

function mapEdits(declared: JsonObject, live: JsonObject, keys: Keys): readonly InputEdit[] {
  return Object.entries(declared).flatMap(([key, member]) => editsBetween(member, live[key] ?? null, [...keys, key]));
}

/** Equal elements stay, with their comments. A new element takes the place of one that goes. */
function listEdits(declared: readonly Json[], live: readonly Json[], keys: Keys): readonly InputEdit[] {
  const edits: InputEdit[] = [];
  let position = 0;
  const parts = diffArrays([...declared], [...live], { comparator: isSameValue });
  for (const [index, { value: elements, removed, added }] of parts.entries()) {
    const [previous, next] = [parts[index - 1], parts[index + 1]];
    if (added) {
      const fresh = elements.slice(previous?.removed ? previous.value.length : 0);
      for (const value of fresh)
        edits.push({ kind: 'insert', keys: [...keys, position], value: typedLike(declared[0] ?? null, value) });
      continue;
    }
    const successors = next?.added ? next.value : [];
    if (removed) edits.push(...elements.map((old, at) => elementEdit(old, successors[at], [...keys, position + at])));
    position += elements.length;
  }
  return edits;
}

function elementEdit(old: Json, successor: Json | undefined, keys: Keys): InputEdit {
  return successor === undefined
    ? { kind: 'remove', keys }
    : { kind: 'replace', keys, value: typedLike(old, successor) };
}

/** Google returns large numbers as a string, and takes both. */
export function typedLike(declared: Json, live: Json): Json {
  if (typeof declared === 'number' && typeof live === 'string' && `${Number(live)}` === live) return Number(live);
  return typeof declared === 'string' && typeof live === 'number' ? `${live}` : live;
}

/** Equal, but for numbers and booleans that are written as text. */
export function isSameValue(a: Json, b: Json): boolean {
  return jsonEquals(asTexts(a), asTexts(b));
}

function asTexts(value: Json): Json {
  if (Array.isArray(value)) return value.map(asTexts);
  if (!isJsonObject(value)) return value === null ? null : `${value}`;
  return mapMembers(value, asTexts);
}

/** The value after the edits. Their keys all refer to the value as it is now. */
export function edited(value: Json, edits: readonly InputEdit[], depth = 0): Json {
  const replacement = edits.find(({ kind, keys }) => kind === 'replace' && keys.length === depth);
  if (replacement !== undefined && replacement.kind !== 'remove') return replacement.value;
  if (edits.length === 0) return value;
  const byKey = Map.groupBy(edits, ({ keys }) => String(keys[depth]));
  const membersFor = (key: string | number, old: Json | undefined): readonly Json[] => {
    const inside = byKey.get(String(key)) ?? [];
    const own = inside.filter(({ keys }) => keys.length === depth + 1);
    const inserted = own.flatMap((edit) => (edit.kind === 'insert' ? [edit.value] : []));
    const isGone = old === undefined || own.some(({ kind }) => kind === 'remove');
    return isGone ? inserted : [...inserted, edited(old, inside, depth + 1)];
  };
  if (Array.isArray(value)) return [...value, undefined].flatMap((element, index) => membersFor(index, element));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, old]) => membersFor(key, old).map((one) => [key, one])),
  );
}
