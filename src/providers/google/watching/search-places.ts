import type { UnmanagedQuery } from '../../../core/documents/inventory.ts';
import { textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reading.ts';
import { failedSearch, IGNORED, joinSearches, type SearchPlace, type UnmanagedSearch } from '../../watcher.ts';
import { mapSome } from '../definition/listing.ts';
import { type RefusedList, refusalWarnings } from '../inventory/refused-lists.ts';
import { parseScope, surveyOf } from '../inventory/survey.ts';
import { idOf } from '../names.ts';
import { type Reads, valueOr } from '../reads/reads.ts';
import { addedEntries } from './added-entries.ts';
import { subjectOfFact } from './subjects.ts';
import { searchScope, type Unmanaged } from './unmanaged.ts';

type Around = Extract<SearchPlace, { around: unknown }>;

/** Searches one scope, or each project that holds one of the resources. Throws DiagnosticError for a malformed scope. */
export async function findUnmanaged(place: SearchPlace, query: UnmanagedQuery, reads: Reads): Promise<UnmanagedSearch> {
  const scopes = 'scope' in place ? [parseScope(place.scope)] : await projectsAround(place, reads);
  const refusedLists: RefusedList[] = [];
  const searches = await mapSome(scopes, async (scope): Promise<UnmanagedSearch> => {
    const search = await discovery(async () => searchScope(scope, await surveyOf(scope, reads, null), query));
    if (search.kind === 'failed') return failedSearch(scope, search.why);
    const { warnings, refused, ...found } = search.found;
    refusedLists.push(...refused);
    return { ...found, resources: found.resources.map(entryOf), diagnostics: warnings };
  });
  const above = 'around' in place ? [await searchAboveProjects(place, query, reads)] : [];
  const all = joinSearches([...searches, ...above]);
  const joined = { ...all, diagnostics: [...refusalWarnings(refusedLists), ...all.diagnostics] };
  return scopes.length > 0
    ? joined
    : { ...joined, notSearched: ['Google, where nothing is owned in a project (--from names a scope)'] };
}

function entryOf({ urn, name, kind, asset }: Unmanaged) {
  const finding = { about: 'unmanaged', type: asset.service, id: asset.name, scope: asset.home } as const;
  return { urn, name, kind, finding };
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
    resources: search.found.filter((one) => !ignored.includes(one)).map(entryOf),
    managed: 0,
    leftOut: ignored.length === 0 ? [] : [{ why: IGNORED, what: ignored.map(({ name }) => name) }],
    notSearched: [],
    diagnostics: [],
  };
}

/** By id, and without those pending deletion. */
async function projectsAround({ around, homes: further = [] }: Around, reads: Reads): Promise<readonly string[]> {
  const homes = new Set(
    [...around.map((one) => subjectOfFact(one)?.home ?? ''), ...further].filter((home) => home.startsWith('projects/')),
  );
  const projects = await mapSome([...homes], async (home) => {
    const project = valueOr(await reads.project(idOf(home)), {});
    return project['state'] === 'DELETE_REQUESTED' ? [] : `projects/${textAt(project, 'projectId') || idOf(home)}`;
  });
  return [...new Set(projects.flat())].sort();
}
