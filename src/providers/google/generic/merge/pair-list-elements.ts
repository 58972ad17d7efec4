import { valueAt } from '../../../../core/value-paths.ts';
import { canonicalJson, type Json, memberOf, scalarText } from '../../../../core/values/value.ts';
import type { Field } from '../model/field.ts';
import { USUAL_KEYS } from '../model/named-paths.ts';

// Matches the live elements of a list to the declared ones.

/** Whether a live value is as declared. */
export type Fits = (declared: Json, live: Json | undefined, field: Field) => boolean;

/** Maps the position of a declared element to that of its live element. */
export type Pairs = Map<number, number>;

/** The member that tells a list's elements apart; '' if there is none. */
export function keyOf(list: Field, declared: readonly Json[], live: readonly Json[]): string {
  const isKey = (key: string) => {
    const [ours = [], theirs = []] = [declared, live].map((side) => side.flatMap((item) => idOf(item, key) ?? []));
    const isUsed = (declared.length === 0 ? theirs : ours).length > 0;
    return isUsed && [ours, theirs].every((ids) => new Set(ids).size === ids.length);
  };
  return [list.rules.lists.keyed?.[list.path] ?? USUAL_KEYS].flat().find(isKey) ?? '';
}

export function idOf(element: Json | undefined, key: string): string | null {
  const id = memberOf(element, key) ?? '';
  return id === '' ? null : scalarText(id);
}

/** Whether the list's elements can have no key, so that only their values identify them. */
export function isAnonymous({ item, rules, path }: Field): boolean {
  return rules.lists.keyed?.[path] === undefined && !USUAL_KEYS.some((key) => item.keys.includes(key));
}

/** Pairs the elements that have the same key, and then those without keys that are as declared. */
export function pairSurely(list: Field, declared: readonly Json[], live: readonly Json[], fits: Fits): Pairs {
  const { item } = list;
  const key = keyOf(list, declared, live);
  const isSame = (our: number, their: number) => {
    const [wanted = null, found] = [declared[our], live[their]];
    if (idOf(wanted, key) === null || idOf(found, key) === null) return fits(wanted, found, item);
    return fits(memberOf(wanted, key) ?? null, memberOf(found, key), item.at(key));
  };
  if (declared.length === live.length && declared.every((_, index) => isSame(index, index)))
    return new Map(declared.map((_, index) => [index, index]));

  // Matching by equal strings avoids a quadratic search among a role's thousands of permissions.
  const textOf = (element: Json = null) => idOf(element, key) ?? canonicalJson(element);
  const byText = Map.groupBy([...live.keys()], (their) => textOf(live[their]));
  const free = new Map([...byText].map(([text, positions]) => [text, [...positions]]));
  const pairs: Pairs = new Map();
  for (const [our, element] of declared.entries()) {
    const their = free.get(textOf(element))?.shift();
    if (their !== undefined) pairs.set(our, their);
  }
  const { ours, theirs } = unpaired(pairs, declared, live);
  return new Map([...pairs, ...pairMost(ours, theirs, isSame)]);
}

/** The sure pairs, and those that identifying members give. No position counts. */
export function pairUnguessed(list: Field, declared: readonly Json[], live: readonly Json[], fits: Fits): Pairs {
  return pairInTurn(declared, live, pairSurely(list, declared, live, fits), byMembers(list, declared, live, fits));
}

export function unpaired(pairs: Pairs, declared: readonly Json[], live: readonly Json[]) {
  const taken = new Set(pairs.values());
  return {
    ours: [...declared.keys()].filter((our) => !pairs.has(our)),
    theirs: [...live.keys()].filter((their) => !taken.has(their)),
  };
}

/**
 * Pairs the remaining objects in order if both lists have equally many. Elements with different keys are never paired.
 */
export function pairRest(
  list: Field,
  declared: readonly Json[],
  live: readonly Json[],
  sure: Pairs,
  fits: Fits,
): Pairs {
  if (list.isOfMembers) return sure;
  if (isKnownByMembers(list)) return pairByMembers(list, declared, live, sure, fits);
  const key = keyOf(list, declared, live);
  const { ours, theirs } = unpaired(sure, declared, live);
  if (ours.length !== theirs.length) return sure;
  const guessed = ours
    .map((our, index) => [our, theirs[index] ?? 0] as const)
    .filter(([our, their]) => mayBeOne(declared[our], live[their], key));
  return new Map([...sure, ...guessed]);
}

export function isKnownByMembers({ rules, path }: Field): boolean {
  return rules.lists.knownBy?.[path] !== undefined;
}

/** An element that no member identifies is paired only if it keeps its position. Otherwise it counts as new. */
function pairByMembers(list: Field, declared: readonly Json[], live: readonly Json[], sure: Pairs, fits: Fits): Pairs {
  const keepsPlace = (our: number, their: number) => our === their && declared.length === live.length;
  return pairInTurn(declared, live, sure, [...byMembers(list, declared, live, fits), keepsPlace]);
}

type IsSame = (our: number, their: number) => boolean;

/** One test for each member that identifies the list's elements. */
function byMembers(list: Field, declared: readonly Json[], live: readonly Json[], fits: Fits): readonly IsSame[] {
  return (list.rules.lists.knownBy?.[list.path] ?? []).map((path) => (our, their) => {
    const [wanted, found] = [declared[our], live[their]].map((element) => valueAt(element, path));
    return wanted != null && wanted !== '' && fits(wanted, found, list.item.atPath(path));
  });
}

function pairInTurn(declared: readonly Json[], live: readonly Json[], sure: Pairs, tests: readonly IsSame[]): Pairs {
  const pairs = new Map(sure);
  for (const isSame of tests) {
    const { ours, theirs } = unpaired(pairs, declared, live);
    for (const [our, their] of pairMost(ours, theirs, isSame)) pairs.set(our, their);
  }
  return pairs;
}

export function mayBeOne(declared: Json | undefined, live: Json | undefined, key: string): boolean {
  return typeof declared === 'object' && (idOf(declared, key) === null || idOf(live, key) === null);
}

/** Bipartite matching: an element that declares little fits several live ones, so the first fit may be the wrong one. */
function pairMost(ours: number[], theirs: number[], isSame: IsSame): Pairs {
  const partners = new Map<number, number>();
  const pair = (our: number, tried: Set<number>): boolean =>
    theirs.some((their) => {
      if (tried.has(their) || !isSame(our, their)) return false;
      const rival = partners.get(their);
      if (rival !== undefined && !pair(rival, tried.add(their))) return false;
      partners.set(their, our);
      return true;
    });
  for (const our of ours) pair(our, new Set());
  return new Map([...partners].map(([their, our]) => [our, their]));
}
