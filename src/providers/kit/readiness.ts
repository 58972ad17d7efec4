import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { type Readiness, readinessWarnings } from '../../core/steps/readiness.ts';

/** Adds a readiness to an observation, with its warning. */
export function withReadiness(seen: PresentObservation, readiness: Readiness | undefined): PresentObservation {
  if (readiness === undefined) return seen;
  // The warning of an unfinished restart says more: the apply starts the machine.
  if (seen.restart === 'interrupted') return { ...seen, readiness };
  return { ...seen, readiness, warnings: [...readinessWarnings(readiness), ...seen.warnings] };
}
