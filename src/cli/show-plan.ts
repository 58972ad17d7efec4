// The text and the exit code that `plan`, `apply`, `adopt` and `destroy` share.

import { EXIT, type ExitCode } from '../library/exit-codes.ts';
import type { ResultOf } from '../library/methods.ts';
import { isInCi } from '../library/system/system.ts';
import { planOrApplyDocument } from '../views/json/plan.ts';
import { applyView } from '../views/model/verbs/apply.ts';
import { planView } from '../views/model/verbs/plan.ts';
import type { Detail, View } from '../views/model/view.ts';
import { questionAbout } from '../views/text.ts';
import { exitOfApply, exitOfPlan } from './exit-codes.ts';
import type { MethodRun } from './run-method.ts';

type PlannedOrApplied = ResultOf<'plan'> | Extract<ResultOf<'apply'>, { kind: 'applied' }>;

/** A command's own additions. */
interface Additions {
  readonly addTo?: (view: View, detail: Detail) => View;
  readonly json?: () => object;
  /** Asked at a terminal, to confirm the plan at once. Null if it has nothing to confirm. */
  readonly question?: string | null;
}

/** Prints a plan or the report of its apply, and returns its exit code. */
export async function showPlanOrApply(
  result: PlannedOrApplied,
  run: MethodRun,
  { addTo = (view) => view, json = () => planOrApplyDocument(result.report), question = null }: Additions = {},
): Promise<ExitCode> {
  const { output, flags, interruptedBy } = run;
  const view = (detail: Detail) => addTo(viewOf(result, detail), detail);
  const exitCode = () =>
    result.kind === 'planned'
      ? exitOfPlan(result.report, flags.detailedExitcode, interruptedBy())
      : exitOfApply(result.report, interruptedBy());
  const { digest } = result.report;
  const isConfirmable = result.kind === 'planned' && digest !== null && exitCode() === EXIT.done;
  if (question !== null && isConfirmable && isTypedByPerson(run)) {
    output.preview(view);
    return run.askAndConfirm(questionAbout(result.report, question), digest);
  }
  const unconfirmed = (detail: Detail) => addTo(viewOf(result, detail, true), detail);
  await output.result(result.report, { view, json, forJob: { report: result.report, unconfirmed } });
  return exitCode();
}

/** A script runs `destroy` and `adopt` to get their plan, and may have a terminal too. A question would stall it. */
function isTypedByPerson({ host, flags }: MethodRun): boolean {
  const isAtTerminal = host.stdinIsTTY && host.stdout.isTTY && host.stderr.isTTY;
  const isForProgram = flags.format !== 'human' || flags.out.length > 0 || flags.detailedExitcode;
  return isAtTerminal && !isInCi(host.env) && !isForProgram;
}

function viewOf(result: PlannedOrApplied, detail: Detail, isAppliedByMerge = false): View {
  const options = { ...detail, applyCommand: result.applyCommand, pruneCommand: result.pruneCommand };
  return result.kind === 'planned'
    ? planView(result.report, { ...options, isAppliedByMerge })
    : applyView(result.report, {
        ...options,
        recoverCommand: result.recoverCommand,
        planCommand: result.planCommand,
      });
}
