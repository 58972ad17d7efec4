import type { Diagnostic } from '../../core/diagnostics.ts';
import { jsonEquals } from '../../core/values/value.ts';
import type { StepRun } from '../step-run.ts';

/**
 * Drops each `DOUBTFUL_VALUE` warning, which says that the cloud may refuse an input, if the live resource shows that
 * the cloud has accepted that input. That is so if the step's resource exists, and either no field of it differs from
 * the step, or the warning is about a field that identifies it, such as its name.
 */
export function dropWarningsForLiveValues(
  diagnostics: readonly Diagnostic[],
  steps: ReadonlyMap<string, StepRun>,
): readonly Diagnostic[] {
  return diagnostics.filter((found) => {
    const run = steps.get(found.address ?? '');
    if (found.code !== 'DOUBTFUL_VALUE' || run?.present !== true) return true;
    return Object.keys(run.diff).length > 0 && !isAboutIdentity(found, run);
  });
}

function isAboutIdentity({ source }: Diagnostic, { item }: StepRun): boolean {
  return Object.entries(item.declaration.fields).some(
    ([field, rule]) => rule === 'identity' && jsonEquals(source, item.step.positions.get(`input.${field}`)),
  );
}
