// The raw read and the defaults of a kind's fields, for the engine's check of edits.

import { type EditEvidence, isSameText, isZero } from '../../../core/changes/edit-evidence.ts';
import { memberAt } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals } from '../../../core/values/value.ts';
import { fieldKey, usualAt } from '../define-kind.ts';
import { liveOptions, USUAL_METADATA_OPTIONS } from '../inputs/machine-settings.ts';
import type { Field, KindDefinition } from '../kind-types.ts';

/** The defaults in objects of which a step declares only some members. */
const USUAL_MEMBERS = { metadata_options: liveOptions(USUAL_METADATA_OPTIONS) };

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
    isDefault: ([key, ...inner], value) => {
      const ofMember = inner.length === 0 ? undefined : memberAt(USUAL_MEMBERS, [key ?? '', ...inner]);
      const usual = ofMember ?? (fieldAt(key)?.isOnUnlessSet || usualAt(fieldAt(key), inner));
      if (usual === undefined) return undefined;
      return usual === null ? isZero(value) : jsonEquals(usual, value);
    },
  };
}

/** Whether no flag shows this value: it is in a file, it picks the command, or a new version goes without it. */
export function hasNoOwnFlag({ isSentAsFile, change }: Field, value: Json): boolean {
  return (
    isSentAsFile === true || (value !== null && (change === 'public address' || (change === 'deploy' && value === '')))
  );
}
