// The passes that judge the playbook's steps, its revocations and its prunes together.

import { accessEndedBy } from '../access/step-access.ts';
import { reviewAccess } from '../access-review.ts';
import { holdRemovals, revise } from '../decide/set-decision.ts';
import { withHeldDependants } from '../deletion/phases.ts';
import type { PlanDraft } from '../plan-draft.ts';
import { isConverging } from '../prepare/prepare.ts';

/** Blocks the steps after which nobody could set an IAM policy, and warns of a policy that gets too large. */
export async function refuseLockouts(draft: PlanDraft): Promise<void> {
  const { revisions, isReordered } = await reviewAccess(draft.context, draft.graph);
  revise(revisions);
  draft.isReordered ||= isReordered;
  for (const { run } of revisions) if (draft.shown.has(run)) draft.show(run);
}

/** Makes each revocation wait for what its member gains, and holds it if such a gain is held, blocked or deferred. */
export async function revokeAfterGains({ context, runs, graph }: PlanDraft): Promise<void> {
  if (!isConverging(context.prepared) || !runs.some((run) => accessEndedBy(run).length > 0)) return;
  const { awaitGains } = await import('../access/revocations.ts');
  holdRemovals(withHeldDependants(await awaitGains(context, graph), runs));
}
