import { compareText } from '../graph.ts';
import type { CreationMark } from '../steps/creation-mark.ts';
import { type Json, jsonEquals } from '../values/value.ts';
import { type ExecutionId, type FieldMemory, type Origin, type ProviderFact, UNSCOPED } from './facts.ts';

/** A stack's claim on a resource. The model has the newest claim of each URN, with the others under `sharing`. */
export interface Owned {
  readonly urn: string;
  readonly stack: string;
  readonly provider: string;
  readonly service: string;
  readonly resourceType: string;
  readonly resourceId: string | null;
  readonly lastDesired: Json;
  readonly lastExecutionId: ExecutionId;
  /** Null if no fact states it, as in other tools' logs. Use `originOf`. */
  readonly origin: Origin | null;
  /** `said`: a fact states an origin or an adoption. Otherwise the outcome of the first fact. */
  readonly began: 'said' | 'changed' | 'noop';
  readonly credential: string | null;
  /** The step's address and the playbook's name in the newest fact, if it has them. */
  readonly step: string | null;
  readonly playbook: string | null;
  readonly dependsOn?: readonly string[] | undefined;
  readonly memory?: FieldMemory | undefined;
  /** The newest fact is an adoption. */
  readonly isAdoption?: true | undefined;
  /** The stack created it while it was ephemeral, and no other stack has had a part in it since. */
  readonly isEphemeral?: true | undefined;
  /** All claims have the one of the newest fact. */
  readonly creationMark?: CreationMark | undefined;
  readonly sharing?: Sharing | undefined;
  /** The `protect` of this claim. It is kept only while there is `sharing`. */
  readonly protect?: boolean | undefined;
}

/** The part that other stacks have, or had, in a resource. */
export interface Sharing {
  /** Their claims, oldest first. These have no `sharing` themselves. */
  readonly rivals: readonly Owned[];
  /** The stacks that have given up their claim. */
  readonly former: readonly string[];
  /** One of those made or adopted the resource, and did not forget it. */
  readonly wasMade: boolean;
  /** The newest fact is `shared`. False after a fact of an earlier release or of another tool. */
  readonly isStated: boolean;
}

const UNSHARED: Sharing = { rivals: [], former: [], wasMade: false, isStated: false };

/** Every claim on the entry's URN, the entry's own last. */
export function claimsOn(owned: Owned | undefined): readonly Owned[] {
  return owned === undefined ? [] : [...(owned.sharing?.rivals ?? []), owned];
}

/** The entry that has these claims. The last one is its owner's. */
function entryWith(claims: readonly Owned[], sharing: Omit<Sharing, 'rivals'>): Owned | undefined {
  const plain = claims.map((claim) => ({ ...claim, sharing: undefined }));
  const owner = plain.pop();
  if (owner === undefined) return undefined;
  const isAlone = plain.length === 0 && !sharing.wasMade && !sharing.isStated;
  return isAlone ? { ...owner, protect: undefined } : { ...owner, sharing: { ...sharing, rivals: plain } };
}

/** The entry with the claim of one of these stacks in the owner's place, if one has a claim. */
export function ownedBy(owned: Owned, stacks: ReadonlySet<string>): Owned {
  const claims = claimsOn(owned);
  const ours = claims.findLast(({ stack }) => stacks.has(stack)) ?? owned;
  if (ours === owned) return owned;
  return entryWith([...claims.filter((claim) => claim !== ours), ours], owned.sharing ?? UNSHARED) ?? owned;
}

/** Whether a stack made or adopted the resource, and did not forget it. */
export function isMade(owned: Owned): boolean {
  return owned.sharing?.wasMade === true || claimsOn(owned).some((claim) => originOf(claim) !== 'found');
}

/** `true` outranks the kind's default, and the default outranks `false`. */
export function jointProtection(claims: readonly Pick<Owned, 'protect'>[]): boolean | undefined {
  if (claims.some(({ protect }) => protect === true)) return true;
  return claims.every(({ protect }) => protect === false) ? false : undefined;
}

/** The parts of a fact that end one stack's claim. */
export type Leaving = Pick<ProviderFact, 'stack' | 'origin' | 'shared'>;

/** The other claims inherit the protection of the one that ends, until their stacks apply `protect` again. */
export function withoutClaim(owned: Owned, { stack, origin = 'found', shared = false }: Leaving): Owned | undefined {
  const { former, wasMade, isStated } = owned.sharing ?? UNSHARED;
  const ending = claimsOn(owned).filter((claim) => claim.stack === stack);
  const rest = claimsOn(owned).filter((claim) => claim.stack !== stack);
  if (!shared) return entryWith(rest, { former, wasMade, isStated });
  const heirs = rest.map((claim) => ({
    ...claim,
    protect: jointProtection([claim, ...ending]),
    isEphemeral: undefined,
  }));
  return entryWith(heirs, {
    former: [...new Set([...former, stack])],
    wasMade: wasMade || origin !== 'found',
    isStated: true,
  });
}

/** The claims on a resource that is gone, once a stack has made another in its place. Their stacks merely find that one. */
export function withoutMakers(owned: Owned): Owned {
  const claims = claimsOn(owned).map((claim): Owned => ({ ...claim, origin: 'found', isEphemeral: undefined }));
  return entryWith(claims, { ...(owned.sharing ?? UNSHARED), wasMade: false, isStated: true }) ?? owned;
}

/**
 * Adds a later entry's claims to those of the earlier one. An origin in a fact that is not `shared` stands for the whole
 * resource, so whatever an earlier release recorded as found has no maker.
 */
export function withClaims(earlier: Owned, later: Owned, statesOrigin: boolean): Owned {
  const [before, after] = [earlier.sharing ?? UNSHARED, later.sharing ?? UNSHARED];
  const isNewer = ({ stack }: Owned) => claimsOn(later).some((claim) => claim.stack === stack);
  const deniesMakers = statesOrigin && !after.isStated;
  const newest = { resourceId: later.resourceId, creationMark: later.creationMark, isEphemeral: undefined };
  const standing = claimsOn(earlier)
    .filter((claim) => !isNewer(claim))
    .map((claim): Owned => ({ ...claim, ...newest, origin: deniesMakers ? 'found' : claim.origin }));
  const former = [...new Set([...before.former, ...after.former])].filter((stack) => stack !== later.stack);
  const wasMade = after.wasMade || (before.wasMade && !deniesMakers);
  return entryWith([...standing, ...claimsOn(later)], { former, wasMade, isStated: after.isStated }) ?? later;
}

/** The entry with its `protect`, which the model keeps apart while no other stack shares the resource. */
export function withOwnProtection(owned: Owned, { protection }: OwnershipModel): Owned {
  return owned.sharing === undefined ? { ...owned, protect: protection.get(owned.urn) } : owned;
}

/** Without a stated origin, a resource whose first fact is a no-op was found. Null: it may have been created. */
export function originOf({ origin, began }: Pick<Owned, 'origin' | 'began'>): Origin | null {
  return origin ?? (began === 'noop' ? 'found' : null);
}

/** The result of folding facts: the last writer wins per URN. */
export interface OwnershipModel {
  readonly owned: ReadonlyMap<string, Owned>;
  /** URNs given up or deleted, with the fact that did it. */
  readonly tombstones: ReadonlyMap<string, ProviderFact>;
  /** The latest `protect` value of each URN, newest last. It outlives declaration and ownership. */
  readonly protection: ReadonlyMap<string, boolean>;
  /** URNs by cloud id, as read from the cloud. They override the ids in facts. */
  readonly learned?: ReadonlyMap<string, readonly string[]>;
  /** Whether infra.yaml calls a stack ephemeral today. A plan knows that only of its own stack. */
  readonly isEphemeral?: (stack: string) => boolean;
}

/** A model that facts can be folded into. */
export interface MutableModel extends OwnershipModel {
  readonly owned: Map<string, Owned>;
  readonly tombstones: Map<string, ProviderFact>;
  readonly protection: Map<string, boolean>;
}

export interface OwnershipFold {
  add(fact: ProviderFact): void;
  readonly model: MutableModel;
}

/** Applied ensures and adoptions make their stack the owner; a planned fact is intent, not ownership. */
export function assertsOwnership({ verb, outcome }: ProviderFact): boolean {
  return verb === 'ensure' ? outcome === 'changed' || outcome === 'noop' : verb === 'adopt' && outcome === 'adopted';
}

/** True for deletions, and also for forgetting and for the old URN of a rename. */
export function endsOwnership({ verb, outcome }: ProviderFact): boolean {
  return verb === 'delete' && (outcome === 'deleted' || outcome === 'absent');
}

/** Whether a fact that ends ownership leaves the claims of other stacks standing. */
export function endsOneClaim(fact: ProviderFact, owned: Owned | undefined): boolean {
  return fact.shared === true || (fact.forgotten === true && owned !== undefined && owned.stack !== fact.stack);
}

/** Folds facts in log order. `from` is copied, not changed. */
export function startFold(from?: OwnershipModel): OwnershipFold {
  const { owned, tombstones, protection } = from ?? {};
  const model = { ...from, owned: new Map(owned), tombstones: new Map(tombstones), protection: new Map(protection) };
  return { add: (fact) => foldFact(model, fact), model };
}

export function foldFact(model: MutableModel, fact: ProviderFact): void {
  if (fact.outcome === 'planned') return;
  const { owned, protection } = model;
  let { protect } = fact;
  if (assertsOwnership(fact)) {
    assertOwnership(model, fact);
    // A resource under its new URN is as protected as under the old one.
    if (fact.renamed_from !== undefined) protect ??= protection.get(fact.renamed_from);
  } else if (endsOwnership(fact)) endOwnership(model, fact);
  const shared = fact.shared === true ? owned.get(fact.urn) : undefined;
  if (shared?.sharing !== undefined) protect = jointProtection(claimsOn(shared));
  else if (protect === undefined) return;
  protection.delete(fact.urn);
  if (protect !== undefined) protection.set(fact.urn, protect);
}

function endOwnership(model: MutableModel, fact: ProviderFact): void {
  const before = model.owned.get(fact.urn);
  const rest = before && endsOneClaim(fact, before) ? withoutClaim(withOwnProtection(before, model), fact) : undefined;
  if (rest !== undefined) model.owned.set(fact.urn, rest);
  else {
    model.owned.delete(fact.urn);
    model.tombstones.set(fact.urn, fact);
  }
}

function assertOwnership(model: MutableModel, fact: ProviderFact): void {
  const before = model.owned.get(fact.urn);
  model.tombstones.delete(fact.urn);
  const isUnshared = before === undefined || (before.stack === fact.stack && before.sharing === undefined);
  model.owned.set(fact.urn, isUnshared && fact.shared !== true ? claimOf(fact, before) : sharedEntry(model, fact));
}

function sharedEntry(model: OwnershipModel, fact: ProviderFact): Owned {
  const owner = model.owned.get(fact.urn);
  const known = owner && withOwnProtection(owner, model);
  const before = known && fact.remade === true ? withoutMakers(known) : known;
  const own = claimsOn(before).find(({ stack }) => stack === fact.stack);
  const claim = fact.shared === true ? sharedClaimOf(fact, own, before) : claimOf(fact, before);
  const protect =
    fact.protect ?? (before === undefined ? model.protection.get(fact.renamed_from ?? fact.urn) : own?.protect);
  const entry = { ...claim, protect };
  return before === undefined ? entry : withClaims(before, entry, fact.origin !== undefined);
}

/** It inherits only from its own stack's claim. A maker that finds its resource again stays its maker. */
function sharedClaimOf(fact: ProviderFact, own: Owned | undefined, owner: Owned | undefined): Owned {
  const claim = claimOf(fact, own);
  const origin = own !== undefined && fact.origin === 'found' ? originOf(own) : claim.origin;
  const resourceId = fact.resource_id ?? owner?.resourceId ?? null;
  // Release 0.4.0 repeated `ephemeral` even after another stack's claim.
  const isEphemeral = fact.remade === true || own?.isEphemeral ? claim.isEphemeral : undefined;
  return { ...claim, origin, resourceId, isEphemeral, sharing: { ...UNSHARED, isStated: true } };
}

function claimOf(fact: ProviderFact, before: Owned | undefined): Owned {
  return {
    urn: fact.urn,
    stack: fact.stack,
    provider: fact.provider,
    service: fact.service,
    resourceType: fact.resource_type,
    resourceId: fact.resource_id ?? before?.resourceId ?? null,
    lastDesired: fact.desired,
    lastExecutionId: fact.execution_id,
    origin: fact.origin ?? before?.origin ?? null,
    began: beganBy(fact, before),
    credential: fact.credential ?? before?.credential ?? null,
    step: fact.step ?? null,
    playbook: fact.playbook ?? null,
    dependsOn: fact.depends_on,
    memory: fact.memory,
    isAdoption: fact.verb === 'adopt' || undefined,
    isEphemeral: fact.ephemeral || undefined,
    creationMark: fact.creation_mark,
  };
}

function beganBy({ origin, verb, outcome }: ProviderFact, before: Owned | undefined): Owned['began'] {
  if (origin !== undefined || verb === 'adopt') return 'said';
  return before?.began ?? (outcome === 'noop' ? 'noop' : 'changed');
}

export function foldFacts(facts: Iterable<ProviderFact>): OwnershipModel {
  const fold = startFold();
  for (const fact of facts) fold.add(fact);
  return fold.model;
}

/** The `protect` that the URN's owner has applied. Another claim may protect the resource all the same. */
export function recordedProtection({ owned, protection }: OwnershipModel, urn: string): boolean | undefined {
  const entry = owned.get(urn);
  return entry?.sharing?.isStated === true ? entry.protect : protection.get(urn);
}

/** A fact is written only if it would change the model. */
export function altersFold(model: OwnershipModel, fact: ProviderFact): boolean {
  if (fact.protect !== undefined && recordedProtection(model, fact.urn) !== fact.protect) return true;
  const owned = model.owned.get(fact.urn);
  if (fact.verb === 'delete')
    return claimsOn(owned).some(({ stack }) => stack === fact.stack || !endsOneClaim(fact, owned));
  if (owned === undefined || owned.stack !== fact.stack) return true;
  if (fact.resource_id !== undefined && owned.resourceId !== fact.resource_id) return true;
  // Record a move to another playbook, but write no fact only to add a missing name.
  if (fact.playbook !== undefined && owned.playbook !== null && owned.playbook !== fact.playbook) return true;
  return !jsonEquals(owned.lastDesired, fact.desired);
}

/** One stack's resources and tombstones. Protection is not filtered: it applies whoever the owner is. */
export function forStack(model: OwnershipModel, stack: string): OwnershipModel {
  const stacks = new Set([stack]);
  const entries = [...model.owned.values()].map((item) => (item.sharing?.isStated ? ownedBy(item, stacks) : item));
  return {
    ...model,
    owned: new Map(entries.filter((item) => item.stack === stack).map((item) => [item.urn, item])),
    tombstones: new Map([...model.tombstones].filter(([, fact]) => fact.stack === stack)),
  };
}

/** URNs by cloud id: those read from the cloud, else the owned ones followed by the tombstones. */
export function urnsByResourceId({ owned, tombstones, learned }: OwnershipModel): Map<string, readonly string[]> {
  const urns = new Map<string, string[]>();
  const note = (id: string | null | undefined, urn: string): void => {
    if (id == null) return;
    const list = urns.get(id);
    if (list === undefined) urns.set(id, [urn]);
    else list.push(urn);
  };
  for (const { resourceId, urn } of owned.values()) note(resourceId, urn);
  for (const { resource_id, urn } of tombstones.values()) note(resource_id, urn);
  for (const [id, known] of learned ?? []) urns.set(id, [...known]);
  return urns;
}

/** Every stack that owns something, sorted. */
export function stacksOf(model: OwnershipModel): readonly string[] {
  const claims = [...model.owned.values()].flatMap((item) => (item.sharing?.isStated ? claimsOn(item) : item));
  return [...new Set(claims.map((item) => item.stack))].sort();
}

export function stackName(stack: string | null): string {
  return stack ?? UNSCOPED;
}

/** A URN that several stacks claim at the same time. */
export interface StackConflict {
  readonly urn: string;
  /** In order of their first claim. */
  readonly stacks: readonly string[];
}

/** The stacks that claim one URN. */
export interface Claims {
  /** Oldest first. A claim ends when its stack forgets the resource, or anyone deletes it. */
  readonly claims: readonly string[];
  /** Every stack that claimed it at the same time as another, until a `shared` fact ends its claim. */
  readonly contested: readonly string[];
}

export const NO_CLAIMS: Claims = { claims: [], contested: [] };

/** Updates a URN's claims with its next fact. A transfer (one stack forgets, the next adopts) is not a conflict. */
export function foldClaims(before: Claims, fact: ProviderFact): Claims {
  const { claims, contested } = before;
  if (assertsOwnership(fact))
    return contest(claims.includes(fact.stack) ? before : { claims: claims.concat(fact.stack), contested });
  if (!endsOwnership(fact)) return before;
  // Forgetting ends one stack's claim; a deletion, whoever did it, ends all of them.
  const others = (stacks: readonly string[]) => stacks.filter((stack) => stack !== fact.stack);
  if (fact.shared !== true) return { claims: fact.forgotten === true ? others(claims) : [], contested };
  return { claims: others(claims), contested: others(contested).length > 1 ? others(contested) : [] };
}

/** Marks stacks that claim the URN at the same time as contested. */
export function contest({ claims, contested }: Claims): Claims {
  const isContested = claims.length > 1 && !claims.every((stack) => contested.includes(stack));
  return { claims, contested: isContested ? [...new Set([...contested, ...claims])] : contested };
}

/** Takes facts in log order. @public */
export function detectStackConflicts(facts: Iterable<ProviderFact>): readonly StackConflict[] {
  const claims = new Map<string, Claims>();
  for (const fact of facts) claims.set(fact.urn, foldClaims(claims.get(fact.urn) ?? NO_CLAIMS, fact));
  return stackConflicts(claims);
}

export function stackConflicts(claims: ReadonlyMap<string, Claims>): readonly StackConflict[] {
  return [...claims]
    .flatMap(([urn, { contested }]) => (contested.length === 0 ? [] : [{ urn, stacks: contested }]))
    .sort((a, b) => compareText(a.urn, b.urn));
}
