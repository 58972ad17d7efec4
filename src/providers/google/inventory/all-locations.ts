import { lastId } from '../../../core/text/last-part.ts';
import { type JsonObject, textAt } from '../../../core/values/value.ts';
import { mapSome } from '../definition/listing.ts';
import { listRequest } from '../generic/model/requests.ts';
import { Resource } from '../generic/model/resource.ts';
import { listResources } from '../generic/read/observe.ts';
import { nameSegments } from '../names.ts';
import { isApiOff, type ListAnswer, type Reads } from '../read-kit/cached-reads.ts';
import { idsIn, ownerOf, relativeName } from '../tables/names.ts';
import { deniedPermission } from '../transport/failure-details.ts';

/** `place` is set if the list covers only one location of its parent. */
export interface PlacedList {
  readonly place?: string;
  readonly answer: ListAnswer;
}

/** Most APIs without aggregated lists take `-` for all locations; the rest is asked location by location. */
export async function inAllLocations(list: Resource, reads: Reads): Promise<readonly PlacedList[]> {
  const { rules } = list.collection;
  const inOne = async (location: string): Promise<PlacedList> => {
    const place = list.parent.replace(/-$/, location);
    return { place, answer: await listResources(new Resource(list.collection, { parent: place }), reads) };
  };
  if (rules.import.locations !== undefined) return mapSome(rules.import.locations, inOne);
  if (rules.service.hasAggregatedLists) return [{ answer: await aggregated(list, reads) }];
  const { answer: ofAll } = await inOne('-');
  if (!isNoSuchList(ofAll) && !deniesWildcard(ofAll)) return [{ answer: ofAll }];
  const answer = withoutAbsence(ofAll);
  const locations = await locationsOf(list, reads);
  if (locations.kind === 'failed') {
    // The locations may be another API's. That it is off says nothing about these resources.
    const hasNone = locations.isErrorPage || isNoSuchList(locations) || isApiOff(locations);
    return [{ answer: hasNone ? answer : locations }];
  }
  if (locations.value.length === 0) return [{ answer }];
  const lists = await mapSome(locations.value, (location) => inOne(lastId(textAt(location, 'name'))));
  const served = lists.filter((one) => !isUnknownLocation(one.answer) && !isClosedLocation(one.answer));
  return served.length > 0 ? served : lists;
}

function isNoSuchList(answer: ListAnswer): boolean {
  return answer.kind === 'failed' && [400, 404, 501].includes(answer.status ?? 0);
}

/** Google denies a location that it does not know, and then names no permission. */
function deniesWildcard(answer: ListAnswer): boolean {
  const refusal = answer.kind === 'failed' ? answer.refusal : undefined;
  return refusal?.status === 403 && /\blocations?\W+-/i.test(refusal.message) && !deniedPermission(refusal);
}

/** For a list whose path names no parent, such as that of groups or of `-`. Its 404 can't mean that one is absent. */
export function withoutAbsence(answer: ListAnswer): ListAnswer {
  return answer.kind === 'failed' && answer.status === 404 ? { ...answer, status: null } : answer;
}

/** A service may not be offered in each of Google's regions. */
function isUnknownLocation(answer: ListAnswer): boolean {
  return (
    answer.kind === 'failed' && answer.status === 400 && /^Unexpected location/.test(answer.refusal?.message ?? '')
  );
}

/** Google lists `me-central2` for every project, and opens it only to some billing accounts. The others have nothing there. */
function isClosedLocation(answer: ListAnswer): boolean {
  return answer.kind === 'failed' && answer.refusal?.reason === 'LOCATION_POLICY_VIOLATED';
}

async function aggregated(list: Resource, reads: Reads): Promise<ListAnswer> {
  const request = listRequest(list);
  const { word, pattern } = list.collection;
  const all = await reads.list(
    { ...request, path: request.path.replace(/\w+\/-\//, 'aggregated/') },
    `items.*.${word}`,
  );
  const fits = (item: JsonObject) => idsIn(relativeName(textAt(item, 'selfLink')), pattern) !== null;
  return all.kind === 'ok' ? { ...all, value: all.value.filter(fits) } : all;
}

function locationsOf(list: Resource, reads: Reads): Promise<ListAnswer> {
  const request = listRequest(list);
  const elsewhere = list.collection.rules.service.locationsList;
  if (elsewhere === undefined)
    return reads.list({ ...request, query: {}, path: request.path.replace(/\/-\/.*/, '') }, 'locations');
  const path = elsewhere.path.replace('projects/*', nameSegments(ownerOf(list.parent)));
  return reads.list({ service: `${elsewhere.service}.googleapis.com`, method: 'GET', path }, elsewhere.member);
}
