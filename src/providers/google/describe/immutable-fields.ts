import type { GoogleAction } from '../actions.ts';
import type { Collection } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';

export function isImmutable(field: Field, { update, customUpdate }: Collection): boolean {
  const hasUpdate = update !== undefined || customUpdate !== undefined;
  return field.isIn('fixed') || (!field.hasOwnMethod && (field.isFixed || !hasUpdate));
}

/** The outermost immutable fields of a generic kind, as dotted paths. The name is left out, as it is no field. */
export function immutablePaths(collection: Collection): string[] {
  const below = (object: Field, outerTypes: readonly string[]): string[] =>
    object.writableKeys.flatMap((key) => {
      const field = object.at(key);
      if (field.path === 'name') return [];
      if (isImmutable(field, collection)) return field.path;
      const inner = field.innermost;
      // A type may contain itself.
      const isNewObject = inner.type === 'object' && !outerTypes.includes(inner.typeName);
      return isNewObject ? below(inner, [...outerTypes, inner.typeName]) : [];
    });
  const root = Field.of(collection);
  // A rule may also name one key of a map, which no table has.
  const entries = (collection.rules.changes.fixed ?? []).filter((path) => root.atPath(path).isEntry);
  return [...below(root, []), ...entries].sort();
}

/** The immutable inputs of a hand-written kind. An input that is not a field of the resource is part of its name. */
export function immutableInputs({ action, resource }: GoogleAction): string[] {
  if (resource === null) return [];
  const cannotChange = (key: string) => ['identity', 'fixed'].includes(resource.fields[key] ?? 'identity');
  return action.input.filter(({ key, isOption }) => !isOption && cannotChange(key)).map(({ key }) => key);
}
