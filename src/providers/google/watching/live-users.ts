// The managed and the left-out resources of a project, as users of its findings. The asset search shows only their names.

import type { Identified } from '../../../core/steps/action-spec.ts';
import { lastId } from '../../../core/text/last-part.ts';
import { lazily, onceWeakly } from '../../../core/values/value.ts';
import type { FoundResource, LiveUser } from '../../watcher-port.ts';
import { GENERIC_KINDS } from '../actions.ts';
import { mapSome, type Survey } from '../definition/listing.ts';
import { Resource } from '../generic/model/resource.ts';
import { isGone, listResources, lookUp } from '../generic/read/observe.ts';
import { isContainer } from '../iam/requests.ts';
import type { Judgement } from '../inventory/creators.ts';
import { type Found, listIn } from '../inventory/generic-finder.ts';
import { resourceNamed } from '../inventory/neighbouring-resources.ts';
import { type FailedRead, isApiOff } from '../read-kit/cached-reads.ts';
import { isListedInPart, kindsUsedBy, type USERS_BY_PARENT, USES_NOTHING } from '../services/unmanaged-uses.ts';
import { projectOf } from '../tables/names.ts';
import { keyOf } from './owned-index.ts';
import type { Bystander, ScopeSearch } from './unmanaged.ts';
import { asFact } from './usage.ts';

/** A resource of a kind that infra knows. */
export interface Member extends Bystander {
  readonly kind: string;
  readonly name: string;
  readonly resource: Resource;
  /** It is a finding, or is ignored. The search has read it. */
  readonly isUnowned: boolean;
}

/** All the live resources of one project, folder or organisation. */
export interface Crowd {
  readonly home: string;
  readonly survey: Survey;
  readonly findings: readonly FoundResource[];
  /** Made on first use. */
  members(): readonly Member[];
  readonly bystanders: readonly Bystander[];
}

export interface FailedUsers {
  readonly what: string;
  readonly why: FailedRead['why'];
  /** The only kinds that they can use. Default: they may use anything. */
  readonly usedKinds?: readonly string[] | undefined;
}

export interface ReadUsers {
  readonly users: readonly LiveUser[];
  readonly failures: readonly FailedUsers[];
}

/** One for each searched place. Its resources may use the findings of another. */
export function crowdsOf(
  survey: Survey,
  { resources, ignored, bystanders: others }: ScopeSearch,
  all: readonly FoundResource[],
): readonly Crowd[] {
  const mayUse = ({ asset, origin }: Bystander) =>
    !origin?.usesNothing && !isContainer(asset.name) && !USES_NOTHING.test(`${asset.service}/${asset.name}`);
  const byHome = Map.groupBy(others.filter(mayUse), ({ asset }) => asset.home);
  const unowned = Map.groupBy([...resources, ...ignored], ({ asset }) => asset.home);
  const found = Map.groupBy(all, ({ home = '' }) => home);
  const homes = new Set([...found.keys(), ...unowned.keys(), ...others.map(({ asset }) => asset.home)]);
  return [...homes].map((home) => {
    const findings = found.get(home) ?? [];
    const own = unowned.get(home) ?? [];
    const bystanders = byHome.get(home) ?? [];
    const members = lazily(() => [
      ...own.flatMap(({ asset, name }) => memberOf({ asset }, true, name)),
      ...bystanders.flatMap((one) => memberOf(one, false)),
    ]);
    return { home, survey, findings, bystanders, members };
  });
}

function memberOf(one: Bystander, isUnowned: boolean, name = one.asset.name): Member | [] {
  const { service, home } = one.asset;
  const resource = resourceNamed(service, name, projectOf(home));
  return resource === null ? [] : { ...one, name, resource, isUnowned, kind: `${service}.${resource.collection.kind}` };
}

/** Those that a list of the search has shown whole. */
export function listedUsers(crowd: Crowd): readonly LiveUser[] {
  return crowd.bystanders.flatMap((one) => (one.asset.listed ? userOf(one, one.asset.listed, crowd) : []));
}

/** The others, with one list for each collection that has any. */
export async function unlistedUsers(crowd: Crowd): Promise<ReadUsers> {
  const isUnread = ({ isUnowned, asset: { listed }, kind }: Member) =>
    !isUnowned && (listed === undefined || isListedInPart(kind, listed.body));
  const groups = Map.groupBy(crowd.members().filter(isUnread), ({ kind, resource }) => `${kind} ${resource.parent}`);
  return joined(await mapSome([...groups.values()], (group) => readGroup(group, crowd)));
}

async function readGroup(group: readonly Member[], crowd: Crowd): Promise<ReadUsers> {
  const [{ home, survey }, [first]] = [crowd, group];
  if (first === undefined) return joined([]);
  const { kind, resource } = first;
  const { collection } = resource;
  const list = collection.parentPattern.includes('*')
    ? new Resource(collection, { parent: resource.parent })
    : listIn(collection, home);
  const answer = collection.list === undefined ? null : await listResources(list, survey.reads);
  if (answer?.kind === 'failed') return failed(answer, kind, home);
  const keyed = (name: string) => keyOf(collection.service, survey.listedWithId(name));
  const items = new Map(answer?.value.map((body) => [keyed(list.nameOf(body)), body]));
  const users = await mapSome(group, async (one): Promise<ReadUsers> => {
    const item = items.get(keyed(one.name));
    // A list may spell the name in another way, so only a read proves that the resource is gone.
    const read = item === undefined || isListedInPart(kind, item) ? await lookUp(one.resource, survey.reads) : null;
    if (read?.kind === 'failed') return failed(read, kind, home);
    const body = read === null ? item : read.kind === 'found' ? read.live.body : undefined;
    const found = body === undefined || isGone(body) ? [] : [{ name: one.name, body, list, above: {}, home }];
    return { users: found.map((live) => userOf(one, live, crowd)), failures: [] };
  });
  return joined(users);
}

/** The users that have a list in each of their parents, such as a bucket's notifications. */
export async function usersInParents(rule: (typeof USERS_BY_PARENT)[number], crowd: Crowd): Promise<ReadUsers> {
  const { home, survey } = crowd;
  const api = GENERIC_KINDS.named(rule.kind)?.api;
  const parents = crowd.members().filter(({ kind }) => kind === rule.parent);
  const lists = await mapSome(parents, async (parent): Promise<ReadUsers> => {
    const list = api === undefined ? null : Resource.find(api, { parent: parent.name });
    if (list === null) throw new TypeError(`${parent.name} has no list of ${rule.kind}`);
    const answer = await listResources(list, survey.reads);
    if (answer.kind === 'failed') return failed(answer, rule.kind, home, rule.used);
    const { ownedAs, name, resource } = parent;
    // A notification has only a number, so its bucket stands for it.
    const users = answer.value.map((body) => ({
      resource: asFact(rule.kind, list.nameOf(body), { name: list.nameOf(body), body, list, above: {}, home }),
      name,
      goesWith: ownedAs ?? resource.urn ?? undefined,
      mayUse: ({ resourceType }: Identified) => rule.used.includes(resourceType),
    }));
    return { users, failures: [] };
  });
  return joined(lists);
}

function userOf({ asset: { name }, ownedAs, origin }: Bystander, live: Found, crowd: Crowd): LiveUser {
  const { service, kind } = live.list.collection;
  const manager = origin && managerOf(name, origin, crowd);
  const isManager = (type: string) => origin?.managerKind !== undefined && type.startsWith(origin.managerKind);
  const isAround = ({ resourceId, resourceType }: Identified) =>
    resourceType.startsWith(`${service}.`) && name.startsWith(`${resourceId}/`);
  return {
    resource: asFact(`${service}.${kind}`, name, live),
    ownedAs,
    name,
    goesWith: manager?.ownedAs ?? manager?.resource.urn ?? undefined,
    mayUse: (used) => !isManager(used.resourceType) && !isAround(used),
  };
}

const byKindAndId = onceWeakly((crowd: Crowd) =>
  Map.groupBy(crowd.members(), ({ kind, name }) => `${kind} ${lastId(name)}`),
);

/** By its mark, or else by some words of its name. Undefined unless exactly one resource fits. */
function managerOf(name: string, { managerKind, managerId }: Judgement, crowd: Crowd): Member | undefined {
  if (managerKind === undefined) return undefined;
  const words = lastId(name).split('-');
  const runs = words.flatMap((_, start) =>
    words.slice(start).map((_, at) => words.slice(start, start + at + 1).join('-')),
  );
  const ids = new Set(managerId === '' ? runs : [managerId]);
  const [only, other] = [...ids].flatMap((id) => byKindAndId(crowd).get(`${managerKind} ${id}`) ?? []);
  return other === undefined ? only : undefined;
}

/** The search still shows a resource for a while after it, or its API, has gone. */
export function failed(read: FailedRead, kind: string, home: string, usedKinds = kindsUsedBy(kind)): ReadUsers {
  const isAbsent = read.status === 404 || isApiOff(read);
  return { users: [], failures: isAbsent ? [] : [{ what: `the ${kind} of ${home}`, why: read.why, usedKinds }] };
}

export function joined(all: readonly ReadUsers[]): ReadUsers {
  return { users: all.flatMap(({ users }) => users), failures: all.flatMap(({ failures }) => failures) };
}
