import { groupBy, topologicalOrder } from '../../core/graph.ts';
import type { PreparedStep } from '../prepare/link.ts';
import { firmDependencies } from '../prepare/soft-dependencies.ts';

// A digest covers each step's dependencies and the order of the steps. It has the firm dependencies alone, which are
// those that 0.2.0 knew. So a newly inferred dependency has to be a soft one.

/** Sorts each section of a plan as it would be without its soft dependencies. */
export function inDigestOrder<T extends { readonly item: PreparedStep }>(
  runs: T[],
  sectionOf: (run: T) => string,
): T[] {
  return [...groupBy(runs, sectionOf).values()].flatMap((section) => {
    if (section.every(({ item }) => !item.soft?.length)) return section;
    const byAddress = new Map(section.map((run) => [run.item.declaration.address, run]));
    const earlier = ({ item }: T) =>
      [...firmDependencies(item), ...(item.declaration.after ?? [])].filter((other) => byAddress.has(other));
    const ordering = topologicalOrder(new Map([...byAddress].map(([address, run]) => [address, earlier(run)])));
    return ordering.kind === 'ordered' ? ordering.order.flatMap((address) => byAddress.get(address) ?? []) : section;
  });
}
