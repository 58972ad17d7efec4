// Says which names of fields and of enums' values may be newer than the API tables.

import type { Field } from '../model/field.ts';

export const folded = (name: string) => name.replace(/[_-]/g, '').toLowerCase();

/** Google takes `source_ranges` for `sourceRanges`, so another spelling would get a known field past its rules. */
export function mayBeNewer(name: string, known: readonly string[]): boolean {
  return /^[a-z][\w-]*$/i.test(name) && !known.some((one) => folded(one) === folded(name));
}

/** Whether the value differs from a known one only by a number above all known ones, with no more digits. */
export function isLaterVersion(value: string, known: readonly string[]): boolean {
  return [...value.matchAll(/\d+/g)].some(({ 0: digits, index }) => {
    const [before, after] = [value.slice(0, index), value.slice(index + digits.length)];
    const numbers = known.flatMap((one) => (one.startsWith(before) && /^\d+/.exec(one.slice(index))?.[0]) || []);
    const hasSibling = numbers.some((one) => one.length >= digits.length && known.includes(before + one + after));
    return hasSibling && numbers.every((one) => Number(one) < Number(digits));
  });
}

/** Whether the tables lack the field at this path, which has no list positions. */
export function isNewerPath(schema: Field, path: string): boolean {
  const inside = (field: Field): Field => (field.type === 'list' ? inside(field.item) : field);
  return path.split('.').reduce((field, key) => inside(field).at(key), schema).isNewer;
}

/**
 * The nearest other field of this name. `holders` are the objects around the misplaced key, innermost first.
 * Of two fields that are equally near, the one that needs fewer steps outwards wins.
 */
export function likeliestPlace(key: string, holders: readonly Field[]): Field | null {
  const searched = new Set<string>();
  const isNew = ({ type, typeName }: Field) => type === 'object' && !searched.has(typeName) && searched.add(typeName);
  let level: readonly Field[] = [];
  for (let distance = 0; distance < holders.length || level.length > 0; distance += 1) {
    const objects = [...level, ...holders.slice(distance, distance + 1)].filter(isNew);
    const found = objects.find(({ writableKeys }) => writableKeys.includes(key));
    if (found !== undefined) return found.at(key);
    level = objects.flatMap((object) => object.writableKeys.map((member) => object.at(member).innermost));
  }
  return null;
}
