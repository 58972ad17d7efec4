// An import's handling of the live fields that the API tables lack.

import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { eachLeaf } from '../../../core/value-paths.ts';
import { isHidden } from '../../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/values/value.ts';
import { Validator } from '../generic/input/validate.ts';
import type { Field } from '../generic/model/field.ts';
import { isBookkeeping } from '../generic/model/profile.ts';
import { isNewerSecret } from '../generic/secrets/newer-secrets.ts';

/**
 * Leaves the newer fields out, and names them in `notes`. One inside a list stays, because its element means something
 * else without it, as a delete rule does without a condition.
 */
export function leaveOutNewer(live: JsonObject, schema: Field): { fields: JsonObject; notes: readonly string[] } {
  const notes: string[] = [];
  const keptPart = (object: JsonObject, holder: Field): JsonObject => {
    const kept = Object.entries(object).flatMap(([key, value]) => {
      const field = holder.at(key);
      const why = whyLeftOut(value, field);
      if (why === null) return [[key, isJsonObject(value) ? keptPart(value, field) : value]];
      if (!isBookkeeping(key, value)) notes.push(`Left as it is: ${field.path} ${why}.`);
      return [];
    });
    return Object.fromEntries(kept);
  };
  return { fields: keptPart(live, schema), notes };
}

function whyLeftOut(value: Json, field: Field): string | null {
  if (field.isNewer) return "is newer than infra's tables";
  if (!Array.isArray(value)) return null;
  let hasSecret = false;
  eachLeaf(value, (leaf, keys) => {
    const inner = field.atKeys(keys);
    hasSecret ||= inner.isNewer && (isHidden(leaf) || isNewerSecret(leaf, inner) || isHeldBack(leaf, value, keys));
  });
  return hasSecret ? "has a field that is newer than infra's tables, and looks like a secret" : null;
}

/** Adds the `unchecked` that the imported fields need. An import has no newer field at the top. */
export function withUnchecked(desired: JsonObject, schema: Field): JsonObject {
  const validator = new Validator('', []);
  for (const [key, value] of Object.entries(desired)) validator.value(value, schema.at(key), [key]);
  return validator.newer.size === 0 ? desired : { ...desired, '@unchecked': [...validator.newer] };
}
