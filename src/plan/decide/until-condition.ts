import { causeOf, type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { Step } from '../../core/steps/step.ts';
import type { Json } from '../../core/values/value.ts';
import { lookUp, positionOf, type Results } from '../prepare/references.ts';

/**
 * A `NOT_READY` warning if the step's `until` does not hold for the live resource, or the template's own error if it
 * can't be evaluated. Null if it holds, or the step has none.
 */
export function unmetCondition(step: Step, resource: Json, results: Results): Diagnostic | null {
  if (step.until === undefined) return null;
  const source = positionOf(step, 'until');
  try {
    const why = step.until.whyFalse(resource, (reference) => lookUp(results(reference.address), reference));
    return why === null ? null : diagnostic('NOT_READY', why, { source, severity: 'warning' });
  } catch (error) {
    return { ...causeOf(error), source };
  }
}
