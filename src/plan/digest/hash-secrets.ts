import { replaceSecrets } from '../../core/secrets/redaction.ts';
import { canonicalJson, type ExactJson, type Json, sha256Hex } from '../../core/values/value.ts';

/**
 * Replaces each value whose key is named like a secret, such as `password`, with its SHA-256. Values that infra knows
 * to be secrets were already redacted, so they are never hashed.
 */
export function redactForDigest(value: Json): Json {
  return replaceSecrets(value, { secret: hashForDigest }) as Json;
}

export function hashForDigest(value: ExactJson): string {
  return sha256Hex(canonicalJson(value));
}
