// A check that needs the plans of all steps comes after their dependants are decided, so it must block those too.
import type { Diagnostic } from '../../core/diagnostics.ts';
import { closureOf, reversed } from '../../core/graph.ts';
import { awaitedSteps } from '../graph/edges.ts';
import type { StepRun } from '../step-run.ts';
import { behindBlocked } from './dependencies.ts';
import type { Revision } from './set-decision.ts';

/** The steps whose block would pass on to this one. A resource that is kept has no work to block. */
export function blockersOf({ item }: StepRun): readonly string[] {
  return item.verdict?.kind === 'kept' ? [] : [...item.dependsOn, ...awaitedSteps(item)];
}

/** The revisions that block the steps in `blocks` for their reasons, and each step that depends on one of them. */
export function withDependants(
  runs: readonly StepRun[],
  blocks: ReadonlyMap<StepRun, readonly Diagnostic[]>,
): readonly Revision[] {
  if (blocks.size === 0) return [];
  const blocked = closureOf(
    [...blocks.keys()].map(({ address }) => address),
    reversed(new Map(runs.map((run) => [run.address, blockersOf(run)]))),
  );
  return runs
    .filter(({ address, change }) => blocked.has(address) && change !== 'blocked')
    .map((run) => {
      const first = blockersOf(run).find((address) => blocked.has(address));
      return { run, change: 'blocked', diagnostics: blocks.get(run) ?? [behindBlocked(first ?? '')] };
    });
}
