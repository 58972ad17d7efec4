// Mark and sweep over the graph of uses: what stays keeps what it uses. A use that holds nothing here is not lost:
// plan/deletion/remaining-users.ts names its user in a warning.

import { closureOf } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import { type Phrase, phrase } from '../../core/steps/reason-phrases.ts';
import { lazily } from '../../core/values/value.ts';
import type { Ownership, ResourceKey } from '../identity/resource-index.ts';
import { contentsAtAnyDepth } from '../uses/containment.ts';
import { STATED, type Use, type UseGraph, type User, type UseSort } from '../uses/use-graph.ts';
import type { Candidate, Keeper, Related } from './deletion-candidates.ts';
import { waives } from './deletion-waivers.ts';
import { appliedProtect, isProtected, protectionOf } from './protection.ts';
import type { Reason } from './retention-reason.ts';

/** The marks so far. */
export interface Marks {
  readonly reasons: ReadonlyMap<ResourceKey, Reason>;
  keepNeeded(needed: Iterable<ResourceKey>, user: Phrase, by?: User, isIndirect?: (key: ResourceKey) => boolean): void;
}

export class Sweep {
  readonly #deletion: Related;
  readonly #marks: Marks;
  readonly #candidates: ReadonlyMap<ResourceKey, Candidate>;
  readonly #stacks: ReadonlySet<string | undefined>;

  constructor(deletion: Related, marks: Marks) {
    const own = deletion.candidates.filter(({ isForeign }) => !isForeign);
    this.#deletion = deletion;
    this.#marks = marks;
    this.#candidates = new Map(own.map((one) => [deletion.ownership.keyOf(one.owned.urn), one]));
    this.#stacks = new Set(own.map(({ owned }) => owned.stack));
  }

  /** Marks the candidates that a staying resource uses. Those stay too, so the caller repeats it until nothing is new. */
  mark(): void {
    const { ownership, graph } = this.#deletion;
    const going = [...this.#candidates].flatMap(([key, { owned }]) => (this.#marks.reasons.has(key) ? [] : owned));
    // If all are kept already, their hints still need the further reasons.
    if (this.#candidates.size === 0) return;
    const goingAlong = new Set(contentsAtAnyDepth(ownership, going).map(({ urn }) => ownership.keyOf(urn)));
    const kept = this.#kept();
    const guarded = lazily(() => this.#guarded(kept));
    for (const keeper of [...kept, ...this.#others()]) {
      const { resource, name } = keeper;
      if (goingAlong.has(ownership.keyOf(resource.urn))) continue;
      const held = usesOfKeeper(graph, keeper).filter((use) => this.#holds(keeper, use, guarded));
      this.#marks.keepNeeded(
        [...held.map(({ key }) => key), ...this.#waysInto(held, resource)],
        name,
        keeper.standing === 'kept' ? undefined : resource,
        (key) => {
          const own = held.filter((use) => use.key === key);
          return own.length > 0 && own.every((use) => this.#isIndirect(use));
        },
      );
    }
  }

  /** The public grants of the resources that stay only for `user`. Without them it could not reach those resources. */
  #waysInto(held: readonly Use[], user: User): readonly ResourceKey[] {
    const { ownership, graph } = this.#deletion;
    if (ownership.hasTrait(user, 'isGrant')) return [];
    return held.flatMap(({ key, sort }) => {
      const used = this.#candidates.get(key);
      const staysForUser = (this.#marks.reasons.get(key)?.kind ?? 'needed') === 'needed';
      return used !== undefined && staysForUser && STATED.includes(sort)
        ? graph.usedBy(used.owned, ['public grant'])
        : [];
    });
  }

  #kept(): readonly Keeper[] {
    return [...this.#marks.reasons.keys()]
      .flatMap((key) => this.#candidates.get(key) ?? [])
      .map(({ owned, name }) => ({
        standing: 'kept',
        resource: this.#deletion.graph.asRead(owned),
        name: phrase('user_kept', name),
      }));
  }

  readonly #others = lazily((): readonly Keeper[] => {
    const { ownership, graph, leaving, staying: { keepers = [] } = {} } = this.#deletion;
    const isGoing = (key: ResourceKey) => this.#candidates.has(key) || leaving?.has(key) === true;
    // An apply settles only its own steps' requests, so the create of a removed step stays open.
    const settling = this.#deletion.way === 'prune' ? new Set<string>() : this.#stacks;
    return withRestOfLog(ownership, graph, keepers, isGoing, settling);
  });

  /**
   * Whether this use keeps the candidate. Ordinarily it does. A grant, or a part that is only guessed to be used, stays
   * only along with its account or container.
   */
  #holds({ standing, resource }: Keeper, { key, sort }: Use, guarded: () => ReadonlySet<string>): boolean {
    const { way } = this.#deletion;
    const candidate = this.#candidates.get(key);
    if (candidate === undefined || sort === 'former key') return false;
    if (standing === 'kept') return true;
    if (standing === 'logged' && this.#isWaived(resource, sort, candidate, guarded)) return false;
    if (sort === 'upkeep') return !waives(way, 'upkeepOfDeclared');
    if (way === 'rollback' && this.#isAppliedAfter(resource, candidate)) return true;
    return this.#isIndirect({ key, sort }) ? this.#belongsToKept(candidate) : true;
  }

  #isIndirect({ key, sort }: Pick<Use, 'key' | 'sort'>): boolean {
    const candidate = this.#candidates.get(key);
    if (candidate === undefined || sort === 'result') return false;
    return sort === 'parts' || sort === 'access' || this.#deletion.ownership.hasTrait(candidate.owned, 'isGrant');
  }

  /** Whether the user was applied after the candidate, and so may rely on it. An older one has worked without it. */
  #isAppliedAfter(user: User, { owned }: Candidate): boolean {
    return Number(this.#deletion.ownership.entryOf(user.urn)?.lastExecutionId ?? 0) > Number(owned.lastExecutionId);
  }

  /** Whether a user that the run knows only from the log gets just a warning, and does not keep the candidate. */
  #isWaived(user: User, sort: UseSort, { step }: Candidate, guarded: () => ReadonlySet<string>): boolean {
    const { way, ownership } = this.#deletion;
    if (ownership.hasTrait(user, 'isGrant')) return true;
    if (this.#stacks.has(user.stack)) return false;
    const isOfPreview = ownership.entryOf(user.urn)?.isEphemeral === true;
    if (isOfPreview && sort !== 'reference' && sort !== 'result') return true;
    const isPruned = way === 'destroy' && step === undefined && sort !== 'upkeep';
    return waives(isPruned ? 'prune' : way, 'needsOfStrangers') && !guarded().has(ownership.keyOf(user.urn));
  }

  /**
   * Whether the candidate's member or parent is kept or excluded: a kept account keeps its grants, and a kept secret
   * its versions. One that simply stays declared does not count, so a team can still take a role from it.
   */
  #belongsToKept({ owned }: Candidate): boolean {
    const { ownership, graph, containment } = this.#deletion;
    const wholes = [...graph.membersOf(owned), ...containment.parentsOf(ownership.keyOf(owned.urn))];
    return wholes.some(
      (key) => this.#excluded().has(key) || (this.#marks.reasons.get(key)?.kind ?? 'shared') !== 'shared',
    );
  }

  readonly #excluded = lazily(() => {
    const { ownership, staying: { excluded = [] } = {} } = this.#deletion;
    return new Set(excluded.map(({ urn }) => ownership.keyOf(urn)));
  });

  /** The protected resources of all stacks with their contents, and all that those or the `kept` ones use. */
  #guarded(kept: readonly Keeper[]): ReadonlySet<string> {
    const { ownership, graph } = this.#deletion;
    const isRoot = (owned: Owned) =>
      !this.#candidates.has(ownership.keyOf(owned.urn)) && isProtected(protectionOf(ownership, owned));
    const roots = [...ownership.model.owned.values()].filter(isRoot);
    // A project's default protection does not say that all its contents matter.
    const shields = roots.filter((one) => ownership.holdsData(one) || appliedProtect(ownership, one.urn));
    const users = [...roots, ...contentsAtAnyDepth(ownership, shields), ...kept.map(({ resource }) => resource)];
    const usedBy = (key: ResourceKey) =>
      ownership.resources.get(key)?.flatMap((owned) => graph.usedBy(graph.asRead(owned), STATED));
    return closureOf(
      users.map(({ urn }) => ownership.keyOf(urn)),
      { get: usedBy },
    );
  }
}

/** The `keepers`, and every other resource in the log that stays. The run settles the open requests of `stacks`. */
export function withRestOfLog(
  ownership: Ownership,
  graph: UseGraph,
  keepers: readonly Keeper[],
  isGoing: (key: ResourceKey) => boolean,
  stacks: ReadonlySet<string | undefined>,
): readonly Keeper[] {
  const known = new Set(keepers.map(({ resource }) => ownership.keyOf(resource.urn)));
  const rest = [...ownership.resources].flatMap(([key, entries]) => (known.has(key) || isGoing(key) ? [] : entries));
  const logged = rest.map(
    (owned): Keeper => ({ standing: 'logged', resource: graph.asRead(owned), name: phrase('user_stays', owned.urn) }),
  );
  const isOfOthers = ({ urn, stack }: User) =>
    !stacks.has(stack) && !isGoing(ownership.keyOf(urn)) && !known.has(ownership.keyOf(urn));
  const unsettled = graph
    .unsettled()
    .filter(isOfOthers)
    .map((resource): Keeper => {
      const state = ownership.entryOf(resource.urn) === null ? 'user_interrupted' : 'user_stays';
      return { standing: 'logged', resource, name: phrase(state, resource.urn) };
    });
  return [...keepers, ...logged, ...unsettled];
}

/** The guesses about earlier revisions that do not count for a standing. */
const IDLE_GUESSES: Readonly<Record<Keeper['standing'], readonly UseSort[]>> = {
  kept: [],
  outdated: [],
  pinned: [],
  // If it has an earlier revision, it stands as outdated or pinned too.
  declared: ['pinned', 'revision'],
  // The wide guess would let one team's canary stop the prunes of all others.
  logged: ['pinned'],
};

export function usesOfKeeper(graph: UseGraph, { resource, standing }: Keeper): readonly Use[] {
  const uses = graph.usesOf(resource).filter(({ sort }) => !IDLE_GUESSES[standing].includes(sort));
  return standing === 'pinned' ? uses.filter(({ sort }) => sort === 'pinned') : uses;
}
