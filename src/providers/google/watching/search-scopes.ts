import { advice, type Hint } from '../../../core/command-hints.ts';
import { type Diagnostic, detailText } from '../../../core/diagnostics.ts';
import type { FailedList } from '../../../core/documents/authors-and-unmanaged.ts';
import type { UnmanagedQuery } from '../../../core/documents/inventory.ts';
import { compareText } from '../../../core/graph.ts';
import { textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reader-support.ts';
import {
  type FoundResource,
  failedSearch,
  IGNORED,
  joinSearches,
  type SearchPlace,
  type UnmanagedSearch,
} from '../../watcher-port.ts';
import { isApiUnusable, mapSome } from '../definition/listing.ts';
import { type RefusedList, refusalWarnings, refusedList } from '../inventory/refused-lists.ts';
import { nameByNumber, parseScope, surveyOf } from '../inventory/survey-scope.ts';
import { idOf } from '../names.ts';
import { type Reads, valueOr } from '../read-kit/cached-reads.ts';
import { SEARCH_NEEDS, STORES_WITHOUT_API } from '../services/cloudasset/cloudasset.ts';
import { ownerOf } from '../tables/names.ts';
import { isNumber } from '../transport/failure-details.ts';
import { enableCommand } from '../transport/gcloud-command.ts';
import { addedEntries } from './added-list-entries.ts';
import { lackedBySearch } from './assets.ts';
import { subjectOfFact } from './audit-subjects.ts';
import { foundResource } from './found-resource.ts';
import { furtherUsers } from './further-users.ts';
import { type Crowd, crowdsOf, listedUsers } from './live-users.ts';
import { searchScope } from './unmanaged.ts';

type Around = Extract<SearchPlace, { around: unknown }>;

/** Searches one scope, or each project that holds one of the resources. Throws DiagnosticError for a malformed scope. */
export async function findUnmanaged(place: SearchPlace, query: UnmanagedQuery, reads: Reads): Promise<UnmanagedSearch> {
  const { scopes, doubtful } =
    'scope' in place ? { scopes: [parseScope(place.scope)], doubtful: [] } : await projectsAround(place, reads);
  const refusedLists = [...doubtful];
  const crowds: Crowd[] = [];
  const searches = await mapSome(scopes, async (scope): Promise<UnmanagedSearch> => {
    const search = await discovery(async () => {
      const survey = await surveyOf(scope, reads, null);
      return { survey, ...(await searchScope(scope, survey, query)) };
    });
    if (search.kind === 'failed') return failedSearch(scope, search.why, homeOf(scope));
    const { warnings, refused, survey, bystanders: _, ...found } = search.found;
    const resources = found.resources.map(foundResource);
    crowds.push(...crowdsOf(survey, search.found, resources));
    refusedLists.push(...refused);
    return {
      ...found,
      resources,
      ignored: found.ignored.map(foundResource),
      idleVolumes: found.idleVolumes.map(foundResource),
      diagnostics: warnings,
    };
  });
  const above = 'around' in place ? [await searchAboveProjects(place, query, reads)] : [];
  const all = joinSearches([...searches, ...above]);
  const notSearched = [...all.notSearched, ...doubtful.map((one) => `${one.place}, unless it is a searched project`)];
  const failedLists = [...(all.failedLists ?? []), ...refusedLists.map(failedList)];
  const joined = {
    ...all,
    liveUsers: crowds.flatMap(listedUsers),
    furtherLists: [(due: readonly FoundResource[]) => furtherUsers(crowds, due)],
    notSearched,
    failedLists,
    diagnostics: [...refusalWarnings(refusedLists), ...all.diagnostics],
  };
  return scopes.length > 0
    ? joined
    : { ...joined, notSearched: ['Google, where nothing is owned in a project (--from names a scope)'] };
}

export async function trySearch(around: Around['around'], reads: Reads): Promise<readonly Diagnostic[]> {
  const { scopes } = await projectsAround({ around }, reads);
  const surveys = await mapSome(scopes, (scope) => discovery(() => surveyOf(scope, reads, null)));
  return refusalWarnings(await lackedBySearch(surveys.flatMap((one) => (one.kind === 'failed' ? [] : one.found))));
}

/**
 * An API that a searched project does not use is nothing to tell, unless that may be the caller's own project, or its
 * data stores run without it.
 */
function failedList({ kind, place, why, disabled, usedKinds }: RefusedList): FailedList {
  const home = homeOf(place);
  const isUntold = disabled?.isCallers === 'unknown';
  const mayHideStores = disabled !== undefined && STORES_WITHOUT_API.includes(kind ?? '');
  const ofStores = mayHideStores
    ? `${disabled.api} is disabled in the project ${disabled.project}, but ${kind} can exist without it. Enable that API to list them.`
    : null;
  return {
    kind: kind ?? 'assets',
    place: home,
    why: isUntold ? ofStores : detailText(why),
    hasDiagnostic: !isUntold,
    isOfUnusedApi: isUntold || (home !== null && disabled?.project === idOf(home)),
    mayHideStores,
    usedKinds,
    remedy: kind === null ? searchRemedy(disabled) : undefined,
  };
}

function searchRemedy(disabled: RefusedList['disabled']): Hint {
  const why = "its users may be unseen without Cloud Asset Inventory's search";
  if (disabled === undefined) return `${why}, which needs ${SEARCH_NEEDS}`;
  return advice`${why}; enable it: ${enableCommand([disabled.api], disabled.consumer, disabled.project)}`;
}

/** Null unless the place lies in one project whose id is known. */
function homeOf(place: string): string | null {
  const owner = ownerOf(place);
  return owner.startsWith('projects/') && !isNumber(idOf(owner)) ? owner : null;
}

/** The stack's folders and organisations are not searched, but the lists of its resources there are. */
async function searchAboveProjects(
  { around: owned }: Around,
  query: UnmanagedQuery,
  reads: Reads,
): Promise<UnmanagedSearch> {
  const holders = owned.filter((one) => subjectOfFact(one)?.home.startsWith('projects/') === false);
  const search = await discovery(() => addedEntries(holders, query, reads));
  if (search.kind === 'failed') return failedSearch('the rules of hierarchical firewall policies', search.why);
  const ignored = search.found.filter(({ urn, name }) => query.isIgnored(urn ?? name));
  return {
    resources: search.found.filter((one) => !ignored.includes(one)).map(foundResource),
    managed: 0,
    sighted: search.found.map(({ asset }) => asset.name),
    leftOut: ignored.length === 0 ? [] : [{ why: IGNORED, what: ignored.map(({ name }) => name) }],
    notSearched: [],
    diagnostics: [],
  };
}

interface Projects {
  /** By id where it is known, and without those pending deletion. */
  readonly scopes: readonly string[];
  /** The numbers that may stand for one of `scopes`. Neither Resource Manager nor Service Usage can tell. */
  readonly doubtful: readonly RefusedList[];
}

async function projectsAround({ around, homes: further = [] }: Around, reads: Reads): Promise<Projects> {
  const homes = new Set(
    [...around.map((one) => subjectOfFact(one)?.home ?? ''), ...further].filter((home) => home.startsWith('projects/')),
  );
  const ids = new Set<string>();
  const numbers: RefusedList[] = [];
  await mapSome([...homes], async (home) => {
    const read = await reads.project(idOf(home));
    const project = valueOr(read, {});
    if (read.kind === 'failed' && isApiUnusable(read) && isNumber(idOf(home)))
      numbers.push(refusedList('project', home, read, { reads, withId: (name) => name }));
    else if (project['state'] !== 'DELETE_REQUESTED') ids.add(textAt(project, 'projectId') || idOf(home));
  });
  const known = await mapSome(numbers.length === 0 ? [] : [...ids], async (id) =>
    valueOr(await nameByNumber(id, reads), ''),
  );
  const unmatched = numbers.filter(({ place }) => !known.includes(place)).sort((a, b) => compareText(a.place, b.place));
  const scopes = [...ids].map((id) => `projects/${id}`).sort();
  if (known.includes('')) return { scopes, doubtful: unmatched };
  return { scopes: [...scopes, ...unmatched.map(({ place }) => place)], doubtful: [] };
}
