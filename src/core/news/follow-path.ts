// Finds the value that a finding's path stands for, on the night of the finding and on later ones.
import { isAtOrBelow, isRelated, withoutPositions } from '../value-paths.ts';
import { beforeMarks } from '../values/redaction-marks.ts';
import { isJsonObject, type Json, memberOf, objectOf } from '../values/value.ts';
import { showsHidden } from './findings.ts';

/** In `namedBy`: the element is the only one of its list. */
const SOLE = '';
const POSITION = /^\[\d+\]/;

/**
 * The value at `path`: null if there is none, and undefined if nobody can tell. `namedBy` has, for each list on the
 * way, the member whose value the path has in brackets. A list beyond those stands as a whole for its elements.
 */
export function fieldAt(value: Json, path: string, namedBy: readonly string[]): Json | undefined {
  const { found, rest } = throughObjects(value, path);
  const [member, ...further] = namedBy;
  if (rest === '' || (member === undefined && (found === null || Array.isArray(found)))) return found;
  if (member === undefined || (found !== null && !Array.isArray(found))) return undefined;
  const list: readonly Json[] = found ?? [];
  const inner = elementAt(list, rest, member);
  if (inner !== undefined) return fieldAt(inner.found, inner.rest, further);
  const mayBeHidden = list.some((one) => showsHidden(isJsonObject(one) ? (one[member] ?? null) : one));
  // The element around a field may only have another name now.
  return mayBeHidden || rest.includes('].') ? undefined : null;
}

/** The `namedBy` with which `fieldAt` gets as far along the path as this value allows. */
export function namingMembers(value: Json, path: string): readonly string[] {
  const { found, rest } = throughObjects(value, path);
  if (rest === '' || !Array.isArray(found)) return [];
  // A position is no identity. Only a rule's priority looks like one.
  const members = POSITION.test(rest)
    ? ['priority', SOLE]
    : new Set(['name', 'key', ...found.flatMap((one: Json) => Object.keys(objectOf(one)))]);
  for (const member of members) {
    const inner = elementAt(found, rest, member);
    if (inner !== undefined) return [member, ...namingMembers(inner.found, inner.rest)];
  }
  return [];
}

/** Like `isRelated`, for the paths of two nights. One may hide a name that the other shows, or end at a sensitive field. */
export function mayBeRelated(one: string, other: string): boolean {
  const covers = (vague: string, exact: string) =>
    showsHidden(vague) ? exact.startsWith(beforeMarks(vague)) : isAtOrBelow(withoutPositions(exact), vague);
  return isRelated(one, other) || covers(one, other) || covers(other, one);
}

interface Reached {
  readonly found: Json;
  /** The part of the path that is left. */
  readonly rest: string;
}

/** Follows the path through objects, up to its end or to any other value. */
function throughObjects(value: Json, path: string): Reached {
  if (path === '' || !isJsonObject(value)) return { found: value, rest: path };
  // A map's key may have dots.
  const [key] = Object.keys(value)
    .filter((one) => isAtOrBelow(path, one))
    .sort((a, b) => b.length - a.length);
  return key === undefined ? { found: null, rest: path } : throughObjects(value[key] ?? null, below(path, key));
}

function elementAt(list: readonly Json[], path: string, member: string): Reached | undefined {
  if (member === SOLE)
    return list.length === 1 && path.startsWith('[0].')
      ? { found: list[0] ?? null, rest: below(path, '[0]') }
      : undefined;
  const nameOf = (element: Json) => `[${String(memberOf(element, member))}]`;
  const found = list.find((one) => typeof memberOf(one, member) !== 'object' && path.startsWith(nameOf(one)));
  return found === undefined ? undefined : { found, rest: below(path, nameOf(found)) };
}

const below = (path: string, start: string) => path.slice(start.length).replace(/^\./, '');
