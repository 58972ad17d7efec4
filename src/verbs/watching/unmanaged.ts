import { type Diagnostic, diagnostic, shortList } from '../../core/diagnostics.ts';
import type { UnmanagedReport } from '../../core/documents/authors-and-unmanaged.ts';
import type { ForeignClaims, UnmanagedQuery } from '../../core/documents/inventory.ts';
import type { Sighted, UncoveredGrant, WithSpentIgnores } from '../../core/documents/reports.ts';
import { type Gap, plainGap } from '../../core/documents/unchecked-reasons.ts';
import { forStack, type OwnershipModel } from '../../core/log/fold.ts';
import { dearestFirst } from '../../core/prices/price.ts';
import { type JsonObject, jsonEquals } from '../../core/values/value.ts';
import type { OpenedReader } from '../../ownership/cloud-readers.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import {
  type AuditTarget,
  failedSearch,
  type GrantsQuery,
  joinSearches,
  type SearchPlace,
  type UnmanagedSearch,
} from '../../providers/watcher-port.ts';
import { type Owners, UnmanagedUses } from '../orphans/users.ts';
import { type Inquiry, inquiryKey } from './authors.ts';
import { byReader, joinModels } from './grants.ts';
import { dangerGaps, dangerousFirst, withDangers, withoutListedGrants } from './orphan-dangers.ts';
import { type CloudSearch, pricedAlone, pricedUnmanaged } from './orphan-prices.ts';
import type { ClaimsRequest } from './owned-report-parts.ts';

export interface UnmanagedRequest extends ClaimsRequest, Ignores {
  readonly stack: string;
  /** `--from`, with the settings that open a provider on it. Null: wherever the stack owns something. */
  readonly from: { readonly provider: string; readonly scope: string; readonly settings: JsonObject } | null;
  /** `--from-terraform`, by provider. Without `from`, the places of these resources are searched too. */
  readonly foreign?: ReadonlyMap<string, ForeignClaims> | undefined;
  /** The resources and grants of those states, as `drift` has them. */
  readonly foreignModel?: OwnershipModel | undefined;
  /** One credential serves one cloud. The other cloud's places in `foreign` are only named. */
  readonly canSignIn?: (provider: string) => boolean;
  /** Called only if the search finds something. */
  owners(): Promise<Owners>;
  /** The URNs that `--target` names for a delete. */
  readonly namedForDelete?: readonly string[] | undefined;
}

export interface FoundUnmanaged extends Pick<GrantsQuery, 'leftOutPolicies'>, Sighted, WithSpentIgnores {
  readonly unmanaged: UnmanagedReport;
  readonly gaps: readonly Gap[];
  readonly diagnostics: readonly Diagnostic[];
  /** Null if nothing is unmanaged. */
  readonly uses: UnmanagedUses | null;
  /** For the prices of the stacks' own orphans. */
  readonly cloudSearches: readonly CloudSearch[];
  /** For `--who`. */
  readonly inquiries: ReadonlyMap<string, Inquiry>;
}

interface Search {
  readonly provider: string;
  readonly place: SearchPlace;
  readonly reader: Promise<OpenedReader>;
}

export function unmanagedQuery(
  model: OwnershipModel,
  provider: string,
  request: Ignores & Pick<UnmanagedRequest, 'foreign'>,
): UnmanagedQuery {
  const { owned: foreign = [], names } = request.foreign?.get(provider) ?? {};
  const owned = [...model.owned.values()].filter((one) => one.provider === provider);
  return {
    owned: [...owned, ...foreign.map((one) => ({ ...one, step: null }))],
    names: new Set(names),
    isIgnored: (urn) => ignoredOf(request, urn, 'untracked', []).ignored !== null,
  };
}

/** The resources that another tool owns, and that a search may list all the same. */
export function unidentifiedGaps(foreign: UnmanagedRequest['foreign']): readonly Gap[] {
  const types = [...(foreign?.values() ?? [])].flatMap(({ unidentified }) => unidentified);
  const names = [...new Set(types)].sort();
  return types.length === 0 ? [] : [{ ...plainGap('unidentified_types', types.length), names }];
}

/** `orphans --unmanaged`: the live resources that no stack of the log owns, and no other tool. */
export async function findUnmanaged(request: UnmanagedRequest): Promise<FoundUnmanaged> {
  const readers = new Map<AuditTarget, Search['reader']>();
  const { searches: planned, skipped } = searchesOf(request);
  const all = joinModels(request.state.model, request.foreignModel);
  const cloudSearches: CloudSearch[] = [];
  const searches = planned.map(async ({ provider, place, reader }): Promise<UnmanagedSearch & WithSpentIgnores> => {
    const opened = await reader;
    if (opened.kind === 'unusable') return failedSearch(provider, opened.why);
    const found = await opened.provider.watcher?.findUnmanaged(
      place,
      unmanagedQuery(request.state.model, provider, request),
    );
    if (found === undefined) return failedSearch(provider, diagnostic('UNSUPPORTED', 'This cloud has no search.'));
    cloudSearches.push({ ...found, provider });
    const priced = await pricedUnmanaged(request, { ...found, provider });
    const cloud = { provider, watcher: opened.provider.watcher, all };
    const { resources, diagnostics, accepted, spentIgnores } = await withDangers(request, cloud, priced);
    for (const entry of resources) readers.set(entry.finding, reader);
    const idleVolumes = await pricedAlone(request, provider, found.idleVolumes);
    const sighted = [...(found.sighted ?? []), ...accepted];
    const remarks = { diagnostics: [...found.diagnostics, ...diagnostics], spentIgnores };
    return { ...found, ...remarks, resources, idleVolumes, sighted };
  });
  const results = await Promise.all(searches);
  const search = joinSearches(results);
  const {
    diagnostics,
    leftOutPolicies,
    sighted,
    ignored: _ignored,
    homes: _homes,
    listedOwned: _,
    liveUsers: _liveUsers,
    furtherLists = [],
    ...unmanaged
  } = search;
  const uses =
    search.resources.length === 0
      ? null
      : new UnmanagedUses(await request.owners(), search, cloudSearches, request.known);
  const due = uses?.dueForFurtherLists(request.namedForDelete ?? []) ?? [];
  const further = due.length === 0 ? [] : await Promise.all(furtherLists.map((send) => send(due)));
  uses?.addFurther(further);
  const resources = dangerousFirst(dearestFirst(unmanaged.resources)).map((found) => uses?.described(found) ?? found);
  const inquiries = new Map<string, Inquiry>();
  for (const entry of resources) {
    const reader = readers.get(entry.finding);
    if (reader !== undefined) inquiries.set(inquiryKey(entry), { finding: entry.finding, since: null, reader });
  }
  const owners = request.foreign === undefined ? 'the stack owns nothing' : 'the states have nothing in a project';
  const nowhere = searches.length + skipped.length === 0 ? [`any place, since ${owners} (--from names one)`] : [];
  const notSearched = [...unmanaged.notSearched, ...skipped, ...nowhere];
  const gaps = [...unidentifiedGaps(request.foreign), ...dangerGaps(resources)];
  return {
    unmanaged: { ...unmanaged, resources, notSearched },
    gaps,
    leftOutPolicies,
    sighted,
    diagnostics: [...diagnostics, ...further.flatMap((one) => one.diagnostics)],
    spentIgnores: results.flatMap(({ spentIgnores = [] }) => spentIgnores),
    inquiries,
    cloudSearches,
    uses,
  };
}

/** The search as a report with these `grants` tells it: each grant once. */
export function besideGrants(found: UnmanagedReport, grants: readonly UncoveredGrant[]): UnmanagedReport {
  return { ...found, resources: found.resources.map((entry) => withoutListedGrants(entry, grants)) };
}

/** The searches to run: one for each cloud, or for each folder where a provider is opened on one. */
function searchesOf(request: UnmanagedRequest): { searches: readonly Search[]; skipped: readonly string[] } {
  const { stack, from, state, foreign = new Map<string, ForeignClaims>(), canSignIn = () => true } = request;
  if (from !== null) {
    const { provider, scope, settings } = from;
    return { searches: [{ provider, place: { scope }, reader: readerOn(request, provider, settings) }], skipped: [] };
  }
  const resources = (request.stacks ?? [stack]).flatMap((one) => [...forStack(state.model, one).owned.values()]);
  const ofLog = byReader([{ request, stack: null, mine: resources }]);
  const placed = [...foreign].filter(([, { places }]) => places.length > 0);
  const isSkipped = (provider: string) => !canSignIn(provider) && [...request.catalogues.keys()].some(canSignIn);
  const searches = new Map<unknown, Search>(
    ofLog.map((group) => [group, { provider: group.provider, place: { around: group.owned }, reader: group.reader }]),
  );
  for (const [provider, { owned, places }] of placed.filter(([provider]) => !isSkipped(provider)))
    for (const [key, same] of Map.groupBy(places, ({ settings }) => JSON.stringify(settings))) {
      const settings = same[0]?.settings ?? {};
      // A place that the log's resources share is searched once.
      const shared = ofLog.find((group) => group.provider === provider && hasSettings(group.settings, settings));
      const place = { around: [...(shared?.owned ?? []), ...owned], homes: same.map(({ scope }) => scope) };
      const reader = shared?.reader ?? readerOn(request, provider, settings);
      searches.set(shared ?? `${provider} ${key}`, { provider, place, reader });
    }
  const skipped = placed.flatMap(([provider, { places }]) =>
    isSkipped(provider) ? `${shortList(places.map(({ scope }) => scope))} of ${provider}, without a credential` : [],
  );
  return { searches: [...searches.values()], skipped };
}

function hasSettings(all: JsonObject | null | undefined, wanted: JsonObject): boolean {
  return Object.entries(wanted).every(([key, value]) => jsonEquals(all?.[key], value));
}

/** Opens the provider for reading, on the one place that the settings in `own` name. */
function readerOn(request: UnmanagedRequest, provider: string, own: JsonObject): Promise<OpenedReader> {
  const { settings = null, ...authority } = request.authOf(request.stack, provider);
  const merged = Object.keys(own).length === 0 ? settings : { ...settings, ...own };
  return request.readers.open({ provider, ...authority, settings: merged });
}
