import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Leaf } from '../../../../core/changes/change.ts';
import type { Declaration, PresentObservation } from '../../../../core/steps/action-spec.ts';
import { topField } from '../../../../core/value-paths.ts';
import { type JsonObject, lazily, listOf, objectOf, onceWeakly, textAt } from '../../../../core/values/value.ts';
import { FEWEST_FOR_ABSENCE, type Target } from '../../../read-records.ts';
import type { ReadRequest, Reads } from '../../read-kit/cached-reads.ts';
import { getRequest, type Live, listMember, listRequest } from '../model/requests.ts';
import type { Resource } from '../model/resource.ts';
import { resourceIn } from '../model/step-resource.ts';
import { projectNumber } from './project-number-lookups.ts';

// Reads many resources of one parent by its list. A list may lag, so no update or delete relies on it.
// A create may: if Google's refusal of it is then lost, the log can wrongly say that the stack created the resource.

/** One page is read per this many declared resources, so a huge collection costs at most a fifth more requests. */
const RESOURCES_WORTH_A_PAGE = 5;
/** The pages stay in memory, so a plan does not read far into a bucket that is full of other objects. */
const RESOURCES_WORTH_A_FULL_PAGE = 100;
const SPARE_PAGES = 4;

/**
 * The resource as its parent's list has it. Null if it has to be read alone. The requests depend on the declarations
 * and not on the order of responses, so that a recorded plan replays.
 */
export async function findInWholeList(
  resource: Resource,
  target: Target,
  reads: Reads,
): Promise<Live | 'absent' | null> {
  const { name, collection } = resource;
  const lists = resource.rules.service.wholeLists;
  if (lists?.version !== collection.version || !lists.kinds.includes(collection.kind)) return null;
  // A deletion, and the verdict on an interrupted write, rest on a read of the resource itself.
  if (name === '' || target.purpose === 'delete' || target.interrupted?.fact !== undefined) return null;
  const siblings = siblingsOf(resource, target);
  const mostPages = mostPagesFor(resource, siblings.length);
  if (mostPages === 0 || !isAnsweredByList(resource)) return null;
  // An owned bucket will be checked against its project's number, so that is read beside the list and not after it.
  if (resource.rules.naming.context !== undefined && target.resourceId !== null)
    void projectNumber(resource.project, reads);
  let next = firstPage(resource, siblings, reads);
  const pages: Page[] = [];
  while (pages.length < mostPages && pages.at(-1)?.next !== '') {
    const page = await next();
    const body = page.byName.get(name);
    // A page wakes hundreds of steps. Compared in one turn, all their intermediate values would reach the old heap.
    if (body !== undefined) return isVast(resource) ? nextTurn({ name, body }) : { name, body };
    pages.push(page);
    next = page.readNext;
  }
  const isComplete = pages.at(-1)?.next === '' && pages.every(({ isSound }) => isSound);
  if (!isComplete || siblings.length < FEWEST_FOR_ABSENCE || !isSafeIfWrong(resource, target)) return null;
  const check = () => passesSpotCheck(resource, siblings, pages, reads);
  return (await reads.cached(`spot check ${JSON.stringify(listRequest(resource))}`, check)) ? 'absent' : null;
}

/** Thousands of steps go through the same pages, so they share the requests. */
function firstPage(resource: Resource, siblings: readonly Declaration[], reads: Reads): () => Promise<Page> {
  const request = listRequest(resource);
  const narrowing = isVast(resource) && prefixQuery(resource, siblings);
  const query = Object.assign({}, request.query, resource.rules.service.wholeLists?.page, narrowing);
  return reads.cached(`pages ${JSON.stringify([request, query])}`, () =>
    pagesFrom(resource, { ...request, query }, reads),
  );
}

function isVast({ rules, collection }: Resource): boolean {
  return rules.service.wholeLists?.byPrefix?.includes(collection.kind) === true;
}

function mostPagesFor(resource: Resource, declared: number): number {
  const worthwhile = Math.floor(declared / RESOURCES_WORTH_A_PAGE);
  if (!isVast(resource)) return worthwhile;
  return Math.min(worthwhile, SPARE_PAGES + Math.floor(declared / RESOURCES_WORTH_A_FULL_PAGE));
}

const startOfNames = onceWeakly((siblings: readonly Declaration[]) =>
  siblings.map(({ desired }) => textAt(desired, 'name')).reduce(sharedStart),
);

/** Narrows the list to the start that the declared names share, such as `site/`. */
function prefixQuery({ collectionName, name }: Resource, siblings: readonly Declaration[]) {
  const start = startOfNames(siblings);
  // The name may have come from a result, and a list without it would show it as absent.
  const prefix = name.startsWith(start) ? start.slice(collectionName.length + 1) : '';
  return prefix === '' ? {} : { prefix };
}

function sharedStart(one: string, other: string): string {
  const characters = [...other];
  const differs = [...one].findIndex((character, at) => character !== characters[at]);
  return differs < 0 ? one : characters.slice(0, differs).join('');
}

/**
 * Whether wrongly taking the resource for absent can only lead to a create that Google refuses. For an owned resource,
 * a report or an adoption, the absence is itself the result.
 */
function isSafeIfWrong({ rules }: Resource, { purpose, recorded, resourceId }: Target): boolean {
  const isKnownToLog = recorded !== undefined || resourceId !== null;
  return rules.create.refusesDuplicate === true && purpose === 'enforce' && !isKnownToLog;
}

/**
 * Reads the first declared resource that the list lacks, and expects 404. This finds a list that shows nothing, and an
 * identity that may list but not read.
 */
async function passesSpotCheck(
  resource: Resource,
  siblings: readonly Declaration[],
  pages: readonly Page[],
  reads: Reads,
): Promise<boolean> {
  const isUnlisted = (name: string) => name !== '' && !pages.some(({ byName }) => byName.has(name));
  const first = siblings.find(({ desired }) => isUnlisted(textAt(desired, 'name')));
  if (first === undefined) return false;
  const answer = await reads.get(getRequest(resource, textAt(first.desired, 'name')));
  return answer.kind === 'failed' && answer.status === 404;
}

/** An option such as a bucket's `projection` changes what a read returns. Buckets are listed by their project. */
function isAnsweredByList(resource: Resource): boolean {
  const lacksProject = resource.rules.naming.context !== undefined && resource.project === '';
  return !lacksProject && getRequest(resource, resource.name).query === undefined;
}

/**
 * Whether the list may have returned only a summary, because the item lacks a declared value. Lists never omit only
 * some labels.
 */
export function mayBeSummary({ body }: Live, { change }: PresentObservation, { history }: Target): boolean {
  const isLacking = ({ field, actual }: Leaf) => actual === null && !(field === 'labels' && field in body);
  const remembered = Object.keys(history?.memory?.baseline ?? {}).map(topField);
  return change.leaves.some(isLacking) || remembered.some((field) => !(field in body));
}

/** For each list of peers: by action, the declarations in each collection. */
const declaredByPeers = onceWeakly(
  (_peers: readonly Declaration[]) => new Map<string, ReadonlyMap<string, readonly Declaration[]>>(),
);

/** The peers that are declared in the target's collection. A parent that another step supplies counts by its reference. */
function siblingsOf({ collection }: Resource, { declaration, peers }: Target): readonly Declaration[] {
  if (peers === undefined) return [];
  const placeOf = ({ desired }: Declaration) => {
    const { collectionName, owner } = resourceIn(collection, desired);
    return `${collectionName} ${owner}`;
  };
  const { name } = declaration.action;
  const byAction = declaredByPeers(peers);
  const byPlace = byAction.getOrInsertComputed(name, () =>
    Map.groupBy(
      peers.filter(({ action }) => action.name === name),
      placeOf,
    ),
  );
  return byPlace.get(placeOf(declaration)) ?? [];
}

interface Page {
  readonly byName: ReadonlyMap<string, JsonObject>;
  /** '' after the last page. */
  readonly next: string;
  readonly readNext: () => Promise<Page>;
  /** The page is well formed and of this collection, so it can prove that a resource is absent. */
  readonly isSound: boolean;
}

/** Reads the request's page at the first call. One that is refused, malformed or partial counts as empty, and as the last. */
function pagesFrom(resource: Resource, request: ReadRequest, reads: Reads): () => Promise<Page> {
  return lazily(async () => {
    const answer = await reads.get({ ...request, hasFallback: true });
    const body = answer.kind === 'failed' || isPartial(answer.value) ? null : answer.value;
    const { [listMember(resource)]: items = [], nextPageToken = '' } = body ?? {};
    const named = listOf(items).map((item) => [resource.nameOf(objectOf(item)), objectOf(item)] as const);
    const isOfCollection = named.every(([name]) => name.startsWith(`${resource.collectionName}/`));
    const next = textAt(body ?? {}, 'nextPageToken');
    return {
      byName: new Map(named),
      next,
      readNext: pagesFrom(resource, { ...request, query: { ...request.query, pageToken: next } }, reads),
      isSound: body !== null && Array.isArray(items) && isOfCollection && typeof nextPageToken === 'string',
    };
  });
}

/** Google names the locations that did not respond. Compute has a `warning` for that. */
function isPartial({ unreachable, unreachables, warning }: JsonObject): boolean {
  return listOf(unreachable ?? unreachables).length > 0 || warning !== undefined;
}
