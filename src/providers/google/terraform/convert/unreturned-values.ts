// A live import takes its values from Google. This file adds each value of the offline step that Google does not
// contradict.

import { snakeCase } from '../../../../core/text/characters.ts';
import { eachLeaf, fieldKeys, isAtOrBelow, isBelow, isPosition, mapLeaves } from '../../../../core/value-paths.ts';
import { isHidden } from '../../../../core/values/redaction-marks.ts';
import { isJsonObject, type Json, type JsonObject, listOf, memberOf, objectOf } from '../../../../core/values/value.ts';
import { type Attribute, type Attributes, WHY } from '../../definition/terraform-attributes.ts';
import { isUnspecified } from '../../generic/merge/scalars.ts';
import type { Field } from '../../generic/model/field.ts';
import { relativeName, singular } from '../../tables/names.ts';
import { locatingKeys } from '../find-kind-and-name.ts';
import { TYPES } from '../service-rules.ts';
import { pairOf, type Setting, settingsOf } from './completeness-check.ts';

/** The same field of a resource in the live step, in the offline step and in Google's response. */
interface Versions {
  readonly live: Json | undefined;
  readonly stored: Json;
  readonly shown: Json | undefined;
  readonly field: Field;
  readonly isUnread?: boolean;
}

interface Completed {
  readonly fields: JsonObject;
  /** The paths of the stored values that Google does not show, and that the fields lack. */
  readonly missing: readonly string[];
  /** The paths of the stored zeros and defaults that Google does not show. A plan would take them for changes. */
  readonly unshown: readonly string[];
}

/** The live fields, plus the stored ones that Google shows too, never returns, or leaves out as zeros or defaults. */
export function withUnread(root: Versions, isUnasked: (value: Json, field: Field) => boolean): Completed {
  const [missing, unshown]: [string[], string[]] = [[], []];
  const fields = objectOf(merged(root));
  const isOutermost = (path: string) => !unshown.some((outer) => isBelow(path, outer));
  return { fields, missing, unshown: unshown.filter(isOutermost) };

  function merged(place: Versions): Json | undefined {
    const { live, stored, shown, field } = place;
    const isUnread = place.isUnread || field.isWriteOnly || field.isIn('notReturned');
    if (live === undefined) return isUnread ? stored : restored(place);
    if (Array.isArray(live)) {
      const present = [live, shown].flatMap(entryKeysIn);
      for (const key of entryKeysIn(stored)) if (!present.includes(key)) missing.push(`${field.path}[${key}]`);
      const [storedTwins, shownTwins] = [twinsIn(stored, live), twinsIn(shown, live)];
      return live.map((item: Json, at) => {
        const twins = { stored: storedTwins.get(at) ?? null, shown: shownTwins.get(at) };
        return merged({ live: item, ...twins, field: field.item, isUnread }) ?? item;
      });
    }
    if (!isJsonObject(live)) return live;
    // Google may have another alternative of a choice by now.
    const isNew = (key: string) => key in live && memberOf(stored, key) === undefined;
    const isDisplaced = (key: string) => !(key in live) && field.alternativesTo(key).some(isNew);
    const members = Object.entries(objectOf(stored)).flatMap(([key, member]) => {
      if (isDisplaced(key) && isNothing(member, field.at(key))) return [];
      const inner = { live: memberOf(live, key), shown: memberOf(shown, key), field: field.at(key) };
      const value = merged({ ...inner, stored: member, isUnread });
      return value === undefined ? [] : [[key, value]];
    });
    return { ...live, ...Object.fromEntries(members) };
  }

  /** For a stored field that the live step lacks. */
  function restored(place: Versions): Json | undefined {
    return place.shown === undefined ? restoredUnshown(place) : restoredShown(place, place.shown);
  }

  function restoredShown(place: Versions, shown: Json): Json | undefined {
    const { stored, field } = place;
    if (field.isOutputOnly) return shown;
    if (isJsonObject(stored)) return restoredObject(place);
    // The live step lacks a list of parts, such as a policy's rules. Google adds elements of its own to that list.
    if (listOf(stored).some(isJsonObject)) return isShownIn(shown, stored) ? stored : named(field);
    return haveSameValues(stored, shown) ? stored : undefined;
  }

  function restoredUnshown(place: Versions): Json | undefined {
    const { stored, field } = place;
    if (field.isEntry || stored === true) return named(field);
    if (isHidden(stored)) return stored;
    const isZero = isNothing(stored, field);
    if (!isZero && isUnasked(stored, field)) return forCreate(place);
    if (isJsonObject(stored)) return restoredObject(place);
    if (!isZero) return named(field);
    // Google leaves out zeros, unless it tells them from no value.
    return field.hasPresence ? forCreate(place) : stored;
  }

  /** An object comes back with the members that do, unless Google lacks the object and some of its values. */
  function restoredObject(place: Versions): Json | undefined {
    const { stored, shown, field } = place;
    const before = missing.length;
    const members = objectOf(merged({ ...place, live: {} }));
    const isEmptied = Object.keys(members).length === 0 && Object.keys(objectOf(stored)).length > 0;
    if (shown !== undefined) return isEmptied ? undefined : members;
    if (missing.length > before) return isEmptied ? undefined : named(field);
    return field.hasPresence && isNothing(members, field) ? forCreate(place) : members;
  }

  function forCreate({ stored, field }: Versions): Json {
    unshown.push(field.path);
    return stored;
  }

  function named({ path }: Field): undefined {
    missing.push(path);
  }
}

/** Whether the value is a zero, or has nothing but zeros. */
function isNothing(value: Json, field: Field): boolean {
  if (Array.isArray(value)) return value.length === 0;
  if (isJsonObject(value)) return Object.entries(value).every(([key, member]) => isNothing(member, field.at(key)));
  if (field.type === 'int64' || field.type === 'duration') return Number.parseFloat(String(value)) === 0;
  return !value || value === field.zero || isUnspecified(value, field);
}

function haveSameValues(stored: Json, shown: Json): boolean {
  const [ours, theirs] = [pairsIn(stored), pairsIn(shown)];
  return ours.size === theirs.size && [...ours].every((pair) => theirs.has(pair));
}

/** Whether the response has each stored value that is neither a zero nor a secret. */
export function isShownIn(shown: Json, stored: Json): boolean {
  const theirs = pairsIn(shown);
  return [...pairsIn(mapLeaves(stored, (leaf) => (leaf && !isHidden(leaf) ? leaf : [])) as Json)].every((pair) =>
    theirs.has(pair),
  );
}

/** Some of Terraform's maps, such as a machine's metadata, are lists of keys and values in the API. */
function entryKeysIn(list: Json | undefined): string[] {
  return listOf(list)
    .map((item) => memberOf(item, 'key'))
    .filter((key) => typeof key === 'string');
}

/**
 * The counterpart of each element, by the element's position. Terraform reorders sets, so those that share the most
 * values are paired first. None is paired twice: Google may have gained a similar element.
 */
function twinsIn(list: Json | undefined, elements: readonly Json[]): ReadonlyMap<number, Json> {
  const candidates = listOf(list).map((twin) => ({ twin, pairs: pairsIn(twin) }));
  const matches = elements.flatMap((element, at) => {
    const own = [...pairsIn(element)];
    return candidates
      .map((candidate) => ({ at, candidate, shared: own.filter((pair) => candidate.pairs.has(pair)).length }))
      .filter(({ shared }) => shared > 0 || candidates.length === 1);
  });
  const [twins, free] = [new Map<number, Json>(), new Set(candidates)];
  for (const { at, candidate } of matches.sort((a, b) => b.shared - a.shared))
    if (!twins.has(at) && free.delete(candidate)) twins.set(at, candidate.twin);
  return twins;
}

function pairsIn(value: Json): ReadonlySet<string> {
  const pairs = new Set<string>();
  eachLeaf(value, (leaf, keys) => pairs.add(pairOf(keys, String(leaf).replace(/.*\//, ''))));
  return pairs;
}

/** A live read supplies the values that an offline import omits for these reasons. */
const SETTLED_BY_READ: readonly string[] = [WHY.zero, WHY.short, WHY.unknown, WHY.inferred];

/** The attributes that the offline import could not convert, and whose values the live fields don't show either. */
export function unconverted(type: string, stored: Attributes, live: JsonObject): string[] {
  const lost = stored.omissions.filter(({ why }) => !SETTLED_BY_READ.includes(why));
  const leaves: Leaf[] = [];
  eachLeaf(live, (value, keys) => leaves.push({ keys: fieldKeys(keys), value }));
  const unseen = settingsOf(type, stored.values).filter(
    (one) =>
      one.value !== false && !leaves.some((leaf) => isSameValue(one.value, leaf.value) && isFieldOf(type, one, leaf)),
  );
  const inName = locatingKeys(type, stored);
  const paths = lost.map(({ path }) => path).filter((path) => !inName.includes(path));
  return [
    ...new Set(
      unseen
        .filter((one) => paths.some((path) => isAtOrBelow(one.path.join('.'), path)))
        .map(({ path }) => path.join('.')),
    ),
  ];
}

interface Leaf {
  /** Without list positions. */
  readonly keys: readonly string[];
  readonly value: unknown;
}

/** The API has `300s` for `300`, and may have a full name for a short one or for a link. */
function isSameValue(stored: Attribute, shown: unknown): boolean {
  const [ours, theirs] = [stored, shown].map((value) => relativeName(String(value)).toLowerCase());
  return (
    theirs === ours ||
    theirs === `${ours}s` ||
    (theirs?.startsWith('projects/') === true && theirs.endsWith(`/${ours}`))
  );
}

/** The type's rule may name the field. Otherwise the two names share a word, and a map's entry has the same key. */
function isFieldOf(type: string, { path, keys }: Setting, leaf: Leaf): boolean {
  if (TYPES.get(type)?.explained?.keys?.[path.join('.')] === ['input', ...leaf.keys].join('.')) return true;
  const [last, name = ''] = [keys.at(-1) ?? '', path.at(-1)];
  const isEntry = last !== name && !isPosition(last);
  if (isEntry && leaf.keys.at(-1) !== last) return false;
  const words = wordsOf(leaf.keys.at(isEntry ? -2 : -1) ?? '');
  return wordsOf(name).some((word) => words.includes(word));
}

export function wordsOf(name: string): string[] {
  return snakeCase(name).split('_').map(singular);
}
