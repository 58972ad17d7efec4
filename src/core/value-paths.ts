// Field paths, and the nested values that they lead into. A path is a string, because logs, plans and playbooks store it.
//
//   logConfig.enable               A dot leads to a field of an object, or to an entry of a map.
//   labels.app.kubernetes.io/name  Nothing is escaped, and a map's key may have dots. Only the value tells where it ends.
//   containers[app].image          Brackets lead to an element of a list, by its name or another key,
//   rules[0].action                or by its position if it has no key.
//   env[HOSTS[0].name].value       A name may have dots and brackets itself. It ends where its opening bracket is closed.
//   rules[]                        In a finding's hash: an added element, wherever it stands.
//   containers.image               A dotted path has no brackets, and means the field of every element. Rule tables have
//                                  this form.
//   containers.env[GIT_SHA]        `create_only` and `replace_on` may name the element of one list, and leave another open.
//   containers.0.image             Joined `Keys`. Here a position is a key like any other.
//
// Step addresses, kinds and template expressions look alike, but have their own grammars.
//
// An unknown value, a secret and a decimal count as leaves: no function looks inside them.

import { isCollection, type Rendered, type RenderedObject } from './secrets/secret.ts';
import { Decimal } from './values/decimal.ts';
import {
  isJsonObject,
  isMap,
  type Json,
  type JsonObject,
  jsonEquals,
  listOf,
  mapMembers,
  objectOf,
  type Value,
  type ValueObject,
} from './values/value.ts';

/** The keys that lead to a nested member. A position in a list is a string too: `['containers', '0', 'image']`. */
export type Keys = readonly string[];

/** `disk`, `disk.size` and `disk[boot]` are at or below `disk`, and `disks` is not. */
export function isAtOrBelow(path: string, outer: string): boolean {
  return path === outer || isBelow(path, outer);
}

export function isBelow(path: string, outer: string): boolean {
  const next = path[outer.length];
  return (next === '.' || next === '[') && path.startsWith(outer);
}

/**
 * Whether the path is at or below an entry of `create_only`, which may leave out any name: `containers[app].env[A].value`
 * is covered by `containers.env[A]`, and not by `containers[proxy].env`.
 */
export function isCoveredBy(path: string, entry: string): boolean {
  if (!isAtOrBelow(withoutPositions(path), withoutPositions(entry))) return false;
  const names = new Map(elementsOn(path).map(({ list, name }) => [withoutPositions(list), name]));
  return elementsOn(entry).every(({ list, name }) => names.get(withoutPositions(list)) === name);
}

/** Whether one of the two paths is the other, or lies inside it. */
export function isRelated(one: string, other: string): boolean {
  return isAtOrBelow(one, other) || isBelow(other, one);
}

/** `containers[app].image` gives `containers`. */
export function topField(path: string): string {
  return path.replace(/[.[].*/s, '');
}

/** A list's element on a path. `spec.containers[app].image` has the `list` `spec.containers` and the `rest` `image`. */
interface PathElement {
  readonly list: string;
  /** The text in the brackets: a key or a position. */
  readonly name: string;
  readonly rest: string;
}

/** The elements that the path leads through, outermost first. */
export function elementsOn(path: string): readonly PathElement[] {
  return bracketsIn(path).map(({ open, close }) => ({
    list: path.slice(0, open),
    name: path.slice(open + 1, close),
    rest: path.slice(close + 1).replace(/^\./, ''),
  }));
}

/** For the rest of a path that has reached a list, such as `[app].image`. */
export function elementAtStart(path: string): PathElement | undefined {
  return elementsOn(path).find(({ list }) => list === '');
}

/** Undefined unless the path means a whole element. */
export function elementAtEnd(path: string): PathElement | undefined {
  return path.endsWith(']') ? elementsOn(path).find(({ rest }) => rest === '') : undefined;
}

/** `containers[app].image` gives `['containers', '[app]', 'image']`. A map's key with dots gives several parts. */
export function pathParts(path: string): readonly string[] {
  const [element] = elementsOn(path);
  const fields = (element?.list ?? path).split('.').filter(Boolean);
  return element === undefined ? fields : [...fields, `[${element.name}]`, ...pathParts(element.rest)];
}

/** The dotted form of a path: `containers[app].image` gives `containers.image`. */
export function withoutPositions(path: string): string {
  return bracketsIn(path).reduceRight((kept, { open, close }) => kept.slice(0, open) + kept.slice(close + 1), path);
}

/** The offsets of the brackets around each element's name. */
function bracketsIn(path: string, from = 0): readonly { readonly open: number; readonly close: number }[] {
  const open = path.indexOf('[', from);
  const close = open === -1 ? undefined : closingBracket(path, open);
  return close === undefined ? [] : [{ open, close }, ...bracketsIn(path, close)];
}

/**
 * The bracket that pairs with the one at `open`. If the name has a bracket without a partner, it is the first one after
 * which a path can go on. Undefined if there is none: the text is then part of a map's key.
 */
function closingBracket(path: string, open: number): number | undefined {
  let firstPossible: number | undefined;
  let depth = 0;
  for (let at = open; at < path.length; at++) {
    if (path[at] === '[') depth++;
    if (path[at] !== ']') continue;
    depth--;
    const isPossible = ['.', '[', undefined].includes(path[at + 1]);
    if (isPossible && depth <= 0) return at;
    if (isPossible) firstPossible ??= at;
  }
  return firstPossible;
}

/** A map's key that is a number counts too, since only the value could tell the two apart. */
export function isPosition(key: string): boolean {
  return /^\d+$/.test(key);
}

/** `['containers', '0', 'image']` gives `['containers', 'image']`. */
export function fieldKeys(keys: Keys): Keys {
  return keys.filter((key) => !isPosition(key));
}

/** The keys without the positions of lists. Unlike `fieldKeys`, it keeps a map's key that is a number. */
export function fieldKeysIn(root: Value, keys: Keys): Keys {
  return keys.filter((_, depth) => !Array.isArray(memberAt(root, keys.slice(0, depth))));
}

/** The keys up to the first list, which a request sends whole: `['containers', '0', 'image']` gives `['containers']`. */
export function beforeFirstPosition(keys: Keys): Keys {
  return keys.some(isPosition) ? keys.slice(0, keys.findIndex(isPosition)) : keys;
}

/** `['containers', '0', 'image']` gives `containers[0].image`. */
export function indexedPath(keys: Keys): string {
  return keys
    .map((key) => (isPosition(key) ? `[${key}]` : `.${key}`))
    .join('')
    .replace(/^\./, '');
}

/** `['containers', '0', 'image']` gives `containers.image`. */
export function dottedPath(keys: Keys): string {
  return fieldKeys(keys).join('.');
}

/** The dotted path with a dot before each key, for a pattern that must match whole keys: `.containers.image`. */
export function anchoredPath(keys: Keys): string {
  return fieldKeys(keys)
    .map((key) => `.${key}`)
    .join('');
}

/** `['ports', '0']` gives `ports`. Empty if there is no such key. */
export function lastField(keys: Keys): string {
  return fieldKeys(keys).at(-1) ?? '';
}

/**
 * The member that `keys` lead to, or undefined if any of the keys is missing. Inherited members don't count, because a
 * map's key may be `constructor`.
 */
export function memberAt(value: Json | undefined, keys: Keys): Json | undefined;
export function memberAt(value: Value | undefined, keys: Keys): Value | undefined;
export function memberAt(value: Rendered | undefined, keys: Keys): Rendered | undefined;
export function memberAt(value: Rendered | undefined, keys: Keys): Rendered | undefined {
  let member = value;
  for (const key of keys) {
    if (Array.isArray(member)) member = member[Number(key)];
    else if (isCollection(member) && Object.hasOwn(member, key)) member = (member as RenderedObject)[key];
    else return undefined;
  }
  return member;
}

/**
 * The member at a dotted path such as `logConfig.enable`, or undefined. No key on the path may itself contain a dot.
 */
export function valueAt(value: Json | undefined, path: string): Json | undefined {
  return memberAt(value, path.split('.'));
}

/** The objects in the list at a dotted path. */
export function objectsAt(value: Json | undefined, path: string): readonly JsonObject[] {
  return listOf(valueAt(value, path)).map(objectOf);
}

/** One of the values that a dotted path leads to. */
export interface FoundValue<Member = Json, Holder = JsonObject> {
  readonly value: Member;
  /** The keys that lead to it, with its positions in the lists on the way. */
  readonly keys: Keys;
  /** The objects around it, outermost first. */
  readonly holders: readonly Holder[];
}

type FoundInValue = FoundValue<Value, ValueObject>;

/**
 * The values at the keys of a dotted path, in every element of the lists on the way. A list at the end is one value, and
 * so is null.
 */
export function valuesAt(root: Json, keys: Keys): readonly FoundValue[];
export function valuesAt(root: Value, keys: Keys): readonly FoundInValue[];
export function valuesAt(root: Value, keys: Keys): readonly FoundInValue[] {
  return valuesBelow({ value: root, keys: [], holders: [] }, keys);
}

function valuesBelow(found: FoundInValue, [key, ...rest]: Keys): readonly FoundInValue[] {
  if (key === undefined) return [found];
  return eachItem(found).flatMap(({ value, keys, holders }) => {
    if (!isMap(value)) return [];
    const member = Object.hasOwn(value, key) ? value[key] : undefined;
    if (member === undefined) return [];
    return valuesBelow({ value: member, keys: [...keys, key], holders: [...holders, value] }, rest);
  });
}

/** Like `valuesAt`, but a list at the end gives each of its elements, and null gives nothing. */
export function itemsAt(root: Json, keys: Keys): readonly FoundValue[];
export function itemsAt(root: Value, keys: Keys): readonly FoundInValue[];
export function itemsAt(root: Value, keys: Keys): readonly FoundInValue[] {
  return valuesAt(root, keys)
    .flatMap(eachItem)
    .filter(({ value }) => value !== null);
}

/** The elements of a list, or else the value itself. */
function eachItem(found: FoundInValue): readonly FoundInValue[] {
  const { value, keys, holders } = found;
  if (!Array.isArray(value)) return [found];
  return value.flatMap((item: Value, at) => eachItem({ value: item, keys: [...keys, String(at)], holders }));
}

/** Whether a dotted path, as in `create_only`, leads to a value in any element. */
export function hasPath(value: Value | undefined, path: string): boolean {
  return valuesAt(value ?? null, path.split('.')).length > 0;
}

/**
 * A copy of `holder` with `value` at `keys`. Missing maps along the path are created, but a list gets no new element.
 */
export function withValue(holder: JsonObject, keys: Keys, value: Json): JsonObject;
export function withValue(holder: ValueObject, keys: Keys, value: Value): ValueObject;
export function withValue(holder: ValueObject, keys: Keys, value: Value): Value {
  return replacedAt(holder, keys, value);
}

function replacedAt(holder: Value | undefined, [key, ...rest]: Keys, value: Value): Value {
  if (key === undefined) return value;
  if (Array.isArray(holder))
    return holder.map((item: Value, position) => (String(position) === key ? replacedAt(item, rest, value) : item));
  const members = isMap(holder) ? holder : {};
  // A computed key always creates an own member, so even the key `__proto__` can't change the prototype.
  return { ...members, [key]: replacedAt(members[key], rest, value) };
}

/**
 * Every string inside the value, at any depth. Map keys, numbers and the known parts of an unknown value are left out.
 */
export function textsIn(value: Value | undefined): string[] {
  const texts: string[] = [];
  const collect = (inner: Value | undefined): void => {
    if (typeof inner === 'string') texts.push(inner);
    else if (isCollection(inner)) Object.values(inner).forEach(collect);
  };
  collect(value);
  return texts;
}

/** Every string, number and boolean inside the value, at any depth, each as a string. */
export function scalarTextsIn(value: Json | undefined): string[] {
  if (value === null || value === undefined) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(scalarTextsIn) : [String(value)];
}

/** A copy of the value with each leaf passed through `change`. A leaf is a scalar, an unknown value or a secret. */
export function mapLeaves(
  value: Rendered,
  change: (leaf: Rendered, keys: Keys) => Rendered,
  keys: Keys = [],
): Rendered {
  if (!isCollection(value)) return change(value, keys);
  if (Array.isArray(value)) return value.map((item, index) => mapLeaves(item, change, [...keys, String(index)]));
  return mapMembers(value as RenderedObject, (item, key) => mapLeaves(item, change, [...keys, key]));
}

/** Calls `visit` for each scalar, unknown value and secret inside the value. Unlike `mapLeaves`, it makes no copy. */
export function eachLeaf(value: Rendered, visit: (leaf: Rendered, keys: Keys) => void, keys: Keys = []): void {
  if (isCollection(value))
    for (const key of Object.keys(value)) eachLeaf((value as RenderedObject)[key] as Rendered, visit, [...keys, key]);
  else visit(value, keys);
}

/** The innermost places at which `after` has another value than `before`. One that either lacks does not count. */
export function differingPlaces(before: Json | undefined, after: Json | undefined, keys: Keys = []): Keys[] {
  if (before === undefined || after === undefined || jsonEquals(before, after)) return [];
  const haveSameMembers =
    (isJsonObject(before) && isJsonObject(after)) ||
    (Array.isArray(before) && Array.isArray(after) && before.length === after.length);
  if (!haveSameMembers) return [keys];
  return Object.keys(before).flatMap((key) =>
    differingPlaces(memberAt(before, [key]), memberAt(after, [key]), [...keys, key]),
  );
}

/** Like `eachLeaf`, but only for the leaves with a key on their path that passes `test`. Most values have none. */
export function eachLeafBelow(
  value: Rendered,
  test: (key: string) => boolean,
  visit: (leaf: Rendered, keys: Keys) => void,
  keys: Keys = [],
): void {
  if (!isCollection(value)) return;
  for (const key of Object.keys(value)) {
    const member = (value as RenderedObject)[key] as Rendered;
    if (test(key)) eachLeaf(member, visit, [...keys, key]);
    else if (typeof member === 'object') eachLeafBelow(member, test, visit, [...keys, key]);
  }
}

/** The `name` or `key` member of a list's element, or null if it has neither. */
export function elementName(element: Rendered | undefined): string | null {
  const name = memberAt(element, ['name']) ?? memberAt(element, ['key']);
  return typeof name === 'string' || name instanceof Decimal ? String(name) : null;
}

/** The keys as a readable path, with list elements named where possible: `containers[app].env[DB_PASSWORD].value`. */
export function placeText(root: Rendered, keys: Keys): string {
  const parts = keys.map((key, index) => {
    const parent = memberAt(root, keys.slice(0, index));
    return Array.isArray(parent) ? `[${elementName(memberAt(parent, [key])) ?? key}]` : `.${key}`;
  });
  return parts.join('').slice(1);
}

/** The keys of a reference's path, such as `resource.items[0].name`. */
export function pathKeys(path: string): readonly string[] {
  if (/^\w+(?:\.\w+)*$/.test(path)) return path.split('.');
  return [...path.matchAll(/\[(?:'([^']*)'|"([^"]*)"|(\d+))\]|([^.[\]]+)/g)].map(
    (match) => match[1] ?? match[2] ?? match[3] ?? match[4] ?? '',
  );
}

/** The keys of the maps in a value, at any depth. */
export function keysIn(value: Value | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(keysIn);
  return isMap(value) ? Object.entries(value).flatMap(([key, member]) => [key, ...keysIn(member)]) : [];
}

/** The longest of the `outers` that `path` is at or below. Empty if there is none. */
export function innermostAround(path: string, outers: Iterable<string>): string {
  return [...outers].filter((one) => isAtOrBelow(path, one)).sort((a, b) => b.length - a.length)[0] ?? '';
}
