import { isCollection, type Rendered, type RenderedObject } from '../../core/secrets/secret.ts';
import type { Budget } from './cost-budget.ts';
import { invalid } from './expression.ts';
import { mapOf } from './filter-arguments.ts';
import type { Known } from './known-values.ts';
import type { Apply } from './list-filters.ts';
import { isPending, NeedsResult } from './pending-values.ts';

/** The other map wins. Members may be secret or pending: they are moved and never read. */
export const combine: Apply = (value, args, budget) => {
  const isRecursive = args.get('recursive') ?? false;
  if (typeof isRecursive !== 'boolean')
    throw invalid('recursive of combine is true or false.', 'for three maps, write a | combine(b) | combine(c)');
  return merge(mapOf(value, 'combine'), mapOf(args.get('other') ?? null, 'combine'), isRecursive, budget) as Known;
};

function merge(under: RenderedObject, over: RenderedObject, isRecursive: boolean, budget: Budget): RenderedObject {
  const members = new Map(Object.entries(under));
  const keys = members.size + Object.keys(over).length;
  budget.steps(keys);
  budget.keys(keys);
  for (const [key, item] of Object.entries(over)) {
    const below = isRecursive ? members.get(key) : undefined;
    if (isRenderedMap(below) && isRenderedMap(item)) members.set(key, merge(below, item, true, budget));
    else if ([below, item].every((one) => isRenderedMap(one) || isPending(one))) throw new NeedsResult();
    else members.set(key, item);
  }
  return Object.fromEntries(members);
}

export function isRenderedMap(value: Rendered | undefined): value is RenderedObject {
  return isCollection(value) && !Array.isArray(value);
}
