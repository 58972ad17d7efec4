import { closureOf, type Edges, groupBy, reversed } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import { once } from '../core/values/value.ts';
import type { Ownership, Placed, ResourceKey } from './identity.ts';

/** The parents of the owned resources, across all stacks. A parent is a container or a dependency. */
export class Containment {
  readonly #ownership: Ownership;
  readonly #parents = new Map<ResourceKey, readonly ResourceKey[]>();

  /** `leaving`: resources that are about to leave their parents. */
  constructor(ownership: Ownership, leaving: ReadonlySet<ResourceKey> = new Set()) {
    this.#ownership = ownership;
    for (const [key, entries] of ownership.resources)
      this.#parents.set(key, leaving.has(key) ? [] : entries.flatMap((entry) => this.#namedParents(entry)));
  }

  parentsOf(key: ResourceKey): readonly ResourceKey[] {
    return this.#parents.get(key) ?? [];
  }

  ancestorsOf(key: ResourceKey): readonly ResourceKey[] {
    return this.#withAncestors(this.parentsOf(key)).filter((other) => other !== key);
  }

  /** The ancestors of a resource that need not be owned, with its `possibleParents`. */
  around(placed: Placed): readonly ResourceKey[] {
    return [...this.#withAncestors(this.#namedParents(placed)), ...this.possibleParents(placed)];
  }

  /** For each of these resources, the URNs of the others to delete first: its direct contents and recorded dependants. */
  dependantsAmong(resources: readonly Owned[]): Edges {
    const keyOf = (urn: string) => this.#ownership.keyOf(urn);
    const urns = new Map(resources.map(({ urn }) => [keyOf(urn), urn]));
    const needsOf = ({ urn, dependsOn = [] }: Owned) =>
      [...this.parentsOf(keyOf(urn)), ...dependsOn.map(keyOf)].flatMap((key) => urns.get(key) ?? []);
    return reversed(new Map(resources.map((owned) => [owned.urn, needsOf(owned)])));
  }

  /** For each of these resources, the URNs of the others that are inside it at any depth. */
  contentsAmong(resources: readonly Owned[]): Edges {
    const urns = new Map(resources.map(({ urn }) => [this.#ownership.keyOf(urn), urn]));
    return reversed(
      new Map([...urns].map(([key, urn]) => [urn, this.ancestorsOf(key).flatMap((outer) => urns.get(outer) ?? [])])),
    );
  }

  /** Every owned resource that could be the parent, if the facts name none. */
  possibleParents(placed: Placed): readonly ResourceKey[] {
    const { catalogues, model } = this.#ownership;
    const mayBeInside = catalogues.get(placed.provider)?.mayBeInside;
    if (mayBeInside === undefined || this.#namedParents(placed).length > 0) return [];
    return [...model.owned.values()]
      .filter((outer) => outer.urn !== placed.urn && outer.provider === placed.provider && mayBeInside(placed, outer))
      .map(({ urn }) => this.#ownership.keyOf(urn));
  }

  #withAncestors(keys: readonly ResourceKey[]): readonly ResourceKey[] {
    return [...closureOf(keys, this.#parents)] as ResourceKey[];
  }

  #namedParents(placed: Placed): readonly ResourceKey[] {
    const ownership = this.#ownership;
    const parents = ownership
      .containersOf(placed)
      .flatMap((name) => [...ofOwnKind(ownership.withId(name), placed), ...ownership.ownedAs(name)]);
    const keys = new Set(parents.map(({ urn }) => ownership.keyOf(urn)));
    return [...keys].filter((key) => key !== ownership.keyOf(placed.urn));
  }
}

/** Services share ids such as `projects/p/instances/main`. The real parent's type starts that of its contents. */
function ofOwnKind(parents: readonly Owned[], inner: Placed): readonly Owned[] {
  const own = parents.filter(({ resourceType }) => inner.resourceType.startsWith(`${resourceType}.`));
  return own.length > 0 ? own : parents;
}

export type Uses = (user: Placed) => readonly ResourceKey[];

/** Finds which of `resources` another one uses without being inside them, such as its API or a grant's service account. */
export function usesAmong(ownership: Ownership, resources: readonly Owned[]): Uses {
  const byProvider = groupBy(resources, ({ provider }) => provider);
  const finderOf = once((provider) => ownership.catalogues.get(provider)?.usesAmong?.(byProvider.get(provider) ?? []));
  return (user) => {
    const urns = byProvider.has(user.provider) ? finderOf(user.provider)?.(user) : [];
    return urns?.map((urn) => ownership.keyOf(urn)) ?? [];
  };
}
