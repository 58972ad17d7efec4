import { nameSegments } from '../../names.ts';
import { type ListAnswer, NOT_EMPTY, type Reads } from '../../reads/reads.ts';

export const SEARCH_NEEDS = 'cloudasset.googleapis.com in the quota project, and roles/cloudasset.viewer on the scope';

/** The pages of Cloud Asset Inventory's search of a scope. A failure is the last item. */
export function assetPages(scope: string, reads: Reads): AsyncGenerator<ListAnswer> {
  const path = `v1/${nameSegments(scope)}:searchAllResources`;
  const request = { service: 'cloudasset.googleapis.com', method: 'GET', path, query: { pageSize: '500' } } as const;
  return reads.pages(request, 'results', { name: NOT_EMPTY, assetType: NOT_EMPTY });
}
