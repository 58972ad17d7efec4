// Decides which values of a playbook, a live resource or a log row are secret, by their names and by their forms.

import { elementName, type Keys, mapLeaves, memberAt } from '../value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  listOf,
  mapMembers,
  objectOf,
  once,
  type Value,
  type ValueObject,
} from '../values/value.ts';
import { namedValueAt } from './env-and-header-values.ts';
import { isCollection, type Rendered } from './secret.ts';
import { hasSecretForm, isSecretArgument, mayBeCredential } from './secret-forms.ts';
import { isPublicText, isSecretField, isSecretPair, MAY_BE_SECRET, PAIR_VALUE } from './secret-words.ts';

/** Fields of Google's APIs that are named like a secret, but only identify something, or name a key or a version. */
const NAMING_FIELD =
  /^(authConfig\.authKey|buildConfig\.sourceToken)$|\.(secretVersionFor[A-Z]\w*|(customerManaged|controlPlaneDisk|gkeopsEtcdBackup)EncryptionKey)$/;
const ADDRESS_NAME = /(^|[_-])(dsn|(web)?hook|conn(ection)?[_-]?str(ing)?)([_-]?ur[il])?$/i;

/** A list's element and a pair's value may be secret by another name than their key. */
const mayBeSecretKey = once((key) => MAY_BE_SECRET.test(key) || PAIR_VALUE.test(key) || /^\d/.test(key));

/**
 * Whether the value at `keys` in `root` is secret by the name that it stands under: its own key (`password: x`), the
 * name of its pair (`{ name: DB_PASSWORD, value: x }`), or for a list's element, the list's key or its option
 * (`--db-password=x`, or `--token` before it).
 */
export function isSecretPlace(root: Rendered, keys: Keys): boolean {
  const key = keys.at(-1) ?? '';
  if (!mayBeSecretKey(key)) return false;
  const above = keys.slice(0, -1);
  const parent = memberAt(root, above);
  const value = memberAt(parent, [key]);
  if (Array.isArray(parent)) return isSecretArgument(value, parent[Number(key) - 1]) || isSecretPlace(root, above);
  if (PAIR_VALUE.test(key)) {
    const name = elementName(parent) ?? memberAt(parent, ['headerName']);
    return typeof name === 'string' && isSecretPair(name, value);
  }
  if (NAMING_FIELD.test(`${above.at(-1)}.${key}`)) return false;
  const isApiField = /^[a-z][a-zA-Z\d]*$/.test(key) && !/(headers|variables|metadata)$/i.test(above.at(-1) ?? '');
  return isApiField ? isSecretField(key) : isSecretPair(key, value);
}

/** Whether `leaf`, the value at `keys` in `root`, is a secret string or number, by its name or by its form. */
export function isSecretLeaf(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (typeof leaf !== 'string' && typeof leaf !== 'number') return false;
  const text = String(leaf);
  return (isSecretPlace(root, keys) && !isPublicText(text)) || hasSecretForm(text, false);
}

/** Whether an import must not write the value: it is a secret, may be a credential, or has a name like `SENTRY_DSN`. */
export function isHeldBack(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (isSecretLeaf(leaf, root, keys)) return true;
  if (typeof leaf !== 'string' || isPublicText(leaf)) return false;
  const isChannelHook = keys.join('.') === 'labels.url' && String(memberAt(root, ['type'])).startsWith('webhook_');
  return mayBeCredential(leaf) || isChannelHook || ADDRESS_NAME.test(namedValueAt(root, keys)?.name ?? '');
}

/**
 * Redacts every string or number in `value` that is secret by its name or form. Any other string that contains such a
 * secret is redacted too, if the secret has at least ten characters and the string is no identifier such as `name`.
 */
export function hideSecretPlaces(value: Json): Json {
  const secrets: string[] = [];
  const hidden = mapLeaves(value, (leaf, keys) => {
    // An adoption may have recorded the placeholder with a remark, as in `***redacted*** (differs)`. Drop the remark.
    if (holdsHidden(leaf)) return REDACTED;
    if (!isSecretLeaf(leaf, value, keys)) return leaf;
    secrets.push(String(leaf));
    return REDACTED;
  });
  return hideCopies(hidden as Json, secrets);
}

/**
 * The shortest secret that is searched for in other strings. A shorter secret, such as `postgres`, is too often public
 * text.
 */
const SHORTEST_COPY = 10;
const IDENTIFIER_KEYS = ['name', 'id', 'urn', 'selfLink'];

/**
 * Replaces each string in `value` that contains one of the `secrets` by `***redacted***`, as a whole. Secrets of fewer
 * than `shortest` characters are not searched for. Strings under the keys `name`, `id`, `urn` and `selfLink` stay.
 */
export function hideCopies(value: Json, secrets: readonly string[], shortest = SHORTEST_COPY): Json {
  const long = secrets.filter(({ length }) => length >= shortest);
  if (long.length === 0) return value;
  const isCopy = (leaf: Rendered) => typeof leaf === 'string' && long.some((secret) => leaf.includes(secret));
  return mapLeaves(value, (leaf, keys) =>
    isCopy(leaf) && !IDENTIFIER_KEYS.includes(keys.at(-1) ?? '') ? REDACTED : leaf,
  ) as Json;
}

/**
 * Redacts the parts of `value` at the positions where one of `models` has `***redacted***`. A part stays if another of
 * the `models` has the same scalar there in plain text. A list element is compared with the models' elements of the
 * same name or without a name, or with all their elements if it has no name itself.
 */
export function hideLike(value: Json, models: readonly (Json | undefined)[]): Json {
  if (value === null || !models.some(holdsHidden)) return value;
  if (models.some(isHidden) && !models.includes(value)) return REDACTED;
  if (Array.isArray(value)) {
    const elements = models.flatMap(listOf);
    const modelsOf = (name: string | null) =>
      elements.filter(
        (model) => name === null || [null, name].includes(elementName(model)) || isHidden(elementName(model)),
      );
    return value.map((item) => hideLike(item, modelsOf(elementName(item))));
  }
  if (!isJsonObject(value)) return value;
  const modelsAt = (key: string) => models.map((model) => objectOf(model)[key]);
  return mapMembers(value, (item, key) => hideLike(item, modelsAt(key)));
}

/** For each hidden leaf of the value, the keys that lead to it. */
export function redactedPlaces(value: Value, isWanted: (leaf: Value) => boolean = isHidden): readonly Keys[] {
  if (!isCollection(value)) return isWanted(value) ? [[]] : [];
  // Most values have none, so the keys are built only on the way back from one.
  const places: Keys[] = [];
  for (const key of Object.keys(value)) {
    const member = (value as ValueObject)[key] as Value;
    if (typeof member === 'object') for (const keys of redactedPlaces(member, isWanted)) places.push([key, ...keys]);
    else if (isWanted(member)) places.push([key]);
  }
  return places;
}
