// A kind's limits are the API's methods that may change lasting state, less those whose state a step can declare.

import type { Collection } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import { patternWithUpdates } from '../tables/name-forms.ts';

/** `collections` are those of one kind, the main one first. `covered` is the kind's `coversMethods`. */
export function limitsOf(collections: readonly Collection[], covered: object = {}): string[] {
  // An older path has the same methods under other names.
  const current = collections.filter(
    ({ service, version, pattern }) =>
      version === collections[0]?.version && patternWithUpdates(service, pattern) === pattern,
  );
  const used = new Set([...current.flatMap(usedMethods), ...Object.keys(covered)]);
  return [...new Set(current.flatMap(customMethods))].filter((method) => !used.has(method)).sort();
}

function customMethods({ own = {}, others }: Collection): string[] {
  return [...Object.keys(own).map((suffix) => suffix.slice(1)), ...(others?.split(' ') ?? [])];
}

/** The methods that the API table or the kind's rules give to a field. */
function usedMethods(collection: Collection): readonly (string | undefined)[] {
  const { own = {}, lists = {}, rules } = collection;
  const isWritten = (field: string | undefined) => field !== undefined && !Field.of(collection).at(field).isIn('fixed');
  return [
    ...Object.entries(own).flatMap(([suffix, { sets }]) => (isWritten(sets) ? suffix.slice(1) : [])),
    ...Object.entries(lists).flatMap(([list, { add, patch, remove }]) => (isWritten(list) ? [add, patch, remove] : [])),
    ...Object.values(rules.update.methods ?? {}).flatMap((one) => (typeof one === 'string' ? one : Object.values(one))),
    ...(rules.update.setters ?? []).map(({ method }) => method),
    // A create restores a deleted resource of its name, if that can still be read.
    rules.deletion.retention?.undelete === true ? 'undelete' : undefined,
  ];
}
