import { REDACTED } from '../../../core/redaction.ts';
import { type Keys, mapLeaves, memberAt, redactedPlaces } from '../../../core/secret.ts';
import { hideCopies, hideLike, hideSecretPlaces } from '../../../core/secret-places.ts';
import { isJsonObject, type Json, type JsonObject } from '../../../core/value.ts';
import type { Field } from './field.ts';

/** Output-only fields that hold a credential. */
const ISSUED_SECRET = /(^|\.)(secret|token|clientSecret|clientKey|keyString|credentials|\w+(Password|Token))$/;

/** Variables, headers and metadata, where people keep secrets under any name. */
const FREE_FORM = /(^|\.)((env|metadata\.items)\.value|((env|environment)Variables|headers)\..+)$/;

/** What a step and its facts know about the secrets of a resource. */
interface KnownSecrets {
  /** Declared and recorded fields, with `***redacted***` for each secret. */
  readonly models?: readonly Json[];
  /** The paths of dropped fields that held a secret. */
  readonly dropped?: readonly string[];
  readonly texts?: readonly string[];
}

/** Some APIs answer a secret as it was sent, and some issue their own. */
export function withoutSecrets(
  live: Json,
  schema: Field,
  { models = [], dropped = [], texts = [] }: KnownSecrets = {},
): Json {
  const droppedPaths = dropped.map((path) => path.replace(/\[.*?\]/g, ''));
  const withSecrets = models.some((model) => redactedPlaces(model).length > 0) ? models : [];
  const hidden = hideCopies(hideLike(hideSecretPlaces(live), withSecrets), texts);
  return hideWhere(
    hidden,
    schema,
    (value, field) => isMarked(value, field) || (typeof value !== 'object' && isInside(field, droppedPaths)),
  );
}

/** Hides the free-form values of a live resource that are not in its managed part. */
export function withoutCarriedValues(live: Json, schema: Field, managed: Json): Json {
  const isManaged = (text: string) => JSON.stringify(managed).includes(JSON.stringify(text));
  return hideWhere(
    live,
    schema,
    (value, { path }) => typeof value === 'string' && FREE_FORM.test(path) && !isManaged(value),
  );
}

/** The texts that `withoutCarriedValues` hides. */
export function carriedTexts(live: Json, schema: Field, managed: Json): string[] {
  const places = redactedPlaces(withoutCarriedValues(live, schema, managed));
  return places.map((keys) => String(memberAt(live, keys)));
}

/** The name of a pair stays visible. */
function isInside({ path }: Field, outer: readonly string[]): boolean {
  return outer.some((one) => path === one || (path.startsWith(`${one}.`) && !/\.(name|key)$/.test(path)));
}

function isMarked(value: Json, field: Field): boolean {
  if (field.isSecret || (field.isWriteOnly && field.type === 'text' && !field.isBeside)) return true;
  return field.isOutputOnly && typeof value !== 'boolean' && ISSUED_SECRET.test(field.path);
}

function hideWhere(value: Json, field: Field, isHidden: (value: Json, field: Field) => boolean): Json {
  if (isHidden(value, field)) return REDACTED;
  if (Array.isArray(value)) return value.map((item) => hideWhere(item, field.item, isHidden));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [key, hideWhere(item, field.at(key), isHidden)]),
  );
}

/** The secrets in a live resource, by the path of their field. */
export function liveSecrets(
  live: JsonObject,
  schema: Field,
  known: KnownSecrets = {},
): ReadonlyMap<string, readonly Json[]> {
  const found = new Map<string, Json[]>();
  const note = (leaf: Json, keys: Keys) => {
    const { path } = fieldsAlong(schema, keys, live).at(-1) ?? schema;
    found.set(path, [...(found.get(path) ?? []), leaf]);
    return leaf;
  };
  for (const keys of redactedPlaces(withoutSecrets(live, schema, known)))
    mapLeaves(memberAt(live, keys) ?? null, (leaf, inner) => note(leaf as Json, inner), keys);
  return found;
}

/** Hides the secrets in any part of a live resource. A part alone does not show the name of its pair. */
export function concealer(live: JsonObject, schema: Field, known: KnownSecrets) {
  const secrets = liveSecrets(live, schema, known);
  const isHidden = (value: Json, field: Field) =>
    isMarked(value, field) || secrets.get(field.path)?.includes(value) === true;
  return (part: Json, field: Field) => hideWhere(part, field, isHidden);
}

/** The fields on the way to a place. `value` shows the lists of which the table knows nothing. */
export function fieldsAlong(field: Field, [key, ...rest]: Keys, value: Json = null): Field[] {
  if (key === undefined) return [field];
  const inner = field.type === 'list' || Array.isArray(value) ? field.item : field.at(key);
  return [field, ...fieldsAlong(inner, rest, memberAt(value, [key]) as Json)];
}
