// The raw read and the defaults of a kind's fields, for the engine's check of edits.

import { type EditEvidence, isSameText, isZero } from '../../../core/changes/edit-evidence.ts';
import { type Keys, memberAt } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals } from '../../../core/values/value.ts';
import { fieldKey, freshValue } from '../define-kind.ts';
import type { Field, KindDefinition } from '../kind-types.ts';

/** `live` has each field that a read shows, whether or not the step declares it. */
export function editEvidence({ fields }: KindDefinition, live: JsonObject, folderId = ''): EditEvidence {
  const fieldAt = (key?: string) => fields.find((field) => fieldKey(field) === key);
  return {
    live,
    // A part that does not exist yet, such as a function's first version, has only empty fields.
    showsEffect: ({ keys: [key = ''], before, after }) =>
      !(key in live) && before === null && isZero(after) && !fieldAt(key)?.onlyIfSet,
    means: (keys, declared, found) => {
      const spelled =
        keys.length === 1 && found != null ? fieldAt(keys[0])?.asDeclared?.(found, declared, folderId) : found;
      return jsonEquals(declared, spelled) || isSameText(keys, declared, found);
    },
    isDefault: ([key, ...inner], value) => isFresh(fieldAt(key), inner, value, live),
  };
}

/** Whether a create without the field gives it this value at `inner`. Undefined if no table says. */
function isFresh(field: Field | undefined, inner: Keys, value: Json, live: JsonObject): boolean | undefined {
  if (field === undefined) return undefined;
  // A read has each member of such a map that somebody has set, even to `0` or `false`.
  if (field.comparesDeclaredKeys && (inner.length === 0 || memberAt(live, [fieldKey(field), ...inner]) == null))
    return true;
  const fresh = freshValue(field, live);
  if (fresh === undefined) return field.comparesDeclaredKeys || value === 0 ? false : undefined;
  const usual = memberAt(fresh, field.ifRemoved?.itemKey === undefined ? inner : inner.slice(1));
  return usual == null ? !field.comparesDeclaredKeys && isZero(value) : jsonEquals(usual, value);
}

/** Whether no flag shows this value: it is in a file, it picks the command, or a new version or object goes without it. */
export function hasNoOwnFlag({ isSentAsFile, isSentWhole, change }: Field, value: Json): boolean {
  if (isSentWhole && value === null) return true;
  return (
    isSentAsFile === true || (value !== null && (change === 'public address' || (change === 'deploy' && value === '')))
  );
}
