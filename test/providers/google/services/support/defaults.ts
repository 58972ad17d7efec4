import type { Json, JsonObject } from '../../../../../src/core/values/value.ts';
import { GENERIC_KINDS } from '../../../../../src/providers/google/actions.ts';
import { isUnasked } from '../../../../../src/providers/google/generic/model/defaults.ts';
import { Field } from '../../../../../src/providers/google/generic/model/field.ts';

/** The field in the kind's default version. */
export function fieldOf(kind: string, path: string): Field {
  const api = GENERIC_KINDS.named(kind)?.api;
  const collection = api?.collections(api.versions[0] ?? '').find(({ type }) => type !== undefined);
  if (collection === undefined) throw new Error(`There is no kind ${kind}.`);
  return path.split('.').reduce((outer, key) => outer.innermost.at(key), Field.of(collection));
}

/** Whether a short import leaves the value out. `around` is both the resource and the value's holder. */
export function isLeftOut(kind: string, path: string, value: Json, around: JsonObject): boolean {
  return isUnasked(value, fieldOf(kind, path), { holder: around, resource: around });
}
