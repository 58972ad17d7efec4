import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import { groupBy } from '../../../core/graph.ts';
import { type JsonObject, listOf, objectOf, once, textAt } from '../../../core/values/value.ts';
import { CURATED, GENERIC_KINDS } from '../actions.ts';
import type { Asset } from '../definition/audit-names.ts';
import { given, type Survey } from '../definition/listing.ts';
import { Resource } from '../generic/model/resource.ts';
import { type Found, GenericFinder, isRefused } from '../inventory/generic-finder.ts';
import { assetPages, SEARCH_NEEDS } from '../services/cloudasset/cloudasset.ts';
import { idsIn, kindsOfPath } from '../tables/names.ts';
import { tableOf, versionsOf } from '../tables/tables.ts';
import { AUDIT_NAMES, auditNamesOf, isContents, serviceOfContainer } from './services.ts';
import { containerIn } from './subjects.ts';

/** `listed` is set if the service's own list returned the asset, which is then known to be live. */
export type SeenAsset = Asset & { readonly listed?: Found };

export interface ScopeAssets {
  readonly assets: readonly SeenAsset[];
  readonly notSearched: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

const NOTHING: JsonObject = {};

/** The scope's assets by one search, or else by lists. Throws ReadFailed. */
export async function assetsOf(scope: string, survey: Survey): Promise<ScopeAssets> {
  const withId = projectIds(survey);
  const found: Asset[] = [];
  for await (const page of assetPages(scope, survey.reads)) {
    if (page.kind === 'failed' && (page.status === 404 || isRefused(page)))
      return listedAssets(scope, survey, page.why);
    found.push(...given(page, `The assets of ${scope}`).map((result) => assetOf(result, scope, withId)));
  }
  const byType = groupBy(found, ({ type }) => type);
  const assets = found.map((asset) => {
    const name = auditNamesOf(asset.service).nameOfAsset?.(asset, (type) => byType.get(type) ?? []) ?? asset.name;
    return name === asset.name ? asset : { ...asset, name };
  });
  const notSearched = [...AUDIT_NAMES.values()].flatMap(({ notInInventory = [] }) => notInInventory);
  return { assets, notSearched, warnings: [] };
}

/** Returns a function that replaces the project's number at the start of a name by its id. */
export function projectIds({ projects }: Survey): (name: string) => string {
  const ids = new Map(projects.map((project) => [textAt(project, 'name'), `projects/${project['projectId']}`]));
  return (name) => name.replace(/^projects\/\d+(?=\/|$)/, (number) => ids.get(number) ?? number);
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
    home: containerIn(name) || withId(above),
  };
}

async function listedAssets(scope: string, survey: Survey, why: Diagnostic): Promise<ScopeAssets> {
  const kinds = GENERIC_KINDS.refinements
    .filter(({ kind, changes, naming }) => (changes.knownInDepth || CURATED.includes(kind)) && !naming.part)
    .map(({ kind }) => kind)
    .filter((kind) => !isContents(kind));
  const finder = new GenericFinder(survey, false);
  const items = (await Promise.all(kinds.map((kind) => finder.find(kind)))).flat();
  const withId = projectIds(survey);
  const containers = survey.containers.map((name) => plainAsset(serviceOfContainer(name), name, name, NOTHING));
  const listed = items.map((item) => ({
    ...plainAsset(item.list.collection.service, withId(item.name), item.home, item.body),
    listed: item,
  }));
  const detail = `Cloud Asset Inventory can't search ${scope}, so only the kinds that infra knows in depth are listed: ${why.detail}`;
  return {
    assets: [...containers, ...listed],
    notSearched: ['the kinds that infra does not know in depth', ...finder.notSearched],
    warnings: [diagnostic('PARTIAL_SEARCH', detail, { hint: `The search needs ${SEARCH_NEEDS}.` }), ...finder.warnings],
  };
}

export function plainAsset(service: string, name: string, home: string, body: JsonObject): Asset {
  const description = textAt(body, 'description');
  return { service, name, type: '', title: '', description, labels: objectOf(body['labels']), attributes: body, home };
}

const writablePaths = once((service) =>
  versionsOf(service).flatMap((version) =>
    Object.entries(tableOf(service, version).collections).filter(([, { type }]) => type !== undefined),
  ),
);

/** The resource of a generic kind that has this name. Null if no step could declare it. */
export function resourceNamed(service: string, name: string, project = ''): Resource | null {
  for (const [path, { slashes }] of writablePaths(service)) {
    if (idsIn(name, path, slashes !== undefined) === null) continue;
    const api = GENERIC_KINDS.named(`${service}.${kindsOfPath(path)[0]}`)?.api;
    const options = project !== '' && api?.rules.naming.context !== undefined ? { '@options': { project } } : {};
    const resource = api === undefined ? null : Resource.find(api, { name, ...options });
    if (resource !== null) return resource;
  }
  return null;
}
