import { append } from '../../../../core/graph.ts';
import type { Spelling } from '../../../../core/log/facts.ts';
import { namedValuesIn, undeclaredPayloads, undeclaredValues } from '../../../../core/secrets/env-and-header-values.ts';
import { mayBeCredential } from '../../../../core/secrets/secret-forms.ts';
import { hideCopies, hideLike, hideSecretPlaces, redactedPlaces } from '../../../../core/secrets/secret-keys.ts';
import { shownKeyLists } from '../../../../core/secrets/ssh-key-lists.ts';
import {
  dottedPath,
  eachLeaf,
  isAtOrBelow,
  isBelow,
  itemsAt,
  type Keys,
  mapLeaves,
  memberAt,
  withoutPositions,
} from '../../../../core/value-paths.ts';
import { holdsHidden, isHidden, REDACTED } from '../../../../core/values/redaction-marks.ts';
import {
  isJsonObject,
  type Json,
  type JsonObject,
  lazily,
  mapMembers,
  onceWeakly,
} from '../../../../core/values/value.ts';
import type { Field } from '../model/field.ts';
import { isNewerFreeText, isNewerSecret } from './newer-secrets.ts';

/** Output-only fields that hold a credential. */
const ISSUED_SECRET = /(^|\.)(secret|credentials|clientsecret|clientkey|keystring|\w*token|\w+password)$/i;

/** A resource's secrets, as its step and its facts know them. */
export interface KnownSecrets {
  /** Declared and recorded fields, with `***redacted***` for each secret. */
  readonly models?: readonly Json[];
  /** The paths of dropped fields that held a secret. */
  readonly dropped?: readonly string[];
  readonly texts?: readonly string[];
  /** The paths of derived fields whose source was secret before the last fact. */
  readonly hidden?: readonly string[] | undefined;
}

/** Some APIs return a secret as it was sent, and some issue their own. */
export function withoutLiveSecrets(live: Json, schema: Field, known: KnownSecrets = {}): Json {
  const { models = [], dropped = [], texts = [] } = known;
  const derived = fieldsDerivedFromSecrets(live, schema, known);
  const droppedPaths = dropped.map(withoutPositions);
  const hidden = hideCopies(hideLike(hideSecretPlaces(live), models), texts);
  return hideWhere(
    hidden,
    schema,
    (value, field) =>
      isMarked(value, field) ||
      (typeof value !== 'object' && isInside(field, droppedPaths)) ||
      derived.includes(field.path),
  );
}

/**
 * Google fills in some fields from another field, as a token's audience from a job's URI. If that source is a secret, or
 * was one, the copy must be hidden too. Returns the paths of those copies. A copy is public again once the step has it,
 * or its source, in plain text.
 */
export function fieldsDerivedFromSecrets(live: Json, schema: Field, known: KnownSecrets) {
  const { models = [], dropped = [], hidden = [] } = known;
  return Object.entries(schema.rules.update.derived ?? {}).flatMap(([path, rule]) => {
    const sources = valuesAlong(models, rule.from.split('.'));
    const wasSecret = hidden.includes(path) || dropped.some((outer) => isAtOrBelow(rule.from, withoutPositions(outer)));
    if (!wasSecret && !holdsHidden(sources)) return [];
    const plain = [
      ...valuesAlong(models, path.split('.')),
      ...sources.flatMap((one) => (holdsHidden(one) ? [] : (rule.value(one, {}) ?? []))),
    ];
    const isPublic = (value: Json) => plain.some((one) => one === value || rule.same?.(one, value));
    return valuesAlong(live, path.split('.')).every(isPublic) ? [] : [path];
  });
}

/** The values at these keys, in each element of the lists on the way. A hidden object stands for its members. */
function valuesAlong(root: Json, keys: Keys): readonly Json[] {
  const atDepth = (depth: number) => itemsAt(root, keys.slice(0, depth)).map(({ value }) => value);
  const holders = keys.flatMap((_, depth) => atDepth(depth));
  return [...holders.filter(isHidden), ...atDepth(keys.length)];
}

/** The live variables, payloads and credentials that the step does not manage. An update sends them back. */
export function carriedTexts(live: Json, schema: Field, managed: Json): string[] {
  const places = undeclaredPlaces(live, schema, { declared: managed, applied: null });
  const payloads = undeclaredPayloads(live, managed).map(({ keys }) => keys);
  const newer = redactedPlaces(withoutNewerTexts(live, schema, ownTexts({ declared: managed, applied: null })));
  return quotedForms([...places, ...payloads, ...newer].map((keys) => String(memberAt(live, keys))));
}

/** A refusal may quote a string on one line. */
export function quotedForms(texts: readonly string[]): string[] {
  return texts.flatMap((text) => [text, text.replace(/\s+/g, ' ').trim()]);
}

/** The fields of a step, and those of its last fact. */
interface Declared {
  readonly declared: Json;
  readonly applied: Json;
  readonly mayShow?: ((text: string) => boolean) | undefined;
  /** Whether Google's string is only another way to write the one that was sent. */
  readonly isSpelling?: (pair: Spelling) => boolean;
}

/** The locations in a live resource of the variables and credentials that somebody else has set. */
function undeclaredPlaces(live: Json, schema: Field, { declared, applied, mayShow }: Declared): readonly Keys[] {
  const places = undeclaredValues(live, declared, applied, mayShow).map(({ keys }) => keys);
  const isDeclared = (text: string) =>
    JSON.stringify([declared, applied]).includes(JSON.stringify(text).slice(1, -1).replace(/\/$/, ''));
  places.push(
    ...redactedPlaces(live, (leaf) => typeof leaf === 'string' && mayBeCredential(leaf) && !isDeclared(leaf)),
  );
  return places.filter((keys) => !fieldsAlong(schema, keys, live).some(({ isOutputOnly }) => isOutputOnly));
}

type OwnTexts = (text: string, field: Field) => boolean;

/** Tells the strings that the step or its last fact shows anyway, also as Google spells them. */
export function ownTexts({ declared, applied, isSpelling }: Declared): OwnTexts {
  const leaves = lazily(() => {
    const found: { readonly path: string; readonly sent: string }[] = [];
    for (const values of [declared, applied])
      eachLeaf(values, (leaf, keys) => found.push({ path: dottedPath(keys), sent: String(leaf) }));
    return found.filter(({ sent }) => !holdsHidden(sent));
  });
  return (answered, { path }) =>
    leaves().some((one) => one.sent === answered || (one.path === path && isSpelling?.({ ...one, answered }) === true));
}

/** Hides the free text in newer members, except the step's own. */
export function withoutNewerTexts(live: Json, schema: Field, isOwn: OwnTexts): Json {
  return hideWhere(live, schema, (value, field) => isNewerFreeText(value, field) && !isOwn(value, field));
}

/** In a name-value pair, the name stays visible. */
function isInside({ path }: Field, outer: readonly string[]): boolean {
  return outer.some((one) => path === one || (isBelow(path, one) && !/\.(name|key)$/.test(path)));
}

function isMarked(value: Json, field: Field): boolean {
  const secrecy = secrecyOf(field);
  return secrecy === 'sent' || (secrecy === 'issued' && typeof value !== 'boolean') || isNewerSecret(value, field);
}

const secrecyOf = onceWeakly((field: Field) => {
  if (field.isSecret || (field.isWriteOnly && field.type === 'text' && !field.isBeside)) return 'sent';
  return field.isOutputOnly && ISSUED_SECRET.test(field.path) ? 'issued' : 'public';
});

function hideWhere(value: Json, field: Field, hides: (value: Json, field: Field) => boolean): Json {
  if (hides(value, field)) return REDACTED;
  if (Array.isArray(value)) return value.map((item) => hideWhere(item, field.item, hides));
  if (!isJsonObject(value)) return value;
  return mapMembers(value, (item, key) => hideWhere(item, field.at(key), hides));
}

/** The secrets in a live resource, by the path of their field. */
export function liveSecrets(live: JsonObject, schema: Field, known: KnownSecrets = {}): ValuesByPath {
  return leavesByField(live, schema, redactedPlaces(withoutLiveSecrets(live, schema, known)));
}

type ValuesByPath = ReadonlyMap<string, readonly Json[]>;

function leavesByField(live: JsonObject, schema: Field, places: readonly Keys[]): ValuesByPath {
  const found = new Map<string, Json[]>();
  const note = (leaf: Json, keys: Keys) => {
    const { path } = fieldsAlong(schema, keys, live).at(-1) ?? schema;
    append(found, path, leaf);
  };
  for (const keys of places) eachLeaf(memberAt(live, keys) ?? null, (leaf, inner) => note(leaf as Json, inner), keys);
  return found;
}

/**
 * Hides the secrets and undeclared values in any part of a live resource. It needs the whole resource, because a part
 * may be the value of a pair without its name.
 */
export function concealer(live: JsonObject, schema: Field, known: KnownSecrets & Declared) {
  const secrets = redactedPlaces(withoutLiveSecrets(live, schema, known));
  const places = undeclaredPlaces(live, schema, known);
  const declared = new Set(places.length === 0 ? [] : namedValuesIn(known.declared).map(({ text }) => text));
  // Redaction matches by path and value, so an undeclared `1` would also hide the step's own `1` beside it.
  const undeclared = places.filter((keys) => !declared.has(String(memberAt(live, keys))));
  const hidden = leavesByField(live, schema, [...secrets, ...undeclared]);
  const isOwn = ownTexts(known);
  const hides = (value: Json, field: Field) =>
    isMarked(value, field) ||
    (isNewerFreeText(value, field) && !isOwn(value, field)) ||
    hidden.get(field.path)?.includes(value) === true;
  const lists = shownKeyLists(live, known.declared, known.applied);
  const withKeyMarks = (part: Json) =>
    mapLeaves(part, (leaf) => lists.find(({ text }) => text === leaf)?.shown ?? leaf) as Json;
  return (part: Json, field: Field) => hideWhere(lists.length === 0 ? part : withKeyMarks(part), field, hides);
}

/** The fields along a path of keys. `value` reveals lists that the API table does not describe. */
export function fieldsAlong(field: Field, [key, ...rest]: Keys, value: Json = null): Field[] {
  if (key === undefined) return [field];
  const inner = field.type === 'list' || Array.isArray(value) ? field.item : field.at(key);
  return [field, ...fieldsAlong(inner, rest, memberAt(value, [key]))];
}
