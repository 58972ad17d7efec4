import type { UnmanagedQuery } from '../../../core/documents/inventory.ts';
import { textAt } from '../../../core/values/value.ts';
import { discovery } from '../../kit/reading.ts';
import { failedSearch, joinSearches, type SearchPlace, type UnmanagedSearch } from '../../watcher.ts';
import { mapSome } from '../definition/listing.ts';
import { parseScope, surveyOf } from '../inventory/survey.ts';
import { idOf } from '../names.ts';
import { type Reads, valueOr } from '../reads/reads.ts';
import { subjectOfFact } from './subjects.ts';
import { searchScope } from './unmanaged.ts';

/** Searches one scope, or each project that holds one of the resources. Throws DiagnosticError for a malformed scope. */
export async function findUnmanaged(place: SearchPlace, query: UnmanagedQuery, reads: Reads): Promise<UnmanagedSearch> {
  const scopes = 'scope' in place ? [parseScope(place.scope)] : await projectsAround(place.around, reads);
  const searches = await mapSome(scopes, async (scope): Promise<UnmanagedSearch> => {
    const search = await discovery(async () => searchScope(scope, await surveyOf(scope, reads, null), query));
    if (search.kind === 'failed') return failedSearch(scope, search.why);
    const { warnings, ...found } = search.found;
    const resources = found.resources.map(({ urn, name, kind, asset }) => {
      const finding = { about: 'unmanaged', type: asset.service, id: asset.name, scope: asset.home } as const;
      return { urn, name, kind, finding };
    });
    return { ...found, resources, diagnostics: warnings };
  });
  const joined = joinSearches(searches);
  return scopes.length > 0
    ? joined
    : { ...joined, notSearched: ['Google, where the stack owns nothing in a project (--from names a scope)'] };
}

/** By id, and without those pending deletion. */
async function projectsAround(
  owned: Extract<SearchPlace, { around: unknown }>['around'],
  reads: Reads,
): Promise<readonly string[]> {
  const homes = new Set(
    owned.map((one) => subjectOfFact(one)?.home ?? '').filter((home) => home.startsWith('projects/')),
  );
  const projects = await mapSome([...homes], async (home) => {
    const project = valueOr(await reads.project(idOf(home)), {});
    return project['state'] === 'DELETE_REQUESTED' ? [] : `projects/${textAt(project, 'projectId') || idOf(home)}`;
  });
  return [...new Set(projects.flat())].sort();
}
