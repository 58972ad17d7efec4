// Decides which values are secret, mostly from the names of their keys. Playbooks, live resources and log rows share
// these rules.

import { elementName, type Keys, mapLeaves, memberAt } from '../value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../values/redaction-marks.ts';
import { isJsonObject, type Json, listOf, objectOf, once, type Value, type ValueObject } from '../values/value.ts';
import { isCollection, type Rendered } from './secret.ts';
import { secretWords } from './secret-words.ts';

const SECRET_WORD = `\\b([a-z]*${secretWords('word ending')}|${secretWords('word')})`;
const LAST_WORD = ` ${secretWords('last word')}`;
const HAS_SECRET_WORD = new RegExp(`${SECRET_WORD}\\b|${LAST_WORD}$|^${secretWords('whole name')}$`);
const ENDS_WITH_SECRET_WORD = new RegExp(`(${SECRET_WORD}|${LAST_WORD})( string| value| data)?$`);

/**
 * A variable named like `STRIPE_KEY` counts as a credential, unless `OPEN_KEY` knows it as a public key or an
 * identifier.
 */
const KEY_VARIABLE = /^[A-Z][A-Z\d_]*_KEY$/;
const OPEN_KEY =
  /\b(pub|public|publishable|ssh|site|crypto|cmek|partition|sort|primary|routing|ordering|cache|object|tag|label|project|env|stage|team|issue) key$/;

/** Names whose value only names or locates a secret, and is not secret itself: `TOKEN_URL`, `DB_PASSWORD_SECRET`. */
const LOCATES_SECRET = new RegExp(
  String.raw`\b(names?|ids?|file|path|dir|ur[il]|endpoint|version|ref|env|project|header|prefix)$|\b${secretWords('kept in a secret')} secret$|\b(kms|secret manager|application credentials)\b`,
);
const MOSTLY_A_NAME = new RegExp(String.raw`\b${secretWords('mostly a name')}$`);
const NEVER_A_NAME = new RegExp(String.raw`\b${secretWords('never a name')}$`);
/** Names whose value is a setting, and not a secret: `password_encryption`, `TOKEN_TTL`, `pageToken`. */
const CONFIGURES_SECRET =
  /\b(ttl|length|size|count|limit|type|mode|policy|encryption|algorithm|issuer|audience|lifetime|expiry|timeout|interval|history|seconds|minutes|days|enabled|revision)$|\b(page|sync|execution) token$/;

/**
 * Fields of Google's APIs that are named like a secret but only identify something. Each is given as
 * `<parent>.<field>`.
 */
const IDENTIFYING_FIELDS: ReadonlySet<string> = new Set(['authConfig.authKey', 'buildConfig.sourceToken']);
/**
 * Fields of Google's APIs that hold the name of a KMS key or a secret version, so their value is public in any form.
 */
const NAMING_FIELD = /^secretVersionFor[A-Z]|^(customerManaged|controlPlaneDisk|gkeopsEtcdBackup)EncryptionKey$/;

const SWITCH = /^(true|false|on|off|yes|no|none|enabled|disabled|)$/i;
const NAME_OF_SECRET_OR_KEY = /^(\S*\/)?projects\/[^/\s]+\/(locations\/[^/\s]+\/)?(secrets|keyRings)\/\S+$/;
const URL_PASSWORD = /:\/\/[^\s:/@]*:(?![$%{<])([^\s/@]+)@/;
const PRIVATE_KEY = /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----/;
/**
 * Matches `password=...` in a one-line connection string. In a string of several lines, those words are mostly code.
 */
const INLINE_PASSWORD = /^(?!.*\n).*[\s;&?]password=([^\s$%{<'"][^\s;&]*)/i;
/**
 * A name and a value in one list element: `--db-password=x`, `X-Api-Key: x`. A value such as `$X` does not match,
 * because it only refers to a variable.
 */
const PAIR_TEXT = /^-{0,2}(\w[\w.-]*)(?:=|: ?)([^$\s].*)$/;
/** A quick first test that rules out most names, so that they need not be split into words. */
const MAY_BE_SECRET = new RegExp(`key|${secretWords('word ending', 'word', 'last word', 'whole name')}`, 'i');

export const PAIR_VALUE = /^(values?|stringValue|headerValue)$/;
/** A list's element and a pair's value may be secret by another name than their key. */
const mayBeSecretKey = once((key) => MAY_BE_SECRET.test(key) || PAIR_VALUE.test(key) || /^\d/.test(key));

function spacedLowerCase(name: string): string {
  const spaced = name.replace(/([a-z\d])([A-Z])/g, '$1 $2').toLowerCase();
  return spaced.replace(/[^a-z]+/g, ' ').trim();
}

/**
 * Whether the `name` of a variable, header or name-value pair suggests a secret value: `DB_PASSWORD`, `X-Api-Key`,
 * `db-password`. False for a name that only locates or configures a secret, such as `TOKEN_URL` or `TOKEN_TTL`.
 */
export function isNamedLikeSecret(name: string): boolean {
  if (!MAY_BE_SECRET.test(name)) return false;
  const words = spacedLowerCase(name);
  const isCredential = HAS_SECRET_WORD.test(words) || (KEY_VARIABLE.test(name) && !OPEN_KEY.test(words));
  return isCredential && !LOCATES_SECRET.test(words) && !CONFIGURES_SECRET.test(words);
}

/**
 * Whether a field of an API, or a key under `workload`, holds a secret. This is narrower than `isNamedLikeSecret`,
 * because there `secret`, `db_secret` and `credential` usually hold a secret's name.
 */
export function isSecretField(key: string): boolean {
  if (!isNamedLikeSecret(key)) return false;
  const words = spacedLowerCase(key);
  return (MOSTLY_A_NAME.test(words) ? NEVER_A_NAME : ENDS_WITH_SECRET_WORD).test(words);
}

/**
 * Whether the string is public even under a secret's key: a switch such as `true`, or the name of a secret or KMS key.
 */
export function isPublicText(text: string): boolean {
  return SWITCH.test(text) || NAME_OF_SECRET_OR_KEY.test(text);
}

/**
 * Whether the value at `keys` in `root` is secret by the name that it stands under: its own key (`password: x`), the
 * name of its pair (`{ name: DB_PASSWORD, value: x }`), or for a list's element, the list's key or the name in the
 * element's own text (`--db-password=x`).
 */
export function isSecretPlace(root: Rendered, keys: Keys): boolean {
  const key = keys.at(-1) ?? '';
  if (!mayBeSecretKey(key)) return false;
  const above = keys.slice(0, -1);
  const parent = memberAt(root, above);
  if (Array.isArray(parent)) return isSecretPairText(memberAt(parent, [key])) || isSecretPlace(root, above);
  if (PAIR_VALUE.test(key)) {
    const name = elementName(parent) ?? memberAt(parent, ['headerName']);
    return typeof name === 'string' && isNamedLikeSecret(name);
  }
  if (IDENTIFYING_FIELDS.has(`${above.at(-1)}.${key}`) || NAMING_FIELD.test(key)) return false;
  const isApiField = /^[a-z][a-zA-Z\d]*$/.test(key) && !/(headers|variables|metadata)$/i.test(above.at(-1) ?? '');
  return isApiField ? isSecretField(key) : isNamedLikeSecret(key);
}

function isSecretPairText(element: Rendered | undefined): boolean {
  const [, name = '', value = ''] = (typeof element === 'string' && PAIR_TEXT.exec(element)) || [];
  return isNamedLikeSecret(name) && name !== 'secret' && !isPublicText(value);
}

/**
 * Whether `leaf`, the value at `keys` in `root`, is a secret string or number: by the name that it stands under, or by
 * its form, such as a URL with a password. A switch such as `true`, or the resource name of a secret, is public under
 * any name.
 */
export function isSecretLeaf(leaf: Rendered, root: Rendered, keys: Keys): boolean {
  if (typeof leaf !== 'string' && typeof leaf !== 'number') return false;
  const text = String(leaf);
  return (isSecretPlace(root, keys) && !isPublicText(text)) || hasSecretForm(text, false);
}

/** Whether the text is secret under any name: a URL with a password, or as a list's element `--db-password=x`. */
export function hasSecretForm(text: string, isElement: boolean): boolean {
  return passwordIn(text) !== undefined || PRIVATE_KEY.test(text) || (isElement && isSecretPairText(text));
}

/** The password of a URL or a connection string in the text. */
export function passwordIn(text: string): string | undefined {
  return (URL_PASSWORD.exec(text) ?? INLINE_PASSWORD.exec(text))?.[1];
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
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, hideLike(item, modelsAt(key))]));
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
