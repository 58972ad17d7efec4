import type { PresentObservation } from '../../core/steps/action-spec.ts';
import { type Readiness, readinessWarnings } from '../../core/steps/readiness.ts';

/** Adds a readiness to an observation, with its warning. */
export function withReadiness(seen: PresentObservation, readiness: Readiness | undefined): PresentObservation {
  if (readiness === undefined) return seen;
  return { ...seen, readiness, warnings: [...readinessWarnings(readiness), ...seen.warnings] };
}
