import { closureOf, type Edges, reversed } from '../../core/graph.ts';
import type { Owned } from '../../core/log/fold.ts';
import type { Identified } from '../../core/steps/action-spec.ts';
import { objectOf, omit, once } from '../../core/values/value.ts';
import type { Kind, Ownership, Placed, ResourceKey } from '../identity/resource-index.ts';

/**
 * The parents of the owned resources of all stacks. A resource's parents are the owned containers and dependencies that
 * its URN or its recorded fields name, such as its project.
 */
export class Containment {
  readonly #ownership: Ownership;
  readonly #leaving: ReadonlySet<ResourceKey>;
  readonly #updates: ReadonlyMap<Placed | undefined, Placed>;
  readonly #parents = new Map<ResourceKey, readonly ResourceKey[]>();

  /**
   * `leaving` has the resources that the run moves or deletes. They count as having no parents. `updates` has the
   * declared values of those that it updates, whose facts lose the parents that these values replace.
   */
  constructor(ownership: Ownership, leaving: ReadonlySet<ResourceKey> = new Set(), updates: readonly Placed[] = []) {
    this.#ownership = ownership;
    this.#leaving = leaving;
    this.#updates = new Map(updates.map((update) => [ownership.model.owned.get(update.urn), update]));
  }

  parentsOf(key: ResourceKey): readonly ResourceKey[] {
    return this.#parents.getOrInsertComputed(key, () => {
      const entries = this.#leaving.has(key) ? [] : (this.#ownership.resources.get(key) ?? []);
      return entries.flatMap((entry) => this.#namedParents(entry));
    });
  }

  ancestorsOf(key: ResourceKey): readonly ResourceKey[] {
    return this.#withAncestors(this.parentsOf(key)).filter((other) => other !== key);
  }

  /** Whether each is an ancestor of the other, as two security groups are whose rules name each other. */
  isMutual(key: ResourceKey, ancestor: ResourceKey): boolean {
    return this.ancestorsOf(ancestor).includes(key);
  }

  /** The owned resources that contain `placed` at any depth, or may contain it. `placed` itself need not be owned. */
  around(placed: Placed): readonly ResourceKey[] {
    return [...this.#withAncestors(this.#namedParents(placed)), ...this.possibleParents(placed)];
  }

  /** The owned resources whose cloud ids `placed` has as those of its containers. */
  containersOf(placed: Placed): readonly ResourceKey[] {
    const ownership = this.#ownership;
    const containers = ownership.containersOf(placed).flatMap((id) => ownership.containerWithId(placed, id));
    return containers.map(({ urn }) => ownership.keyOf(urn));
  }

  /**
   * Maps each resource's URN to the URNs of the other `resources` that must be deleted before it: its direct contents,
   * and the resources whose facts record a dependency on it.
   */
  dependantsAmong(resources: readonly Owned[]): Edges {
    const keyOf = (urn: string) => this.#ownership.keyOf(urn);
    const urns = new Map(resources.map(({ urn }) => [keyOf(urn), urn]));
    const needsOf = ({ urn, dependsOn = [] }: Owned) =>
      [...this.parentsOf(keyOf(urn)), ...dependsOn.map(keyOf)].flatMap((key) => urns.get(key) ?? []);
    return reversed(new Map(resources.map((owned) => [owned.urn, needsOf(owned)])));
  }

  /**
   * For a resource whose facts name no owned parent: every owned resource that might contain it. For example, any
   * folder might contain a project whose parent is unknown. Empty if the facts do name an owned parent.
   */
  possibleParents(placed: Placed): readonly ResourceKey[] {
    const { catalogues, model } = this.#ownership;
    const mayBeInside = catalogues.get(placed.provider)?.deletion.mayBeInside(placed) ?? null;
    if (mayBeInside === null || this.#namedParents(placed).length > 0) return [];
    return [...model.owned.values()]
      .filter((outer) => outer.urn !== placed.urn && outer.provider === placed.provider && mayBeInside(outer))
      .map(({ urn }) => this.#ownership.keyOf(urn));
  }

  #withAncestors(keys: readonly ResourceKey[]): readonly ResourceKey[] {
    return [...closureOf(keys, { get: (key) => this.parentsOf(key) })];
  }

  /** The resource's containers, without those that the run's update of it stops naming. */
  #containersAfterUpdate(placed: Placed): readonly string[] {
    const [before, update] = [this.#ownership.containersOf(placed), this.#updates.get(placed)];
    if (update === undefined) return before;
    // A field that has left the step may keep its live value. The entries of an access list are revoked.
    const list = this.#ownership.catalogues.get(placed.provider)?.traitsOf(placed.resourceType).accessList?.field;
    const lastDesired = { ...omit(objectOf(placed.lastDesired), [list ?? '']), ...objectOf(update.lastDesired) };
    const after = this.#ownership.containersOf({ ...placed, lastDesired });
    return before.filter((name) => after.includes(name));
  }

  #namedParents(placed: Placed): readonly ResourceKey[] {
    const ownership = this.#ownership;
    const parents = this.#containersAfterUpdate(placed).flatMap((name) => [
      ...ownership.containerWithId(placed, name),
      ...ownership.ownedAs(name),
    ]);
    const keys = new Set(parents.map(({ urn }) => ownership.keyOf(urn)));
    return [...keys].filter((key) => key !== ownership.keyOf(placed.urn));
  }
}

type Outer = Kind & Pick<Owned, 'urn' | 'resourceId'>;

/** The owned resources inside these, at any depth, that the cloud deletes together with them. */
export function contentsAtAnyDepth(
  ownership: Ownership,
  containers: readonly Outer[],
  absent?: ReadonlySet<ResourceKey>,
): readonly Owned[] {
  const inside = (outer: Outer) =>
    [outer.urn, outer.resourceId ?? '']
      .flatMap((name) => ownership.deletedWith(outer, name))
      .filter((inner) => inner.urn !== outer.urn && !absent?.has(ownership.keyOf(inner.urn)));
  const all = new Set(containers.flatMap(inside));
  for (const outer of all) for (const inner of inside(outer)) all.add(inner);
  return [...all];
}

/**
 * Returns a function that lists which of `resources` a given resource refers to in a field that its provider knows. Its
 * enabled API counts, and so does the member of a grant.
 */
export function referencesAmong(
  ownership: Ownership,
  resources: readonly (Placed & Identified)[],
): (user: Placed) => readonly ResourceKey[] {
  const byProvider = Map.groupBy(resources, ({ provider }) => provider);
  const finderOf = once((provider) =>
    ownership.catalogues.get(provider)?.uses.usesAmong(byProvider.get(provider) ?? []),
  );
  return (user) => {
    const urns = byProvider.has(user.provider) ? finderOf(user.provider)?.(user) : [];
    return urns?.map((urn) => ownership.keyOf(urn)) ?? [];
  };
}

/**
 * The owned resources that `inner` is a part of, as a database is of its instance. Unlike `Containment`, it leaves out
 * the resources that `inner` only depends on. `inner` itself need not be owned.
 */
export function enclosing(ownership: Ownership, inner: Placed & Pick<Owned, 'service'>): readonly Owned[] {
  const parentOf = ownership.catalogues.get(inner.provider)?.deletion.parentOf;
  if (parentOf) return ownership.containerWithId(inner, parentOf(inner));
  if (!ownership.hasTrait(inner, 'endsWithContainer')) return [];
  const parents = new Containment(ownership).around(inner).flatMap((key) => ownership.resources.get(key) ?? []);
  return parents.filter((outer) => isPartOf(ownership, inner, outer));
}

/** Whether `inner`, which lies in `outer`, is a part of it. A table is a part of its dataset, but not of its project. */
export function isPartOf(
  ownership: Ownership,
  inner: Kind & Pick<Owned, 'service'>,
  outer: Pick<Owned, 'service'>,
): boolean {
  return inner.service === outer.service || ownership.hasTrait(inner, 'isGrant');
}
