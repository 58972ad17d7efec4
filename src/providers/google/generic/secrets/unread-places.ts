import { redactedPlaces } from '../../../../core/secrets/secret-keys.ts';
import { dottedPath, type Keys, memberAt } from '../../../../core/value-paths.ts';
import type { JsonObject } from '../../../../core/values/value.ts';
import { isUnanswered } from '../merge/unsent-edits.ts';
import type { Field } from '../model/field.ts';
import { MODIFIER, REVISING, type Resource } from '../model/resource.ts';
import { revisedFields } from '../write/edit.ts';
import { fieldsAlong } from './live-secrets.ts';
import { isStars } from './stars.ts';

/** Whether an update sends the value at this place of a fact, and no read of `live` shows it. */
export function isUnreadPlace(resource: Resource, live: JsonObject, keys: Keys): boolean {
  const { rules, schema, fields } = resource;
  const [top = '', option = ''] = keys;
  if (REVISING.includes(top)) return revisedFields(resource).length > 0;
  if (top.startsWith(MODIFIER)) return top === '@options' && rules.update.maskedOptions?.includes(option) === true;
  const along = fieldsAlong(schema, keys, fields);
  // To send a command again would run it again.
  const isSentOnce = (field: Field) =>
    field.isFixed || field.mayBeFixed || rules.compare.commands?.[field.path] !== undefined;
  return !along.some(isSentOnce) && (along.some(isUnanswered) || isStars(memberAt(live, keys), dottedPath(keys)));
}

/** The secrets that a new `revision` would send, without the `compared` ones. */
export function secretsToResend(resource: Resource, compared: ReadonlySet<string> = new Set()): readonly Keys[] {
  const { fields, schema, createOnly } = resource;
  const revised = revisedFields(resource);
  const isSentOnce = (field: Field) => field.isFixed || field.mayBeFixed || createOnly.includes(field.path);
  return redactedPlaces(fields).filter(
    (keys) =>
      revised.includes(keys[0] ?? '') &&
      !compared.has(keys.join('.')) &&
      !fieldsAlong(schema, keys, fields).some(isSentOnce),
  );
}
