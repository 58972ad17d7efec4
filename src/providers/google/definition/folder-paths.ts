// A folder's path, such as `folders/by-display-name/web/apps`, in the input of a generic kind. Until its folder is
// known, a path is an unknown value whose reference has the path as its address.

import { eachLeaf, type Keys, mapLeaves } from '../../../core/value-paths.ts';
import {
  isUnknown,
  joined,
  omit,
  type Reference,
  referencesIn,
  unknownOf,
  type Value,
  type ValueObject,
} from '../../../core/values/value.ts';
import { type LinkProblem, notStatic, problem } from '../../kit/inputs.ts';
import { idsIn } from '../tables/names.ts';
import { displayPath } from './inputs.ts';

const MENTION = /folders(?:\/|%2F)by-display-name\b/i;
/** A value that starts with a path, perhaps after an API's host or an organisation policy's operator. */
const LEADING = /^((?:\/\/)?[\w.-]+\.googleapis\.com\/|under:|is:)?(folders\/by-display-name(?:\/[^/()]+)+)$/;
/** The fields that hold the user's own text, in which nothing is a reference. */
const OWN_TEXT =
  /^(?:description|display_?name|title|\w*labels|annotations|metadata|env\w*|value|data|\w*contents?|body|args?|argument|command|documentation|rrdatas)$/i;
/** These fields take a folder's bare number. */
const TAKES_NUMBER = /^folder_?(?:id|number)s?$/i;

function isReference(text: string, keys: Keys): boolean {
  return MENTION.test(text) && !keys.some((key) => OWN_TEXT.test(key));
}

/**
 * Returns the values with each path replaced by its folder's id in `ids`, or else by an unknown value. `patterns` are
 * those of the kind's names, which tell where the path in `name` or `parent` ends.
 */
export function withPathsAsReferences(
  values: ValueObject,
  patterns: () => readonly string[],
  ids: ReadonlyMap<string, string> | undefined,
): ValueObject {
  if (!mentionsPath(values)) return values;
  return mapLeaves(values, (leaf, keys) => {
    if (typeof leaf !== 'string' || !isReference(leaf, keys) || keys.some((key) => TAKES_NUMBER.test(key))) return leaf;
    const [, start = '', name] = LEADING.exec(leaf) ?? [];
    if (name === undefined) return leaf;
    const path = pathIn(name, keys.length === 1 && ['name', 'parent'].includes(keys[0] ?? '') ? patterns() : []);
    const folder = ids?.get(path) ?? unknownOf([{ address: path, path: '' }]);
    return joined([start, folder, name.slice(path.length)].filter((piece) => piece !== ''));
  }) as ValueObject;
}

/**
 * The folder path that a name starts with: the shortest prefix after which the rest fits a pattern or names a location.
 * Else the whole name.
 */
function pathIn(name: string, patterns: readonly string[]): string {
  const segments = name.split('/');
  const end = segments.findIndex((segment, index) => {
    const rest = ['folders/1', ...segments.slice(index)].join('/');
    const isLocation = segment === 'locations' && index < segments.length - 1;
    return index > 2 && (isLocation || patterns.some((pattern) => idsIn(rest, pattern) !== null));
  });
  return end === -1 ? name : segments.slice(0, end).join('/');
}

function mentionsPath(value: Value): boolean {
  if (typeof value === 'string') return MENTION.test(value);
  if (isUnknown(value)) return value.parts?.some((part) => typeof part === 'string' && MENTION.test(part)) === true;
  return typeof value === 'object' && value !== null && Object.values(value).some(mentionsPath);
}

/** The paths that still stand for unknown values. */
export function pathsIn(desired: ValueObject): readonly string[] {
  return [...new Set(referencesIn(desired).map(({ address }) => address))].filter((one) => displayPath(one) !== null);
}

/** Puts a folder's id, or a reference to its step, in place of the unknown value of each path in `folders`. */
export function withFolders(desired: ValueObject, folders: ReadonlyMap<string, string | Reference>): ValueObject {
  return mapLeaves(desired, (leaf) => {
    const value = leaf as Value;
    if (!isUnknown(value) || value.parts === null) return leaf;
    const parts = value.parts.map((part) => (typeof part === 'string' ? part : (folders.get(part.address) ?? part)));
    return parts.every((part) => typeof part === 'string') ? parts.join('') : unknownOf(parts);
  }) as ValueObject;
}

/** Refuses each path that is left in the values, except under `placeKey`. Google would get its text. */
export function strayPaths(values: ValueObject, placeKey = ''): readonly LinkProblem[] {
  if (!mentionsPath(values)) return [];
  const problems: LinkProblem[] = [];
  eachLeaf(omit(values, [placeKey]), (leaf, keys) => {
    const value = leaf as Value;
    const text = isUnknown(value) ? value.parts?.filter((part) => typeof part === 'string').join(' ') : value;
    if (typeof text !== 'string' || !isReference(text, keys)) return;
    const [first = '', ...rest] = keys;
    const path = first.startsWith('@') ? ['..', first.slice(1), ...rest] : keys;
    const field = keys.join('.').replace('@', '');
    const detail = `"${field}" has a folder's path in a place where infra can't resolve it.`;
    const hint = "Write the folder's id, or refer to its step: {{ steps.<folder>.resource.name }}.";
    problems.push(isUnknown(value) ? notStatic(field, path) : problem(path, detail, 'INVALID_VALUE', hint));
  });
  return problems;
}
