// The text and the exit code that `plan`, `apply`, `adopt` and `destroy` share.
import type { ExitCode } from '../library/exit-codes.ts';
import type { ResultOf } from '../library/methods.ts';
import { planOrApplyDocument } from '../views/json/plan.ts';
import { applyView } from '../views/model/verbs/apply.ts';
import { planView } from '../views/model/verbs/plan.ts';
import type { Detail, View } from '../views/model/view.ts';
import { exitOfApply, exitOfPlan } from './exit-codes.ts';
import type { MethodRun } from './run-method.ts';

type PlannedOrApplied = ResultOf<'plan'> | Extract<ResultOf<'apply'>, { kind: 'applied' }>;

/** A command's own additions. */
interface Additions {
  readonly addTo?: (view: View) => View;
  readonly json?: () => object;
}

/** Prints a plan or the report of its apply, and returns its exit code. */
export async function showPlanOrApply(
  result: PlannedOrApplied,
  { output, flags, interruptedBy }: MethodRun,
  { addTo = (view) => view, json = () => planOrApplyDocument(result.report) }: Additions = {},
): Promise<ExitCode> {
  await output.result(result.report, { view: (detail) => addTo(viewOf(result, detail)), json });
  return result.kind === 'planned'
    ? exitOfPlan(result.report, flags.detailedExitcode, interruptedBy())
    : exitOfApply(result.report, interruptedBy());
}

function viewOf(result: PlannedOrApplied, detail: Detail): View {
  const options = { ...detail, applyCommand: result.applyCommand };
  return result.kind === 'planned'
    ? planView(result.report, options)
    : applyView(result.report, { ...options, recoverCommand: result.recoverCommand, planCommand: result.planCommand });
}
