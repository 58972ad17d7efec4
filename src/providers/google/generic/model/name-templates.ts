// The templates by which a short name becomes a full one. They follow from the paths of the API tables.

import type { PlaceKey } from '../../../../core/steps/common-keys.ts';
import { once, onceWeakly } from '../../../../core/values/value.ts';
import { pieceName } from '../../tables/names.ts';
import { type ApiKind, type Collection, mayOmitName } from './collections.ts';
import { Field } from './field.ts';
import type { ServiceRules } from './service-rules.ts';

/** One id in a name. */
export interface Piece {
  /** The input that gives it. */
  readonly key: string;
  /** The collection before it: `regions`. */
  readonly word: string;
  /** Its position among the name's segments. */
  readonly at: number;
  readonly sort: 'owner' | 'place' | 'holder' | 'name';
}

export interface NameTemplate {
  /** `projects/{project}/topics/{name}`. */
  readonly text: string;
  readonly segments: readonly string[];
  readonly pieces: readonly Piece[];
  readonly owner: Piece | undefined;
  /** Undefined for a global resource. */
  readonly place: Piece | undefined;
}

const OWNERS = ['projects', 'folders', 'organizations', 'billingAccounts'];
const PLACES = ['regions', 'zones', 'locations'];

export const templateOf = once((text): NameTemplate => {
  const segments = text.split('/');
  const placeAt = OWNERS.includes(segments[0] ?? '') ? 3 : 1;
  const pieces = segments.flatMap((segment, at): Piece[] => {
    const [key, word = ''] = [/^\{(\w+)\}/.exec(segment)?.[1], segments[at - 1]];
    if (key === undefined) return [];
    if (key === 'name') return [{ key, word, at, sort: 'name' }];
    if (at === 1 && OWNERS.includes(word)) return [{ key, word, at, sort: 'owner' }];
    return [{ key, word, at, sort: at === placeAt && PLACES.includes(word) ? 'place' : 'holder' }];
  });
  const find = (sort: Piece['sort']) => pieces.find((piece) => piece.sort === sort);
  return { text, segments, pieces, owner: find('owner'), place: find('place') };
});

/** With `hasName`, the last id is the resource's own. Holders that can't be told apart by their words are one `parent`. */
function derived(pattern: string, hasName: boolean, suffixes: ServiceRules['idSuffixes']): readonly NameTemplate[] {
  if (pattern.startsWith('*/*')) return OWNERS.flatMap((word) => derived(word + pattern.slice(1), hasName, suffixes));
  const words = pattern.split('/');
  const isOwn = (at: number) => hasName && at === words.length - 1;
  const segments = words.map((word, at) => {
    if (word !== '*') return word;
    const collection = words[at - 1] ?? '*';
    return `{${isOwn(at) ? 'name' : pieceName(collection)}}${suffixes?.[collection] ?? ''}`;
  });
  const ids = segments.filter((segment) => segment.startsWith('{'));
  if (new Set(ids).size === ids.length && !ids.includes('{*}')) return [templateOf(segments.join('/'))];
  const isBelowParent = hasName && words.at(-1) === '*' && words.at(-2) !== '*';
  return isBelowParent ? [templateOf(`{parent}/${words.at(-2)}/{name}`)] : [];
}

/** How the steps of a kind can say where their resource is. */
export interface Naming {
  readonly ofNames: readonly NameTemplate[];
  /** For a list, and for a resource that Google names. */
  readonly ofListParents: readonly NameTemplate[];
  readonly ofCreateParents: readonly NameTemplate[];
  /** The inputs that give a piece of a name, in any spelling, and that are no field of the resource beside a full name. */
  readonly inputs: ReadonlySet<string>;
  /** The inputs that `defaults.input` may give. A default that was meant for other kinds must not move this one. */
  readonly defaultable: readonly string[];
  /** The key that gives `location`. Null if the location is `global`. */
  readonly locationKey: PlaceKey | null;
  isField(key: string): boolean;
}

export const namingOf = onceWeakly((kind: ApiKind): Naming => {
  const all = kind.collections();
  const exact = all.filter((one) => `${one.service}.${one.kind}` === kind.name);
  const collections = exact.length > 0 ? exact : all;
  const { templates, aliases = {} } = kind.rules.naming;
  const { idSuffixes } = kind.rules.service;
  const ofParents = (some: readonly Collection[]) => [
    ...new Set(some.flatMap((one) => derived(one.parentPattern, false, idSuffixes))),
  ];
  const ofNames = templates?.map(templateOf) ?? [
    ...new Set(collections.flatMap(({ pattern }) => derived(pattern, true, idSuffixes))),
  ];
  const isNamedByGoogle = (one: Collection) => mayOmitName(one) && one.create?.carries === undefined;
  const schemas = all.slice(0, 1).map(Field.of);
  const isField = once((key) => schemas.some((one) => one.writableKeys.includes(key) && !one.at(key).isOutputOnly));
  const pieces = ofNames.flatMap((one) => one.pieces).filter(({ sort }) => sort !== 'name');
  const places = pieces.some(({ sort }) => sort === 'place') ? ['location', 'region', 'zone'] : [];
  const { location = 'region' } = kind.rules.shortForm;
  const hasProject = ofNames.some(({ owner }) => owner?.word === 'projects');
  const hasOtherOwner = ofNames.some(({ owner }) => owner !== undefined && owner.word !== 'projects');
  const isAlwaysLocated = ofNames.length > 0 && ofNames.every(({ place }) => place?.word === 'locations');
  const fits = ({ sort, word }: Piece) => {
    if (sort === 'owner') return word === 'projects' || !hasProject;
    const isOlderPath = word === 'zones' && ofNames.some(({ place }) => place?.word === 'locations');
    return sort !== 'place' || (location !== 'global' && !isOlderPath);
  };
  const spellings = Object.values(aliases).flat();
  const keys = pieces.map(({ key }) => key);
  return {
    ofNames,
    ofListParents: ofParents(collections.filter(({ list }) => list !== undefined)),
    ofCreateParents: ofParents(collections.filter(isNamedByGoogle)),
    inputs: new Set([...keys, ...spellings, ...[...places, 'parent'].filter((key) => !isField(key))]),
    defaultable: [
      ...new Set([
        ...pieces.filter(fits).map(({ key }) => key),
        ...Object.values(aliases).flatMap(([first]) => first ?? []),
        ...(isAlwaysLocated && location !== 'global' ? [location] : []),
        ...(hasOtherOwner ? ['parent'] : []),
      ]),
    ],
    locationKey: location === 'global' ? null : location,
    isField,
  };
});

/** The first template with the best of these sorts of place. Null stands for a global one. */
export function placedIn<T>(
  candidates: readonly T[],
  words: readonly (string | null)[],
  placeOf: (candidate: T) => Piece | undefined,
): T | undefined {
  for (const word of [...words, null, 'locations', 'zones', 'regions']) {
    const found = candidates.find((one) => (placeOf(one)?.word ?? null) === word);
    if (found !== undefined) return found;
  }
  return undefined;
}
