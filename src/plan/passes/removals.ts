// The passes that hold all removals of a plan to the two rules: removal comes last, and takes only what nothing uses.

import { holdRemovals } from '../decide/set-decision.ts';
import { awaitPhaseOne, warnOfUnreadySuccessors, withHeldDependants } from '../deletion/phases.ts';
import { neededGrants, warnOfUsers } from '../deletion/remaining-users.ts';
import { sendsDelete } from '../deletion/steps-that-remove.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isConverging } from '../prepare/prepare.ts';

/** Holds the removal, by an authoritative step, of a role that a resource can't give up yet. */
export async function keepNeededGrants({ context, runs, undeclared }: PlanDraft): Promise<void> {
  const holds = await neededGrants(context, runs, undeclared?.all ?? []);
  if (holds.size > 0) holdRemovals(withHeldDependants(holds, runs));
}

export function splitIntoPhases({ context, runs, graph }: PlanDraft): void {
  if (!isConverging(context.prepared) || !runs.some(sendsDelete)) return;
  holdRemovals(withHeldDependants(awaitPhaseOne(context, graph), runs));
  warnOfUnreadySuccessors(runs);
}

export function nameRemainingUsers({ context, graph }: PlanDraft): Promise<void> {
  return warnOfUsers(context, graph);
}

export async function announceReviewedSteps(draft: PlanDraft): Promise<void> {
  for (const run of draft.runs) if (draft.underReview.has(run.address)) await draft.announce(run);
}
