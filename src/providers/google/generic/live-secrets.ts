import { REDACTED } from '../../../core/redaction.ts';
import { isJsonObject, type Json } from '../../../core/value.ts';
import type { Field } from './field.ts';

/** Output-only fields that hold a credential. */
const ISSUED_SECRET = /(^|\.)(secret|token|clientSecret|clientKey|keyString|credentials|\w+(Password|Token))$/;

/** Some APIs answer a secret as it was sent, and some issue their own. */
export function withoutSecrets(live: Json, field: Field, hidden: readonly string[] = []): Json {
  if (field.isSecret || hidden.includes(field.path) || (field.isWriteOnly && field.type === 'text' && !field.isBeside))
    return REDACTED;
  if (field.isOutputOnly && typeof live !== 'boolean' && ISSUED_SECRET.test(field.path)) return REDACTED;
  if (Array.isArray(live)) return live.map((item) => withoutSecrets(item, field.item, hidden));
  if (!isJsonObject(live)) return live;
  return Object.fromEntries(
    Object.entries(live).map(([key, value]) => [key, withoutSecrets(value, field.at(key), hidden)]),
  );
}
