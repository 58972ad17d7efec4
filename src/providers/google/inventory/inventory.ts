import { type Diagnostic, diagnostic } from '../../../core/diagnostics.ts';
import {
  ALL_KINDS,
  byId,
  type Discovery,
  type DraftRequest,
  type ProviderResource,
  UNKNOWN_STATUS,
} from '../../../core/documents/inventory.ts';
import { didYouMean, namesWithWord } from '../../../core/text/did-you-mean.ts';
import { discovery, ReadFailed } from '../../kit/reader-support.ts';
import type { InventoryProvider } from '../../lifecycle-provider.ts';
import { CURATED, GENERIC_KINDS, RESOURCES } from '../actions.ts';
import type { Stage } from '../definition/define-resource.ts';
import type { Listed, Survey } from '../definition/listing.ts';
import { kindNames } from '../generic/model/collections.ts';
import type { Reads } from '../read-kit/cached-reads.ts';
import { RESOURCE_GRANTS } from '../services/iam/resource-binding.ts';
import { GenericFinder, listable } from './generic-finder.ts';
import { genericSteps, grantsOn, inventoryRows, type PolicyHolder, policyHolder } from './generic-steps.ts';
import { liveSurroundings } from './neighbouring-resources.ts';
import { type RefusedList, refusalWarnings } from './refused-lists.ts';
import { isOfManager, type SearchQuery, type Selection, select } from './selection.ts';
import { draftScope } from './steps.ts';
import { parseScope, surveyOf } from './survey-scope.ts';

type Discovering = 'kinds' | 'listResources' | 'getResource' | 'discoverInventory' | 'draftSteps';
export type ListedKind = Listed & { readonly kind: string };

interface Searched {
  readonly listed: readonly ListedKind[];
  readonly notSearched: readonly string[];
  readonly refused: readonly RefusedList[];
  readonly warnings: readonly Diagnostic[];
}

export interface SearchResult extends Searched {
  /** The resources whose grants go with `listed`. */
  readonly holders: readonly PolicyHolder[];
}

/** Searches a scope for the resources that are neither owned nor `known`. */
type Search = (
  scope: string,
  survey: Survey,
  query: SearchQuery,
  known: readonly ListedKind[],
) => Promise<SearchResult>;

const OTHER_KINDS = `all other kinds (--kind ${ALL_KINDS} searches for them)`;
const OF_MANAGERS = 'the resources that other resources manage (--kind with their kind lists them)';

const STAGES: readonly Stage[] = ['hierarchy', 'creation', 'billing', 'apis', 'access', 'resource'];
const BY_STAGE = STAGES.flatMap((stage) => RESOURCES.filter(({ order }) => order.stage === stage));
export const LISTINGS = [...new Set(BY_STAGE.flatMap(({ listing }) => listing ?? []))];
export const DEFAULT_KINDS = [...LISTINGS.map(({ name }) => name), ...CURATED, RESOURCE_GRANTS];

/** Lists one scope. Each call reads anew. */
export function discoverer(scopeId: string, open: () => Reads, search: Search): Pick<InventoryProvider, Discovering> {
  async function discover<T>(
    request: Pick<DraftRequest, 'kinds' | 'leaveOut' | 'unmanaged' | 'isShort'>,
    report: (scope: string, listed: readonly ListedKind[], survey: Survey) => T,
    widen: (kind: string) => readonly string[] = (kind) => [kind],
  ): Promise<Discovery<T>> {
    const scope = parseScope(scopeId);
    const result = await discovery(async () => {
      const named = request.kinds?.flatMap((kind) => (kind === ALL_KINDS ? DEFAULT_KINDS : widen(kindNamed(kind))));
      const survey = await surveyOf(scope, open(), request.leaveOut);
      const everything: SearchQuery = {
        owned: [],
        isIgnored: () => false,
        selection: request.isShort ? 'short' : 'all',
      };
      const { listed, notSearched, refused, warnings } = await (request.unmanaged === undefined
        ? listKinds(
            { named, selectionOf: selectionsOf(request, widen) },
            survey,
            request.kinds?.includes(ALL_KINDS) ? (known) => search(scope, survey, everything, known) : null,
          )
        : search(scope, survey, request.unmanaged, []));
      return {
        found: report(scope, listed, survey),
        notSearched,
        warnings: [...refusalWarnings(refused), ...warnings],
      };
    });
    return result.kind === 'failed' ? result : { kind: 'complete', ...result.found };
  }
  async function discoverInventory(kinds?: readonly string[]): Promise<Discovery<readonly ProviderResource[]>> {
    const result = await discover({ kinds, leaveOut: null }, (scope, listed) => ({
      rows: listed.flatMap((one) => described(scope, one)),
      omitted: listed.some(({ steps }) => steps.some(isOfManager)) ? [OF_MANAGERS] : [],
    }));
    if (result.kind === 'failed') return result;
    const { found, notSearched = [] } = result;
    return { ...result, found: found.rows, notSearched: [...notSearched, ...found.omitted] };
  }
  return {
    kinds: DEFAULT_KINDS,
    discoverInventory,
    listResources: (kind) => discoverInventory([kind]),
    getResource: async ({ provider_id, scope_id, kind, id }) => {
      const mismatch = `The reference is to ${scope_id} of ${provider_id}, not to ${scopeId}.`;
      if (provider_id !== 'google' || scope_id !== parseScope(scopeId))
        return { kind: 'failed', why: diagnostic('SCOPE_MISMATCH', mismatch) };
      const all = await discoverInventory([kind]);
      if (all.kind === 'failed') return all;
      const found = all.found.find((resource) => resource.id === id);
      if (found !== undefined) return { kind: 'complete', found };
      const [refusal] = all.warnings ?? [];
      if (refusal !== undefined) return { kind: 'failed', why: { ...refusal, severity: 'error' } };
      return { kind: 'failed', why: diagnostic('NOT_FOUND', `${scopeId} has no ${kind} "${id}".`) };
    },
    draftSteps: (request) =>
      discover(
        request,
        (scope, listed, survey) => {
          const steps = listed.flatMap((one) => one.steps);
          const drafted = draftScope(survey, steps, request);
          return {
            provider: 'google',
            scope,
            stack: request.stack,
            defaults: {},
            remarks: [],
            unmarked: 0,
            ...drafted,
          };
        },
        withMirroredKind,
      ),
  };
}

interface Wanted {
  readonly named: readonly string[] | undefined;
  readonly selectionOf: (kind: string) => Selection;
}

/** Under `--no-short` without `--kind all`, the usual kinds count as named. */
function selectionsOf(
  { kinds = [], isShort }: Pick<DraftRequest, 'kinds' | 'isShort'>,
  widen: (kind: string) => readonly string[],
): Wanted['selectionOf'] {
  const named = kinds.flatMap((kind) => (kind === ALL_KINDS ? [] : widen(kindNamed(kind))));
  return (kind) => {
    if (named.includes(kind)) return 'named';
    if (isShort) return 'short';
    return kinds.includes(ALL_KINDS) ? 'all' : 'named';
  };
}

/** Lists the named kinds, or the usual ones. `searchRest` adds what those lists do not have, with its grants. */
async function listKinds(
  { named, selectionOf }: Wanted,
  survey: Survey,
  searchRest: ((known: readonly ListedKind[]) => Promise<SearchResult>) | null,
): Promise<Searched> {
  const kinds = [...new Set(named ?? DEFAULT_KINDS)];
  const finder = new GenericFinder(survey, named !== undefined && searchRest === null);
  const listed = await Promise.all(
    kinds.map(async (kind) => ({
      kind,
      ...(await listKind(kind, kinds, { survey, finder, selection: selectionOf(kind) })),
    })),
  );
  if (searchRest === null)
    return { listed, notSearched: [...finder.notSearched, OTHER_KINDS], refused: finder.refused, warnings: [] };
  const rest = await searchRest(listed);
  const grants = await grantsOn(
    [...(await holdersAmong(kinds, finder)), ...rest.holders],
    finder,
    survey,
    RESOURCE_GRANTS,
  );
  return {
    listed: [
      ...listed.map((one) => (one.kind === RESOURCE_GRANTS ? { ...one, ...grants } : one)),
      ...rest.listed.filter(({ kind }) => !LISTINGS.some(({ name }) => name === kind)),
    ],
    notSearched: [...new Set([...finder.notSearched, ...rest.notSearched.filter((kind) => !kinds.includes(kind))])],
    refused: [...finder.refused, ...rest.refused],
    warnings: rest.warnings,
  };
}

/** The resources of these kinds, whose policies `RESOURCE_GRANTS` lists. */
async function holdersAmong(kinds: readonly string[], finder: GenericFinder): Promise<readonly PolicyHolder[]> {
  return (await Promise.all(kinds.map((kind) => finder.findFor(RESOURCE_GRANTS, kind)))).flat().map(policyHolder);
}

/** A resource's step leaves out the resources that it mirrors, so those need steps of their own. */
function withMirroredKind(kind: string): readonly string[] {
  const inner = GENERIC_KINDS.named(kind)?.api.rules.import.mirrors?.kind;
  return inner === undefined ? [kind] : [kind, inner];
}

/** Also takes a kind as its actions name it: `google.cloudresourcemanager.folders`. */
function kindNamed(written: string): string {
  const name = written.replace(/^google\.|\.ensure$/g, '');
  if (DEFAULT_KINDS.includes(name)) return name;
  const own = RESOURCES.find(({ actions }) => actions.some((action) => action.name.replace(/\.\w+$/, '') === name));
  if (own?.listing !== undefined) return own.listing.name;
  const generic = GENERIC_KINDS.named(name);
  if (generic !== null && listable(generic.api).length > 0) return name;
  if (generic !== null || own !== undefined)
    throw new ReadFailed(diagnostic('USAGE', `Google has no list of ${name}.`));
  const hint =
    didYouMean(name, [...DEFAULT_KINDS, ...kindNames(name.replace(/\..*/, ''))]) ??
    namesWithWord(name, DEFAULT_KINDS) ??
    `the usual kinds: ${DEFAULT_KINDS.join(', ')}`;
  throw new ReadFailed(diagnostic('USAGE', `There is no kind "${written}".`, { hint }));
}

interface KindListing {
  readonly survey: Survey;
  readonly finder: GenericFinder;
  readonly selection: Selection;
}

async function listKind(
  kind: string,
  all: readonly string[],
  { survey, finder, selection }: KindListing,
): Promise<Listed> {
  const listing = LISTINGS.find(({ name }) => name === kind);
  if (listing !== undefined) return finder.run(listing);
  const generic = GENERIC_KINDS.named(kind);
  if (generic === null)
    return grantsOn(await holdersAmong(all.length === 1 ? CURATED : all, finder), finder, survey, RESOURCE_GRANTS);
  const around = liveSurroundings(survey.reads, (...failure) => finder.accept(...failure));
  const { shown, selected, omissions } = await select(await finder.find(kind), selection, around);
  return { resources: inventoryRows(shown), steps: [...genericSteps(generic, selected), ...omissions] };
}

function described(scope: string, { kind, resources }: ListedKind): readonly ProviderResource[] {
  return resources.toSorted(byId).map(({ id, name, status = UNKNOWN_STATUS, labels = {} }) => ({
    provider_id: 'google',
    scope_id: scope,
    kind,
    id,
    name,
    status,
    zone_id: null,
    labels,
    public_addresses: [],
  }));
}
