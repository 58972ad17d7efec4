import { groupBy, topologicalOrder } from '../../core/graph.ts';
import type { PreparedStep } from '../prepare/link-steps.ts';
import { firmDependencies } from '../prepare/soft-dependencies.ts';

// A digest covers the order of the steps and each step's dependencies, but only the firm dependencies: the kinds that
// release 0.2.0 already inferred. So any newly inferred dependency must be soft, or stored plans become stale.

/**
 * Sorts the steps for the digest. Steps with the same `sectionOf` stay together, and the groups come in the order of
 * their first steps. Within a group, the steps get the order that they would have without their soft dependencies
 * (`item.soft` and `softAfter`), which the digest must not cover.
 */
export function inDigestOrder<T extends { readonly item: PreparedStep }>(
  runs: T[],
  sectionOf: (run: T) => string,
): T[] {
  return [...groupBy(runs, sectionOf).values()].flatMap((section) => {
    if (section.every(({ item }) => !item.soft?.length && item.declaration.softAfter === undefined)) return section;
    const byAddress = new Map(section.map((run) => [run.item.declaration.address, run]));
    const earlier = ({ item }: T) =>
      [...firmDependencies(item), ...(item.declaration.after ?? [])].filter((other) => byAddress.has(other));
    const ordering = topologicalOrder(new Map([...byAddress].map(([address, run]) => [address, earlier(run)])));
    return ordering.kind === 'ordered' ? ordering.order.flatMap((address) => byAddress.get(address) ?? []) : section;
  });
}
