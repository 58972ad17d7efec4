import { diagnostic } from '../../core/diagnostics.ts';
import { forgetAdvice, managersOf } from '../../ownership/managed-by-other-resource.ts';
import type { PlanDraft } from '../plan-draft.ts';
import type { StepRun } from '../step-run.ts';

/** Names the manager of each adopted resource that the plan would delete or create again, or that has lost its step. */
export async function warnOfManagers(draft: PlanDraft): Promise<void> {
  const { ownership } = draft.context;
  const ofSteps = draft.runs.flatMap((run) => {
    const isAtStake = run.kind === 'delete' || run.change === 'create';
    const owned = isAtStake ? ownership.model.owned.get(run.urn ?? '') : undefined;
    return owned === undefined ? [] : { run, owned, live: run.live?.resource };
  });
  const withStep = new Set(ofSteps.map(({ owned }) => owned.urn));
  const undeclared = draft.undeclared?.selected.flatMap((owned) => (withStep.has(owned.urn) ? [] : { owned })) ?? [];
  const managers = await managersOf(ownership, [...ofSteps, ...undeclared]);
  for (const { run, owned } of ofSteps) {
    if (run.kind !== 'delete' || !managers.has(owned)) continue;
    run.note(diagnostic('MANAGED_ELSEWHERE', `It is managed by ${managers.get(owned)}, which may still need it.`));
    if (run.held?.reason === 'retained' && ['leftover', 'not_enforcing'].includes(run.held.why.key)) adviseNoPrune(run);
    if (draft.shown.has(run)) draft.show(run);
  }
  draft.diagnostics.push(...forgetAdvice(managers));
}

/** The plan's warning has the one `forget` for all of them. */
function adviseNoPrune({ diagnostics }: StepRun): void {
  const at = diagnostics.findIndex(({ code }) => code === 'NOT_PRUNED');
  const found = diagnostics[at];
  const hint = "Another resource manages it, so stop managing it. The plan's warning has the forget command.";
  if (found !== undefined) diagnostics[at] = { ...found, hint };
}
