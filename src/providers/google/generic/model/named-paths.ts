// The entries of `create_only` that name an element of a list:
//
//   template.containers[app].image     a field of one element
//   template.containers.env[GIT_SHA]   one whole element, in the list of each container
//
// A walk through a resource starts with all of them, and narrows them with `inElement` whenever it enters an element.

import { lastKey } from '../../../../core/text/last-part.ts';
import {
  elementAtEnd,
  elementsOn,
  isAtOrBelow,
  type Keys,
  memberAt,
  withoutPositions,
} from '../../../../core/value-paths.ts';
import { type Json, memberOf, scalarText } from '../../../../core/values/value.ts';
import type { Field } from './field.ts';

export const USUAL_KEYS = ['name', 'key', 'group', 'priority', 'displayName'];

export interface NamedPath {
  readonly written: string;
  /** The dotted path. */
  readonly field: string;
  /** The name in each pair of brackets, by the dotted path of its list. */
  readonly names: ReadonlyMap<string, string>;
  /** It ends in a name, and so means that whole element. */
  readonly isElement: boolean;
}

export type NamedPaths = readonly NamedPath[];

export const NO_PATHS: NamedPaths = [];

export function namedPathsIn(entries: readonly string[], schema: Field): NamedPaths {
  const named = entries.filter((entry) => hasElement(entry, schema));
  if (named.length === 0) return NO_PATHS;
  return named.map((written) => ({
    written,
    field: withoutPositions(written),
    names: new Map(elementsOn(written).map(({ list, name }) => [withoutPositions(list), name])),
    isElement: elementAtEnd(written) !== undefined,
  }));
}

/** Brackets inside a map, or in a field that the table lacks, are part of a key. */
function hasElement(entry: string, schema: Field): boolean {
  const list = entry.includes('[') ? elementsOn(entry)[0]?.list : undefined;
  return list !== undefined && holderOf(list, schema).type === 'object';
}

/** The field at a dotted path, which may lead through lists. */
export function fieldAtDotted(path: string, schema: Field): Field {
  return holderOf(path, schema).at(lastKey(path));
}

function holderOf(path: string, schema: Field): Field {
  const inside = (field: Field) => (field.type === 'list' ? field.item : field);
  return path
    .split('.')
    .slice(0, -1)
    .reduce((field, key) => inside(field.at(key)), schema);
}

/** The members that can name an element, for a list or its item. The first one that an element has counts. */
export function nameKeysOf(list: Field): readonly string[] {
  const { keys } = list.type === 'list' ? list.item : list;
  return [list.rules.lists.keyed?.[list.path] ?? USUAL_KEYS.filter((key) => keys.includes(key))].flat();
}

export function nameIn(list: Field, element: Json | undefined): string | undefined {
  const name = nameKeysOf(list)
    .map((key) => memberOf(element, key) ?? '')
    .find((one) => one !== '');
  return name === undefined ? undefined : scalarText(name);
}

/** The paths that still apply inside one element. Pass its declared and its live form, since either may have the name. */
export function inElement(paths: NamedPaths, list: Field, ...forms: readonly (Json | undefined)[]): NamedPaths {
  if (paths.length === 0) return paths;
  return paths.filter(
    ({ names }) => !names.has(list.path) || forms.some((one) => nameIn(list, one) === names.get(list.path)),
  );
}

/** The paths that still apply where `keys` lead in a resource. */
export function alongKeys(paths: NamedPaths, schema: Field, resource: Json, keys: Keys): NamedPaths {
  if (paths.length === 0) return paths;
  return keys.reduce((left, _, depth) => {
    const list = schema.atKeys(keys.slice(0, depth));
    return list.type === 'list' ? inElement(left, list, memberAt(resource, keys.slice(0, depth + 1))) : left;
  }, paths);
}

/** Whether one of the paths that apply here means this field, or else this element of it. */
export function isNamed(paths: NamedPaths, { path }: Field, isElement = false): boolean {
  return paths.length > 0 && paths.some((one) => one.field === path && one.isElement === isElement);
}

export function isNamedElement(paths: NamedPaths, list: Field, element: Json | undefined): boolean {
  return isNamed(inElement(paths, list, element), list, true);
}

/** Whether the value at `keys` in a resource is at or inside one of the paths. */
export function isInsideNamed(paths: NamedPaths, schema: Field, resource: Json, keys: Keys): boolean {
  if (paths.length === 0) return false;
  const { path, type } = schema.atKeys(keys);
  // A list is not inside one of its own elements.
  const covers = (one: NamedPath) => isAtOrBelow(path, one.field) && !(type === 'list' && one.names.has(path));
  return alongKeys(paths, schema, resource, keys).some(covers);
}
