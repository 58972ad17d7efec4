// Who uses an unmanaged resource. The graph of uses answers, over a model in which the states' resources and the
// unmanaged ones stand beside the log's, as if a stack had adopted them.
import type { Hint } from '../../core/command-hints.ts';
import type { FailedList, OrphanAccess, ResourceUser } from '../../core/documents/authors-and-unmanaged.ts';
import { grantText } from '../../core/documents/unmanaged-line.ts';
import { append, compareText } from '../../core/graph.ts';
import { UNSCOPED } from '../../core/log/facts.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { KnownFindings } from '../../core/news/finding-lifecycle.ts';
import { findingsOfUnmanaged } from '../../core/news/findings.ts';
import type { Identified } from '../../core/steps/action-spec.ts';
import type { Catalogues } from '../../core/steps/catalogue.ts';
import { localAddress } from '../../core/steps/step.ts';
import { textsIn } from '../../core/value-paths.ts';
import { displayObject, lazily, objectOf, once } from '../../core/values/value.ts';
import type { LogState } from '../../eventlog/event-log.ts';
import { Ownership, type ResourceKey } from '../../ownership/identity/resource-index.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { contentsAtAnyDepth, isPartOf } from '../../ownership/uses/containment.ts';
import { NOBODY, type UseGraph, type User, useGraph } from '../../ownership/uses/use-graph.ts';
import type { FoundResource, FurtherUsers, LiveUser, UnmanagedSearch, Usage } from '../../providers/watcher-port.ts';

/** One instance of a Terraform state. */
export interface StateUser {
  readonly address: string;
  /** Null for a data source, and for a type that infra does not know. */
  readonly owned: Owned | null;
  /** Its values, if the conversion has lost or hidden some. They may be secret. */
  readonly texts: readonly string[];
}

/** A bucket that this run reads. */
export interface BucketInUse {
  readonly name: string;
  /** `gs://NAME` or `s3://NAME`. */
  readonly url: string;
  readonly holds: 'the Terraform states' | 'the event log';
}

/** All that may use an unmanaged resource, besides the other unmanaged ones. */
export interface Owners {
  readonly catalogues: Catalogues;
  readonly log: LogState;
  /** For each listed playbook, its steps by address. */
  readonly playbooks: readonly ReadonlyMap<string, LinkedStep>[];
  /** Why the steps of a listed playbook are not all known. */
  readonly unreadPlaybook: string | null;
  readonly inStates: readonly StateUser[];
  readonly buckets: readonly BucketInUse[];
}

export interface KnownUser extends ResourceUser {
  /** Null for a step, which stays whatever becomes of its resource. */
  readonly key: ResourceKey | null;
  readonly isOutside?: boolean | undefined;
}

interface Holder {
  readonly resource: User;
  readonly user: KnownUser;
}

/** A list or a read that has failed. It may hide a user of any finding in its cloud, or in all if that is null. */
interface Unread extends Pick<FailedList, 'usedKinds' | 'remedy'> {
  readonly provider: string | null;
}

type SearchOfCloud = Pick<UnmanagedSearch, 'failedLists'> & { readonly provider: string };

/** An unmanaged resource as the model has it. */
export interface Unowned {
  readonly key: ResourceKey;
  readonly owned: Owned;
  readonly found: FoundResource;
  readonly usage: Usage;
}

export const hasOwner = ({ stack }: Owned) => stack !== NOBODY;

export class UnmanagedUses {
  readonly owners: Owners;
  readonly ownership: Ownership;
  readonly graph: UseGraph;
  /** The findings, with their parts and the ignored resources. One that infra has no kind for is missing. */
  readonly unowned: ReadonlyMap<FoundResource, Unowned>;
  readonly #users = new Map<ResourceKey, KnownUser[]>();
  readonly #byKey: ReadonlyMap<ResourceKey, Unowned>;
  /** The user that stands for each resource of the model. */
  readonly #holderOf = new Map<ResourceKey | null, KnownUser>();
  readonly #findings: readonly FoundResource[];
  readonly #known: ReadonlyMap<string, KnownFindings[number]>;
  /** The failed lists and reads, by cloud. */
  readonly #unread = new Map<string | null, Unread[]>();
  /** The places that the cloud's index of all kinds has not served. */
  readonly #unsearched: readonly Unread[];
  /** By URN, the findings for which the further lists were sent. */
  readonly #covered = new Map<string, Omit<OrphanAccess, 'keys'>>();

  constructor(owners: Owners, search: UnmanagedSearch, clouds: readonly SearchOfCloud[], known: KnownFindings = []) {
    const { resources, ignored = [], homes = [], failedLists = [], liveUsers = [] } = search;
    const { catalogues, log, inStates } = owners;
    const all = [...resources, ...ignored].flatMap((found) => [found, ...found.parts]);
    const adopted = all.flatMap((found) => {
      const usage = found.usage();
      return usage === null ? [] : { found, usage, owned: asOwned(usage.resource) };
    });
    const along = adopted.flatMap(({ usage }) => usage.along.map(asOwned));
    const ofOthers = [adopted, inStates].flatMap((list) => list.flatMap(({ owned }) => owned ?? []));
    const owned = new Map(log.model.owned);
    for (const one of [...homes.map(asOwned), ...ofOthers, ...along]) owned.getOrInsert(one.urn, one);

    this.owners = owners;
    this.ownership = new Ownership(catalogues, { ...log.model, owned });
    this.unowned = new Map(adopted.map((one) => [one.found, { ...one, key: this.ownership.keyOf(one.owned.urn) }]));
    this.#byKey = new Map([...this.unowned.values()].map((one) => [one.key, one]));
    this.#findings = resources;
    this.#known = new Map(known.map((one) => [one.hash, one]));
    const providers = new Map(
      clouds.flatMap(({ failedLists = [], provider }) => failedLists.map((list) => [list, provider] as const)),
    );
    const failed = failedLists.map((list) => ({
      ...list,
      provider: list.place === null ? null : (providers.get(list) ?? null),
    }));
    this.#unsearched = failed.filter(({ remedy }) => remedy !== undefined);
    const openIntents = new Map(log.openIntents.map((open) => [open.intent.urn, open]));
    this.graph = useGraph({ ownership: this.ownership, stackRows: log.stackRows, openIntents });
    this.graph.addCandidates([...adopted.map(({ owned, usage }) => ({ ...owned, live: usage.live })), ...along]);
    const unread: readonly Unread[] = [
      ...failed.filter(({ isOfUnusedApi }) => !isOfUnusedApi),
      ...all.filter(({ isUnread }) => isUnread).map(({ urn }) => ({ provider: urn?.split(':')[0] ?? null })),
      ...(log.diagnostics.some(({ unread }) => unread?.hidesFacts) ? [{ provider: null }] : []),
    ];
    for (const one of unread) append(this.#unread, one.provider, one);
    this.#addFamilies();
    this.#findUsers();
    for (const user of liveUsers) this.#addLiveUser(user);
  }

  /** The findings that are `named` for a delete, and the new ones that have no user yet. */
  dueForFurtherLists(named: readonly string[]): readonly FoundResource[] {
    const urns = new Set<string | null>(named);
    return this.#findings.filter((found) => {
      const one = this.unowned.get(found);
      if (one === undefined || one.usage.isHome) return false;
      return urns.has(found.urn) || (this.#earlier(found) === undefined && this.usersOf(one).length === 0);
    });
  }

  addFurther(all: readonly FurtherUsers[]): void {
    for (const { users, covered, failedLists } of all) {
      for (const user of users) this.#addLiveUser(user);
      for (const [urn, access] of covered) this.#covered.set(urn, access);
      for (const list of failedLists) append(this.#unread, list.provider, list);
    }
  }

  /** The finding with its users. */
  described<Found extends FoundResource>(found: Found): Found {
    const one = this.unowned.get(found);
    const grants = one && this.#covered.get(one.owned.urn);
    const isHome = one?.usage.isHome === true;
    const isSkipped = grants === undefined && !isHome;
    const users =
      one === undefined || isHome
        ? []
        : distinctUsers([...this.usersOf(one), ...(isSkipped ? this.#earlierUsers(found) : [])]);
    const hasFailed = one === undefined || !this.areUsersChecked(one);
    const isUnknown = users.length === 0 && (hasFailed || isSkipped);
    // The line of an entry point claims nothing of its users, so a skipped list needs no word there.
    const hasUncheckedUsers = hasFailed || (isUnknown && one.usage.canBeUsed);
    const keys = one && !isHome ? this.goingWith(one).filter((part) => this.ownership.hasTrait(part, 'isKey')) : [];
    const used_by = isUnknown ? null : users;
    return {
      ...found,
      used_by,
      hasUncheckedUsers,
      access: { roles: [], grants: [], ...grants, keys: keys.length },
      canBeUsed: one?.usage.canBeUsed,
      cloudKnowsUsers: one?.usage.cloudKnowsUsers,
      mayBeUsedUnseen: one !== undefined && this.ownership.hasTrait(one.owned, 'mayBeUsedUnseen'),
      needsImport: Boolean(this.ownership.catalogueOf(found.urn ?? '')?.labels),
    };
  }

  #earlier(found: FoundResource) {
    return findingsOfUnmanaged(found).map(({ hash }) => this.#known.get(hash))[0];
  }

  /**
   * The users that the finding had in the last report. One with an owner counts only while a stack or a state has it.
   */
  #earlierUsers(found: FoundResource): readonly KnownUser[] {
    return (this.#earlier(found)?.users ?? []).flatMap((user) => {
      const key = this.ownership.keyOf(user.urn ?? '');
      return user.address === null ? { ...user, key } : (this.#holderOf.get(key) ?? []);
    });
  }

  /** Whether this is the exact URN of an unmanaged resource. */
  has(urn: string): boolean {
    return this.#urns().has(urn);
  }

  readonly #urns = lazily(() => new Set([...this.unowned.keys()].map(({ urn }) => urn)));

  areUsersChecked({ owned, usage }: Unowned): boolean {
    const mayHideUser = ({ usedKinds }: Unread) => usedKinds?.includes(owned.resourceType) ?? true;
    return !usage.hasUnseenUsers && ![null, owned.provider].some((cloud) => this.#unread.get(cloud)?.some(mayHideUser));
  }

  /** Why the resource's users are unknown, if the cloud's index of all kinds was not searched: lists miss most. */
  whyUnsearched({ owned }: Unowned): Hint | null {
    const list = this.#unsearched.find(({ provider }) => provider === null || provider === owned.provider);
    return list?.remedy ?? null;
  }

  /** The resources that its delete takes along: its contents, and others such as a machine's disks. */
  readonly goingWith = once(({ owned, usage }: Unowned): readonly Owned[] => {
    const { ownership } = this;
    const along = usage.along.flatMap(({ urn }) => ownership.ownedAs(urn));
    return [...contentsAtAnyDepth(ownership, [owned]).filter((inner) => isPartOf(ownership, inner, owned)), ...along];
  });

  /** The users of the resource and of its unowned parts. Those parts are no users themselves. */
  usersOf(one: Unowned): readonly KnownUser[] {
    const parts = this.goingWith(one).filter((part) => !hasOwner(part));
    const whole = new Set([one.key, ...parts.map(({ urn }) => this.ownership.keyOf(urn))]);
    const isPart = ({ key, address }: KnownUser) => key !== null && address === null && whole.has(key);
    return [...whole].flatMap((key) => this.#users.get(key) ?? []).filter((user) => !isPart(user));
  }

  #addFamilies(): void {
    const members = [...this.unowned.values()].flatMap(({ key, found, usage: { familyName: name } }) =>
      name === undefined ? [] : { key, name, home: found.home, madeAt: found.created_at ?? '' },
    );
    for (const ofHome of Map.groupBy(members, ({ home }) => home).values())
      for (const [name, family] of Map.groupBy(ofHome, (one) => one.name)) this.graph.addFamily(name, family);
  }

  #findUsers(): void {
    const { ownership } = this;
    const holders = this.#holders();
    for (const { resource, user } of holders) {
      // A step or a state may have the unmanaged resource itself, or only a setting of it.
      const used = new Set([ownership.keyOf(resource.urn), ...this.graph.namedAsUserOf(resource)]);
      for (const key of used) append(this.#users, key, user);
    }
    for (const { user } of holders) this.#holderOf.set(user.key, user);
    for (const { key, usage } of this.unowned.values())
      for (const { urn, id } of usage.listedUsers) {
        const own = ownership.keyOf(ownership.withBareId(id)[0]?.urn ?? urn);
        append(this.#users, key, this.#holderOf.get(own) ?? { key: own, urn, stack: null, address: null });
      }
  }

  #addLiveUser(live: LiveUser): void {
    const { ownership } = this;
    const user = this.#nameOf(live);
    // The graph follows no grant of `NOBODY` to its member, and a pool is named only there.
    const resource = { ...asOwned(live.resource), ...(live.grant && { stack: UNSCOPED }) };
    for (const key of new Set(this.graph.namedAsUserOf(resource))) {
      const used = this.#byKey.get(key)?.owned ?? ownership.resources.get(key)?.[0];
      if (used !== undefined && live.mayUse(used)) append(this.#users, key, user);
    }
  }

  /**
   * The user as a report names it: the step or resource that answers for it, or else itself. A grant keeps its own
   * name, and ends with the resource that it goes with.
   */
  #nameOf({ resource: { urn }, ownedAs = urn, name, grant, goesWith, isOutside }: LiveUser): KnownUser {
    const own = this.ownership.keyOf(ownedAs);
    const key = goesWith === undefined ? own : this.ownership.keyOf(goesWith);
    const text = grant && `a grant of ${grantText(grant)}`;
    const holder = this.#holderOf.get(own) ?? (grant ? undefined : this.#holderOf.get(key));
    return holder ?? { key, isOutside, urn, name, text, member: grant?.member, stack: null, address: null };
  }

  #holders(): readonly Holder[] {
    const { log, playbooks, inStates, buckets } = this.owners;
    const holder = (resource: User, address: string | null, found?: FoundResource): Holder => ({
      resource,
      user: {
        key: this.ownership.keyOf(resource.urn),
        urn: found?.urn ?? (resource.urn || null),
        name: found?.name,
        stack: shownStack(resource.stack),
        address,
      },
    });
    return [
      ...playbooks.flatMap((steps) => [...steps.values()].flatMap(holderOfStep)),
      ...[...log.model.owned.values()].map((owned) => holder(owned, owned.step)),
      ...this.graph.unsettled().map((resource) => holder(resource, null)),
      ...inStates.map(({ owned, texts, address }) => holder(withTexts(owned, texts), address)),
      ...buckets.map(holderOfBucket),
      ...[...this.unowned.values()].map(({ owned, found }) => holder(owned, null, found)),
    ];
  }
}

function holderOfStep({ spec, step, stack, declaration }: LinkedStep): Holder | [] {
  if (spec.kind === 'delete') return [];
  const { urn, desired, secrets: secretInputs } = declaration;
  const lastDesired = displayObject(desired);
  const resource =
    spec.kind === 'read'
      ? withTexts(null, textsIn(lastDesired))
      : { ...spec, urn: urn ?? '', lastDesired, secretInputs };
  return { resource, user: { key: null, urn, stack: shownStack(stack ?? step.stack), address: localAddress(step) } };
}

/** A bucket that this run reads, as a user. It may take either protocol, so its URL does not tell its cloud. */
function holderOfBucket({ name, url, holds }: BucketInUse): Holder {
  const user = { key: null, urn: null, stack: null, address: url, text: `${holds} in ${url}` };
  return { resource: withTexts(null, [`gs://${name}`]), user };
}

function withTexts(owned: Owned | null, texts: readonly string[]): User {
  if (owned === null) return { urn: '', provider: '', resourceType: '', lastDesired: { texts } };
  return texts.length === 0 ? owned : { ...owned, lastDesired: { ...objectOf(owned.lastDesired), texts } };
}

function shownStack(stack: string | null = null): string | null {
  return stack === NOBODY || stack === UNSCOPED ? null : stack;
}

/** Each user once, though it may count as declared and as last applied. Those with an owner come first. */
export function distinctUsers(users: readonly KnownUser[]): readonly ResourceUser[] {
  const byName = new Map<string, ResourceUser>();
  const urns = new Set<string | null>();
  for (const { key: _key, isOutside: _isOutside, ...user } of users) {
    const { urn, stack, address } = user;
    const name = `${stack} ${address ?? urn}`;
    if (!byName.get(name)?.urn && (urn === null || !urns.has(urn))) byName.set(name, user);
    urns.add(urn);
  }
  const sorted = [...byName].sort(([a], [b]) => compareText(a, b)).map(([, user]) => user);
  return sorted.sort((a, b) => Number(a.address === null) - Number(b.address === null));
}

function asOwned(resource: Identified): Owned {
  const [provider = '', service = ''] = resource.urn.split(':');
  const claim = { lastExecutionId: 0, origin: null, credential: null, step: null, playbook: null };
  return { ...resource, ...claim, provider, service, stack: NOBODY, began: 'noop' };
}
