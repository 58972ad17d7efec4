// People paste tokens into any free text, such as a description. A live string that looks like one is never shown.

import type { Rendered } from '../../../core/secrets/secret.ts';
import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { type Keys, mapLeaves, textsIn } from '../../../core/value-paths.ts';
import { REDACTED } from '../../../core/values/redaction-marks.ts';
import { type Json, type JsonObject, objectOf } from '../../../core/values/value.ts';

/** Whether the text has the form of a credential. */
export function isCredential(text: string): boolean {
  return isHeldBack(text, text, []);
}

/**
 * The fields without the strings that look like a credential, by their form or by their key in a map. A string stays if
 * the step's `declared` values have it.
 */
export function withoutCredentials(fields: JsonObject, declared: Json = null): JsonObject {
  // The fields' own names, such as `serial_port_authorization`, say nothing about their values.
  const isSecret = (text: string, keys: Keys) =>
    isCredential(text) || (keys.length > 1 && isHeldBack(text, fields, keys));
  const shown = (leaf: Rendered, keys: Keys) =>
    typeof leaf === 'string' && isSecret(leaf, keys) && !textsIn(declared).includes(leaf) ? REDACTED : leaf;
  return objectOf(mapLeaves(fields, shown));
}
