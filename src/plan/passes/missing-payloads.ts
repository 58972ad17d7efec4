import { type Diagnostic, onePerDetail } from '../../core/diagnostics.ts';
import { hasPendingWrite } from '../../core/documents/plan.ts';
import { asWarnings } from '../checks/check-type.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isUndecided } from '../plan-run.ts';
import type { StepRun } from '../step-run.ts';

/** Warns of the variables that the secret versions lack. It is no error, since the run that applies may have them. */
export function warnOfMissingPayloads(draft: PlanDraft): void {
  draft.diagnostics.push(...asWarnings(missingPayloads(draft.runs)));
}

/** An error for each variable that a step would or might send as a version's payload, and that this run lacks. */
export function missingPayloads(runs: readonly StepRun[]): readonly Diagnostic[] {
  return runs
    .filter((run) => run.kind === 'ensure' && (hasPendingWrite(run) || isUndecided(run)))
    .flatMap((run) => {
      const missing = [...(run.item.step.secrets?.values() ?? [])].flatMap(({ whyMissing }) => whyMissing ?? []);
      return onePerDetail(missing).map((why) => run.locate(why));
    });
}
