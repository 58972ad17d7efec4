import { replaceSecrets } from '../../core/secrets/redaction.ts';
import { canonicalJson, type ExactJson, type Json, sha256Hex } from '../../core/values/value.ts';

/** Replaces each value whose key sounds like a secret with its SHA-256. Real secrets are redacted before that. */
export function redactForDigest(value: Json): Json {
  return replaceSecrets(value, { secret: hashForDigest }) as Json;
}

export function hashForDigest(value: ExactJson): string {
  return sha256Hex(canonicalJson(value));
}
