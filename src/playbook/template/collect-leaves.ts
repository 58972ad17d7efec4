import { isCollection, type Rendered } from '../../core/secrets/secret.ts';
import { unlessFailing } from './expression.ts';

/** A filter may make very many short lists, such as pairs. Searching one again costs less than caching its result. */
const LONGEST_UNCACHED = 4;

/** Makes a function that collects, without duplicates, what `ofLeaf` finds in all leaves of a value. */
export function gatherer<T>(ofLeaf: (leaf: Rendered | undefined) => readonly T[]) {
  const cache = new WeakMap<object, readonly T[]>();
  const none: readonly T[] = [];
  const gather = (value: Rendered | undefined): readonly T[] => {
    if (!isCollection(value)) return ofLeaf(value);
    const cached = cache.get(value);
    if (cached !== undefined) return cached;
    let found: Set<T> | undefined;
    for (const member of membersOf(value))
      for (const one of gather(member)) {
        found ??= new Set();
        found.add(one);
      }
    const all = found === undefined ? none : [...found];
    if (!isShortFlatList(value)) cache.set(value, all);
    return all;
  };
  return gather;
}

/** Reading a member of `workload` evaluates its template. A member whose template fails is undefined. */
export function membersOf(collection: object): readonly (Rendered | undefined)[] {
  const members = collection as Readonly<Record<string | number, Rendered>>;
  const keys = Array.isArray(collection) ? [...collection.keys()] : Object.keys(collection);
  return keys.map((key) => unlessFailing(() => members[key]));
}

function isShortFlatList(value: object): boolean {
  if (!Array.isArray(value) || value.length > LONGEST_UNCACHED) return false;
  return membersOf(value).every((member) => member !== undefined && !isCollection(member));
}
