import type { DeclaredStep } from '../step-run.ts';

/**
 * The sorted URNs of the resources whose results the step's input takes, also by way of a read step. A URN that is
 * unknown until apply is missing until then.
 */
export function resultSources(run: DeclaredStep): readonly string[] {
  const { resultsOf } = run.item.step;
  if (resultsOf === undefined) return [];
  const addresses = new Set(resultsOf);
  const steps = run.dependencies.filter(({ address }) => addresses.has(address));
  return [...new Set(steps.flatMap((step) => (step.kind === 'read' ? resultSources(step) : (step.urn ?? []))))].sort();
}
