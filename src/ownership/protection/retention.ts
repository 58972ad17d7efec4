import { append, closureOf } from '../../core/graph.ts';
import { claimsOn, isMade, type Owned } from '../../core/log/fold.ts';
import type { ResourceTraits } from '../../core/steps/action-spec.ts';
import { mentions, type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import type { Json } from '../../core/values/value.ts';
import { coOwnersOf } from '../claims.ts';
import type { Placed, ResourceKey } from '../identity/resource-index.ts';
import { contentsAtAnyDepth } from '../uses/containment.ts';
import { KEPT_NEEDS, RUNS_ON, type User } from '../uses/use-graph.ts';
import type { Candidate, Leftover, Related } from './deletion-candidates.ts';
import { type Rule, waives } from './deletion-waivers.ts';
import { staysEnabled } from './enabled-apis.ts';
import { Sweep } from './mark-and-sweep.ts';
import { neededByOpenEdits } from './needed-by-open-edits.ts';
import { needsOfOldMachines } from './old-machines-firewall-rules.ts';
import { PROTECTED, ProtectionRules } from './protection-rules.ts';
import type { PlainObstacle, Reason } from './retention-reason.ts';
import { revocableTest } from './revocable-access.ts';

/**
 * Collects the candidates that must stay, each with its reason.
 */
class Retention<Key> {
  readonly reasons = new Map<Key, Reason>();
  readonly #blocked = new Set<Key>();
  readonly #names: ReadonlyMap<Key, string>;
  readonly #needsOf: (key: Key) => Iterable<Key>;

  /**
   * `names` has the resources that would be deleted, each with its name for messages. Only these resources can be kept
   * because another resource needs them. `needsOf` lists the resources that a given resource needs.
   */
  constructor(names: ReadonlyMap<Key, string>, needsOf: (key: Key) => Iterable<Key>) {
    this.#names = names;
    this.#needsOf = needsOf;
  }

  /** Keeps the resource for this reason. If it is kept already, its earlier reason stays. */
  keep(key: Key, kind: Reason['kind'], why: Phrase, obstacle?: PlainObstacle): void {
    this.keepFor(key, { kind, why, ...(obstacle && { obstacle }) });
  }

  keepFor(key: Key, reason: Reason | undefined): void {
    if (reason !== undefined) this.reasons.getOrInsert(key, reason);
  }

  /** Adds a further reason to a resource that is kept already, unless it has one of that kind. A direct need counts before an indirect one. */
  addReason(key: Key, reason: Reason): void {
    const first = this.reasons.get(key);
    if (first === undefined) return;
    const further = (first.further ?? []).filter(
      (one) => !one.isIndirect || one.kind !== reason.kind || reason.isIndirect,
    );
    if ([first, ...further].every(({ kind }) => kind !== reason.kind))
      this.reasons.set(key, { ...first, further: [...further, reason] });
  }

  /**
   * Keeps from deletion every resource that `key` needs, directly or indirectly, but not `key` itself. `user` describes
   * `key` in the reason, which reads "needed by <user>". A resource that is kept already keeps its earlier reason.
   */
  keepNeedsOf(key: Key, user: Phrase, by?: User): void {
    this.keepNeeded(this.#needsOf(key), user, by);
  }

  /**
   * Marks resources whose delete the cloud would refuse, so that they are never kept as "needed by". They stay anyway,
   * and that reason would hide the real obstacle from the user.
   */
  passOver(keys: Iterable<Key>): void {
    for (const key of keys) this.#blocked.add(key);
  }

  keepNeeded(needed: Iterable<Key>, user: Phrase, by?: User, isIndirect = (_: Key) => false): void {
    for (const key of needed) {
      const name = this.#names.get(key);
      if (name === undefined || this.#blocked.has(key)) continue;
      const why = phrase('needed_by', user);
      if (by !== undefined) this.addReason(key, { kind: 'needed', why, user: by, isIndirect: isIndirect(key) });
      if (this.reasons.has(key)) continue;
      this.reasons.set(key, { kind: 'needed', why, user: by });
      this.keepNeedsOf(key, phrase('user_kept_because', name, why));
    }
  }

  /** Like `keepNeeded`. A resource that is needed already keeps that reason, and its hint names the open edit. */
  keepForOpenEdit(needed: readonly Key[], user: User): void {
    this.keepNeeded(needed, phrase('user_open_edit', user.urn), user);
    for (const key of needed) {
      const reason = this.reasons.get(key);
      if (reason?.kind === 'needed') this.reasons.set(key, { openEditOf: user, ...reason });
    }
  }
}

const FOUND = phrase('found');
const OUTRANKED_BY_DECLARATION: readonly (Reason['kind'] | undefined)[] = ['protected', 'contained', 'needed', 'part'];

/**
 * The rules that keep a candidate, each with the waiver that turns it off. The first rule to apply gives the reason.
 */
const RULES: readonly (readonly [Exclude<keyof DeletionRules, 'retention'>, Rule?])[] = [
  ['keepProtectedAndFound'],
  ['keepContentsOfProtected'],
  ['keepHoldersOfProtected'],
  ['keepNeedsOfKept', 'needs'],
  ['keepNeedsOfBystanders', 'needs'],
  ['keepUsedByUnlisted', 'needs'],
  ['keepContentsOfKeptStores', 'containerProtection'],
  ['keepPossibleParents', 'needs'],
  ['keepPartsOfNeeded', 'needs'],
  ['keepUnnamedNeeds', 'needs'],
  ['keepContainersOfProtected'],
  ['keepDeclaredElsewhere', 'otherPlaybooks'],
  ['keepUpkeepOfKept', 'needs'],
  ['keepLocked'],
  ['keepIngressOfOldMachines', 'needs'],
  ['keepHoldersOfStaying'],
  ['keepMutualUsers'],
];

/**
 * The candidates that stay, with their reasons. The found grants and APIs in `implicitGrants` count as made by the stack. A kept
 * resource may keep others by any rule, so the rules run until they keep nothing more.
 */
export function retainedFrom(
  deletion: Related,
  implicitGrants: ReadonlyMap<ResourceKey, unknown>,
): ReadonlyMap<ResourceKey, Reason> {
  const rules = new DeletionRules(deletion, implicitGrants);
  const { reasons } = rules.retention;
  const inForce = RULES.filter(([, waiver]) => waiver === undefined || !waives(deletion.way, waiver));
  const sweep = waives(deletion.way, 'everyUse') ? null : new Sweep(deletion, rules.retention);
  let before: number;
  do {
    before = reasons.size;
    for (const [rule] of inForce) rules[rule]();
    // The rules keep much that the sweep does not, such as containers. Where both apply, the rule gives the reason.
    if (reasons.size === before) sweep?.mark();
    if (reasons.size === before && !waives(deletion.way, 'openEdits'))
      for (const { user, needed } of neededByOpenEdits(deletion, reasons))
        rules.retention.keepForOpenEdit(needed, user);
  } while (reasons.size > before);
  rules.leaveSharedToCoOwners();
  if (!waives(deletion.way, 'otherPlaybooks')) rules.nameOtherPlaybookFirst();
  return reasons;
}

/**
 * Whether a stack outside `stacks` claims the resource now, and one of `stacks` claims it too or has given up a claim
 * on it. For `stacks` of only dev: true if prod claims a bucket that dev has given up, and false if dev never claimed
 * it.
 */
function wasShared(owned: Owned, stacks: ReadonlySet<string>): boolean {
  const claimants = claimsOn(owned).map(({ stack }) => stack);
  const involved = [...claimants, ...(owned.sharing?.former ?? [])];
  return involved.some((stack) => stacks.has(stack)) && claimants.some((stack) => !stacks.has(stack));
}

function claimedBy(claims: readonly Owned[]): Phrase {
  const stacks = claims.map(({ stack }) => stack);
  return phrase('claimed', stacks);
}

class DeletionRules {
  readonly retention: Retention<ResourceKey>;
  readonly #deletion: Related;
  readonly #implicitGrants: ReadonlyMap<ResourceKey, unknown>;
  readonly #candidates: ReadonlyMap<ResourceKey, Candidate>;
  readonly #protection: ProtectionRules;
  readonly #isRevocable: (key: ResourceKey) => boolean;

  constructor(deletion: Related, implicitGrants: ReadonlyMap<ResourceKey, unknown>) {
    const { ownership, containment, candidates } = deletion;
    this.#deletion = deletion;
    this.#implicitGrants = implicitGrants;
    this.#candidates = new Map(candidates.map((candidate) => [ownership.keyOf(candidate.owned.urn), candidate]));
    this.#protection = new ProtectionRules(deletion, this.#candidates);
    const names = new Map([...this.#candidates].map(([key, { name }]) => [key, name]));
    this.retention = new Retention(names, (key) => [
      ...this.#stepNeeds(key),
      ...containment.ancestorsOf(key),
      ...this.#usedBy(this.#candidates.get(key)?.owned),
    ]);
    this.#isRevocable = revocableTest(deletion, this.retention.reasons);
  }

  keepProtectedAndFound(): void {
    const { ownership, candidates } = this.#deletion;
    for (const candidate of candidates.filter(({ isForeign }) => !isForeign)) {
      const { owned, whyUndeletable } = candidate;
      const key = ownership.keyOf(owned.urn);
      const protection = this.#protection.ofItself(candidate);
      if (protection !== undefined) this.retention.keepFor(key, protection);
      else if (this.#coOwnersOf(candidate).length > 0)
        this.retention.keep(key, 'undeletable', whyUndeletable ?? claimedBy(this.#coOwnersOf(candidate)));
      else if (this.#staysAsFound(owned)) this.retention.keep(key, 'found', FOUND);
      else if (whyUndeletable !== undefined) this.retention.keep(key, 'undeletable', whyUndeletable);
      if (this.#staysAsFound(owned)) this.retention.addReason(key, { kind: 'found', why: FOUND });
    }
  }

  keepContentsOfProtected(): void {
    for (const [key, candidate] of this.#candidates)
      this.#keepUnlessRevocable(
        key,
        this.#protection.ofContainers(candidate, () => this.#containersOf(key)),
      );
  }

  keepLocked(): void {
    for (const [key, candidate] of this.#candidates)
      this.#keepUnlessRevocable(key, this.#protection.ofLocks(candidate));
  }

  keepHoldersOfProtected(): void {
    for (const [key, { owned }] of this.#candidates)
      this.retention.keepFor(key, this.#protection.ofAttached(this.#takenAlongBy(owned)));
  }

  /** Keeps a machine whose delete would take along a disk that is kept, or whose step stays. */
  keepHoldersOfStaying(): void {
    const { ownership, staying } = this.#deletion;
    for (const [key, { owned, isForeign }] of this.#candidates)
      for (const id of isForeign ? [] : ownership.idsTakenAlongBy(owned, this.#liveOf(owned))) {
        const keys = ownership.withBareId(id).map(({ urn }) => ownership.keyOf(urn));
        const candidate = keys.find((one) => this.#candidates.has(one));
        const why =
          candidate === undefined ? staying?.declaredAlong?.get(id) : this.retention.reasons.get(candidate)?.why;
        const name = ownership.withBareId(id)[0]?.urn ?? id;
        if (why !== undefined)
          this.retention.keep(key, 'holder', phrase('takes_declared_along', name, why), 'auto-delete');
      }
  }

  /**
   * Keeps from deletion the contents of each data store that is kept for any reason, such as the tables of a kept
   * dataset. Contents with `protect: false` of their own are exempt. The resources that the kept contents need are kept
   * too, and may be further data stores.
   */
  keepContentsOfKeptStores(): void {
    const { reasons } = this.retention;
    const contents = new Map<ResourceKey, ResourceKey[]>();
    for (const [key] of this.#followers())
      for (const outer of this.#containersOf(key)) if (this.#has(outer, 'holdsData')) append(contents, outer, key);
    // A Map's iterator also visits the entries that are added during the loop, so newly kept stores are covered too.
    for (const store of reasons.keys())
      for (const key of contents.get(store) ?? []) {
        if (this.#leaves(key, store) || this.#leavesByConsent(key, store)) continue;
        const why = phrase('kept_with', this.#nameOf(store));
        this.retention.keep(key, 'part', why);
        this.retention.keepNeedsOf(key, phrase('user_is', this.#nameOf(key), why));
      }
  }

  /** In a prune, keeps resources that use each other. The cloud would refuse each delete, and so fail the apply. */
  keepMutualUsers(): void {
    const { way, containment } = this.#deletion;
    if (way !== 'prune') return;
    const parentsOf = (key: string) =>
      containment.parentsOf(key as ResourceKey).filter((one) => this.#candidates.has(one));
    for (const [user, { name }] of this.#candidates)
      for (const key of parentsOf(user))
        if (closureOf([key], { get: parentsOf }).has(user))
          this.retention.keep(key, 'needed', phrase('needed_by', phrase('user_stays', name)), 'mutual use');
  }

  keepNeedsOfKept(): void {
    for (const [key, { why }] of [...this.retention.reasons])
      this.retention.keepNeedsOf(key, phrase('user_kept_because', this.#nameOf(key), why));
  }

  /**
   * Keeps from deletion the containers and other resources that bystanders need. A bystander is a resource that the run
   * does not delete, and that must go on working: a protected resource of any stack, a resource that the run's stacks
   * only found or share with another stack, or a resource that is still declared or is excluded from the run.
   */
  keepNeedsOfBystanders(): void {
    const { ownership, containment, candidates, staying: { declared = [], excluded = [] } = {} } = this.#deletion;
    const ours = new Set(candidates.flatMap(({ isForeign, owned }) => (isForeign ? [] : [owned])));
    const stacks = new Set([...ours].map(({ stack }) => stack));
    for (const owned of [...ownership.model.owned.values()].filter((item) => !ours.has(item))) {
      const key = ownership.keyOf(owned.urn);
      const isFound = !this.#candidates.has(key) && stacks.has(owned.stack) && this.#staysAsFound(owned);
      if (this.#protection.keeps(owned))
        this.retention.keepNeedsOf(key, phrase('user_is', this.#nameOf(key), PROTECTED), owned);
      else if (isFound) this.retention.keepNeedsOf(key, phrase('user_was', this.#nameOf(key), FOUND));
      else if (!this.#candidates.has(key) && wasShared(owned, stacks))
        this.retention.keepNeedsOf(key, phrase('user_is', this.#nameOf(key), claimedBy(claimsOn(owned))));
    }
    const needsOf = (placed: Placed) => [...containment.around(placed), ...this.#usedBy(placed)];
    for (const placed of [...this.#strangers(), ...declared])
      this.retention.keepNeeded(needsOf(placed), phrase('user_declared', placed.urn), placed);
    for (const placed of excluded) this.retention.keepNeeded(needsOf(placed), this.#excludedName(placed), placed);
  }

  /**
   * Keeps a resource from deletion if an owned resource outside this deletion uses it, but only for the kinds whose
   * users no read can list, as with a tag value and its bindings. The cloud would refuse the delete, and only the log
   * can show that in advance.
   */
  keepUsedByUnlisted(): void {
    const { ownership } = this.#deletion;
    const unlisted = new Set([...this.#candidates.keys()].filter((key) => this.#has(key, 'hasUnlistedUsers')));
    if (unlisted.size === 0) return;
    for (const owned of ownership.model.owned.values()) {
      if (this.#candidates.has(ownership.keyOf(owned.urn))) continue;
      const used = this.#usedBy(owned).filter((key) => unlisted.has(key));
      this.retention.keepNeeded(used, phrase('user_stays', owned.urn));
    }
  }

  /** For a kept resource whose parent the log does not know, keeps each resource that may be that parent. */
  keepPossibleParents(): void {
    for (const [key, { owned, name }] of this.#candidates) {
      const reason = this.retention.reasons.get(key);
      if (reason === undefined) continue;
      const parents = this.#deletion.containment.possibleParents(owned);
      this.retention.keepNeeded(parents, phrase('user_maybe_inside', name, reason.why));
    }
  }

  /**
   * Keeps from deletion the direct contents of a container that stays because another resource needs it. This holds
   * only for a kind of container whose delete takes its contents along: a needed project keeps its grants and its
   * enabled APIs. Contents with `protect: false` of their own are exempt.
   */
  keepPartsOfNeeded(): void {
    for (const [key] of this.#followers()) {
      if (this.#has(key, 'takesContents') || this.#hasConsent(key)) continue;
      if (this.#containersOf(key).some((one) => this.#isReleased(one))) continue;
      const whole = this.#deletion.containment
        .parentsOf(key)
        .find((parent) => this.#has(parent, 'takesContents') && this.retention.reasons.get(parent)?.kind === 'needed');
      if (whole !== undefined && !this.#leaves(key, whole))
        this.retention.keep(key, 'part', phrase('kept_with', this.#nameOf(whole)));
    }
  }

  /**
   * Keeps from deletion the resources that kept or excluded resources need without naming them, such as routes and NAT.
   * It also keeps the needs of the deletion's `keepers`, `users` and `leftovers`, which are further resources that stay.
   */
  keepUnnamedNeeds(): void {
    const { graph, staying: { keepers = [], users = [], leftovers = [], excluded = [] } = {} } = this.#deletion;
    const { reasons } = this.retention;
    const needs = (placed: Placed) => graph.usedBy(placed, KEPT_NEEDS);
    const standing = Map.groupBy(keepers, (one) => one.standing);
    for (const { resource, name } of standing.get('outdated') ?? [])
      this.retention.keepNeeded(graph.usedBy(resource, [...RUNS_ON, 'dependency']), name, resource);
    for (const { resource } of standing.get('declared') ?? []) {
      const declared = graph.usedBy(resource, ['mention']);
      const onlyLive = graph.usedBy(resource, ['live']).filter((key) => !declared.includes(key));
      this.retention.keepNeeded(onlyLive, phrase('user_by_live_value', resource.urn), resource);
    }
    for (const { resource, name } of standing.get('pinned') ?? [])
      this.retention.keepNeeded(graph.usedBy(resource, ['pinned']), name);
    for (const user of users) this.retention.keepNeeded(user.needs, user.name);
    this.retention.passOver(leftovers.flatMap((one) => this.#blockedBy(one)));
    for (const one of leftovers)
      if (!this.#goesAlong(one)) this.retention.keepNeeded(one.needs, one.name, one.resource);
    for (const placed of excluded) this.retention.keepNeeded(needs(placed), this.#excludedName(placed), placed);
    // A Map's iterator also visits the entries that are added during the loop, so the needs of needs are kept too.
    for (const key of reasons.keys()) {
      const kept = this.#candidates.get(key);
      if (kept !== undefined) this.retention.keepNeeded(needs(kept.owned), phrase('user_kept', kept.name));
    }
  }

  keepIngressOfOldMachines(): void {
    const standing = Map.groupBy(this.#deletion.staying?.keepers ?? [], (one) => one.standing);
    for (const group of standing.get('outdated') ?? []) {
      const rules = needsOfOldMachines(this.#deletion, 'ingress', group, standing.get('declared') ?? []);
      this.retention.keepNeeded(rules, group.name, group.resource);
    }
  }

  /** A grant ends with its account too. */
  keepContainersOfProtected(): void {
    const { ownership, absent } = this.#deletion;
    for (const [key, { owned }] of this.#candidates) {
      const grants = ownership.grantsNaming(owned).filter(({ urn }) => !absent?.has(ownership.keyOf(urn)));
      this.retention.keepFor(key, this.#protection.ofContents(owned, [...this.#contentsOf(owned), ...grants]));
    }
  }

  /** Keeps a resource that another playbook of the stack declares, or whose delete would take such a resource along. */
  keepDeclaredElsewhere(): void {
    const { elsewhere } = this.#deletion.staying ?? {};
    if (elsewhere === undefined) return;
    for (const [key, { owned, isForeign }] of this.#candidates) {
      if (isForeign || this.retention.reasons.has(key)) continue;
      const why = elsewhere(owned);
      if (why !== undefined) this.retention.keep(key, 'declared', why, 'other playbook');
      for (const inner of why === undefined ? [...this.#contentsOf(owned), ...this.#takenAlongBy(owned)] : []) {
        const declared = elsewhere(inner);
        if (declared !== undefined)
          this.retention.keep(
            key,
            'declared',
            phrase('takes_declared_along', inner.urn, declared),
            'contents in other playbook',
          );
      }
    }
  }

  /**
   * Keeps the billing link, the enabled APIs and the budgets of a project that is kept for any reason, even if they
   * have `protect: false`. A project that the stack gives up keeps none.
   */
  keepUpkeepOfKept(): void {
    const { containment, found } = this.#deletion;
    const isKept = (key: ResourceKey) => {
      const candidate = this.#candidates.get(key);
      if (candidate === undefined || !this.retention.reasons.has(key)) return false;
      return this.#coOwnersOf(candidate).length === 0 && (found !== 'release' || isMade(candidate.owned));
    };
    for (const key of [...this.#candidates.keys()].filter((one) => this.#has(one, 'isUpkeep'))) {
      const parents = containment.parentsOf(key);
      // A budget lies in a billing account, and only names its projects.
      const named = this.#usedBy(this.#candidates.get(key)?.owned).filter((one) => this.#has(one, 'takesContents'));
      const project = (parents.length > 0 ? parents : named).find(isKept);
      if (project !== undefined) this.retention.keep(key, 'part', phrase('kept_with', this.#nameOf(project)));
    }
  }

  /**
   * For each resource to delete that another stack claims too, replaces the reason for keeping it by `shared`: the
   * resource stays, and this stack gives up its claim. The claim and the earlier reason remain in two cases: the
   * resource can't be deleted at all, or it is a protected container that keeps contents of this stack, which would
   * lose that protection without the claim.
   */
  leaveSharedToCoOwners(): void {
    const { reasons } = this.retention;
    const shared = new Map(
      [...this.#candidates].filter(([, one]) => !one.isForeign && this.#coOwnersOf(one).length > 0),
    );
    if (shared.size === 0) return;
    const shielded = [...reasons].filter(([key, { kind }]) => kind === 'contained' && !shared.has(key));
    const shields = new Set(shielded.flatMap(([key]) => this.#containersOf(key)));
    for (const [key, one] of shared) {
      const isShield = shields.has(key) && reasons.get(key)?.kind === 'protected';
      if (one.isLeft || !(isShield || one.whyUndeletable))
        reasons.set(key, { kind: 'shared', why: claimedBy(this.#coOwnersOf(one)) });
    }
  }

  /**
   * Nobody should lift a protection, or end a use, for a resource that another playbook still declares. This is no
   * row of `RULES`, because the other rules keep further resources by the reasons that it replaces.
   */
  nameOtherPlaybookFirst(): void {
    const { reasons } = this.retention;
    for (const [key, { owned, isForeign }] of this.#candidates) {
      if (isForeign || !OUTRANKED_BY_DECLARATION.includes(reasons.get(key)?.kind)) continue;
      const why = this.#deletion.staying?.elsewhere?.(owned);
      if (why?.key === 'declared_by') reasons.set(key, { kind: 'declared', why, obstacle: 'other playbook' });
    }
  }

  /** Keeps the resource for the reason, unless it is access that must stay revocable. */
  #keepUnlessRevocable(key: ResourceKey, reason: Reason | undefined): void {
    if (reason === undefined || this.#isRevocable(key)) return;
    this.retention.keepFor(key, reason);
    // The `protect: false` that ends a resource's own protection also releases it from its container.
    if (this.retention.reasons.get(key)?.kind === 'found') this.retention.addReason(key, reason);
  }

  /** Whether `key` is revocable access on a container that only a protection or a pinned revision keeps. */
  #leaves(key: ResourceKey, container: ResourceKey): boolean {
    const reason = this.retention.reasons.get(container);
    if (reason === undefined) return false;
    const isProtected = reason.kind === 'protected' || reason.kind === 'contained';
    return (isProtected || mentions(reason.why, 'user_pinned')) && this.#isRevocable(key);
  }

  /**
   * Whether consent frees contents from their kept data store. It frees a table from a dataset that is only protected
   * or found, but not from one that is in use.
   */
  #leavesByConsent(key: ResourceKey, store: ResourceKey): boolean {
    const reason = this.retention.reasons.get(store);
    const isIdle = ({ kind }: Reason) => kind === 'protected' || kind === 'found';
    return reason !== undefined && this.#hasConsent(key) && [reason, ...(reason.further ?? [])].every(isIdle);
  }

  #hasConsent(key: ResourceKey): boolean {
    const candidate = this.#candidates.get(key);
    return candidate !== undefined && this.#protection.hasConsent(candidate.owned);
  }

  #staysAsFound(owned: Owned): boolean {
    const { way, ownership, found } = this.#deletion;
    if (found === 'delete' || waives(way, 'claim')) return false;
    const key = ownership.keyOf(owned.urn);
    const candidate = this.#candidates.get(key);
    if (candidate !== undefined && staysEnabled(this.#deletion, candidate)) return false;
    return !isMade(owned) && !this.#implicitGrants.has(key);
  }

  /** The owned resources that are neither candidates nor excluded, and that no step of the run moves or deletes. */
  #strangers(): readonly Owned[] {
    const { way, ownership, candidates, leaving, staying: { excluded = [] } = {} } = this.#deletion;
    if (waives(way, 'needsOfStrangers')) return [];
    const known = new Set([...candidates.map(({ owned }) => owned), ...excluded]);
    return [...ownership.model.owned.values()].filter(
      (one) => !known.has(one) && !leaving?.has(ownership.keyOf(one.urn)),
    );
  }

  /** The owned resources inside `owned`, at any depth, that the cloud deletes together with it. */
  #contentsOf(owned: Owned): readonly Owned[] {
    const { ownership, absent } = this.#deletion;
    return contentsAtAnyDepth(ownership, [owned], absent);
  }

  #takenAlongBy(owned: Owned): readonly Owned[] {
    const { ownership, absent } = this.#deletion;
    return ownership.takenAlongBy(owned, this.#liveOf(owned)).filter(({ urn }) => !absent?.has(ownership.keyOf(urn)));
  }

  #blockedBy({ blocks }: Leftover): readonly ResourceKey[] {
    return blocks.flatMap((key) => [key, ...this.#deletion.containment.ancestorsOf(key)]);
  }

  /** Whether a resource without a step is deleted with its container, so that it keeps nothing. */
  #goesAlong(leftover: Leftover): boolean {
    const { ownership, containment, staying } = this.#deletion;
    const { resource } = leftover;
    if (staying?.elsewhere?.(resource) !== undefined) return false;
    const blocked = this.#blockedBy(leftover);
    if (containment.around(resource).some((key) => blocked.includes(key))) return false;
    const isDeleted = (key: ResourceKey) =>
      this.#candidates.has(key) && !this.#candidates.get(key)?.isForeign && !this.retention.reasons.has(key);
    return ownership.hasTrait(resource, 'endsWithContainer') && containment.around(resource).some(isDeleted);
  }

  #coOwnersOf({ owned, isLeft }: Candidate): readonly Owned[] {
    if (waives(this.#deletion.way, 'claim')) return [];
    return isLeft ? claimsOn(owned) : coOwnersOf(this.#deletion.ownership, owned);
  }

  #excludedName({ urn }: Placed): Phrase {
    return phrase(this.#deletion.staying?.whyExcluded ?? 'user_excluded', urn);
  }

  /**
   * Whether `key` is among the resources to delete, has consent or `protect: false` of its own in the log, and is not
   * kept by any rule so far. It is then deleted with its contents.
   */
  #isReleased(key: ResourceKey): boolean {
    const candidate = this.#candidates.get(key);
    if (candidate === undefined || this.retention.reasons.has(key)) return false;
    return this.#protection.isLifted(candidate) || this.#hasConsent(key);
  }

  /**
   * The resources to delete, except those with `protect: false` of their own in the log. Only the returned resources
   * can be kept because their container is kept.
   */
  #followers() {
    return [...this.#candidates].filter(([, candidate]) => !this.#protection.isLifted(candidate));
  }

  /** The containers of the resource at every depth, nearest first. */
  #containersOf(key: ResourceKey): readonly ResourceKey[] {
    const found = new Set([key]);
    for (const inner of found)
      for (const outer of [...this.#stepNeeds(inner), ...this.#deletion.containment.parentsOf(inner)])
        if (this.#has(outer, 'isContainer')) found.add(outer);
    return [...found].slice(1);
  }

  #liveOf({ urn }: Owned): Json | undefined {
    return this.#deletion.live?.get(this.#deletion.ownership.keyOf(urn));
  }

  #has(key: ResourceKey, trait: keyof ResourceTraits): boolean {
    return this.#entriesOf(key).some((entry) => this.#deletion.ownership.hasTrait(entry, trait));
  }

  #nameOf(key: ResourceKey): string {
    return this.#candidates.get(key)?.name ?? this.#entriesOf(key)[0]?.urn ?? key;
  }

  #entriesOf(key: ResourceKey): readonly Owned[] {
    return this.#deletion.ownership.resources.get(key) ?? [];
  }

  #usedBy(placed: Placed | undefined): readonly ResourceKey[] {
    const { ownership, graph, staying } = this.#deletion;
    if (placed === undefined) return [];
    const isOutdatedFact = staying?.updated?.has(placed.urn) && placed === ownership.model.owned.get(placed.urn);
    return isOutdatedFact ? [] : graph.usedBy(placed, ['reference']);
  }

  #stepNeeds(key: ResourceKey): readonly ResourceKey[] {
    return this.#candidates.get(key)?.step?.needs ?? [];
  }
}
