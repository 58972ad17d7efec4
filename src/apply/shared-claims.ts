import { planWork } from '../plan/decide/set-decision.ts';
import { seenByStack } from '../plan/declared/shared-between-stacks.ts';
import type { StepRun } from '../plan/step-run.ts';
import type { Execution } from './execution-state.ts';

/** Shows a step the claim that another stack of this run has just recorded on its resource, so that its fact keeps it. */
export function learnSharedClaim({ steps, prepared }: Execution, run: StepRun): void {
  const address = run.item.edges?.find(({ sort }) => sort === 'sharedResource')?.to;
  const earlier = typeof address === 'string' ? steps.get(address) : undefined;
  if (earlier === undefined) return;
  const fact = earlier.end?.fact;
  run.ownership = seenByStack(earlier.ownership.withFacts(fact == null ? [] : [fact]), run.stack);
  if (run.change === 'none' && run.facts.length > 0) planWork(run, prepared.options);
}
