import { closureOf, groupBy, topologicalOrder } from '../core/graph.ts';
import type { Declaration } from '../core/steps/resource.ts';

// A digest covers each step's dependencies and the order of the steps. Stored digests must stay valid, so the
// dependencies that 0.2.0 did not infer count everywhere except there.

interface Dependant {
  readonly declaration: Declaration;
  readonly dependsOn: readonly string[];
  readonly after: readonly string[];
  readonly undigested?: readonly string[];
}

/** Adds dependencies among these steps that enter no digest. One that would close a circle is left out. */
export function withUndigested<T extends Dependant>(
  items: readonly T[],
  wantedBy: (item: T) => readonly string[] = ({ declaration }) => declaration.undigested ?? [],
): readonly T[] {
  if (items.every((item) => wantedBy(item).length === 0)) return items;
  const edges = new Map(items.map((item) => [item.declaration.address, [...item.dependsOn, ...item.after]]));
  return items.map((item) => {
    const { address } = item.declaration;
    const isNew = (other: string) => edges.has(other) && !item.dependsOn.includes(other);
    const added = [...new Set(wantedBy(item))].filter((one) => isNew(one) && !closureOf([one], edges).has(address));
    if (added.length === 0) return item;
    edges.get(address)?.push(...added);
    const undigested = [...(item.undigested ?? []), ...added];
    return { ...item, dependsOn: [...item.dependsOn, ...added].sort(), undigested };
  });
}

export function digestedDependencies({ dependsOn, undigested }: Dependant): readonly string[] {
  return undigested === undefined ? dependsOn : dependsOn.filter((address) => !undigested.includes(address));
}

/** Sorts each section of a plan as it would be without its undigested dependencies. */
export function inDigestOrder<T extends { readonly item: Dependant }>(runs: T[], sectionOf: (run: T) => string): T[] {
  return [...groupBy(runs, sectionOf).values()].flatMap((section) => {
    if (section.every(({ item }) => !item.undigested?.length)) return section;
    const byAddress = new Map(section.map((run) => [run.item.declaration.address, run]));
    const earlier = ({ item }: T) =>
      [...digestedDependencies(item), ...(item.declaration.after ?? [])].filter((other) => byAddress.has(other));
    const ordering = topologicalOrder(new Map([...byAddress].map(([address, run]) => [address, earlier(run)])));
    return ordering.kind === 'ordered' ? ordering.order.flatMap((address) => byAddress.get(address) ?? []) : section;
  });
}
