import { closureOf } from '../../core/graph.ts';
import type { Planning } from '../../plan/context.ts';
import { destroyingSharesOnce, releasingAll } from '../../plan/declared/shared-between-stacks.ts';
import { graphOf, orderOf, withEdges } from '../../plan/graph/edges.ts';
import type { PreparedStep } from '../../plan/prepare/link-steps.ts';
import { intendDestroy } from '../destroy.ts';

/** `destroy --all` and `--stacks`: a stack goes after all the stacks that need it. */
export async function intendDestroyOfStacks(base: Planning): Promise<Planning> {
  const { leaving, ...start } = destroyingSharesOnce(base);
  const planning = await intendDestroy(start);
  const { prepared, ownership } = planning;
  const { selectedStacks = new Set<string>(), dependants = [] } = prepared.playbook;
  let steps = [...prepared.steps.values()].map((item) => releasingAll(item, ownership, leaving));
  for (const stack of selectedStacks) {
    const users = dependants.filter(({ needs }) => needs.includes(stack)).map((one) => one.stack);
    if (users.length > 0) steps = afterUsers(steps, stack, new Set(users));
  }
  const byAddress = new Map(steps.map((item) => [item.step.address, item]));
  return { ...planning, prepared: { ...prepared, steps: byAddress, order: orderOf(steps) } };
}

/**
 * Orders the steps of `stack` after those of its `users`. The exception is a resource that itself uses one of theirs,
 * such as a sink into a team's bucket.
 */
function afterUsers(steps: readonly PreparedStep[], stack: string, users: ReadonlySet<string | null>): PreparedStep[] {
  const first = steps.filter((item) => users.has(item.stack) && item.verdict === null).map(({ step }) => step.address);
  const early = closureOf(first, graphOf(steps));
  return steps.map((item) => {
    if (item.stack !== stack || early.has(item.step.address)) return item;
    return withEdges(item, [{ sort: 'user', to: first }]);
  });
}
