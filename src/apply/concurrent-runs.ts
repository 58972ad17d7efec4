import { type Hint, mention, sentence } from '../core/command-hints.ts';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { append } from '../core/graph.ts';
import type { ProviderFact } from '../core/log/facts.ts';
import { assertsOwnership, claimsOn, endsOwnership, saysGone } from '../core/log/fold.ts';
import type { CreationMark } from '../core/steps/creation-mark.ts';
import { objectOf } from '../core/values/value.ts';
import type { IntentBody, LaterRow, OpenIntent } from '../eventlog/event-log.ts';
import type { Ownership, Placed, ResourceKey } from '../ownership/identity/resource-index.ts';
import { appliedProtect, isProtected, protectionOf } from '../ownership/protection/protection.ts';
import { type User, useGraph } from '../ownership/uses/use-graph.ts';

// Locks are by stack, so two runs can reach for one resource. The log orders their rows, and the earlier row wins.

/** A write or a fact of another run, which this run's plan has not seen. */
interface ConcurrentWrite {
  readonly stack: string;
  readonly urn: string;
  state: 'open' | 'done' | 'failed';
}

/** Judges the rows that a run is about to append by the rows that other runs have appended since it read the log. */
export class Races {
  readonly #ownership: Ownership;
  readonly #intents = new Map<number, ConcurrentWrite>();
  /** The intents that were open when this run read the log, and have got an outcome since. */
  readonly #answered = new Set<number>();
  readonly #claims: WriteIndex;
  /** The claims again, under the names of the resources that contain them or that they need. */
  readonly #claimsInside: WriteIndex;
  /** The claims that keep a container's contents too. */
  readonly #protections: WriteIndex;
  readonly #deletes: WriteIndex;
  readonly #releases: WriteIndex;
  /** The claims on resources that keep their first URN, by that URN, each with the URN that identifies its resource. */
  readonly #firstUrns = new Map<string, { readonly write: ConcurrentWrite; readonly unique: string }[]>();
  /** The claims again, each with its resource as the graph of uses takes it. */
  readonly #users: { readonly write: ConcurrentWrite; readonly user: User; readonly isNewlyProtected: boolean }[] = [];
  /** The UIDs of the resources that other runs have created or adopted. */
  readonly #newMarks = new Map<ResourceKey, CreationMark>();

  /** `open` has the intents that were open when the run read the log. Only those of running stacks can conflict. */
  constructor(ownership: Ownership, open: readonly OpenIntent[]) {
    this.#ownership = ownership;
    this.#claims = new WriteIndex(ownership);
    this.#claimsInside = new WriteIndex(ownership);
    this.#protections = new WriteIndex(ownership);
    this.#deletes = new WriteIndex(ownership);
    this.#releases = new WriteIndex(ownership);
    for (const { sequence, intent, isRunning } of open) if (isRunning) this.#addIntent(sequence, intent);
  }

  get hasDeletes(): boolean {
    return !this.#deletes.isEmpty;
  }

  add({ sequence, item }: LaterRow): void {
    if (item.kind === 'fact') this.#addFact(item.fact);
    if (item.kind === 'intent' && sequence !== null) this.#addIntent(sequence, item.intent);
    if (item.kind !== 'outcome') return;
    const { intent_sequence, status } = item.outcome;
    const write = this.#intents.get(intent_sequence);
    if (write === undefined) this.#answered.add(intent_sequence);
    else if (status === 'done') write.state = 'done';
    else if (status === 'failed' || status === 'abandoned') write.state = 'failed';
  }

  /** Why the intent may not be logged, and so its request not be sent. Null if it may. */
  whyNotIntended({ operation, provider_fact: fact, also_deletes: others = [] }: IntentBody): Diagnostic | null {
    if (operation === 'delete') return this.#whyNotDeleted(fact) ?? this.#whyNotTakenAlong(others);
    // A create was planned for an absent resource, so a delete that has ended changes nothing for it.
    const why = this.whyNotClaimed(fact, operation === 'create' ? ['open'] : undefined);
    const twice = operation === 'create' ? this.#whyMadeTwice(fact) : null;
    return why ?? this.#whyUrnIsTaken(fact) ?? twice ?? this.#whyNotTakenAlong(others);
  }

  /** Why a fact that needed no request may not be logged. Null if it may. */
  whyNotRecorded(fact: ProviderFact): Diagnostic | null {
    if (assertsOwnership(fact)) return this.whyNotClaimed(fact) ?? this.#whyUrnIsTaken(fact);
    const names = () => this.#namesOf(fact);
    if (saysGone(fact))
      return stale(this.#claims.find(names), () => 'has taken ownership of this resource since the plan');
    // If two stacks left a resource to each other, nobody would own it. An enabled API needs no owner.
    const needsOwner = !this.#ownership.hasTrait(placed(fact), 'staysEnabled');
    const left = needsOwner && fact.shared === true && fact.forgotten === true ? this.#releases.find(names) : undefined;
    return stale(left, () => 'has stopped managing this resource since the plan');
  }

  /** Why the run may not rely on the resource: another run deletes it, its container, or a resource that it needs. */
  whyNotClaimed(fact: ProviderFact, states?: readonly ConcurrentWrite['state'][]): Diagnostic | null {
    const deletes = ({ state }: ConcurrentWrite) => (state === 'open' ? 'is deleting' : 'has just deleted');
    const same = this.#deletes.find(() => this.#namesOf(fact), states);
    if (same !== undefined) return stale(same, (write) => `${deletes(write)} this resource`);
    const outer =
      this.#deletes.find(
        () => this.#referencesTo(fact),
        states,
        (other) => this.#ownership.areOneKind(other, placed(fact)),
      ) ?? this.#containerIn(this.#deletes, fact, states);
    return stale(
      outer,
      (write) => sentence`${deletes(write)} ${mention(write.urn)}, which this resource can't exist without`,
    );
  }

  /** Whether another run has dealt with the intent, or with its resource, since the read that was to settle it. */
  isOvertaken({ sequence }: OpenIntent, facts: readonly ProviderFact[]): boolean {
    if (this.#intents.has(sequence) || this.#answered.has(sequence)) return true;
    return facts.some((fact) => this.whyNotRecorded(fact) !== null);
  }

  /** The fact, changed so that it leaves alone a claim that another stack has recorded since the plan. */
  besideLaterClaims(planned: ProviderFact): ProviderFact {
    const fact = this.#withNewMark(planned);
    if (fact.shared === true || this.#claims.find(() => this.#namesOf(fact), ['done']) === undefined) return fact;
    const { ephemeral: _ephemeral, ...lasting } = fact;
    return { ...lasting, shared: true };
  }

  /**
   * Gives the fact the UID that another run has just logged for the resource. The newest fact's UID holds for all
   * claims, so an outdated one would disown a resource that was just recreated.
   */
  #withNewMark(fact: ProviderFact): ProviderFact {
    if (this.#newMarks.size === 0 || !assertsOwnership(fact) || !this.#repeatsLoggedMark(fact)) return fact;
    const mark = this.#newMarks.get(this.#ownership.keyOf(fact.urn));
    return mark === undefined ? fact : { ...fact, creation_mark: mark };
  }

  #repeatsLoggedMark({ urn, creation_mark: mark }: ProviderFact): boolean {
    return this.#ownership.ownedAs(urn).some(({ creationMark }) => creationMark === mark);
  }

  #whyNotDeleted(fact: ProviderFact): Diagnostic | null {
    const same = this.#claims.find(() => this.#namesOf(fact));
    const mayBeInside = (other: Placed) => this.#ownership.mayContain(placed(fact), other);
    const inner =
      this.#claimsInside.find(() => this.#referencesTo(fact), undefined, mayBeInside) ?? this.#newUserOf(fact);
    const outer = this.#containerIn(this.#protections, fact);
    return (
      stale(same, () => 'has taken ownership of this resource since the plan') ??
      stale(
        inner,
        ({ urn }) =>
          sentence`has taken ownership of ${mention(urn)} since the plan, which is inside this resource or needs it`,
      ) ??
      stale(
        outer,
        ({ urn }) =>
          sentence`has taken ownership of or protected ${mention(urn)} since the plan, which contains this resource`,
      )
    );
  }

  #containerIn(index: WriteIndex, fact: ProviderFact, states?: readonly ConcurrentWrite['state'][]) {
    const mayContain = (outer: Placed) => this.#ownership.mayContain(outer, placed(fact));
    return index.find(() => this.#containersOf(fact), states, mayContain);
  }

  /**
   * Refuses a URN that another run has just given to a different resource. Two new groups with one display name get the
   * same URN, if neither plan has seen the other.
   */
  #whyUrnIsTaken(fact: ProviderFact): Diagnostic | null {
    const isOfOther = (unique: string) => unique !== this.#uniqueUrnOf(fact);
    const other = this.#firstUrns
      .get(fact.urn)
      ?.find(({ write, unique }) => write.state !== 'failed' && isOfOther(unique));
    return stale(other?.write, () => 'has given this URN to another resource since the plan');
  }

  /**
   * Refuses a create if another run has just claimed the URN, and the cloud chooses the id. There would be two
   * resources, and the log has only one cloud id for a URN.
   */
  #whyMadeTwice({ urn, provider, resource_type, desired }: ProviderFact): Diagnostic | null {
    const claim = this.#claims.find(() => [urn]);
    const traits = claim && this.#ownership.catalogues.get(provider)?.traitsOf(resource_type);
    if (!traits?.isNamedByCloud?.(objectOf(desired))) return null;
    return stale(
      claim,
      () => 'has taken ownership of this resource since the plan, and a create would make a second one',
    );
  }

  #uniqueUrnOf({ provider, resource_type, desired }: ProviderFact): string | null {
    return this.#ownership.catalogues.get(provider)?.traitsOf(resource_type).uniqueUrn?.(objectOf(desired)) ?? null;
  }

  #whyNotTakenAlong(others: readonly string[]): Diagnostic | null {
    const claim = this.#claims.find(() => others);
    return stale(
      claim,
      ({ urn }) => sentence`has taken ownership of ${mention(urn)} since the plan, which this step would delete`,
    );
  }

  #addIntent(sequence: number, { operation, stack, urn, provider_fact: fact, also_deletes = [] }: IntentBody): void {
    const write: ConcurrentWrite = { stack, urn, state: 'open' };
    this.#intents.set(sequence, write);
    this.#deletes.add(also_deletes, write);
    if (operation === 'delete') this.#addDelete(fact, write);
    else this.#addClaim(fact, write);
  }

  #addFact(fact: ProviderFact): void {
    const write: ConcurrentWrite = { stack: fact.stack, urn: fact.urn, state: 'done' };
    if (assertsOwnership(fact)) this.#addClaim(fact, write);
    else if (saysGone(fact)) this.#addDelete(fact, write);
    else if (endsOwnership(fact) && fact.forgotten === true) this.#releases.add(this.#namesOf(fact), write);
    this.#addMark(fact);
  }

  #addMark(fact: ProviderFact): void {
    const isMade = fact.origin === 'created' || fact.origin === 'adopted';
    if (isMade && fact.creation_mark !== undefined && !this.#repeatsLoggedMark(fact))
      this.#newMarks.set(this.#ownership.keyOf(fact.urn), fact.creation_mark);
  }

  #addDelete(fact: ProviderFact, write: ConcurrentWrite): void {
    this.#deletes.add(this.#namesOf(fact), write);
    this.#deletes.add(this.#referencesTo(fact), write, placed(fact));
  }

  #addClaim(fact: ProviderFact, write: ConcurrentWrite): void {
    const references = this.#referencesTo(fact);
    this.#claims.add([...this.#namesOf(fact), ...references], write);
    this.#claimsInside.add(this.#containersOf(fact), write, placed(fact));
    const user = { ...placed(fact), resultsOf: fact.results_of };
    this.#users.push({ write, user, isNewlyProtected: this.#isNewlyProtected(fact) });
    if (this.#newlyKeepsContents(fact)) this.#protections.add(references, write, placed(fact));
    const unique = this.#uniqueUrnOf(fact);
    if (unique !== null) append(this.#firstUrns, fact.urn, { write, unique });
  }

  /** A claim whose resource has come to use the deleted one, or has become protected. The plan has judged neither. */
  #newUserOf(deleted: ProviderFact): ConcurrentWrite | undefined {
    if (this.#users.length === 0) return undefined;
    const ownership = this.#ownership;
    const graph = useGraph({ ownership, stackRows: [] });
    graph.addCandidates([{ ...placed(deleted), resourceId: deleted.resource_id ?? null }]);
    const usesIt = (user: User) =>
      graph.usesOf(user).some(({ key, sort }) => key === ownership.keyOf(deleted.urn) && sort !== 'parts');
    const isNews = (user: User, isNewlyProtected: boolean) =>
      isNewlyProtected || !ownership.ownedAs(user.urn).some(usesIt);
    return this.#users.find(
      ({ write, user, isNewlyProtected }) => write.state !== 'failed' && usesIt(user) && isNews(user, isNewlyProtected),
    )?.write;
  }

  #isNewlyProtected(fact: ProviderFact): boolean {
    const ownership = this.#ownership;
    const wasProtected = ownership.ownedAs(fact.urn).some((owned) => isProtected(protectionOf(ownership, owned)));
    const logged = protectionOf(ownership, placed(fact));
    const after = fact.default_protection ? { ...logged, applied: null } : logged;
    return !wasProtected && (fact.protect ?? (!fact.ephemeral && isProtected(after)));
  }

  /**
   * Whether the fact protects a container, or is its stack's first claim on a data store, which must not be emptied.
   * Each fact repeats these, and the plan has respected what it saw, so only a change counts.
   */
  #newlyKeepsContents(fact: ProviderFact): boolean {
    const ownership = this.#ownership;
    const resource = placed(fact);
    if (!ownership.hasTrait(resource, 'isContainer')) return false;
    const before = ownership.ownedAs(fact.urn).flatMap(claimsOn);
    return (
      (fact.protect === true && appliedProtect(ownership, fact.urn) !== true) ||
      (ownership.guardOf(resource) !== null && before.every((claim) => ownership.guardOf(claim) === null)) ||
      (ownership.holdsData(resource) && before.every(({ stack }) => stack !== fact.stack))
    );
  }

  /** Two facts are about one resource if they share any of these names. */
  #namesOf({ urn, renamed_from, provider, service, resource_type, resource_id }: ProviderFact): readonly string[] {
    const id = resource_id === undefined ? [] : [`${provider} ${service} ${resource_type} ${resource_id}`];
    return [urn, this.#ownership.keyOf(urn), ...(renamed_from === undefined ? [] : [renamed_from]), ...id];
  }

  /** The names by which other resources refer to this one: its URN and its cloud id. */
  #referencesTo({ urn, resource_id }: ProviderFact): readonly string[] {
    return resource_id === undefined ? [urn] : [urn, resource_id];
  }

  /** References to the resource's containers and dependencies, at any depth that the log knows. */
  #containersOf(fact: ProviderFact): readonly string[] {
    const ownership = this.#ownership;
    const found = new Set([...ownership.containersOf(placed(fact)), ...this.#settingsOf(fact)]);
    for (const name of found)
      for (const outer of [...ownership.containerWithId(placed(fact), name), ...ownership.ownedAs(name)])
        for (const next of [outer.urn, ...ownership.containersOf(outer)]) found.add(next);
    return [...found];
  }

  /**
   * The containers that only the URN names, and no field, such as the folder in which a provider sends its commands.
   */
  #settingsOf({ provider, resource_type, urn, desired }: ProviderFact): readonly string[] {
    const catalogue = this.#ownership.catalogues.get(provider);
    const declaration = catalogue?.labels && catalogue.declarationOf(resource_type, urn, desired);
    return declaration ? Object.values(catalogue.labels?.settingsOf(declaration) ?? {}).map(String) : [];
  }
}

/**
 * Finds the writes of other runs by any alias of a name. If the log does not link a project's number to its id, names
 * that differ only in that part count as one: no read may decide that while an append is waiting, and the next plan
 * does read it.
 */
class WriteIndex {
  readonly #ownership: Ownership;
  readonly #writes = new Map<string, { readonly write: ConcurrentWrite; readonly resource: Placed | undefined }[]>();

  constructor(ownership: Ownership) {
    this.#ownership = ownership;
  }

  get isEmpty(): boolean {
    return this.#writes.size === 0;
  }

  /** Pass the written `resource` if `names` has cloud ids, so that `find` can tell it from its namesakes. */
  add(names: readonly string[], write: ConcurrentWrite, resource?: Placed): void {
    for (const key of this.#keysOf(names, false)) append(this.#writes, key, { write, resource });
  }

  /** `names` is called only if there is any write of another run, so a run that is alone pays nothing. */
  find(
    names: () => readonly string[],
    states: readonly ConcurrentWrite['state'][] = ['open', 'done'],
    isMeant: (resource: Placed) => boolean = () => true,
  ): ConcurrentWrite | undefined {
    if (this.isEmpty) return undefined;
    for (const key of this.#keysOf(names(), true)) {
      const found = this.#writes
        .get(key)
        ?.find(({ write, resource }) => states.includes(write.state) && (resource === undefined || isMeant(resource)));
      if (found !== undefined) return found.write;
    }
    return undefined;
  }

  /**
   * The index keys of the names: each one's canonical URN. If the log does not link its project's id and number, a
   * further key has a placeholder for the project, so that a lookup by either finds a write by the other.
   */
  #keysOf(names: readonly string[], isLookup: boolean): ReadonlySet<string> {
    const ownership = this.#ownership;
    const keysOf = (name: string) => {
      const within = ownership.catalogueOf(name)?.aliases?.namedWithin(name);
      if (within == null) return [name];
      const { before, after, isNumber, declaration } = within;
      const isLinked = !isNumber && ownership.entryOf(declaration.address)?.resourceId != null;
      return isLinked ? [name] : [name, `${before}<${isNumber === isLookup ? 'id' : 'number'}>${after}`];
    };
    return new Set(names.flatMap((name) => keysOf(ownership.canonicalUrn(name))));
  }
}

function placed({ urn, provider, resource_type, desired }: ProviderFact): Placed {
  return { urn, provider, resourceType: resource_type, lastDesired: desired };
}

/** The `STALE` error for a conflict with another run's `write`, which `deed` describes. Null without such a write. */
function stale(write: ConcurrentWrite | undefined, deed: (write: ConcurrentWrite) => Hint): Diagnostic | null {
  if (write === undefined) return null;
  const detail = sentence`a run of stack ${write.stack} ${deed(write)}. Nothing was sent or recorded for this step.`;
  return diagnostic('STALE', detail, { hint: 'Plan again when that run has ended, and review what changed.' });
}
