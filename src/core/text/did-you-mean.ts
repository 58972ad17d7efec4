/** A name longer than this gets no "did you mean" suggestion, because the edit distance takes quadratic time. */
const MAX_LENGTH = 100;

/**
 * The `known` name that is most similar to `name`, ignoring case. Null if even that name needs more edits than a third
 * of the letters of `name`; one edit is always allowed. Among equally similar names, the first wins. A name with the
 * opposite meaning is never similar.
 */
export function nearest(name: string, known: Iterable<string>): string | null {
  if (name.length > MAX_LENGTH) return null;
  const wanted = name.toLowerCase();
  let best: string | null = null;
  let bound = Math.max(1, Math.floor(name.length / 3)) + 1;
  for (const candidate of known) {
    if (candidate.length > MAX_LENGTH || Math.abs(candidate.length - name.length) >= bound) continue;
    const distance = editDistance(wanted, candidate.toLowerCase());
    if (distance < bound && !areOpposite(name, candidate)) [best, bound] = [candidate, distance];
  }
  return best;
}

const OPPOSITES = [
  ['enable', 'disable'],
  ['enabled', 'disabled'],
  ['allow', 'deny'],
  ['allowed', 'denied'],
  ['include', 'exclude'],
  ['included', 'excluded'],
  ['ingress', 'egress'],
  ['internal', 'external'],
  ['import', 'export'],
  ['min', 'max'],
  ['delete', 'undelete'],
  ['ensure', 'remove'],
  ['ensure', 'delete'],
  ['create', 'delete'],
  ['lock', 'unlock'],
] as const;

function areOpposite(a: string, b: string): boolean {
  const wordsOf = (name: string) => name.split(/[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  const [ofA, ofB] = [wordsOf(a), wordsOf(b)];
  const swaps = (from: string, to: string) =>
    ofA.includes(from) && !ofB.includes(from) && ofB.includes(to) && !ofA.includes(to);
  return OPPOSITES.some(([one, other]) => swaps(one, other) || swaps(other, one));
}

const FEW = 3;
const SHORTEST_WORD = 3;
const MOST_WITH_WORD = 5;

/** Up to three known names that are all as similar to `name` as the `nearest` name is. Empty if none is similar. */
export function nearestFew(name: string, known: readonly string[]): readonly string[] {
  const best = nearest(name, known);
  if (best === null) return [];
  const distanceTo = (other: string) => editDistance(name.toLowerCase(), other.toLowerCase());
  const least = distanceTo(best);
  return known.filter((one) => Math.abs(one.length - name.length) <= least && distanceTo(one) === least).slice(0, FEW);
}

/**
 * The number of edits that turn `a` into `b`: insertions, deletions, substitutions and swaps of adjacent characters.
 * This is the optimal string alignment distance.
 */
export function editDistance(a: string, b: string): number {
  let beforeLast: readonly number[] = [];
  let last: readonly number[] = Array.from({ length: b.length + 1 }, (_, column) => column);
  for (let row = 1; row <= a.length; row += 1) {
    const current = [row];
    for (let column = 1; column <= b.length; column += 1) {
      const cost = a[row - 1] === b[column - 1] ? 0 : 1;
      let value = Math.min(at(last, column) + 1, at(current, column - 1) + 1, at(last, column - 1) + cost);
      const swapped = row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1];
      if (swapped) value = Math.min(value, at(beforeLast, column - 2) + 1);
      current.push(value);
    }
    beforeLast = last;
    last = current;
  }
  return at(last, b.length);
}

function at(row: readonly number[], column: number): number {
  return row[column] ?? Number.POSITIVE_INFINITY;
}

/** The hint `did you mean "x"?` with the most similar known name. Null if no known name is similar. */
export function didYouMean(name: string, known: Iterable<string>): string | null {
  const found = nearest(name, known);
  return found === null ? null : `did you mean "${found}"?`;
}

/**
 * A hint with the known names whose last part has `word`, such as `storage.buckets` for `bucket`. It ignores case and
 * hyphens, and puts the closest first. Null if there is none.
 */
export function namesWithWord(word: string, known: readonly string[]): string | null {
  const lastPart = (name: string) => name.replace(/.*[./]|[-_ ]/g, '').toLowerCase();
  const wanted = lastPart(word);
  const found = wanted.length < SHORTEST_WORD ? [] : known.filter((name) => lastPart(name).includes(wanted));
  const closest = found.toSorted((a, b) => lastPart(a).length - lastPart(b).length).slice(0, MOST_WITH_WORD);
  return closest.length === 0 ? null : `did you mean ${closest.map((name) => `"${name}"`).join(' or ')}?`;
}

/**
 * Like `didYouMean`. It also finds the inputs that add one word, such as a unit: `memory_gib` for `memory`.
 * `inner` are the keys inside its value.
 */
export function meantInput(key: string, known: readonly string[], inner: readonly string[]): string | null {
  const longer = known.filter((one) => one.replace(/_[^_]+$/, '') === key);
  const quoted = (keys: readonly string[]) => [...new Set(keys)].map((one) => `"${one}"`);
  if (longer.length > 0) return `did you mean ${quoted(longer).join(' or ')}?`;
  const isWrapper = inner.length > 0 && inner.every((one) => known.includes(one));
  return (
    didYouMean(key, known) ??
    (isWrapper ? `did you mean ${quoted(inner).join(' and ')}, without "${key}" around?` : null)
  );
}
