import { replaceSecrets } from '../../core/secrets/redaction.ts';
import type { Hold, Skip } from '../../core/steps/hold.ts';
import { canonicalJson, type ExactJson, type Json, sha256Hex } from '../../core/values/value.ts';

/** Replaces each value whose key sounds like a secret with its SHA-256. Real secrets are redacted before that. */
export function redactForDigest(value: Json): Json {
  return replaceSecrets(value, { secret: hashForDigest }) as Json;
}

export function hashForDigest(value: ExactJson): string {
  return sha256Hex(canonicalJson(value));
}

/** The words of the releases. Plans may print others. */
const WORDS = Object.freeze({
  dry_run: 'dry_run',
  report: 'reconcile is report',
  adopt: 'reconcile is adopt',
  no_auth: 'no auth',
  protected: 'protected',
  unselected: 'not selected by --target or --exclude',
  not_adoptable: 'adopt takes ensure steps only',
  not_destroyable: 'destroy takes ensure steps only',
  with_container: 'goes with what it lies in',
});

export function reasonWords(why: Hold | Skip): string {
  if (why.reason === 'held') return `held: ${reasonWords(why.hold)}`;
  return 'text' in why ? why.text : WORDS[why.reason];
}
