// The unmanaged resources that `--plan-destroy --target` names: which of them may go, and in what order.
import { type Hint, mention, sentence } from '../../core/command-hints.ts';
import { type OrphansReport, whyTerraformMayOwn } from '../../core/documents/reports.ts';
import { userText } from '../../core/documents/unmanaged-line.ts';
import { append, type Edges } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { phraseSentence } from '../../core/steps/reason-phrases.ts';
import { localAddress } from '../../core/steps/step.ts';
import { isKnown, type JsonObject, jsonEquals, objectOf } from '../../core/values/value.ts';
import type { ResourceKey } from '../../ownership/identity/resource-index.ts';
import { StepMatcher } from '../../ownership/identity/step-matcher.ts';
import type { LinkedStep } from '../../ownership/identity/step-resources.ts';
import { planDeletions } from '../../plan/deletion/deletion-planner.ts';
import { type Ignores, ignoredOf } from '../../plan/ignore-entries.ts';
import type { linkRemovals } from '../../plan/prepare/delete-steps.ts';
import { distinctUsers, hasOwner, type UnmanagedUses, type Unowned } from './users.ts';

export interface NamedRequest extends Ignores {
  readonly uses: UnmanagedUses;
  readonly targets: readonly string[];
  readonly report: OrphansReport;
  readonly isLogLocked: boolean;
}

export interface NamedDelete {
  /** As the report has it. */
  readonly urn: string;
  /** Its values are only those that identify it. */
  readonly owned: Owned;
  /** Its project or folder. */
  readonly home: string | undefined;
  readonly live: JsonObject;
  readonly findReach: Unowned['usage']['findReach'];
  readonly losesData: boolean;
  readonly mustBeEmpty: boolean;
  /** The names of the resources that go with it, and what else it loses. */
  readonly along: readonly string[];
}

/** A resource that a clean-up leaves out. */
export interface Kept {
  readonly urn: string;
  readonly why: Hint;
  /** The URNs of what keeps it, as far as a further `--target` would delete that too. */
  readonly couldGoToo?: readonly string[];
}

export interface NamedDeletes {
  readonly deletes: readonly NamedDelete[];
  readonly kept: readonly Kept[];
  /** The kept resources that people are advised to import and destroy. */
  readonly afterImport: readonly NamedDelete[];
  /** By URN, the resources that must be deleted first. The stack's own orphans are among both. */
  readonly earlier: Edges;
}

type Link = (resources: readonly Owned[]) => ReturnType<typeof linkRemovals>;

/** The stack's own orphans. */
export interface OwnOrphans {
  /** The same clean-up deletes these. */
  readonly going: readonly Owned[];
  /** Of these resources, the orphans that it would delete too if `--target` named them. */
  couldGo(users: readonly Owned[]): Promise<readonly Owned[]>;
}

/** Decides which of the named unmanaged resources go, and in what order. `own` are the stack's orphans. */
export async function planNamedDeletes(request: NamedRequest, own: OwnOrphans, link: Link): Promise<NamedDeletes> {
  const { uses } = request;
  const targets = new Set<string | null>(request.targets);
  const named = [...uses.unowned.values()].filter(({ found }) => targets.has(found.urn));
  const rules = new NamedRules(request, link);
  const { going, kept, needed } = await sortOut(uses, rules, named, own.going);
  const further = await furtherTargets(request, rules, { named, needed }, own);
  const byUrn = new Map([...kept].map(([one, why]) => [urnOf(one), { why, couldGoToo: further.get(one) ?? [] }]));
  return {
    deletes: going.map((one) => namedDelete(uses, one)),
    kept: [...byUrn].map(([urn, hold]) => ({ urn, ...hold })),
    afterImport: named.filter((one) => needsImport(uses, one)).map((one) => namedDelete(uses, one)),
    earlier: usersFirst(uses, going, sendersOf(uses, going, own.going)),
  };
}

const needsImport = ({ ownership }: UnmanagedUses, { owned }: Unowned) =>
  Boolean(ownership.catalogueOf(owned.urn)?.labels);

/**
 * Splits the named resources into those that go and those that are kept. `needed` are the kept ones that stay for a
 * user, or for their contents.
 */
async function sortOut(uses: UnmanagedUses, rules: NamedRules, named: readonly Unowned[], orphans: readonly Owned[]) {
  const kept = new Map<Unowned, Hint>();
  const needed: Unowned[] = [];
  let going = named;
  // A resource that stays keeps what it uses, so the rules run until they keep nothing more.
  for (let reasons = rules.ofEach(named); ;) {
    for (const [one, why] of reasons) kept.set(one, why);
    going = going.filter((one) => !kept.has(one));
    const senders = sendersOf(uses, going, orphans);
    reasons = reasonsOf(going, (one) => whyStillNeeded(uses, one, senders));
    needed.push(...reasons.keys());
    if (reasons.size === 0) reasons = await retained(uses, going, senders);
    if (reasons.size > 0) continue;
    // A resource that was kept in an early round may have gained further users that stay.
    for (const one of needed) kept.set(one, whyStillNeeded(uses, one, senders) ?? kept.get(one) ?? '');
    return { going, kept, needed };
  }
}

/** For each needed resource, the URNs of its users, and of theirs, that the clean-up would take if they were named too. */
async function furtherTargets(
  { uses, report, targets }: NamedRequest,
  rules: NamedRules,
  { named, needed }: { readonly named: readonly Unowned[]; readonly needed: readonly Unowned[] },
  own: OwnOrphans,
): Promise<ReadonlyMap<Unowned, readonly string[]>> {
  if (needed.length === 0) return new Map();
  const { ownership } = uses;
  const listed = new Set(report.unmanaged?.resources.map(({ urn }) => urn));
  const findings = new Map(
    [...uses.unowned.values()].flatMap((one) => (listed.has(one.found.urn) ? [[one.key, one] as const] : [])),
  );
  const keepers = new Map(needed.map((one) => [one, [...keepersOf(uses, one, findings)]]));
  const keys = [...new Set([...keepers.values()].flat())];
  const orphans = await own.couldGo(
    keys.flatMap((key) => ownership.urnsOf(key).flatMap((urn) => ownership.entryOf(urn) ?? [])),
  );
  const tried = new Set([...named, ...keys.flatMap((key) => findings.get(key) ?? [])]);
  const { going } = await sortOut(uses, rules, [...tried], [...own.going, ...orphans]);
  const urns = new Map([
    ...going.map((one) => [one.key, urnOf(one)] as const),
    ...orphans.map(({ urn }) => [ownership.keyOf(urn), urn] as const),
  ]);
  const unnamed = (some: readonly ResourceKey[]) =>
    some.flatMap((key) => urns.get(key) ?? []).filter((urn) => !targets.includes(urn));
  return new Map([...keepers].map(([one, some]) => [one, unnamed(some)]));
}

/** The users and contents that must go before the resource, at any depth. */
function keepersOf(uses: UnmanagedUses, first: Unowned, findings: ReadonlyMap<ResourceKey, Unowned>): Set<ResourceKey> {
  const keys = new Set([first.key]);
  for (const key of keys) {
    const one = key === first.key ? first : findings.get(key);
    if (one === undefined) continue;
    // Deleting a pool or its account would only lock out a workload that still runs.
    for (const user of uses.usersOf(one)) if (user.key !== null && !user.isOutside) keys.add(user.key);
    if (!uses.ownership.hasTrait(one.owned, 'mustBeEmpty')) continue;
    for (const { urn } of uses.goingWith(one)) keys.add(uses.ownership.keyOf(urn));
  }
  keys.delete(first.key);
  return keys;
}

const urnOf = ({ found, owned }: Unowned) => found.urn ?? owned.urn;
const identified = ({ owned, usage }: Unowned): Owned => ({ ...owned, lastDesired: usage.identity });

function reasonsOf(all: readonly Unowned[], rule: (one: Unowned) => Hint | null): ReadonlyMap<Unowned, Hint> {
  const reasons = new Map<Unowned, Hint>();
  for (const one of all) {
    const why = rule(one);
    if (why !== null) reasons.set(one, why);
  }
  return reasons;
}

/** Null if the run knows all owners. Otherwise, why any finding of this report may have one. */
function whyOwnersAreUnknown({ uses, report, isLogLocked }: NamedRequest): string | null {
  const { log, unreadPlaybook } = uses.owners;
  if (log.diagnostics.some(({ unread }) => unread?.hidesFacts)) return 'a part of the event log could not be read';
  if (isLogLocked) return 'the event log is locked, so a running apply may own it';
  if (report.hasLockedState) return 'a Terraform state is locked, so a running apply may own it';
  if (whyTerraformMayOwn(report).length > 0)
    return 'Terraform may own it: a state was left out, or has a type that infra does not know';
  if (log.model.owned.size + log.model.tombstones.size === 0 && !report.states?.length)
    return 'neither an event log nor a Terraform state was read, so its owner is not known';
  return unreadPlaybook && `a listed playbook may declare it, and can't be read: ${unreadPlaybook}`;
}

/** The rules that keep a named resource whatever else goes. The first that applies gives the reason. */
class NamedRules {
  readonly #request: NamedRequest;
  readonly #link: Link;
  readonly #byKey: ReadonlyMap<ResourceKey, Unowned>;
  readonly #byUrn: ReadonlyMap<string, readonly Unowned[]>;
  readonly #playbooks: readonly StepMatcher[];
  readonly #stepsByType: ReadonlyMap<string, readonly LinkedStep[]>;

  constructor(request: NamedRequest, link: Link) {
    const { unowned, ownership, owners } = request.uses;
    this.#request = request;
    this.#link = link;
    this.#byKey = new Map([...unowned.values()].map((one) => [one.key, one]));
    this.#byUrn = Map.groupBy(unowned.values(), urnOf);
    this.#playbooks = owners.playbooks.map((steps) => new StepMatcher(ownership, steps, () => 'other stack'));
    this.#stepsByType = Map.groupBy(
      owners.playbooks.flatMap((steps) => [...steps.values()]),
      ({ spec }) => spec.resourceType,
    );
  }

  ofEach(named: readonly Unowned[]): ReadonlyMap<Unowned, Hint> {
    const ofAll = whyOwnersAreUnknown(this.#request);
    return reasonsOf(
      named,
      (one) =>
        this.#whyNotByName(one) ??
        ofAll ??
        this.#whyClaimed(one.owned) ??
        this.#whyPartIsClaimed(one) ??
        this.#request.uses.whyUnsearched(one) ??
        (this.#request.uses.areUsersChecked(one)
          ? null
          : 'dependents not checked, because a list or a read has failed') ??
        this.#whyUndeletable(one),
    );
  }

  #whyNotByName(one: Unowned): Hint | null {
    if (one.usage.isHome) return 'a clean-up never deletes a project, folder or organisation';
    if (needsImport(this.#request.uses, one))
      return "in this cloud infra deletes only resources with a stack's labels, so import it first";
    const alike = this.#byUrn.get(urnOf(one)) ?? [];
    return alike.length > 1 ? `${alike.length} resources have this URN; give the one to delete another title` : null;
  }

  #whyClaimed(owned: Owned): Hint | null {
    const { uses, report } = this.#request;
    const one = this.#byKey.get(uses.ownership.keyOf(owned.urn));
    const urns = one === undefined ? [owned.urn] : [owned.urn, urnOf(one)];
    if (uses.ownership.ownedAs(owned.urn).some(hasOwner)) return 'a stack or a state has it';
    if (urns.some((urn) => ignoredOf(this.#request, urn, 'untracked', []).ignored !== null))
      return 'infra.yaml ignores it';
    const isSame = (urn: string | null) =>
      urns.some((own) => urn !== null && uses.ownership.keyOf(own) === uses.ownership.keyOf(urn));
    const label = report.states?.length ? null : one?.usage.terraformLabel;
    return (
      this.#whyInPlaybook(owned, isSame) ??
      this.#whyUnfinished(owned, isSame) ??
      (label ? `it has Terraform's label ${label}, and no state was read (--from-terraform)` : null)
    );
  }

  #whyInPlaybook(owned: Owned, isSame: (urn: string | null) => boolean): Hint | null {
    const nameOf = ({ step, stack }: LinkedStep) =>
      userText({ urn: null, stack: stack ?? step.stack, address: localAddress(step) });
    const steps = this.#stepsByType.get(owned.resourceType) ?? [];
    const declarer = steps.find(({ spec, declaration }) => spec.kind === 'ensure' && isSame(declaration.urn));
    if (declarer !== undefined) return `the step ${nameOf(declarer)} declares it`;
    const [match] = this.#playbooks.flatMap((playbook) => playbook.declaring(owned));
    if (match !== undefined) return `the step ${nameOf(match.item)} may declare it`;
    const reader = steps.find((item) => mayRead(item, owned));
    return reader === undefined ? null : `the step ${nameOf(reader)} reads it, or may`;
  }

  /**
   * Why an unfinished create may have made the resource. If the cloud chooses the name, any resource of the kind may be
   * the one.
   */
  #whyUnfinished({ provider, resourceType }: Owned, isSame: (urn: string) => boolean): Hint | null {
    const { graph, ownership } = this.#request.uses;
    const { isNamedByCloud } = ownership.catalogues.get(provider)?.traitsOf(resourceType) ?? {};
    const creates = graph.unsettled().filter((one) => one.resourceType === resourceType);
    const open = creates.find(({ urn, lastDesired }) => isSame(urn) || isNamedByCloud?.(objectOf(lastDesired)));
    return open === undefined ? null : `an unfinished run of stack ${open.stack} may have created it`;
  }

  #whyPartIsClaimed(one: Unowned): Hint | null {
    for (const part of this.#request.uses.goingWith(one)) {
      const why = this.#whyClaimed(part);
      if (why !== null) return sentence`it would take ${mention(part.urn)} along, which must stay: ${why}`;
    }
    return null;
  }

  #whyUndeletable(one: Unowned): Hint | null {
    const { removals, undeletable } = this.#link([identified(one)]);
    const [why] = undeletable.values();
    if (why !== undefined) return phraseSentence(why);
    const hasDelete = removals.some(({ item }) => !item.catalogue.deletion.lacksDelete(item.declaration));
    return hasDelete ? null : 'the cloud has no way to delete it';
  }
}

/** Whether the step reads one resource of this kind, and none of its known inputs says that it is another. */
function mayRead({ spec, declaration }: LinkedStep, { lastDesired }: Owned): boolean {
  if (spec.kind !== 'read' || spec.name.endsWith('.list')) return false;
  const live = objectOf(lastDesired);
  return Object.entries(declaration.desired).every(
    ([key, value]) => !(key in live) || !isKnown(value) || jsonEquals(value, live[key]),
  );
}

/** For each resource that goes, the URN of the one whose step deletes it. */
type Senders = ReadonlyMap<ResourceKey | null, string>;

function sendersOf(uses: UnmanagedUses, going: readonly Unowned[], orphans: readonly Owned[]): Senders {
  const entry = ({ urn }: Owned, sender = urn) => [uses.ownership.keyOf(urn), sender] as const;
  const cascading = going.filter(({ owned }) => !uses.ownership.hasTrait(owned, 'mustBeEmpty'));
  return new Map([
    ...cascading.flatMap((one) => uses.goingWith(one).map((part) => entry(part, one.owned.urn))),
    ...[...going.map(({ owned }) => owned), ...orphans].map((owned) => entry(owned)),
  ]);
}

function whyStillNeeded(uses: UnmanagedUses, one: Unowned, senders: Senders): Hint | null {
  const users = distinctUsers(uses.usersOf(one).filter(({ key }) => !senders.has(key))).map(userText);
  if (users.length > 0) return `used by ${users.join(', ')}, which ${users.length === 1 ? 'stays' : 'stay'}`;
  const inner = uses.goingWith(one).find(({ urn }) => !senders.has(uses.ownership.keyOf(urn)));
  return inner === undefined ? null : sentence`it must be empty, and ${mention(inner.urn)} stays in it`;
}

/** The resources that the rules of all deletes keep, such as the cloud's own protection, each with its reason. */
async function retained(uses: UnmanagedUses, going: readonly Unowned[], senders: Senders) {
  const { ownership, graph, unowned } = uses;
  const own = new Set(going.map(({ key }) => key));
  const others = [...senders].flatMap(([key, name]) =>
    key === null || own.has(key) ? [] : [[key, { name, isDelete: true }] as const],
  );
  const { outcomes } = await planDeletions({
    way: 'named orphan',
    ownership,
    graph,
    candidates: going.map(({ owned }) => ({ owned, name: owned.urn })),
    leaving: new Map(others),
    live: new Map([...unowned.values()].map(({ key, usage }) => [key, usage.live])),
  });
  return reasonsOf(going, ({ owned, usage }) => {
    const outcome = outcomes.get(owned.urn);
    if (outcome?.kind !== 'keep') return null;
    const guard = ownership.guardOf(owned, usage.live);
    return guard === null ? phraseSentence(outcome.reason.why) : `protected by the cloud's ${guard}`;
  });
}

function usersFirst(uses: UnmanagedUses, going: readonly Unowned[], senders: Senders): Edges {
  const earlier = new Map<string, string[]>();
  const add = (user: ResourceKey | null, used: ResourceKey) => {
    const [first, then] = [senders.get(user), senders.get(used)];
    if (first !== undefined && then !== undefined && first !== then) append(earlier, then, first);
  };
  for (const one of going) {
    for (const { key } of uses.usersOf(one)) add(key, one.key);
    for (const key of uses.graph.usedBy(one.owned, ['inside', 'reference', 'mention'])) add(one.key, key);
  }
  return earlier;
}

function namedDelete(uses: UnmanagedUses, one: Unowned): NamedDelete {
  const { ownership } = uses;
  const losesData = ownership.holdsData(one.owned, one.usage.live) || ownership.hasTrait(one.owned, 'losesData');
  const parts = uses.goingWith(one).map(({ resourceId, urn }) => resourceId ?? urn);
  return {
    urn: urnOf(one),
    owned: identified(one),
    home: one.found.home,
    live: one.usage.live,
    findReach: one.usage.findReach,
    losesData,
    mustBeEmpty: ownership.hasTrait(one.owned, 'mustBeEmpty'),
    along: losesData ? parts : parts.concat(one.usage.alsoDeletes ?? []),
  };
}
