// Data that was written under an encryption key needs that key, also after its store has got another one.

import { type CreationMark, isOtherMark } from '../steps/creation-mark.ts';
import { eachLeaf } from '../value-paths.ts';
import type { Json } from '../values/value.ts';

const GOOGLE_KEY = '/cryptoKeys/';
const GOOGLE_KEY_FIELD = /key|kms|cmek/i;
const YANDEX_KEY_FIELD = 'kms_key_id';
const ANY_KEY = new RegExp(`${GOOGLE_KEY}|${YANDEX_KEY_FIELD}`);

/** A resource at one point of its history. */
export interface KeyHistory {
  readonly lastDesired: Json;
  readonly creationMark?: CreationMark | undefined;
  readonly formerKeys?: readonly string[] | undefined;
}

/** Whether a row's text may name a key. A fold can't skip such a fact, even if a later one replaces it. */
export function mayNameKey(row: string): boolean {
  return ANY_KEY.test(row);
}

/** The sorted keys that the resource has had, and that `newer` lacks. Undefined if there is none. */
export function formerKeysOf(newer: KeyHistory, older: KeyHistory | undefined): KeyHistory['formerKeys'] {
  if (older === undefined || isOtherMark(older.creationMark, newer.creationMark)) return newer.formerKeys;
  const earlier = [...(older.formerKeys ?? []), ...keysIn(older.lastDesired)];
  if (earlier.length === 0) return newer.formerKeys;
  const current = keysIn(newer.lastDesired);
  const former = [...new Set([...earlier, ...(newer.formerKeys ?? [])])].filter((key) => !current.includes(key));
  return former.length === 0 ? undefined : former.sort();
}

function keysIn(values: Json): readonly string[] {
  const names: string[] = [];
  eachLeaf(values, (leaf, keys) => {
    if (typeof leaf !== 'string' || leaf === '') return;
    const isOfGoogle = leaf.includes(GOOGLE_KEY) && GOOGLE_KEY_FIELD.test(keys.join('.'));
    if (isOfGoogle || keys.at(-1) === YANDEX_KEY_FIELD) names.push(leaf);
  });
  return names;
}
