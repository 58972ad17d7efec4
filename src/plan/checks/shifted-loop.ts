import { type Diagnostic, diagnostic } from '../../core/diagnostics.ts';
import type { PlanContext } from '../context.ts';
import { liveStepsOf } from '../decide/read-without-planning.ts';
import type { StepRun } from '../step-run.ts';
import { judgeNewTitle } from './doubtful-titles.ts';

/** The error for an element of a loop without keys that would take, change or replace another element's resource. */
export async function whyLoopShifted(run: StepRun, context: PlanContext): Promise<readonly Diagnostic[]> {
  // The search for a resource with a name has noticed it already.
  if (run.change === 'blocked') return [];
  const why = await liveStepsOf(context).whyShifted(run.item, run.desired);
  if (why === null) return judgeNewTitle(run, context);
  return [diagnostic(run.deletion === null ? 'CONFLICT' : 'NOT_REPLACEABLE', why.detail, { hint: why.hint })];
}
