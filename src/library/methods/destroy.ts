import { unprunedIn } from '../../core/documents/plan.ts';
import { isTargeted } from '../../ownership/selection.ts';
import { applyCommandFor } from '../hints/next-command.ts';
import { type Applied, planOrApply, runOnLiveResources } from '../run/apply-plan.ts';
import type { Call } from '../run/call.ts';
import type { Planned } from '../run/playbook-run.ts';

type DestroyResult = (Planned | Applied) & {
  /** The same command with `--prune`, if that would delete resources which this run leaves. */
  readonly pruneCommand: string | null;
  /** A confirmed destroy of whole playbooks has left some of their resources owned. */
  readonly hasLeftovers: boolean;
};

export function destroy(call: Call): Promise<DestroyResult> {
  return runOnLiveResources(call, async (run) => {
    const { flags } = run;
    const result = await planOrApply(run);
    const hasUnpruned = unprunedIn(result.report).length > 0;
    const leavesAny = hasUnpruned || result.report.diagnostics.some(({ code }) => code === 'STILL_OWNED');
    const pruning = { ...run, flags: { ...flags, prune: true } };
    return {
      ...result,
      pruneCommand: hasUnpruned && !flags.prune ? applyCommandFor('destroy', pruning, false) : null,
      hasLeftovers: leavesAny && result.kind === 'applied' && !isTargeted(flags),
    };
  });
}
