import { compareText } from '../graph.ts';
import { type Json, jsonEquals } from '../values/value.ts';
import { type ExecutionId, type FieldMemory, type Origin, type ProviderFact, UNSCOPED } from './facts.ts';

/** A resource that the log says is owned. */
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

/** A stack can't forget another stack's resource, so such a fact ends nothing. */
export function forgetsAnother(fact: ProviderFact, owned: Owned | undefined): boolean {
  return fact.forgotten === true && owned !== undefined && owned.stack !== fact.stack;
}

/** Folds facts in log order. `from` is copied, not changed. */
export function startFold(from?: OwnershipModel): OwnershipFold {
  const { owned, tombstones, protection } = from ?? {};
  const model = { ...from, owned: new Map(owned), tombstones: new Map(tombstones), protection: new Map(protection) };
  return { add: (fact) => foldFact(model, fact), model };
}

export function foldFact(model: MutableModel, fact: ProviderFact): void {
  if (fact.outcome === 'planned') return;
  const { owned, tombstones, protection } = model;
  let { protect } = fact;
  if (assertsOwnership(fact)) {
    assertOwnership(model, fact);
    // A resource under its new URN is as protected as under the old one.
    if (fact.renamed_from !== undefined) protect ??= protection.get(fact.renamed_from);
  } else if (endsOwnership(fact) && !forgetsAnother(fact, owned.get(fact.urn))) {
    owned.delete(fact.urn);
    tombstones.set(fact.urn, fact);
  }
  if (protect === undefined) return;
  protection.delete(fact.urn);
  protection.set(fact.urn, protect);
}

function assertOwnership({ owned, tombstones }: MutableModel, fact: ProviderFact): void {
  const before = owned.get(fact.urn);
  tombstones.delete(fact.urn);
  owned.set(fact.urn, {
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
  });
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

/** A fact is written only if it would change the model. */
export function altersFold(model: OwnershipModel, fact: ProviderFact): boolean {
  if (fact.protect !== undefined && model.protection.get(fact.urn) !== fact.protect) return true;
  const owned = model.owned.get(fact.urn);
  if (fact.verb === 'delete') return owned !== undefined && !forgetsAnother(fact, owned);
  if (owned === undefined || owned.stack !== fact.stack) return true;
  if (fact.resource_id !== undefined && owned.resourceId !== fact.resource_id) return true;
  // Record a move to another playbook, but write no fact only to add a missing name.
  if (fact.playbook !== undefined && owned.playbook !== null && owned.playbook !== fact.playbook) return true;
  return !jsonEquals(owned.lastDesired, fact.desired);
}

/** One stack's resources and tombstones. Protection is not filtered: it applies whoever the owner is. */
export function forStack(model: OwnershipModel, stack: string): OwnershipModel {
  return {
    ...model,
    owned: new Map([...model.owned].filter(([, item]) => item.stack === stack)),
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
  return [...new Set([...model.owned.values()].map((item) => item.stack))].sort();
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
  /** Every stack that ever claimed it at the same time as another. */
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
  return { claims: fact.forgotten === true ? claims.filter((stack) => stack !== fact.stack) : [], contested };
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
