import { type Diagnostic, diagnostic } from '../../../../core/diagnostics.ts';
import { type Occupant, occupiedBy } from '../../../../core/steps/occupants.ts';
import type { Observation } from '../../../../core/steps/resource.ts';
import { type JsonObject, listOf, objectOf, omit, textAt } from '../../../../core/values/value.ts';
import type { WriteResult } from '../../../lifecycle-provider.ts';
import { mapSome } from '../../definition/listing.ts';
import type { FailedRead, ListAnswer, Reads } from '../../reads/reads.ts';
import { encodeName, relativeName } from '../../tables/names.ts';
import { ApiKind } from '../model/collections.ts';
import { NO_RULES } from '../model/refine.ts';
import { type Live, listMember, listRequest } from '../model/requests.ts';
import { Resource } from '../model/resource.ts';
import { isGone, listResources, lookUp } from '../read/observe.ts';
import { type Contents, isForced, type OwnList, REFUSED_DELETES } from './refused-deletes.ts';

// Reads the contents and users that refused-deletes.ts lists for a kind.

/** A bucket may have millions of objects. */
const MOST_CONTENTS = 1000;

/** Google answers these where a resource does not have the feature that a list is about. */
export const NO_SUCH_LIST: ReadonlySet<number | null> = new Set([400, 404, 409, 412, 501]);

type Found = Occupant | FailedRead;

/** A list that can't be read gives a warning: Google still refuses the delete if it has to. */
export async function withOccupants(resource: Resource, seen: Observation, reads: Reads): Promise<Observation> {
  if (seen.kind !== 'present') return seen;
  const found = await occupantsOf(resource, { name: seen.id ?? resource.name, body: objectOf(seen.resource) }, reads);
  const failure = found.find((one) => 'why' in one && !NO_SUCH_LIST.has(one.status) && one.why.code !== 'API_DISABLED');
  const warnings = failure !== undefined && 'why' in failure ? [...seen.warnings, unlisted(failure)] : seen.warnings;
  return { ...seen, warnings, occupants: found.filter((one) => 'relation' in one) };
}

function unlisted({ why }: FailedRead): Diagnostic {
  const detail = `Google refuses the delete if it has contents or users, and they can't be listed: ${why.detail}`;
  return diagnostic('DELETE_UNCHECKED', detail, { hint: why.hint });
}

const SAYS_NOT_EMPTY = /not ?empty|non-empty|(nested|child) resources|has children|Dataset \S+ is still in use/i;
const SAYS_IN_USE = /\bin use\b|being used|still (using|referenced|attached)|resourceInUse/i;
/** The codes of a refusal that the table of failures has judged by its status alone. */
const BY_STATUS = ['ALREADY_EXISTS', 'CONFLICT', 'REQUEST_REFUSED'];

/** Explains a refused delete as a plan would have. Google's statuses for it read like a duplicate or a conflict. */
export async function explainRefusedDelete(resource: Resource, id: string, result: WriteResult, reads: Reads) {
  if (result.kind !== 'failed' || !BY_STATUS.includes(result.why.code)) return result;
  const { address, urn, detail } = result.why;
  const quote = /Google says: .*/s.exec(detail)?.[0] ?? detail;
  const now = kindOf(resource) in REFUSED_DELETES ? await lookUp(resource, reads, id) : null;
  const found = now?.kind === 'found' ? await occupantsOf(resource, now.live, reads) : [];
  const why = occupiedBy(found.filter((one) => 'relation' in one))[0] ?? byWords(resource, id, quote);
  return why === null ? result : { ...result, why: { ...why, address, urn, detail: `${why.detail} ${quote}` } };
}

function byWords(resource: Resource, id: string, quote: string): Diagnostic | null {
  if (SAYS_NOT_EMPTY.test(quote))
    return diagnostic('NOT_EMPTY', "It can't be deleted while it has contents.", { hint: remedy(resource, EMPTY_IT) });
  if (!SAYS_IN_USE.test(quote)) return null;
  const hint = remedy(resource, REFUSED_DELETES[kindOf(resource)]?.unlistedUsers?.replace('{name}', id) ?? FREE_IT);
  return diagnostic('IN_USE', "It can't be deleted while it is in use.", { hint });
}

const EMPTY_IT = 'Empty it first: delete or move its contents.';
const FREE_IT = 'Delete or change its users first.';

function remedy(resource: Resource, usual: string): string {
  const hasForce = resource.collection.delete?.options?.['force'] !== undefined;
  const option = REFUSED_DELETES[kindOf(resource)]?.option ?? (hasForce ? 'force' : null);
  return option === null
    ? usual
    : `${usual} Or apply options: { ${option}: true } to its step, to delete it regardless.`;
}

function kindOf({ collection }: Resource): string {
  return `${collection.service}.${collection.kind}`;
}

async function occupantsOf(resource: Resource, live: Live, reads: Reads): Promise<readonly Found[]> {
  const kind = kindOf(resource);
  const rule = REFUSED_DELETES[kind];
  if (rule === undefined || isForced(rule, resource.options)) return [];
  const collections = (rule.contents ?? []).map((one) => (typeof one === 'string' ? { kind: `${kind}.${one}` } : one));
  const lists = await Promise.all([
    ...collections.map((contents) => contentsIn(resource, live, contents, reads)),
    ...(rule.users ?? []).map((users) => usersAmong(resource, live, users, reads)),
  ]);
  return [...lists.flat(), ...(rule.listsUsers === undefined ? [] : listedUsers(live, rule.listsUsers))];
}

function collectionIn(parent: string, kind: string): Resource | null {
  return Resource.find(new ApiKind(kind, () => NO_RULES), { parent });
}

function named(kind: string, id: string) {
  return { id, urn: `google:${kind.replace('.', ':')}:${id}`, name: id.replace(/^projects\/[^/]+\//, '') };
}

async function contentsIn(outer: Resource, live: Live, contents: Contents, reads: Reads): Promise<readonly Found[]> {
  const { kind, below = '', isInTheWay = () => true } = contents;
  const inner = collectionIn(live.name + below, kind);
  if (inner === null) return [];
  const isObjects = kind === 'storage.buckets.objects';
  const request = listRequest(inner);
  const query = { ...request.query, ...(isObjects && { versions: 'true' }) };
  const occupant = (item: JsonObject): Occupant => {
    if (isObjects) return objectIn(live, item);
    const id = inner.nameOf(item);
    const name = id.startsWith(`${live.name}/`) ? id.slice(live.name.length + 1) : textAt(item, 'namespacedName') || id;
    return { ...named(kind, id), name, relation: 'contents', remedy: contents.remedy ?? remedy(outer, EMPTY_IT) };
  };
  const found: Occupant[] = [];
  for await (const page of reads.pages({ ...request, query }, listMember(inner), {})) {
    if (page.kind === 'failed') return [...found, page];
    const items = contents.listsNamesOnly ? await readEach(inner, page.value, reads) : page;
    if (items.kind === 'failed') return [...found, items];
    found.push(...items.value.filter((item) => !isGone(inner, item) && isInTheWay(item, live.body)).map(occupant));
    if (found.length >= MOST_CONTENTS) break;
  }
  return found;
}

async function readEach(list: Resource, items: readonly JsonObject[], reads: Reads): Promise<ListAnswer> {
  const lookups = await mapSome(items, (item) =>
    lookUp(new Resource(list.collection, { name: list.nameOf(item) }), reads),
  );
  const value = lookups.flatMap((one) => (one.kind === 'found' ? [one.live.body] : []));
  return lookups.find((one) => one.kind === 'failed') ?? { kind: 'ok', value };
}

/** Under versioning, a deleted object stays as a noncurrent version, so its step does not empty the bucket. */
function objectIn(bucket: Live, object: JsonObject): Occupant {
  const name = textAt(object, 'name');
  const isNoncurrent = object['timeDeleted'] !== undefined;
  const stays = isNoncurrent || objectOf(bucket.body['versioning'])['enabled'] === true;
  return {
    ...(stays ? { id: null, urn: null } : named('storage.buckets.objects', `${bucket.name}/o/${name}`)),
    name: `${isNoncurrent ? 'a noncurrent version of the object' : 'the object'} ${name}`,
    relation: 'contents',
    remedy: `Empty the bucket first: gcloud storage rm --all-versions '${bucket.name.replace('b/', 'gs://')}/**'`,
  };
}

/** Google makes these for a cluster, a connector, a peering or a network, and removes them with it. */
const MADE_BY_GOOGLE = /\/(gke-|gk3-|k8s\d?-|aet-|serverless-ipv[46]-|(default|peering)-route-)[^/]*$/;

function listedUsers({ name, body }: Live, list: OwnList): readonly Occupant[] {
  const { field, nameOf, isInTheWay = () => true, remedy = FREE_IT } = list;
  return listOf(body[field])
    .filter((element) => isInTheWay(objectOf(element)))
    .map((element) => nameOf?.(element, name) ?? relativeName(String(element)))
    .filter((id) => !MADE_BY_GOOGLE.test(id))
    .map((id) => ({ ...named(kindOfUser(id, field), id), relation: 'user', remedy }));
}

function kindOfUser(id: string, field: string): string {
  if (field === 'peerings')
    return id.includes('/peerings/') ? 'compute.networks.peerings' : 'servicenetworking.services.connections';
  return field === 'replicaNames' ? 'sqladmin.instances' : `compute.${id.split('/').at(-2)}`;
}

async function usersAmong(used: Resource, live: Live, kind: string, reads: Reads): Promise<readonly Found[]> {
  const isCompute = kind.startsWith('compute.');
  const inner = isCompute ? null : collectionIn(`projects/${used.project}`, kind);
  if (used.project === '') return [];
  const listed = await (inner === null ? computeList(used.project, kind, reads) : listResources(inner, reads));
  if (listed.kind === 'failed') return [listed];
  // Other APIs may spell the project by its number. Backends name a managed group as a plain one.
  const ending = isCompute ? live.name : live.name.replace(/^projects\/[^/]+/, '');
  const endings = [ending, ending.replace('/instanceGroupManagers/', '/instanceGroups/')].map((one) => `${one}"`);
  return listed.value
    .filter((item) => endings.some((one) => JSON.stringify(omit(item, ['selfLink', 'users'])).includes(one)))
    .map((item) => ({ item, id: inner?.nameOf(item) ?? relativeName(textAt(item, 'selfLink')) }))
    .filter(({ item, id }) => !goesByItself(id, item, live))
    .map(({ id }) => ({ ...named(kind, id), relation: 'user', remedy: remedy(used, FREE_IT) }));
}

/** A group's machines go with the group, and the subnets and routes that Google made go with their network. */
function goesByItself(id: string, item: JsonObject, used: Live): boolean {
  const isOfGroup = listOf(objectOf(item['metadata'])['items']).some((one) => objectOf(one)['key'] === 'created-by');
  const isAutomatic = used.body['autoCreateSubnetworks'] === true && id.endsWith(`/subnetworks/${used.body['name']}`);
  return isOfGroup || isAutomatic || 'nextHopNetwork' in item || 'nextHopPeering' in item || MADE_BY_GOOGLE.test(id);
}

/** The resources of all regions and zones. */
function computeList(project: string, kind: string, reads: Reads): Promise<ListAnswer> {
  const word = kind.slice('compute.'.length);
  const isGlobal = ['backendBuckets', 'firewalls', 'routes', 'targetSslProxies'].includes(word);
  const path = `compute/v1/${encodeName(`projects/${project}`)}/${isGlobal ? 'global' : 'aggregated'}/${word}`;
  const request = { service: 'compute.googleapis.com', method: 'GET', path } as const;
  if (isGlobal) return reads.list(request, 'items');
  return reads.list({ ...request, query: { returnPartialSuccess: 'true' } }, `items.*.${word}`);
}
