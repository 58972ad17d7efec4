// A provider infers dependencies among all the steps of a run. None may make an environment wait for a later one.
import { stackName } from '../../core/log/fold.ts';
import type { EnginePorts } from '../engine-ports.ts';
import type { PreparedStep } from './link-steps.ts';

type Items = ReadonlyMap<string, PreparedStep>;

/**
 * Drops each inferred dependency on a step of a later environment, so that the earlier one runs as it would alone. If
 * its own stack declares the same resource, that step takes the place. A dependency without which the resource can't
 * exist stays, and `awaitEarlierEnvironments` refuses it if both steps write.
 */
export function withoutLaterEnvironments(items: Items, earlierStacks: EnginePorts['earlierStacks']): Items {
  const stackOf = ({ step }: PreparedStep) => stackName(step.selectedStack ?? step.stack);
  const stacks = new Set([...items.values()].map(stackOf));
  if (![...stacks].some((stack) => earlierStacks?.(stack).some((one) => stacks.has(one)))) return items;
  const byUrn = Map.groupBy([...items.values()], ({ declaration }) => declaration.urn);
  const inOrder = (item: PreparedStep): PreparedStep => {
    const isLater = (other: PreparedStep) => earlierStacks?.(stackOf(other)).includes(stackOf(item));
    const instead = (address: string): readonly string[] => {
      const other = items.get(address);
      if (other === undefined || !isLater(other) || item.step.dependsOn.includes(address)) return [address];
      const { urn } = other.declaration;
      const twins = (urn === null ? [] : (byUrn.get(urn) ?? [])).filter((one) => stackOf(one) === stackOf(item));
      if (twins.length > 0) return twins.flatMap((one) => (one === item ? [] : one.step.address));
      return item.declaration.needs?.includes(address) ? [address] : [];
    };
    const dependsOn = [...new Set(item.dependsOn.flatMap(instead))].sort();
    const after = item.after.filter((address) => !isLater(items.get(address) ?? item));
    return { ...item, dependsOn, after };
  };
  return new Map([...items].map(([address, item]) => [address, inOrder(item)]));
}
