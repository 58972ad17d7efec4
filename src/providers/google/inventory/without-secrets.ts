import { isFreeValue, isOpaque } from '../../../core/secrets/env-and-header-values.ts';
import { isHeldBack } from '../../../core/secrets/secret-keys.ts';
import { dottedPath, type Keys, placeText } from '../../../core/value-paths.ts';
import { isJsonObject, type Json, type JsonObject, objectOf } from '../../../core/values/value.ts';
import { isStars } from '../generic/secrets/stars.ts';

export type SecretTest = typeof isHeldBack;

/** The test for a resource that the caller has asked for by its kind. */
export const mayBeSecret: SecretTest = (leaf, root, keys) => isHeldBack(leaf, root, keys) || isOpaque(leaf, root, keys);

/** The test for a resource that nobody owns. The caller has never seen its variables, so no name counts as harmless. */
export const mayBeStrangersSecret: SecretTest = (leaf, root, keys) =>
  mayBeSecret(leaf, root, keys) || (typeof leaf === 'string' && isFreeValue(leaf, root, keys));

/**
 * Leaves the secrets and Google's stars out of imported fields, so that their live values stay as they are. A list of
 * strings goes whole, because a declared list would lose the element.
 */
export function leaveOutSecrets(
  fields: JsonObject,
  isSecretAt: SecretTest,
): {
  readonly fields: JsonObject;
  readonly places: readonly string[];
} {
  const places: string[] = [];
  const isSecret = (value: Json, keys: Keys): boolean =>
    Array.isArray(value)
      ? value.some((item, index) => isSecret(item, [...keys, String(index)]))
      : isSecretAt(value, fields, keys) || isStars(value, dottedPath(keys));
  const publicPart = (value: Json, keys: Keys): Json => {
    if (Array.isArray(value)) return value.map((item, index) => publicPart(item, [...keys, String(index)]));
    if (!isJsonObject(value)) return value;
    const members = Object.entries(value).flatMap(([key, item]) => {
      if (!isSecret(item, [...keys, key])) return [[key, publicPart(item, [...keys, key])]];
      places.push(placeText(fields, [...keys, key]));
      return [];
    });
    return Object.fromEntries(members);
  };
  return { fields: objectOf(publicPart(fields, [])), places };
}
