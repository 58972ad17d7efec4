import { append, compareText } from '../graph.ts';
import { type CreationMark, isOtherMark } from '../steps/creation-mark.ts';
import { type Json, jsonEquals } from '../values/value.ts';
import {
  type Authority,
  type Baseline,
  type ExecutionId,
  type FieldMemory,
  type GuardPins,
  IN_CLEAR,
  type Origin,
  type ProviderFact,
  type SecretResults,
  UNSCOPED,
} from './facts.ts';
import { formerKeysOf, type KeyHistory } from './former-encryption-keys.ts';

/**
 * A stack's claim on a resource, as folded from its facts. The model's entry for a URN is the newest claim, and has the
 * other stacks' claims under `sharing`.
 */
export interface Owned {
  readonly urn: string;
  readonly stack: string;
  readonly provider: string;
  readonly service: string;
  readonly resourceType: string;
  readonly resourceId: string | null;
  readonly lastDesired: Json;
  /**
   * The log's own `@sources`, where a run has hidden or restated those of `lastDesired`. They may have secret results, so
   * use them only to compare. As a function, they reach no JSON.
   */
  readonly loggedSources?: (() => Json) | undefined;
  /** The log's own values, where a run has hidden some that are secret now. As a function, they reach no JSON. */
  readonly loggedDesired?: (() => Json) | undefined;
  /** The places of the secrets that the newest fact's row has in clear, and that reading has hidden. */
  readonly inClear?: readonly string[] | undefined;
  /** The fact should be recorded again, because it has its sources in an older form. */
  readonly isRestated?: boolean | undefined;
  readonly lastExecutionId: ExecutionId;
  /**
   * How the stack came to own the resource. Null if no fact says, as in other tools' logs. Read it through `originOf`.
   */
  readonly origin: Origin | null;
  /**
   * How the claim began, for guessing a missing origin. `said`: a fact states an origin or is an adoption. Otherwise it
   * is the outcome of the first fact.
   */
  readonly began: 'said' | 'changed' | 'noop';
  readonly credential: string | null;
  /** The step's address and the playbook's name, as the newest fact has them. Null if that fact lacks them. */
  readonly step: string | null;
  readonly playbook: string | null;
  /** The other playbooks that have recorded this claim, and so may still declare the resource. */
  readonly formerPlaybooks?: readonly string[] | undefined;
  readonly dependsOn?: readonly string[] | undefined;
  /** The URNs of the resources whose results this resource was last written with. */
  readonly resultsOf?: readonly string[] | undefined;
  /** The encryption keys that the resource has had since its creation and no longer has, as its values named them. */
  readonly formerKeys?: readonly string[] | undefined;
  readonly memory?: FieldMemory | undefined;
  /** The newest fact of this claim is an adoption. */
  readonly isAdoption?: true | undefined;
  /** `baselineAsCreated` at the time of the claim's first adoption, or false if it had none. */
  readonly baselineBeforeAdoption?: Baseline | false | undefined;
  /** Says that a stack created the resource, where an adoption or a handover has overwritten `origin`. See `wasCreated`. */
  readonly createdAs?: Created | undefined;
  /**
   * The stack created the resource while the stack was ephemeral, and no other stack has claimed the resource since.
   */
  readonly isEphemeral?: true | undefined;
  /** The UID in the resource's newest fact. All claims on the resource have the same mark. */
  readonly creationMark?: CreationMark | undefined;
  /** The stack of the step's playbook, if the step named another one. */
  readonly playbookStack?: string | undefined;
  /** For a grant: the input `authoritative` of its step, as this claim's newest fact has it. */
  readonly authoritative?: Authority | undefined;
  /** This claim's newest fact has `own_release`. */
  readonly hasOwnRelease?: true | undefined;
  /** The step's own `guard`, as this claim's newest fact has it. */
  readonly guard?: GuardPins | undefined;
  /** The stack that may take this claim, as the claim's newest fact has it. */
  readonly offeredTo?: string | undefined;
  readonly sharing?: Sharing | undefined;
  /**
   * The `protect` that this claim's stack applied. Set only for a shared resource; otherwise see
   * `OwnershipModel.protection`.
   */
  readonly protect?: boolean | undefined;
}

/** The UID of a resource that a stack has created, or true if it has none. */
type Created = CreationMark | true;

/** The claims that other stacks have, or had, on a resource. */
export interface Sharing {
  /** The co-owners' current claims, oldest first, without a `sharing` of their own. Checkpoints store this key. */
  readonly rivals: readonly Owned[];
  /** The stacks that have given up their claim. */
  readonly former: readonly string[];
  /**
   * One of the `former` stacks created or adopted the resource, and gave it up by a destroy or prune, not by `forget`.
   */
  readonly wasMade: boolean;
  /** The resource's newest fact has `shared`. Other tools, and runs that see no other claim, don't write it. */
  readonly isStated: boolean;
}

const UNSHARED: Sharing = { rivals: [], former: [], wasMade: false, isStated: false };

/** Every stack's claim on the entry's resource: the other stacks' claims first, and the entry itself last. */
export function claimsOn(owned: Owned | undefined): readonly Owned[] {
  return owned === undefined ? [] : [...(owned.sharing?.rivals ?? []), owned];
}

/** Every stack's claim on every owned resource. */
export function allClaims({ owned }: OwnershipModel): readonly Owned[] {
  return [...owned.values()].flatMap(claimsOn);
}

/**
 * Builds the model's entry for a resource from its `claims`: the last claim is the entry itself, and the other claims
 * become its `sharing.rivals`. Undefined if `claims` is empty.
 */
function entryWith(claims: readonly Owned[], sharing: Omit<Sharing, 'rivals'>): Owned | undefined {
  const plain = claims.map((claim) => ({ ...claim, sharing: undefined }));
  const owner = plain.pop();
  if (owner === undefined) return undefined;
  const isAlone = plain.length === 0 && !sharing.wasMade && !sharing.isStated;
  return isAlone ? { ...owner, protect: undefined } : { ...owner, sharing: { ...sharing, rivals: plain } };
}

/**
 * The entry from the viewpoint of `stacks`: if one of them has a claim on the resource, that stack becomes the owner.
 * Otherwise the entry is returned unchanged.
 */
export function ownedBy(owned: Owned, stacks: ReadonlySet<string>): Owned {
  const claims = claimsOn(owned);
  const ours = claims.findLast(({ stack }) => stacks.has(stack)) ?? owned;
  if (ours === owned) return owned;
  return entryWith([...claims.filter((claim) => claim !== ours), ours], owned.sharing ?? UNSHARED) ?? owned;
}

/**
 * Whether any stack created or adopted the resource, and did not `forget` it. A claim whose origin the log does not
 * show counts as a create. False if the stacks only found the resource: it existed already, and was never adopted.
 */
export function isMade(owned: Owned): boolean {
  return owned.sharing?.wasMade === true || claimsOn(owned).some((claim) => originOf(claim) !== 'found');
}

/** Whether a stack of the log has created or restored this very resource, whoever has adopted it since. */
export function wasCreated(owned: Owned): boolean {
  return createdAsOf(owned) !== undefined;
}

/** The `createdAs` that a later claim on the entry's resource inherits. */
export function createdAsOf(owned: Owned | undefined): Created | undefined {
  const isThisOne = ({ origin, createdAs, creationMark }: Owned) =>
    origin === 'created' || createdAs === true || (createdAs !== undefined && !isOtherMark(createdAs, creationMark));
  return claimsOn(owned).some(isThisOne) ? (owned?.creationMark ?? true) : undefined;
}

/**
 * The protection that several claims give together: true if any claim has `protect: true`, false if all have
 * `protect: false`, and otherwise undefined, so that the kind's default applies.
 */
export function jointProtection(claims: readonly Pick<Owned, 'protect'>[]): boolean | undefined {
  if (claims.some(({ protect }) => protect === true)) return true;
  return claims.every(({ protect }) => protect === false) ? false : undefined;
}

/** The fields of a fact that are needed to end one stack's claim. */
export type Leaving = Pick<ProviderFact, 'stack' | 'origin' | 'shared'>;

/**
 * The entry `owned` without the claim of `stack`; undefined if no claim remains. If `shared` is set, the remaining
 * claims inherit the ended claim's protection. So if prod protects a bucket that dev claims too, and prod gives it up,
 * the bucket stays protected until dev applies `protect: false` again.
 */
export function withoutClaim(owned: Owned, { stack, origin = 'found', shared = false }: Leaving): Owned | undefined {
  const { former, wasMade, isStated } = owned.sharing ?? UNSHARED;
  const ending = claimsOn(owned).filter((claim) => claim.stack === stack);
  const createdAs = createdAsOf(owned);
  const rest = claimsOn(owned).flatMap((claim) => (claim.stack === stack ? [] : { ...claim, createdAs }));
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

/**
 * The entry with every claim marked as found. This applies once the resource was gone and a stack has created it again:
 * the stacks with older claims did not make the new resource.
 */
export function withoutMakers(owned: Owned): Owned {
  const claims = claimsOn(owned).map((claim): Owned => ({ ...claim, origin: 'found', isEphemeral: undefined }));
  return entryWith(claims, { ...(owned.sharing ?? UNSHARED), wasMade: false, isStated: true }) ?? owned;
}

/**
 * Merges two entries of one resource: it keeps the claims of `later`, whose stack is the owner, and adds the claims of
 * other stacks in `earlier`. `statesOrigin` says that the fact behind `later` tells whether the resource was created,
 * adopted or found. If it does, but lacks the key `shared`, that origin holds for the whole resource, and all earlier
 * claims count as found.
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

/**
 * The entry `owned` with the `protect` that its stack has applied. An entry with `sharing` has that value already, and
 * is returned unchanged. For a resource of a single stack, the value is copied from the model's `protection`.
 */
export function withOwnProtection(owned: Owned, { protection }: OwnershipModel): Owned {
  return owned.sharing === undefined ? { ...owned, protect: protection.get(owned.urn) } : owned;
}

/**
 * How the stack came to own the resource: `origin`, if a fact states it. Otherwise `found` if the claim `began` with an
 * apply that changed nothing. Null means that the origin is unknown, and the stack may have created the resource.
 */
export function originOf({ origin, began }: Pick<Owned, 'origin' | 'began'>): Origin | null {
  return origin ?? (began === 'noop' ? 'found' : null);
}

/** Whether the resource existed before the stack owned it. */
export function wasTakenOver(owned: Pick<Owned, 'origin' | 'began'>): boolean {
  return originOf(owned) === 'adopted' || originOf(owned) === 'found';
}

export function urnsOfStack(model: OwnershipModel, stack: string): readonly string[] {
  return [...forStack(model, stack).owned.keys()];
}

/** The fact that ended an ownership. A resource that was only given up keeps its history for its next owner. */
type Tombstone = ProviderFact & Pick<Owned, 'formerKeys' | 'createdAs' | 'creationMark'>;

/** Which stack owns which resource, as computed from the log's facts. For each URN the newest fact wins. */
export interface OwnershipModel {
  readonly owned: ReadonlyMap<string, Owned>;
  /** The URNs whose resources were deleted or given up, each with the fact that recorded that. */
  readonly tombstones: ReadonlyMap<string, Tombstone>;
  /**
   * The last applied `protect` of each URN, newest last. It stays after the step is removed or the ownership ends. A
   * fact with `default_protection` sets it to undefined, which overrides the URN's aliases and older logs too.
   */
  readonly protection: ReadonlyMap<string, boolean | undefined>;
  /** The URNs for each cloud id, as reads of the cloud showed them in this run. They override the ids in the facts. */
  readonly learned?: ReadonlyMap<string, readonly string[]>;
  /** Whether infra.yaml currently marks a stack as ephemeral. A plan knows that only for its own stack. */
  readonly isEphemeral?: (stack: string) => boolean;
  /** As the log had them when a plan read it. */
  readonly secretResults?: () => SecretResults;
}

/** A model that facts can be folded into. */
export interface MutableModel extends OwnershipModel {
  readonly owned: Map<string, Owned>;
  readonly tombstones: Map<string, Tombstone>;
  readonly protection: Map<string, boolean | undefined>;
}

export interface OwnershipFold {
  add(fact: ProviderFact): void;
  readonly model: MutableModel;
}

/**
 * Whether the fact makes its stack an owner of the resource: an applied ensure or adoption does, a planned one does
 * not.
 */
export function assertsOwnership({ verb, outcome }: ProviderFact): boolean {
  return verb === 'ensure' ? outcome === 'changed' || outcome === 'noop' : verb === 'adopt' && outcome === 'adopted';
}

/**
 * Whether the fact ends ownership of its URN: a delete does, and so do `forget` and the fact for a rename's old URN.
 */
export function endsOwnership({ verb, outcome }: ProviderFact): boolean {
  return verb === 'delete' && (outcome === 'deleted' || outcome === 'absent');
}

/** Whether the fact says that the resource no longer exists, and not only that a claim or a URN has ended. */
export function saysGone(fact: ProviderFact): boolean {
  return endsOwnership(fact) && fact.forgotten !== true && fact.renamed_to === undefined;
}

/**
 * For a `fact` that ends ownership: whether it ends only its own stack's claim, and leaves other stacks' claims in
 * place. True if the fact has `shared`, or is a `forget` by another stack than that of `owned`, the resource's current
 * entry. Any other such fact, as for an ordinary delete, ends all claims.
 */
export function endsOneClaim(fact: ProviderFact, owned: Owned | undefined): boolean {
  return fact.shared === true || (fact.forgotten === true && owned !== undefined && owned.stack !== fact.stack);
}

/**
 * Starts a fold, to which the caller adds facts in log order. It starts from a copy of `from`, which stays unchanged.
 */
export function startFold(from?: OwnershipModel): OwnershipFold {
  const { owned, tombstones, protection } = from ?? {};
  const model = { ...from, owned: new Map(owned), tombstones: new Map(tombstones), protection: new Map(protection) };
  return { add: (fact) => foldFact(model, fact), model };
}

export function foldFact(model: MutableModel, fact: ProviderFact): void {
  if (fact.outcome === 'planned') return;
  const { owned, protection } = model;
  let { protect } = fact;
  const isReset = resetsProtection(fact);
  if (assertsOwnership(fact)) {
    assertOwnership(model, fact);
    // A renamed resource keeps the protection that it had under its old URN.
    if (fact.renamed_from !== undefined && !isReset) protect ??= protection.get(fact.renamed_from);
  } else if (endsOwnership(fact)) endOwnership(model, fact);
  const shared = fact.shared === true ? owned.get(fact.urn) : undefined;
  if (shared?.sharing !== undefined) protect = jointProtection(claimsOn(shared));
  else if (protect === undefined && !isReset) return;
  protection.delete(fact.urn);
  if (protect !== undefined || isReset) protection.set(fact.urn, protect);
}

/** Whether the fact ends the `protect` under its URN: an earlier resource's, or a `false` that its step has lost. */
export function resetsProtection(fact: ProviderFact): boolean {
  return fact.default_protection === true && assertsOwnership(fact);
}

function endOwnership(model: MutableModel, fact: ProviderFact): void {
  const before = model.owned.get(fact.urn);
  const rest = before && endsOneClaim(fact, before) ? withoutClaim(withOwnProtection(before, model), fact) : undefined;
  if (rest !== undefined) model.owned.set(fact.urn, rest);
  else {
    model.owned.delete(fact.urn);
    model.tombstones.set(fact.urn, fact.forgotten === true ? withHistory(fact, before) : fact);
  }
}

function withHistory(fact: ProviderFact, owned: Owned | undefined): Tombstone {
  const formerKeys = formerKeysOf({ lastDesired: fact.desired }, owned);
  const [createdAs, creationMark] = [createdAsOf(owned), owned?.creationMark];
  return {
    ...fact,
    ...(formerKeys && { formerKeys }),
    ...(createdAs && { createdAs }),
    ...(creationMark && { creationMark }),
  };
}

function assertOwnership(model: MutableModel, fact: ProviderFact): void {
  const before = model.owned.get(fact.urn);
  const history = before ?? historyBeforeClaim(model, fact);
  const createdAs = inheritedCreation(model, fact);
  model.tombstones.delete(fact.urn);
  const isUnshared = before === undefined || (before.stack === fact.stack && before.sharing === undefined);
  const entry = isUnshared && fact.shared !== true ? claimOf(fact, before) : sharedEntry(model, fact);
  model.owned.set(fact.urn, withFormerKeys(createdAs === undefined ? entry : { ...entry, createdAs }, history));
}

/** An ensure only passes `createdAs` on, because a fold may skip the ensure before it. */
function inheritedCreation({ owned, tombstones }: OwnershipModel, fact: ProviderFact): Created | undefined {
  const before = owned.get(fact.urn) ?? owned.get(fact.renamed_from ?? '');
  if (before === undefined) return tombstones.get(fact.urn)?.createdAs;
  return fact.verb === 'adopt' && fact.origin !== 'created' ? createdAsOf(before) : before.createdAs;
}

/** The resource under its former URN, or as its last owner gave it up. */
function historyBeforeClaim({ owned, tombstones }: OwnershipModel, fact: ProviderFact): KeyHistory | undefined {
  if (fact.renamed_from !== undefined) return owned.get(fact.renamed_from);
  const ended = tombstones.get(fact.urn);
  if (ended?.forgotten !== true) return undefined;
  return { lastDesired: ended.desired, creationMark: ended.creation_mark, formerKeys: ended.formerKeys };
}

/** The former keys belong to the resource, so every claim on it gets them. */
export function withFormerKeys(entry: Owned, history: KeyHistory | undefined): Owned {
  const formerKeys = formerKeysOf(entry, history);
  const { sharing } = entry;
  if (sharing === undefined) return formerKeys === entry.formerKeys ? entry : { ...entry, formerKeys };
  const rivals = sharing.rivals.map((claim) => ({ ...claim, formerKeys }));
  return { ...entry, formerKeys, sharing: { ...sharing, rivals } };
}

function sharedEntry(model: OwnershipModel, fact: ProviderFact): Owned {
  const owner = model.owned.get(fact.urn);
  const known = owner && withOwnProtection(owner, model);
  const before = known && fact.remade === true ? withoutMakers(known) : known;
  const own = claimsOn(before).find(({ stack }) => stack === fact.stack);
  const claim = fact.shared === true ? sharedClaimOf(fact, own, before) : claimOf(fact, before);
  const earlier = before === undefined ? model.protection.get(fact.renamed_from ?? fact.urn) : own?.protect;
  const protect = fact.protect ?? (resetsProtection(fact) ? undefined : earlier);
  const entry = { ...claim, protect };
  return before === undefined ? entry : withClaims(before, entry, fact.origin !== undefined);
}

/**
 * The claim that `fact` gives its stack on a resource that several stacks claim. Missing values, such as the origin and
 * the credential, come from that stack's `own` earlier claim. Only a missing resource id comes from `owner`, the
 * current entry of whichever stack. A stack that made the resource stays its maker, even if the fact says "found".
 */
function sharedClaimOf(fact: ProviderFact, own: Owned | undefined, owner: Owned | undefined): Owned {
  const claim = claimOf(fact, own);
  const origin = own !== undefined && fact.origin === 'found' ? originOf(own) : claim.origin;
  const resourceId = fact.resource_id ?? owner?.resourceId ?? null;
  // Another stack's claim ends `ephemeral`, but a fact may still have it, as that of an intent from before that claim.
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
    inClear: fact[IN_CLEAR],
    lastExecutionId: fact.execution_id,
    origin: fact.origin ?? before?.origin ?? null,
    began: beganBy(fact, before),
    credential: fact.credential ?? before?.credential ?? null,
    step: fact.step ?? null,
    playbook: fact.playbook ?? null,
    formerPlaybooks: formerPlaybooksOf(fact, before),
    dependsOn: fact.depends_on,
    resultsOf: fact.results_of,
    formerKeys: undefined,
    memory: fact.memory,
    isAdoption: fact.verb === 'adopt' || undefined,
    baselineBeforeAdoption: baselineBeforeAdoption(fact, before),
    createdAs: undefined,
    isEphemeral: fact.ephemeral || undefined,
    creationMark: fact.creation_mark,
    authoritative: fact.authoritative,
    playbookStack: fact.playbook_stack,
    hasOwnRelease: fact.own_release || undefined,
    guard: fact.guard,
    offeredTo: fact.offered_to,
  };
}

/**
 * The baseline of a resource that `infra` created, without anything that an adoption has accepted since. So it shows
 * which values the cloud sets by itself. Null if the log has no such baseline.
 */
export function baselineAsCreated({ baselineBeforeAdoption, origin, memory }: Owned): Baseline | null {
  return (baselineBeforeAdoption ?? (origin === 'created' && memory?.baseline)) || null;
}

function baselineBeforeAdoption(fact: ProviderFact, before: Owned | undefined): Owned['baselineBeforeAdoption'] {
  return fact.verb === 'adopt' ? ((before && baselineAsCreated(before)) ?? false) : inheritedBaseline(fact, before);
}

/** The `baselineBeforeAdoption` that a claim keeps. `newer` is its newest fact, or its state in a later log. */
export function inheritedBaseline(
  newer: { readonly origin?: Origin | null | undefined },
  before: Owned | undefined,
): Owned['baselineBeforeAdoption'] {
  const isCreatedAgain = newer.origin === 'created' && before?.origin !== 'created';
  return isCreatedAgain ? undefined : before?.baselineBeforeAdoption;
}

/** The other playbooks that have recorded a claim, sorted. `newer` is its newest fact, or its state in a later log. */
export function formerPlaybooksOf(
  newer: Partial<Pick<Owned, 'playbook' | 'formerPlaybooks'>>,
  older: Owned | undefined,
): Owned['formerPlaybooks'] {
  const { playbook = null, formerPlaybooks = [] } = newer;
  if (older === undefined || (older.playbook === playbook && formerPlaybooks.length === 0))
    return older?.formerPlaybooks;
  const all = new Set([older.playbook, ...(older.formerPlaybooks ?? []), ...formerPlaybooks]);
  const others = [...all].flatMap((name) => (name === null || name === playbook ? [] : name));
  return others.length === 0 ? undefined : others.sort();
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

/**
 * The `protect` that the stack which owns `urn` has last applied, or undefined if it has applied none. Another stack's
 * claim may protect the resource regardless. For a URN that is no longer owned, it is the last `protect` in the log.
 */
export function recordedProtection({ owned, protection }: OwnershipModel, urn: string): boolean | undefined {
  const entry = owned.get(urn);
  return entry?.sharing?.isStated === true ? entry.protect : protection.get(urn);
}

/**
 * Whether `fact` says something new about ownership, and so must be written to the log. A delete does if it ends a
 * claim. Another fact does if the resource is not owned yet, or gets another stack, cloud id, playbook, offer or
 * desired values. A new `protect` always counts. A difference only in the step's address, `depends_on` or `memory` does not.
 */
export function altersFold(model: OwnershipModel, fact: ProviderFact): boolean {
  if (fact.protect !== undefined && recordedProtection(model, fact.urn) !== fact.protect) return true;
  const owned = model.owned.get(fact.urn);
  if (fact.verb === 'delete')
    return claimsOn(owned).some(({ stack }) => stack === fact.stack || !endsOneClaim(fact, owned));
  if (owned === undefined || owned.stack !== fact.stack || owned.offeredTo !== fact.offered_to) return true;
  if (fact.resource_id !== undefined && owned.resourceId !== fact.resource_id) return true;
  // A move to another playbook is worth a fact. Filling in a playbook name that older facts lack is not.
  if (fact.playbook !== undefined && owned.playbook !== null && owned.playbook !== fact.playbook) return true;
  return owned.inClear !== undefined || !jsonEquals(owned.loggedDesired?.() ?? owned.lastDesired, fact.desired);
}

/**
 * The `model` narrowed to the resources that `stack` owns or claims, and to its tombstones (its records of deleted or
 * forgotten resources). `protection` stays whole, because it holds for any owner.
 */
export function forStack(model: OwnershipModel, stack: string): OwnershipModel {
  const stacks = new Set([stack]);
  const entries = [...model.owned.values()].map((item) => (item.sharing?.isStated ? ownedBy(item, stacks) : item));
  return {
    ...model,
    owned: new Map(entries.filter((item) => item.stack === stack).map((item) => [item.urn, item])),
    tombstones: new Map([...model.tombstones].filter(([, fact]) => fact.stack === stack)),
  };
}

/**
 * Maps each cloud id to its URNs: the owned URNs first, and then the URNs of deleted or forgotten resources
 * (`tombstones`). For an id that this run read from the cloud (`learned`), that result replaces the log's.
 */
export function urnsByResourceId({ owned, tombstones, learned }: OwnershipModel): Map<string, readonly string[]> {
  const urns = new Map<string, string[]>();
  const note = (id: string | null | undefined, urn: string): void => {
    if (id != null) append(urns, id, urn);
  };
  for (const { resourceId, urn } of owned.values()) note(resourceId, urn);
  for (const { resource_id, urn } of tombstones.values()) note(resource_id, urn);
  for (const [id, known] of learned ?? []) urns.set(id, [...known]);
  return urns;
}

/** The sorted names of all stacks that own or claim a resource. */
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
  /** The claiming stacks, in the order in which they first claimed the URN. */
  readonly stacks: readonly string[];
}

/** The stacks that claim one URN. */
export interface Claims {
  /**
   * The stacks with a current claim, oldest first. A claim ends when its stack gives the resource up, or any stack
   * deletes it.
   */
  readonly claims: readonly string[];
  /**
   * The stacks that have claimed the URN at the same time as another stack. A stack leaves this list only when a
   * `shared` fact ends its claim.
   */
  readonly contested: readonly string[];
}

export const NO_CLAIMS: Claims = { claims: [], contested: [] };

/**
 * The claims on a URN after its next `fact`. An applied ensure or an adoption adds its stack, and marks the URN as
 * contested if another stack claims it too. A `forget`, or a delete fact with `shared`, ends only its own stack's
 * claim; any other delete ends all claims. So a handover, in which one stack forgets the resource before another adopts
 * it, is not a conflict.
 */
export function foldClaims(before: Claims, fact: ProviderFact): Claims {
  const { claims, contested } = before;
  if (assertsOwnership(fact))
    return contest(claims.includes(fact.stack) ? before : { claims: claims.concat(fact.stack), contested });
  if (!endsOwnership(fact)) return before;
  // `forget` ends only its own stack's claim. A delete by any stack ends all claims.
  const others = (stacks: readonly string[]) => stacks.filter((stack) => stack !== fact.stack);
  if (fact.shared !== true) return { claims: fact.forgotten === true ? others(claims) : [], contested };
  return { claims: others(claims), contested: others(contested).length > 1 ? others(contested) : [] };
}

/** If several stacks claim the URN now, adds them all to `contested`. */
export function contest({ claims, contested }: Claims): Claims {
  const isContested = claims.length > 1 && !claims.every((stack) => contested.includes(stack));
  return { claims, contested: isContested ? [...new Set([...contested, ...claims])] : contested };
}

/**
 * The URNs that several stacks have claimed at the same time, sorted, each with those stacks. A past conflict is still
 * listed, unless facts with `shared` have ended all claims but one. `claims` come from `foldClaims`.
 */
export function detectStackConflicts(claims: ReadonlyMap<string, Claims>): readonly StackConflict[] {
  return [...claims]
    .flatMap(([urn, { contested }]) => (contested.length === 0 ? [] : [{ urn, stacks: contested }]))
    .sort((a, b) => compareText(a.urn, b.urn));
}
