import { sentence } from '../../../core/command-hints.ts';
import { type Diagnostic, diagnostic, shortList } from '../../../core/diagnostics.ts';
import type { UnmanagedEntry } from '../../../core/documents/authors-and-unmanaged.ts';
import type { LeftOut } from '../../../core/documents/inventory.ts';
import { append, compareText } from '../../../core/graph.ts';
import type { Identified } from '../../../core/steps/action-spec.ts';
import { type JsonObject, objectOf, textAt } from '../../../core/values/value.ts';
import type { UnmanagedSearch } from '../../watcher-port.ts';
import { BOOT_DISKS, IGNORED } from '../../watcher-port.ts';
import { definitionOf } from '../actions.ts';
import { type Asset, collectionOf, type LiveAsset } from '../definition/audit-names.ts';
import type { Surroundings } from '../definition/creator-marks.ts';
import { mapSome, type Survey } from '../definition/listing.ts';
import { Resource } from '../generic/model/resource.ts';
import { lookUp } from '../generic/read/observe.ts';
import { policyResource } from '../iam/requests.ts';
import { hasSensitivePolicy, type Judgement, originOf } from '../inventory/creators.ts';
import type { Found } from '../inventory/generic-finder.ts';
import { importedFields, withoutName } from '../inventory/generic-steps.ts';
import { isIdleVolume, isLeftover } from '../inventory/leftovers.ts';
import { liveSurroundings, plainAsset, resourceNamed } from '../inventory/neighbouring-resources.ts';
import { enablingHint, type RefusedList, refusedList } from '../inventory/refused-lists.ts';
import type { SearchQuery } from '../inventory/selection.ts';
import { idOf, projectUrn } from '../names.ts';
import type { Answer, FailedRead } from '../read-kit/cached-reads.ts';
import { creationTimeIn } from '../read-kit/creation-time.ts';
import { watchedDefault } from '../services/changed-defaults.ts';
import { parentNameOf, projectOf } from '../tables/names.ts';
import { addedEntries } from './added-list-entries.ts';
import { assetsOf, type SeenAsset } from './assets.ts';
import { auditNamesOf, serviceOfContainer } from './audit-name-index.ts';
import { openingItems } from './metadata-items.ts';
import { keyOf, OwnedIndex } from './owned-index.ts';

export interface Unmanaged extends UnmanagedEntry, Partial<Pick<LiveAsset, 'input'>> {
  readonly asset: Asset;
  /** Set for a generic kind, unless its read failed. */
  readonly live?: Found;
  readonly isUnread?: true;
  readonly parts?: readonly Unmanaged[];
}

/** A live resource that is no finding. */
export interface Bystander {
  readonly asset: SeenAsset;
  /** The URN under which a stack or a state has it. */
  readonly ownedAs?: string | undefined;
  /** Set if it is left out because of who has made it. */
  readonly origin?: Judgement | undefined;
}

export interface ScopeSearch extends Pick<UnmanagedSearch, 'listedOwned'> {
  readonly resources: readonly Unmanaged[];
  readonly ignored: readonly Unmanaged[];
  readonly idleVolumes: readonly Unmanaged[];
  /** The managed and the left-out resources. */
  readonly bystanders: readonly Bystander[];
  readonly homes: readonly Identified[];
  readonly managed: number;
  readonly sighted: readonly string[];
  readonly leftOut: readonly LeftOut[];
  readonly leftOutPolicies: readonly string[];
  readonly notSearched: readonly string[];
  readonly refused: readonly RefusedList[];
  readonly warnings: readonly Diagnostic[];
}

/** The verdict on an asset. Null if it is gone, or is not inside the scope. */
type Verdict = Unmanaged | 'managed' | LeftOutAsset | null;

interface LeftOutAsset {
  readonly leftOut: string;
  readonly origin?: Judgement;
  /** One of Google's defaults is harmless. If it was a finding, then somebody has undone its change. */
  readonly isHarmless?: true;
}

const OF_OWNED_PARENT = 'parts of a resource that a stack owns';
const CONTAINER = /^(projects|folders|organizations)\/[^/]+$/;

/** Finds the live resources of a scope that no stack owns, and that are not `listed` already. Throws ReadFailed. */
export async function searchScope(
  scope: string,
  survey: Survey,
  query: SearchQuery,
  listed: readonly Pick<Asset, 'service' | 'name'>[] = [],
): Promise<ScopeSearch> {
  const [{ assets: seen, notSearched, refused }, metadata] = await Promise.all([
    assetsOf(scope, survey),
    query.selection === undefined ? openingItems(survey) : null,
  ]);
  // Some resources are listed under two types. A list's item comes last, and replaces the search's result.
  const assets = new Map(seen.map((asset) => [keyOf(asset.service, asset.name), asset]));
  const owned = new OwnedIndex(query, survey);
  const sorter = new Sorter(survey, owned, query, assets);
  const { listedWithId } = survey;
  const known = new Set(listed.map(({ service, name }) => keyOf(service, listedWithId(name))));
  const sorted = [...assets]
    .filter(([key]) => !known.has(key))
    .sort(([a], [b]) => compareText(a, b))
    .map(([, asset]) => asset);
  const holders = survey.containers.flatMap((home) => owned.inside(home));
  const entries = await addedEntries(holders, query, survey.reads);
  const items = metadata?.items ?? [];
  const verdicts: readonly Verdict[] = [
    ...withoutParts(await mapSome(sorted, (asset) => sorter.verdictOn(asset)), assets),
    ...entries.filter(({ asset, name }) => !known.has(keyOf(asset.service, name))),
    ...items.map((item) => (owned.has(item.asset.service, item.name) ? 'managed' : item)),
  ];
  const resources: Unmanaged[] = [];
  const ignored: Unmanaged[] = [];
  const leftOut = new Map<string, string[]>();
  for (const [at, verdict] of verdicts.entries()) {
    if (verdict === null || verdict === 'managed') continue;
    if ('leftOut' in verdict) append(leftOut, verdict.leftOut, sorted[at]?.name ?? '');
    else if (query.isIgnored(verdict.urn ?? verdict.name)) {
      append(leftOut, IGNORED, verdict.name);
      ignored.push(verdict);
    } else resources.push(verdict);
  }
  const unlisted = sorted.filter((_, at) => isLeftOut(verdicts[at] ?? null));
  const areSensitive = await mapSome(unlisted, (asset) => hasSensitivePolicy(asset, sorter.around));
  return {
    resources,
    ignored,
    idleVolumes: unlisted.filter(isIdleVolume).flatMap(asSeen),
    listedOwned: sorted.flatMap(({ service, name, listed: live }) => {
      const owner = live && owned.named(service, name);
      return owner ? { urn: owner.urn, billedFields: () => live.body } : [];
    }),
    bystanders: sorted.flatMap((asset, at) => {
      const verdict = verdicts[at] ?? null;
      if (verdict === 'managed') return { asset, ownedAs: owned.named(asset.service, asset.name)?.urn };
      return isLeftOut(verdict) ? { asset, origin: verdict.origin } : [];
    }),
    homes: survey.projects.map(identifiedProject),
    managed: verdicts.filter((verdict) => verdict === 'managed').length,
    sighted: [
      ...survey.containers,
      ...sorted.filter((_, at) => isSighted(verdicts[at] ?? null)).map(({ name }) => name),
      ...[...entries, ...items].map(({ asset }) => asset.name),
    ],
    leftOut: [...leftOut].map(([why, what]) => ({ why, what })),
    leftOutPolicies: unlisted
      .filter((_, at) => areSensitive[at])
      .map(({ service, name }) => policyResource(`//${service}.googleapis.com/${name}`)),
    notSearched:
      metadata === null
        ? notSearched
        : [...metadata.notSearched, ...notSearched.filter((kind) => kind !== metadata.kind)],
    refused: [...refused, ...sorter.refused, ...(metadata?.refused ?? [])],
    warnings: sorter.warnings,
  };
}

function identifiedProject(project: JsonObject): Identified {
  const id = textAt(project, 'projectId');
  const resourceId = textAt(project, 'name') || null;
  return { urn: projectUrn(id), resourceType: 'project', resourceId, lastDesired: { project_id: id } };
}

/** A hand-made machine is one finding, with its boot disk. */
function withoutParts(verdicts: readonly Verdict[], assets: ReadonlyMap<string, SeenAsset>): readonly Verdict[] {
  const partsOf = ({ asset, live }: Unmanaged) => (live && auditNamesOf(asset.service).partsOf?.(live.body)) ?? [];
  const parts = new Set(verdicts.filter(isUnmanaged).flatMap(partsOf));
  const byName = new Map(verdicts.filter(isUnmanaged).map((one) => [one.name, one]));
  return verdicts.map((one) => {
    if (!isUnmanaged(one)) return one;
    if (parts.has(one.name)) return { leftOut: BOOT_DISKS };
    return {
      ...one,
      parts: partsOf(one).flatMap((name) => byName.get(name) ?? asSeen(assets.get(keyOf(one.asset.service, name)))),
    };
  });
}

/** A disk with its machine's name is left out without a read. A list or the search has shown its type and size. */
function asSeen(asset: SeenAsset | undefined): Unmanaged | [] {
  const resource = asset && resourceNamed(asset.service, asset.name, projectOf(asset.home));
  if (!asset || !resource) return [];
  const { service, name, listed: live } = asset;
  return { urn: resource.urn, name, kind: `${service}.${resource.collection.kind}`, asset, ...(live && { live }) };
}

function isUnmanaged(verdict: Verdict): verdict is Unmanaged {
  return verdict !== null && verdict !== 'managed' && 'asset' in verdict;
}

function isLeftOut(verdict: Verdict): verdict is LeftOutAsset {
  return verdict !== null && verdict !== 'managed' && 'leftOut' in verdict;
}

/** An earlier finding that is still sighted has been accepted, and not undone. */
function isSighted(verdict: Verdict): boolean {
  return verdict !== null && !(isLeftOut(verdict) && verdict.isHarmless);
}

/** Sorts the assets of one search. Only an asset that looks unmanaged is read. */
class Sorter {
  readonly #survey: Survey;
  readonly #owned: OwnedIndex;
  readonly #deletedProjects: ReadonlySet<string>;
  readonly around: Surroundings;
  /** The kinds whose leftovers may be missing, because their managers can't be listed. */
  readonly refused: RefusedList[] = [];
  /** False for `--kind all`, which lists people's resources, and judges none. */
  readonly #findsOrphans: boolean;
  readonly #unread = new Map<string, Pick<FailedRead, 'why' | 'refusal'>>();

  constructor(survey: Survey, owned: OwnedIndex, { selection }: SearchQuery, assets: ReadonlyMap<string, SeenAsset>) {
    this.#survey = survey;
    this.#owned = owned;
    this.#findsOrphans = selection === undefined;
    const active = new Set(survey.projectIds);
    const deleted = survey.projects.filter((project) => !active.has(textAt(project, 'projectId')));
    this.#deletedProjects = new Set(deleted.map(({ projectId }) => `projects/${projectId}`));
    const placeOf = ({ service, home }: Asset, collection: string) => `${service} ${home} ${collection}`;
    const byPlace = Map.groupBy(assets.values(), (asset) => placeOf(asset, collectionOf(asset.name)));
    this.around = {
      ...liveSurroundings(survey.reads, (read, _kind, name) => this.#unread.set(name, read)),
      declaresList: ({ service, name }) => selection === 'all' || owned.hasSiblingOf(service, name),
      siblings: (asset, collection) => byPlace.get(placeOf(asset, collection)) ?? [],
    };
  }

  get warnings(): readonly Diagnostic[] {
    const unread = [...this.#unread]
      .sort(([a], [b]) => compareText(a, b))
      .map(([name, read]) => refusedList(collectionOf(name), name, read, this.#survey));
    return [...Map.groupBy(unread, ({ disabled }) => disabled !== undefined)].flatMap(([isApiOff, group]) => {
      const why = group[0]?.why;
      if (why === undefined) return [];
      const names = shortList(group.map(({ place }) => place));
      const detail = sentence`The inventory has ${names}, which can't be read and may be gone already: ${why.detail}`;
      return diagnostic('PARTIAL_SEARCH', detail, { hint: isApiOff ? enablingHint(group) : why.hint });
    });
  }

  async verdictOn(asset: SeenAsset): Promise<Verdict> {
    const { service, name, home } = asset;
    if (this.#deletedProjects.has(home)) return null;
    if (this.#owned.has(service, name)) return 'managed';
    if (CONTAINER.test(name) && service === serviceOfContainer(name)) return this.#container(asset);
    if (this.#isPartOfOwned(asset)) return { leftOut: OF_OWNED_PARENT };
    const origin = await this.#originOf(asset);
    if (origin !== null) return this.#leftOutIfHarmless(asset, origin);
    if (asset.listed !== undefined) return this.#live(asset, asset.listed);
    const written = await auditNamesOf(service).readAsset?.(asset, this.#survey.reads);
    if (written !== undefined) return this.#writtenOut(asset, written);
    const resource = resourceNamed(service, name, projectOf(home));
    if (resource === null) return { urn: null, name: `//${service}.googleapis.com/${name}`, kind: null, asset };
    const read = await lookUp(resource, this.#survey.reads);
    if (read.kind === 'found')
      return this.#afterRead(asset, { name, body: read.live.body, list: resource, above: {}, home });
    if (read.kind !== 'failed') return null;
    this.#unread.set(name, read);
    return { urn: resource.urn, name, kind: `${service}.${resource.collection.kind}`, asset, isUnread: true };
  }

  /** Null for a person's resource, and for the leftover of a deleted manager. */
  async #originOf(asset: Asset): Promise<Judgement | null> {
    const origin = await originOf(asset, this.around);
    if (origin === null || !this.#findsOrphans) return origin;
    const leftover = await isLeftover(asset, this.#survey.reads);
    if (leftover.kind === 'ok') return leftover.value ? null : origin;
    const kind = `${asset.service}.${resourceNamed(asset.service, asset.name)?.collection.kind}`;
    const detail = sentence`infra can't tell which of them ${String(origin.managedBy)} has left behind. ${leftover.why.detail}`;
    this.refused.push(refusedList(kind, asset.home, { ...leftover, why: { ...leftover.why, detail } }, this.#survey));
    return origin;
  }

  /** If the default's list has failed, the report names its kind as not searched. */
  async #leftOutIfHarmless(asset: SeenAsset, origin: Judgement): Promise<Verdict> {
    const leftOut = { leftOut: origin.group, origin };
    const rule = this.#findsOrphans ? watchedDefault(asset) : undefined;
    if (rule === undefined) return leftOut;
    const dangers = asset.listed ? rule.dangersOf(asset, (name) => this.#owned.has(asset.service, name)) : [];
    if (asset.listed === undefined || dangers.length === 0) return { ...leftOut, isHarmless: true };
    const verdict = await this.#live(asset, asset.listed);
    return isUnmanaged(verdict) ? { ...verdict, dangers } : verdict;
  }

  #isPartOfOwned({ service, name }: Asset): boolean {
    const { isPartOf } = auditNamesOf(service);
    const parent = isPartOf && this.#owned.named(service, parentNameOf(name));
    return parent !== undefined && isPartOf?.(name, objectOf(parent.lastDesired)) === true;
  }

  /** The resource itself has marks that a search does not show. */
  async #afterRead(asset: Asset, live: Found): Promise<Verdict> {
    const origin = await this.#originOf(plainAsset(asset.service, asset.name, asset.home, live.body));
    return origin === null ? this.#live(asset, live) : { leftOut: origin.group, origin };
  }

  #writtenOut(asset: Asset, read: Answer<readonly LiveAsset[]>): Verdict {
    if (read.kind === 'failed') {
      this.#unread.set(asset.name, read);
      return { urn: null, name: `//${asset.service}.googleapis.com/${asset.name}`, kind: null, asset, isUnread: true };
    }
    const stranger = read.value.find(({ name }) => !this.#owned.has(asset.service, name));
    if (stranger !== undefined) return { ...stranger, asset };
    return read.value.length === 0 ? null : 'managed';
  }

  /** The survey has read the folders and projects already. */
  #container(seen: Asset): Verdict {
    const { name } = seen;
    const { folders, projects, projectIds: ids } = this.#survey;
    const folder = folders.find((one) => one['name'] === name);
    const live = folder ?? projects.find(({ projectId }) => projectId === idOf(name));
    const asset = { ...seen, createdAt: creationTimeIn(live ?? null) };
    if (ids.includes(idOf(name))) return { urn: projectUrn(idOf(name)), name, kind: 'project', asset };
    if (folder === undefined) return null;
    const desired = { parent: textAt(folder, 'parent'), display_name: textAt(folder, 'displayName') };
    const urn = definitionOf('folder', '')?.urn(desired) ?? null;
    const isLive = (owned: string) => folders.some((one) => one['name'] === owned);
    const standsForOwned = this.#owned.namesOf(urn ?? '')?.some(isLive) === false;
    return standsForOwned ? 'managed' : { urn, name, kind: 'folder', asset };
  }

  async #live(asset: Asset, live: Found): Promise<Verdict> {
    const { name, body, list } = live;
    const { collection } = list;
    const kind = `${collection.service}.${collection.kind}`;
    const byKey = withoutName(live, importedFields(kind, body, list));
    const keyed = byKey && new Resource(collection, byKey).urn;
    if (await this.#standsForOwned(keyed, list)) return 'managed';
    const urn =
      keyed !== null && this.#owned.namesOf(keyed) === undefined ? keyed : new Resource(collection, { name }).urn;
    return { urn, name: asset.name, kind, asset, live };
  }

  /** A step finds such a resource by its key, once the one that the log names is gone. */
  async #standsForOwned(urn: string | null, list: Resource): Promise<boolean> {
    const reads = this.#owned.namesOf(urn ?? '')?.map((name) => lookUp(list, this.#survey.reads, name));
    return (
      reads !== undefined && (await Promise.all(reads)).every(({ kind }) => kind === 'missing' || kind === 'deleted')
    );
  }
}
