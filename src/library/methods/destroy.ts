import { unprunedIn } from '../../core/documents/plan.ts';
import { isTargeted } from '../../ownership/identity/target-selection.ts';
import { type Applied, planOrApply, runOnLiveResources } from '../run/apply-plan.ts';
import type { Call } from '../run/call.ts';
import type { Planned } from '../run/playbook-run.ts';

type DestroyResult = (Planned | Applied) & {
  /** A confirmed destroy of whole playbooks has left some of their resources owned. */
  readonly hasLeftovers: boolean;
};

export function destroy(call: Call): Promise<DestroyResult> {
  return runOnLiveResources(call, async (run) => {
    const { flags } = run;
    const result = await planOrApply(run);
    const hasUnpruned = unprunedIn(result.report).length > 0;
    const leavesAny = hasUnpruned || result.report.diagnostics.some(({ code }) => code === 'STILL_OWNED');
    return {
      ...result,
      hasLeftovers: leavesAny && result.kind === 'applied' && !isTargeted(flags),
    };
  });
}
