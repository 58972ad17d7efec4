import { compareText } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import type { Ownership } from './identity.ts';

/** The URNs that playbooks declare, and the cloud ids of the resources that were read. */
export interface Declared {
  readonly urns: Iterable<string>;
  readonly resourceIds?: Iterable<string>;
}

/** The owned resources of all stacks that are declared under none of their names, sorted by URN. */
export function detectOrphans(ownership: Ownership, { urns, resourceIds = [] }: Declared): readonly Owned[] {
  const byId = [...resourceIds].flatMap((id) => ownership.withId(id).map(({ urn }) => urn));
  const declared = new Set([...urns, ...byId].map((urn) => ownership.keyOf(urn)));
  return [...ownership.resources].flatMap(([key, entries]) => (declared.has(key) ? [] : entries)).sort(byUrn);
}

/** The orphans of one stack. A resource that another stack owns too is never among them. */
export function detectOrphansScoped(ownership: Ownership, stack: string, declared: Declared): readonly Owned[] {
  return detectOrphans(ownership, declared).filter(({ urn }) =>
    ownership.ownedAs(urn).every((entry) => entry.stack === stack),
  );
}

/** The entries of each resource that is owned under several URNs. */
export function detectAliases({ resources }: Ownership): readonly (readonly Owned[])[] {
  const groups = [...resources.values()].filter(({ length }) => length > 1).map((group) => group.toSorted(byUrn));
  return groups.sort(([a], [b]) => compareText(a?.urn ?? '', b?.urn ?? ''));
}

export function byUrn(a: { readonly urn: string }, b: { readonly urn: string }): number {
  return compareText(a.urn, b.urn);
}
