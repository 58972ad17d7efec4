import type { Leaf } from '../../../../core/changes/change.ts';
import { groupBy } from '../../../../core/graph.ts';
import type { Declaration, PresentObservation } from '../../../../core/steps/resource.ts';
import { isJsonObject, type JsonObject, listOf, textAt } from '../../../../core/values/value.ts';
import type { Target } from '../../../lifecycle-provider.ts';
import type { ReadRequest, Reads } from '../../reads/reads.ts';
import { getRequest, type Live, listMember, listRequest } from '../model/requests.ts';
import { Resource } from '../model/resource.ts';

// Reads many resources of one parent by its list. The list only saves requests: it never shows that one is absent.

/** Each page has to be earned by this many declared resources, so a huge collection costs a fifth more at worst. */
const RESOURCES_WORTH_A_PAGE = 5;

/**
 * The resource as its parent's list has it. Null: read it alone. The requests follow from the declarations and not from
 * the order of answers, so that a recorded plan replays.
 */
export async function findInWholeList(resource: Resource, target: Target, reads: Reads): Promise<Live | null> {
  const { name, collection } = resource;
  const lists = resource.rules.service.wholeLists;
  if (lists?.version !== collection.version || !lists.kinds.includes(collection.kind)) return null;
  // A deletion, and the verdict on an interrupted write, rest on a read of the resource itself.
  if (name === '' || target.forDelete || target.interrupted !== undefined) return null;
  const mostPages = Math.floor(countSiblings(resource, target) / RESOURCES_WORTH_A_PAGE);
  if (mostPages === 0 || !isAnsweredByList(resource)) return null;
  const request = listRequest(resource);
  let query = { ...request.query, ...lists.page };
  for (let count = 0; count < mostPages; count += 1) {
    const page = await readPage(resource, { ...request, query }, reads);
    const body = page.byName.get(name);
    if (body !== undefined) return { name, body };
    if (page.next === '') return null;
    query = { ...query, pageToken: page.next };
  }
  return null;
}

/** An option such as a bucket's `projection` changes what a read answers. Buckets are listed by their project. */
function isAnsweredByList(resource: Resource): boolean {
  const lacksProject = resource.rules.naming.context !== undefined && resource.project === '';
  return !lacksProject && getRequest(resource, resource.name).query === undefined;
}

/** A declared value that a listed resource lacks may be one that the list leaves out. No list has only some labels. */
export function mayBeSummary({ body }: Live, { change }: PresentObservation): boolean {
  const isLacking = ({ field, actual }: Leaf) => actual === null && !(field === 'labels' && field in body);
  return change?.leaves.some(isLacking) === true;
}

/** For each list of peers: by action, the declarations in each collection. */
const siblings = new WeakMap<readonly Declaration[], Map<string, ReadonlyMap<string, readonly Declaration[]>>>();

/** The peers that are declared in the target's collection. A parent that another step supplies counts by its reference. */
function countSiblings({ collection }: Resource, { declaration, peers }: Target): number {
  if (peers === undefined) return 0;
  const placeOf = ({ desired }: Declaration) => {
    const { collectionName, owner } = new Resource(collection, desired);
    return `${collectionName} ${owner}`;
  };
  const { name } = declaration.action;
  const byAction = siblings.get(peers) ?? new Map<string, ReadonlyMap<string, readonly Declaration[]>>();
  const byPlace =
    byAction.get(name) ??
    groupBy(
      peers.filter(({ action }) => action.name === name),
      placeOf,
    );
  siblings.set(peers, byAction.set(name, byPlace));
  return byPlace.get(placeOf(declaration))?.length ?? 0;
}

interface Page {
  readonly byName: ReadonlyMap<string, JsonObject>;
  /** '' after the last page. */
  readonly next: string;
}

/** A page that is refused, malformed or partial counts as empty, and as the last. */
function readPage(resource: Resource, request: ReadRequest, reads: Reads): Promise<Page> {
  return reads.cached(`page ${JSON.stringify(request)}`, async () => {
    const answer = await reads.get({ ...request, hasFallback: true });
    const page = answer.kind === 'ok' && !isPartial(answer.value) ? answer.value : {};
    const bodies = listOf(page[listMember(resource)]).filter(isJsonObject);
    return {
      byName: new Map(bodies.map((body) => [resource.nameOf(body), body])),
      next: textAt(page, 'nextPageToken'),
    };
  });
}

/** Google names the locations that did not answer. Compute has a `warning` for that. */
function isPartial({ unreachable, unreachables, warning }: JsonObject): boolean {
  return listOf(unreachable ?? unreachables).length > 0 || warning !== undefined;
}
