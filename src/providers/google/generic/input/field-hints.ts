// Says from the API tables where a refused key belongs, and which form its value has. No hint quotes a string.

import { MODIFIER_KEYS } from '../../../../core/steps/step.ts';
import { secondsIn } from '../../../../core/text/durations.ts';
import { lastKey } from '../../../../core/text/last-part.ts';
import { isMap, isUnknown, type Value } from '../../../../core/values/value.ts';
import { optionsOf } from '../model/collections.ts';
import { Field } from '../model/field.ts';
import { labelsFieldOf } from './complete.ts';
import { folded } from './newer-names.ts';

const MOST_KEYS = 20;
const MOST_GUESSES = 3;
const API_VERSION = /^(?:v\d\w*|alpha|beta)$/;

const shown = (value: Value) => (typeof value === 'boolean' ? String(value) : '...');

function keysOf({ writableKeys: keys }: Field): string {
  if (keys.length <= MOST_KEYS) return keys.join(', ') || 'none';
  return `${keys.slice(0, MOST_KEYS).join(', ')} and ${keys.length - MOST_KEYS} more`;
}

/** For a value that is no map, in a field that takes one. */
export function mapHint(value: Value, field: Field): string {
  const name = lastKey(field.path);
  if (field.type === 'map') {
    const entry = field.at('*');
    if (entry.type !== 'object') return `write ${name}: { <key>: <value> }`;
    return `write ${name}: { <your name>: { ... } }; each entry has the keys ${keysOf(entry)}`;
  }
  const keys = `its keys are ${keysOf(field)}`;
  const form = wrapped(value, field);
  if (form !== null) return `write ${name}: ${form}; ${keys}`;
  return Array.isArray(value) && value.length === 1 && isMap(value[0]) ? `write it without the list; ${keys}` : keys;
}

/** For a value that is no list, in a field that takes one. */
export function listHint({ item }: Field): string | null {
  return item.type === 'object' ? `each element is a map with the keys ${keysOf(item)}` : null;
}

/** The value inside the one member of the object that can mean it: `{ enabled: true }`. */
function wrapped(value: Value, field: Field): string | null {
  const takes = (key: string) => {
    const member = field.at(key);
    // `disabled: true` would mean the opposite.
    if (typeof value === 'boolean') return member.type === 'boolean' && key.startsWith('enable');
    if (!Array.isArray(value) || member.type !== 'list') return false;
    const { type, keys } = member.item;
    return value.every((one) =>
      isMap(one) ? Object.keys(one).every((inner) => keys.includes(inner)) : type !== 'object',
    );
  };
  const [only, other] = field.writableKeys.filter(takes);
  if (only === undefined || other !== undefined) return null;
  return `{ ${only}: ${Array.isArray(value) ? '[...]' : shown(value)} }`;
}

/** The YAML that leads from `input` to the field, and gives it the value in the field's own form. */
export function nestedForm(field: Field, value: Value): string {
  const lacksMap = field.type === 'object' && !isMap(value) && !isUnknown(value);
  const ofMap = () => wrapped(value, field) ?? `{ <one of ${keysOf(field)}>: ... }`;
  const ofList = () =>
    Array.isArray(value) || field.item.type !== 'object' ? '[...]' : `[{ <${keysOf(field.item)}> }]`;
  const leaf = lacksMap ? ofMap() : field.type === 'list' ? ofList() : shown(value);
  const inside = (holder: Field, [key = '', ...rest]: readonly string[]): string => {
    const [member, name] = [holder.at(key), key === '*' ? '<name>' : key];
    if (rest.length === 0) return `${name}: ${leaf}`;
    return member.type === 'list'
      ? `${name}: [{ ${inside(member.item, rest)} }]`
      : `${name}: { ${inside(member, rest)} }`;
  };
  return inside(Field.of(field.collection), field.path.split('.'));
}

/** For a key directly under `input` that infra knows in another place. */
export function topLevelHint(key: string, value: Value, { collection }: Field): string | null {
  // A database or a cluster has a version too.
  const isOwnVersion = key === 'version' && !API_VERSION.test(String(value));
  if (MODIFIER_KEYS.includes(key) && !isOwnVersion) return `write "${key}" beside "input", not inside it`;
  const labels = key === 'labels' ? labelsFieldOf(collection) : null;
  if (labels !== null) return `this kind has its labels in "${labels.path}"`;
  const { create, update, delete: remove, rules } = collection;
  // A list's `filter` or `pageSize` does nothing for a step that writes.
  const isOfWrite = (name: string) =>
    name === rules.create.followUp?.option || [create, update, remove].some((method) => method?.options?.[name]);
  const option = [...optionsOf(collection).keys()].find((name) => folded(name) === folded(key) && isOfWrite(name));
  if (option === undefined) return null;
  return `it is an option of the request: write options: { ${option}: ${shown(value)} } beside "input"`;
}

/** The few fields that have all the words of the key, as `ackDeadlineSeconds` has for `ackDeadline`. */
export function longerNameHint(key: string, { writableKeys }: Field): string | null {
  const wordsOf = (name: string) => name.split(/_|(?<=[a-z\d])(?=[A-Z])/).map((word) => word.toLowerCase());
  const longer = writableKeys.filter((one) => wordsOf(key).every((word) => wordsOf(one).includes(word)));
  if (longer.length === 0 || longer.length > MOST_GUESSES) return null;
  const shortestFirst = longer.toSorted((a, b) => a.length - b.length);
  return `did you mean ${shortestFirst.map((one) => `"${one}"`).join(' or ')}?`;
}

/** For a key in an object that keeps its entries in a list of pairs, as a machine's `metadata` does. */
export function pairHint(key: string, field: Field): string | null {
  const isPairs = ({ type, item }: Field) => type === 'list' && item.keys.toSorted().join() === 'key,value';
  if (!field.has('items') || !isPairs(field.at('items'))) return null;
  return `write each entry as a pair: ${lastKey(field.path)}: { items: [{ key: ${key}, value: ... }] }`;
}

export function durationHint(text: string): string | null {
  return /^\d{1,9}[mhd]?$/.test(text) ? `write ${secondsIn(text)}s` : null;
}
