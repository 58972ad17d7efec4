import { compareText } from '../core/graph.ts';
import type { Owned } from '../core/log/fold.ts';
import type { Ownership } from './identity/resource-index.ts';

/** The URNs that the playbooks declare, and those under which the log has the resources that their steps found. */
export interface Declared {
  readonly urns: Iterable<string>;
}

/** The owned resources, of all stacks, that no playbook declares under any of their URNs. Sorted by URN. */
export function detectOrphans(ownership: Ownership, { urns }: Declared): readonly Owned[] {
  const declared = new Set([...urns].map((urn) => ownership.keyOf(urn)));
  return [...ownership.resources].flatMap(([key, entries]) => (declared.has(key) ? [] : entries)).sort(byUrn);
}

/**
 * The resources that no playbook declares and that `stack` applied last, under each of their URNs. Another stack may
 * still have an older claim on such a resource.
 */
export function detectOrphansScoped(ownership: Ownership, stack: string, declared: Declared): readonly Owned[] {
  return detectOrphans(ownership, declared).filter(({ urn }) =>
    ownership.ownedAs(urn).every((entry) => entry.stack === stack),
  );
}

/** The resources that are owned under several URNs. Each inner list has the log's entries for one such resource. */
export function detectAliases({ resources }: Ownership): readonly (readonly Owned[])[] {
  const groups = [...resources.values()].filter(({ length }) => length > 1).map((group) => group.toSorted(byUrn));
  return groups.sort(([a], [b]) => compareText(a?.urn ?? '', b?.urn ?? ''));
}

export function byUrn(a: { readonly urn: string }, b: { readonly urn: string }): number {
  return compareText(a.urn, b.urn);
}
