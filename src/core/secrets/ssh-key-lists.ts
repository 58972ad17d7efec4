// A declared list of public SSH keys is compared by fingerprints, so order and comments don't count. Reports and the
// log get a mark in place of each key that the playbook lacks: its user and its comment name a person.

import { textsIn } from '../value-paths.ts';
import { holdsHidden, REDACTED } from '../values/redaction-marks.ts';
import { type Json, type JsonObject, objectOf, sha256Hex } from '../values/value.ts';
import { hideAt, type NamedValue, namedValuesIn } from './env-and-header-values.ts';
import { expiryOf, lastingKeysIn, linesOf, SSH_ITEMS, sshFingerprint } from './ssh-keys.ts';

/** The login is the user, with any options. */
const KEY_LINE = /^(?!#)(?<login>|.*?[:\s])(?<key>(?:ssh-(?:rsa|dss|ed)|ecdsa-sha2|sk-(?:ssh|ecdsa))[\w@.-]*\s+\S+)/;
const MARK = /^(?<key>SHA256:[\w+/]{43} \(login [\da-f]{8}\))(?: until (?<expiry>[\d:.TZ+-]+))?$/;

/** Null for a line that is no key. That may be a secret, and gets no hash. */
function markOf(line: string): string | null {
  if (MARK.test(line)) return line;
  const { login, key } = KEY_LINE.exec(line)?.groups ?? {};
  if (login === undefined || key === undefined) return null;
  const expiry = expiryOf(line);
  const until = expiry === null ? '' : ` until ${new Date(expiry).toISOString()}`;
  return `${sshFingerprint(key)} (login ${sha256Hex(login.trim()).slice(0, 8)})${until}`;
}

const identityOf = (line: string) => markOf(line) ?? line;
const partsOf = (line: string) => MARK.exec(markOf(line) ?? '')?.groups ?? {};

/** Whether `after` lets a key log in, or as a user, that `before` does not. Either may have marks. */
export function gainsKey(before: string, after: string): boolean {
  // A live line that is no key is hidden. A declared one may be a key that is unknown until apply.
  const keysIn = (list: string) =>
    linesOf(list).flatMap((line) => (holdsHidden(line) || line.startsWith('#') ? [] : (partsOf(line)['key'] ?? line)));
  const had = new Set(keysIn(before));
  return keysIn(after).some((key) => !had.has(key));
}

/** Whether the `declared` list has the keys of a `shown` one with marks, in any order and with any comments. */
export function spellsOutMarks(declared: string, shown: string): boolean {
  const keysIn = (list: string) =>
    [...new Set(linesOf(list).flatMap((line) => (line.startsWith('#') ? [] : identityOf(line))))].sort().join('\n');
  return hasKeyMarks(shown) && keysIn(declared) === keysIn(shown);
}

/** The list for a report that shows no free text. */
export function onlyKeyMarks(list: string): string {
  return [...new Set(linesOf(list).map((line) => markOf(line) ?? REDACTED))].join('\n');
}

/** Such a value describes a live list, and would open nothing if it were sent. */
export function hasKeyMarks(value: Json): boolean {
  return textsIn(value)
    .flatMap(linesOf)
    .some((line) => MARK.test(line));
}

/** Whether the value has a shown list with a hidden line. In the log, that line would equal every later one. */
export function hasHiddenLine(value: Json): boolean {
  return textsIn(value).some((text) => text.includes('\n') && linesOf(text).some(holdsHidden));
}

/** A step's result. Another step must not take marks for keys. */
export function withoutKeyMarks(resource: JsonObject): JsonObject {
  const marked = namedValuesIn(resource).filter(
    ({ name, text }) => SSH_ITEMS.includes(name) && (hasKeyMarks(text) || hasHiddenLine(text)),
  );
  return objectOf(hideAt(resource, marked));
}

/** The key lists of `live` that the step declares with another text. Each has the text that stands for it. */
export function shownKeyLists(
  live: Json,
  declared: Json,
  applied: Json,
): readonly (NamedValue & { readonly shown: string })[] {
  const listsIn = (fields: Json) =>
    namedValuesIn(fields).filter(({ name, text }) => SSH_ITEMS.includes(name) && !holdsHidden(text));
  if (listsIn(declared).length === 0) return [];
  return listsIn(live).flatMap((list) => {
    const versionsIn = (fields: Json) => listsIn(fields).flatMap(({ id, text }) => (id === list.id ? text : []));
    const own = versionsIn(declared);
    const known = [...own, ...versionsIn(applied)];
    // Several lists with one id, as of a cluster's node pools, can't be told apart.
    if (own.length !== 1 || known.includes(list.text)) return [];
    return { ...list, shown: shownList(list.text, known, Date.now()) };
  });
}

/** The first of the `known` lists that has the live keys. Otherwise their lines that are live, and then the others' marks. */
function shownList(live: string, known: readonly string[], now: number): string {
  const knownLines = new Map<string, string>();
  for (const line of known.flatMap(linesOf)) knownLines.getOrInsert(identityOf(line), line);
  const others = lastingKeysIn(live, now).filter((line) => !knownLines.has(identityOf(line)));
  const present = new Set(linesOf(live).map(identityOf));
  const kept = [...knownLines].filter(([identity]) => present.has(identity));
  // A login removes the keys that have expired.
  const hasExpired = (line: string) => Date.parse(partsOf(line)['expiry'] ?? '') <= now;
  const hasLiveKeys = (list: string) => {
    const own = linesOf(list).map(identityOf);
    return kept.every(([one]) => own.includes(one)) && own.every((one) => present.has(one) || hasExpired(one));
  };
  const same = others.length === 0 ? known.find(hasLiveKeys) : undefined;
  // The read before a write knows this result, and must arrive at the same text.
  const marks = new Set(others.flatMap((line) => markOf(line) ?? []).sort());
  const shown = [...kept.map(([, line]) => line), ...marks];
  const hidden = others.some((line) => markOf(line) === null) ? [REDACTED] : [];
  return same ?? [...shown, ...hidden].join('\n') + (known[0]?.endsWith('\n') && shown.length > 0 ? '\n' : '');
}
