import { append, groupBy } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import type { WithLive } from '../core/steps/catalogue.ts';
import { once } from '../core/values/value.ts';
import type { Uses } from './containment.ts';
import type { Ownership, Placed, ResourceKey } from './identity.ts';

/** A resource that may need other resources. `dependsOn` has the URNs that its step depends on, or last depended on. */
export type User = Placed & WithLive & Pick<Owned, 'dependsOn'>;

export type Needs = (user: User) => readonly ResourceKey[];

/**
 * Returns a function that lists which of `resources` a given resource needs in order to work. These are the resources
 * that its fields name, the grants of its service account, and its step's dependencies. A dependency on a data store
 * includes the store's contents, such as a Cloud SQL instance's databases.
 */
export function needsAmong(ownership: Ownership, resources: readonly (Placed & WithLive)[]): Needs {
  const byProvider = groupBy(resources, ({ provider }) => provider);
  const finderOf = once((provider) => ownership.catalogues.get(provider)?.needsAmong?.(byProvider.get(provider) ?? []));
  const byDependency = new Map<ResourceKey, string[]>();
  for (const resource of resources) {
    const stores = ownership.hasTrait(resource, 'isGrant') ? [] : storesAround(ownership, resource);
    for (const { urn } of [resource, ...stores]) append(byDependency, ownership.keyOf(urn), resource.urn);
  }
  return (user) => {
    const named = byProvider.has(user.provider) ? (finderOf(user.provider)?.(user) ?? []) : [];
    const dependencies = (user.dependsOn ?? []).flatMap((urn) => byDependency.get(ownership.keyOf(urn)) ?? []);
    const keys = new Set([...named, ...dependencies].map((urn) => ownership.keyOf(urn)));
    return [...keys].filter((key) => key !== ownership.keyOf(user.urn));
  };
}

/**
 * Returns a function that lists the resources which must stay when a given resource is kept from deletion. These are
 * its needs among `resources`, as in `needsAmong` but without its step's dependencies, and any owned resources that
 * keep it working: its billing link, further APIs, and its way to the network, such as routes and NAT.
 */
export function keptNeedsAmong(ownership: Ownership, resources: readonly Placed[]): Uses {
  const needs = needsAmong(ownership, resources);
  const finderOf = once((provider) => {
    const all = [...ownership.model.owned.values()].filter((owned) => owned.provider === provider);
    return ownership.catalogues.get(provider)?.upkeepAmong?.(all);
  });
  return (kept) => {
    const upkeep = (finderOf(kept.provider)?.(kept) ?? []).map((urn) => ownership.keyOf(urn));
    return [...needs({ ...kept, dependsOn: [] }), ...upkeep];
  };
}

function storesAround(ownership: Ownership, resource: Placed): readonly Owned[] {
  const containers = ownership.containersOf(resource).flatMap((id) => ownership.withId(id));
  return containers.filter((container) => ownership.hasTrait(container, 'holdsData'));
}
