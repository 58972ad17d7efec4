// A live import takes its values from Google. This file adds those of the state that no read returns.

import { eachLeaf, scalarTextsIn } from '../../../core/paths.ts';
import { REDACTED } from '../../../core/secrets/redaction.ts';
import { isJsonObject, type Json, type JsonObject, listOf, memberOf, objectOf } from '../../../core/values/value.ts';
import { type Attributes, isZero, WHY } from '../definition/terraform-attributes.ts';
import type { Field } from '../generic/model/field.ts';
import { isWithin, pairOf, settingsOf } from './accounting.ts';

/** The same field of a resource in the live step, in the offline step and in Google's response. */
interface Versions {
  readonly live: Json | undefined;
  readonly stored: Json;
  readonly shown: Json | undefined;
  readonly field: Field;
  readonly isUnread?: boolean;
}

/**
 * The live fields, plus the stored ones that no read returns. `missing` has the paths of other stored values that
 * Google does not show.
 */
export function withUnread(
  root: Versions,
  isUnasked: (value: Json, field: Field) => boolean,
): { readonly fields: JsonObject; readonly missing: readonly string[] } {
  const missing: string[] = [];
  return { fields: objectOf(merged(root)), missing };

  function merged(place: Versions): Json | undefined {
    const { live, stored, shown, field } = place;
    const isUnread = place.isUnread || field.isWriteOnly || field.isIn('notReturned');
    if (live === undefined) return isUnread ? stored : restored(place);
    if (Array.isArray(live)) {
      const present = [live, shown].flatMap(entryKeysIn);
      for (const key of entryKeysIn(stored)) if (!present.includes(key)) missing.push(`${field.path}[${key}]`);
      return live.map((item: Json) => {
        const twin = twinIn(stored, item) ?? null;
        return merged({ live: item, stored: twin, shown: twinIn(shown, item), field: field.item, isUnread }) ?? item;
      });
    }
    if (!isJsonObject(live)) return live;
    const members = Object.entries(objectOf(stored)).flatMap(([key, member]) => {
      const inner = { live: memberOf(live, key), shown: memberOf(shown, key), field: field.at(key) };
      const value = merged({ ...inner, stored: member, isUnread });
      return value === undefined ? [] : [[key, value]];
    });
    return { ...live, ...Object.fromEntries(members) };
  }

  function restored(place: Versions): Json | undefined {
    const { stored, shown, field } = place;
    if (shown !== undefined && (field.isOutputOnly || (isZero(shown) && shown === stored))) return shown;
    if (shown !== undefined) return isJsonObject(stored) ? restoredObject(place) : undefined;
    if (field.isEntry || stored === true) return named(field);
    if (isUnasked(stored, field)) return undefined;
    if (isJsonObject(stored)) return restoredObject(place);
    // Google leaves out zeros, so here no value is a value.
    if (isZero(stored) || stored === REDACTED) return field.hasPresence && isZero(stored) ? undefined : stored;
    return named(field);
  }

  /** An object comes back for its unread members, unless Google lacks some of the others. */
  function restoredObject(place: Versions): Json | undefined {
    const before = missing.length;
    const unread = merged({ ...place, live: {} });
    const saysSomething = scalarTextsIn(unread).some((text) => text !== 'false' && text !== '0');
    if (!saysSomething) return undefined;
    return missing.length === before ? unread : named(place.field);
  }

  function named({ path }: Field): undefined {
    missing.push(path);
  }
}

/** Some of Terraform's maps, such as a machine's metadata, are lists of keys and values in the API. */
function entryKeysIn(list: Json | undefined): string[] {
  return listOf(list)
    .map((item) => memberOf(item, 'key'))
    .filter((key) => typeof key === 'string');
}

/** Terraform reorders sets, so an element's counterpart is the one that shares the most values with it. */
function twinIn(list: Json | undefined, element: Json): Json | undefined {
  const own = pairsIn(element);
  const scored = listOf(list).map((one) => ({ one, shared: [...pairsIn(one)].filter((pair) => own.has(pair)).length }));
  const [best] = scored.sort((a, b) => b.shared - a.shared);
  return best !== undefined && (best.shared > 0 || scored.length === 1) ? best.one : undefined;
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
  const [pairs, texts] = [pairsIn(live), scalarTextsIn(live).map(wordsIn)];
  const unseen = settingsOf(type, stored.values).filter(({ keys, value }) => {
    if (typeof value !== 'string' && typeof value !== 'number')
      return value !== false && !pairs.has(pairOf(keys, value));
    const words = wordsIn(String(value).replace(/^https:.*?\/(?=projects\/)/, ''));
    return !texts.some((text) => text.includes(words));
  });
  const paths = lost.map(({ detail }) => detail.replace(/:.*/s, ''));
  return [
    ...new Set(unseen.filter((one) => paths.some((path) => isWithin(one, path))).map(({ path }) => path.join('.'))),
  ];
}

/** `300s` has the word `300`, and `INGRESS_TRAFFIC_ALL` the word `all`. */
function wordsIn(text: string): string {
  return ` ${
    text
      .toLowerCase()
      .match(/\p{L}+|\d+/gu)
      ?.join(' ') ?? text
  } `;
}
