import { isJsonObject, type Json, type JsonObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import { isGeneratedLabel } from '../definition/generated-labels.ts';
import type { Collection } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';

// Values that Google alone sets, although its documents don't mark them as output only. No import declares them:
// Google moves them, and the step would never be as declared again.

/** Counters, health and history, under these names in any kind. */
const REPORTED_NAME =
  /^((observedG|metag)eneration|(resource|settings)Version|health(State|Status|Description)?|reconciling|stat(e|us)Message|satisfiesP[zZ][siSI]|(creation|mutation)Records?|upgradeHistory|last(Migrate|Renewal|Sync)Time)$/;

/** Inside another object, these may describe something that the user refers to. */
const REPORTED_AT_TOP = /^(metadata\.)?(creat(e|ion)Time(stamp)?|updateTime|(created|lastModified)At|generation|uid)$/;

/** `listed` also matches at the end of a longer path. With a leading dot it matches only at the top. */
export function isAt({ path }: Field, listed: string): boolean {
  return listed.startsWith('.') ? listed === `.${path}` : `.${path}`.endsWith(`.${listed}`);
}

export function withoutReported(fields: JsonObject, collection: Collection): JsonObject {
  const { rules } = collection;
  const paths = [...(rules.service.reported ?? []), ...(rules.import.reported ?? [])];
  const isReported = (_: Json, field: Field) => {
    const [, label] = /(?:[lL]abels|annotations)\.(.+)$/.exec(field.path) ?? [];
    if (label !== undefined) return isGeneratedLabel(label);
    if (paths.some((path) => isAt(field, path))) return true;
    // The keys of a map or of a free-form object are the user's.
    if (field.isEntry || field.type === 'any' || field.isRequired) return false;
    return REPORTED_NAME.test(field.path.replace(/.*\./, '')) || REPORTED_AT_TOP.test(field.path);
  };
  return objectOf(without(fields, new Field(collection), isReported));
}

/** Also drops the objects that are left empty, unless being there is their meaning. */
export function without(value: Json, field: Field, isDropped: (value: Json, field: Field) => boolean): Json {
  if (Array.isArray(value)) return value.map((item) => without(item, field.item, isDropped));
  if (!isJsonObject(value)) return value;
  const members = Object.entries(value).flatMap(([key, member]) => {
    const inner = field.at(key);
    if (isDropped(member, inner)) return [];
    const kept = without(member, inner, isDropped);
    const isEmptied = jsonEquals(kept, {}) && !jsonEquals(member, {}) && !inner.hasPresence;
    return isEmptied ? [] : [[key, kept]];
  });
  return Object.fromEntries(members);
}
