// Reads, replaces and walks the members of nested values. An unknown value, a secret and a decimal are leaves.

import { isCollection, type Rendered, type RenderedObject } from './secrets/secret.ts';
import { Decimal } from './values/decimal.ts';
import { isMap, type Json, type JsonObject, mapMembers, type Value, type ValueObject } from './values/value.ts';

/** The way to a member, with a list's position as a text: `['containers', '0', 'image']`. */
export type Keys = readonly string[];

/** Undefined where the way ends early. Inherited members don't count, because a map's key may be `constructor`. */
export function memberAt(value: Json | undefined, keys: Keys): Json | undefined;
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

/** `memberAt` for a dotted path such as `logConfig.enable`, whose keys hold no dots. */
export function valueAt(value: Json | undefined, path: string): Json | undefined {
  return memberAt(value, path.split('.'));
}

/** A copy with `value` at `keys`. Missing maps on the way are made, but a list gets no new element. */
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
  // A computed key makes an own member, even if it is `__proto__`.
  return { ...members, [key]: replacedAt(members[key], rest, value) };
}

/** Every string at any depth. Keys, numbers and the known parts of an unknown value are left out. */
export function textsIn(value: Value | undefined): string[] {
  if (typeof value === 'string') return [value];
  return isCollection(value) ? Object.values(value).flatMap(textsIn) : [];
}

/** Like `textsIn`, and with each number and boolean as a text. */
export function scalarTextsIn(value: Json | undefined): string[] {
  if (value === null || value === undefined) return [];
  return typeof value === 'object' ? Object.values(value).flatMap(scalarTextsIn) : [String(value)];
}

/** A copy with each scalar, unknown value and secret replaced. */
export function mapLeaves(
  value: Rendered,
  change: (leaf: Rendered, keys: Keys) => Rendered,
  keys: Keys = [],
): Rendered {
  if (!isCollection(value)) return change(value, keys);
  if (Array.isArray(value)) return value.map((item, index) => mapLeaves(item, change, [...keys, String(index)]));
  return mapMembers(value as RenderedObject, (item, key) => mapLeaves(item, change, [...keys, key]));
}

/** Visits the same leaves as `mapLeaves`, and makes no copy. */
export function eachLeaf(value: Rendered, visit: (leaf: Rendered, keys: Keys) => void, keys: Keys = []): void {
  if (isCollection(value))
    for (const key of Object.keys(value)) eachLeaf((value as RenderedObject)[key] as Rendered, visit, [...keys, key]);
  else visit(value, keys);
}

/** The `name` or `key` of a list's element. */
export function elementName(element: Rendered | undefined): string | null {
  const name = memberAt(element, ['name']) ?? memberAt(element, ['key']);
  return typeof name === 'string' || name instanceof Decimal ? String(name) : null;
}

/** A path as people read it: `containers[app].env[DB_PASSWORD].value`. */
export function placeText(root: Rendered, keys: Keys): string {
  const parts = keys.map((key, index) => {
    const parent = memberAt(root, keys.slice(0, index));
    return Array.isArray(parent) ? `[${elementName(memberAt(parent, [key])) ?? key}]` : `.${key}`;
  });
  return parts.join('').slice(1);
}
