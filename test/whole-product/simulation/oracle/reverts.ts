// Rules 1 and 5, judged for `--revert`.
import type { DriftReport, Plan, PlannedStep } from '@stateless-infra/infra';
import type { Ledger } from './ledger.ts';
import { Breach, type Command, type Confirmed, hasCode, stepsOf } from './seen.ts';

export const UNSHOWN_REVERT = 'a revert changed a field that the plan did not show';

function reportedFor({ urn }: PlannedStep, { document }: Command<DriftReport>): readonly string[] | undefined {
  const entry = document?.resources?.find((one) => one.urn === urn && one.drift !== 'unchecked');
  return entry?.unmanaged_fields.map(({ path }) => path);
}

/** `drift` ran just before the plan. */
export function judgeRevertPlan({ tally }: Ledger, plan: Command<Plan>, drift: Command<DriftReport>): void {
  for (const step of stepsOf(plan.document).filter(({ reverted }) => reverted !== undefined)) {
    if (step.change === 'replace' || step.reconcile !== 'enforce')
      throw new Breach(1, 'a revert replaces a resource, or is not under enforce', step.address);
    tally.count('planned reverts');
    const reported = reportedFor(step, drift);
    const unreported = step.reverted?.find((path) => reported?.includes(path) === false);
    if (unreported === undefined) continue;
    if (hasCode(step, 'OPEN_INTENT')) tally.excuse('planned reverts', 'an open intent');
    else throw new Breach(1, 'a revert plans a field that drift does not report', `${step.address} ${unreported}`);
  }
}

/** After an undisturbed apply, the fields are at their baseline. */
export function judgeReverted({ document }: Confirmed, drift: Command<DriftReport>): void {
  for (const step of stepsOf(document).filter(({ outcome }) => outcome === 'changed')) {
    const left = step.reverted?.find((path) => reportedFor(step, drift)?.includes(path));
    if (left !== undefined) throw new Breach(5, 'a reverted field is still drift', `${step.address} ${left}`);
  }
}
