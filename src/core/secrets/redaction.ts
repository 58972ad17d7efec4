import { REDACTED } from '../values/redaction-marks.ts';
import { type ExactJson, type Json, once } from '../values/value.ts';
import { isSecretLeaf } from './secret-keys.ts';

/** A digest has a hash in place of the value of such a key, so changing these words changes digests. */
const SENSITIVE = /password|passwd|secret|token|credential|authorization|apikey|(private|api|access)_key/;
/** Nothing below these keys is redacted, even under a key that is named like a secret. */
const PUBLIC_SUBTREES: ReadonlySet<string> = new Set(['labels', 'condition', 'conditions', 'description', 'desc']);

export const isSensitiveKey = once((key) => SENSITIVE.test(key.toLowerCase()));

/** Whether a string, or an object's JSON, contains one of the secrets, plain or escaped for JSON. */
export function containsSecret(value: string | object, secrets: Iterable<string>): boolean {
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return [...secrets].some((secret) => text.includes(secret) || text.includes(JSON.stringify(secret).slice(1, -1)));
}

/**
 * The `value` with `***redacted***` in place of every value, at any depth, whose key contains a word such as `password`
 * or `token`. These stay visible: null, a credential's name, and everything below `labels`, a condition or a
 * description.
 */
export function redact(value: Json): Json {
  return replaceSecrets(value, { secret: () => REDACTED }) as Json;
}

/**
 * Redacts the values under secret keys in a log `row`, as `redact` does, and passes the other strings through `text`. A
 * credential's name and everything below `labels`, a condition or a description are left as they are.
 */
export function redactRow(row: ExactJson, text: (value: string) => string): ExactJson {
  return replaceSecrets(row, { secret: () => REDACTED, text });
}

interface Replacements {
  secret(value: ExactJson): string;
  text?(value: string): string;
}

type ExactObject = Readonly<Record<string, ExactJson>>;

export function replaceSecrets(value: ExactJson, replace: Replacements, parentKey?: string): ExactJson {
  if (typeof value === 'string') return replace.text?.(value) ?? value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item: ExactJson) => replaceSecrets(item, replace));
  const copy = { ...(value as ExactObject) };
  for (const key of Object.keys(copy)) {
    const item = copy[key] as ExactJson;
    // A null stays visible even under a secret key, because it gives nothing away.
    if (item === null || PUBLIC_SUBTREES.has(key) || namesCredential(copy, key, parentKey)) continue;
    copy[key] =
      isSensitiveKey(key) && !isMachineSetting(item, key, parentKey)
        ? replace.secret(item)
        : replaceSecrets(item, replace, key);
  }
  return copy;
}

/** Whether the key is the `credential` of an `auth` block or of a fact. That value is only a name, and not a secret. */
function namesCredential(parent: ExactObject, key: string, parentKey: string | undefined): boolean {
  if (key !== 'credential' || typeof parent[key] !== 'string') return false;
  return parentKey === 'auth' || (typeof parent['urn'] === 'string' && typeof parent['verb'] === 'string');
}

/** A Yandex machine's `gce_http_token: false` and its variable `SECRET_ID` are no secrets, and drift needs their values. */
function isMachineSetting(value: ExactJson, key: string, parentKey: string | undefined): boolean {
  if (parentKey === 'metadata_options') return typeof value === 'boolean';
  if (parentKey !== 'file_variables' || typeof value !== 'string') return false;
  return !isSecretLeaf(value, { [parentKey]: { [key]: value } }, [parentKey, key]);
}
