import { KINDS_WITHOUT_ASSETS } from '../../../core/documents/inventory.ts';
import { compareText } from '../../../core/graph.ts';
import { type JsonObject, listOf, objectOf, textAt } from '../../../core/values/value.ts';
import { CURATED, GENERIC_KINDS, RESOURCES } from '../actions.ts';
import type { Asset } from '../definition/audit-names.ts';
import { given, mapSome, type Survey } from '../definition/listing.ts';
import { assetOfFound, type Found, GenericFinder, isRefused } from '../inventory/generic-finder.ts';
import { plainAsset } from '../inventory/neighbouring-resources.ts';
import { type RefusedList, refusedList } from '../inventory/refused-lists.ts';
import type { FailedRead } from '../read-kit/cached-reads.ts';
import { creationTimeIn } from '../read-kit/creation-time.ts';
import {
  ALWAYS_LISTED,
  assetPages,
  INDEXED_LATE,
  kindsOfDefaults,
  OF_ORGANIZATION,
  SEARCHED_KINDS,
  USED_KINDS,
  USED_KINDS_BESIDE_SEARCH,
} from '../services/cloudasset/cloudasset.ts';
import { ownerOf } from '../tables/names.ts';
import { auditNamesOf, isContents, serviceOfContainer } from './audit-name-index.ts';
import { ifDisabled, lackedByResources, PROJECTS_ASKED } from './disabled-apis.ts';

/** `listed` is set if the service's own list returned the asset, which is then known to be live. */
export type SeenAsset = Asset & { readonly listed?: Found };

export interface ScopeAssets {
  readonly assets: readonly SeenAsset[];
  readonly notSearched: readonly string[];
  readonly refused: readonly RefusedList[];
}

const NOTHING: JsonObject = {};
/** The generic kinds that are known in depth. A part, such as a router's NAT, is a field of its parent. */
const IN_DEPTH = GENERIC_KINDS.refinements
  .filter(({ kind, changes, naming }) => (changes.knownInDepth || CURATED.includes(kind)) && !naming.part)
  .map(({ kind }) => kind)
  .filter((kind) => !isContents(kind));
/** The kinds with too many resources to list. A DNS zone's changes are only its history. */
const CONTENTS = GENERIC_KINDS.refinements.flatMap(({ kind }) =>
  isContents(kind) && !kind.endsWith('.changes') ? kind : [],
);

const LISTED_WITHOUT_SEARCH = [...new Set([...IN_DEPTH, ...ALWAYS_LISTED])];
/** So the search never finds less than the lists would. */
const LISTED_BESIDE_SEARCH = LISTED_WITHOUT_SEARCH.filter(
  (kind) => !SEARCHED_KINDS.includes(kind) || INDEXED_LATE.test(kind),
);

const ONLY_BY_SEARCH = [
  'regional secrets',
  'leftovers of an API that a project has turned off',
  'the kinds that infra does not know in depth',
];

/** The scope's assets by one search and some lists, or else by lists alone. Throws ReadFailed. */
export async function assetsOf(scope: string, survey: Survey): Promise<ScopeAssets> {
  const found: Asset[] = [];
  for await (const page of assetPages(scope, survey.reads)) {
    if (page.kind === 'failed' && isRefused(page)) return withoutSearch(scope, survey, page);
    found.push(...given(page, `The assets of ${scope}`).map((result) => assetOf(result, scope, survey.listedWithId)));
  }
  const kinds = [...new Set([...LISTED_BESIDE_SEARCH, ...kindsOfDefaults(found)])];
  const listed = await listedAssets(kinds, survey, USED_KINDS_BESIDE_SEARCH);
  const uncovered = kindsBesides(scope, [...SEARCHED_KINDS, ...LISTED_BESIDE_SEARCH]);
  return {
    assets: [...withApiNames(found), ...listed.assets],
    notSearched: [...listed.notSearched, ...uncovered, KINDS_WITHOUT_ASSETS],
    refused: listed.refused,
  };
}

/** The refusals by disabled APIs that a search of these projects would meet. */
export async function lackedBySearch(surveys: readonly Survey[]): Promise<readonly RefusedList[]> {
  const ofProjects = await mapSome(surveys.slice(0, PROJECTS_ASKED), async (survey) => {
    const [scope = ''] = survey.containers;
    const { value: page } = await assetPages(scope, survey.reads).next();
    return [...ifDisabled(null, scope, page, survey), ...ifDisabled('project', scope, survey.refusedProject, survey)];
  });
  return [...ofProjects.flat(), ...(await lackedByResources(surveys, []))];
}

function withApiNames(found: readonly Asset[]): readonly Asset[] {
  const byType = Map.groupBy(found, ({ type }) => type);
  return found.map((asset) => {
    const name = auditNamesOf(asset.service).nameOfAsset?.(asset, (type) => byType.get(type) ?? []) ?? asset.name;
    return name === asset.name ? asset : { ...asset, name };
  });
}

function assetOf(result: JsonObject, scope: string, withId: (name: string) => string): Asset {
  const type = textAt(result, 'assetType');
  const name = withId(textAt(result, 'name').replace(/^\/\/[^/]+\//, ''));
  const above = textAt(result, 'project') || String(listOf(result['folders'])[0] ?? scope);
  return {
    service: type.replace(/(\.googleapis\.com)?\/.*/, ''),
    name,
    type,
    title: textAt(result, 'displayName'),
    description: textAt(result, 'description'),
    labels: objectOf(result['labels'] ?? NOTHING),
    attributes: objectOf(result['additionalAttributes'] ?? NOTHING),
    isRead: false,
    createdAt: creationTimeIn(result),
    home: ownerOf(name) || withId(above),
  };
}

async function withoutSearch(scope: string, survey: Survey, search: FailedRead): Promise<ScopeAssets> {
  const listed = await listedAssets(LISTED_WITHOUT_SEARCH, survey, USED_KINDS);
  const containers = survey.containers.map((name) => plainAsset(serviceOfContainer(name), name, name, NOTHING));
  const unlisted = kindsBesides(scope, ['folder', 'project', ...IN_DEPTH]);
  // Once it is enabled, the search finds further kinds, and each finding is read through its own API.
  const mayLackMore = search.why.code === 'API_DISABLED' && survey.reads.callersProject !== null;
  const further = mayLackMore ? await lackedByResources([survey], LISTED_WITHOUT_SEARCH) : [];
  return {
    assets: [...containers, ...listed.assets],
    notSearched: [...listed.notSearched, ...unlisted, ...ONLY_BY_SEARCH],
    refused: [refusedList(null, scope, search, survey), ...listed.refused, ...further],
  };
}

async function listedAssets(kinds: readonly string[], survey: Survey, used: typeof USED_KINDS): Promise<ScopeAssets> {
  const finder = new GenericFinder(survey, false);
  const items = (await Promise.all(kinds.map((kind) => finder.find(kind)))).flat();
  const assets = items.map((item) => ({ ...assetOfFound(item), name: survey.listedWithId(item.name), listed: item }));
  const refused = finder.refused.map((list) => ({ ...list, usedKinds: used[list.kind ?? ''] }));
  return { assets, notSearched: finder.notSearched, refused };
}

/** The kinds that a search of the scope is asked for, less those that it has `covered`. `--grants` reads the grants. */
function kindsBesides(scope: string, covered: readonly string[]): readonly string[] {
  const writtenOut = RESOURCES.filter(
    ({ grants, policyEdit }) => grants === undefined || policyEdit === undefined,
  ).flatMap(
    ({ listing, actions }) => listing?.name ?? actions.slice(0, 1).map(({ name }) => name.replace(/\.\w+$/, '')),
  );
  const isInScope = (kind: string) => scope.startsWith('organizations/') || !OF_ORGANIZATION.test(kind);
  const asked = new Set([...IN_DEPTH, ...writtenOut, ...CONTENTS].filter(isInScope));
  return [...asked].filter((kind) => !covered.includes(kind)).sort(compareText);
}
