import { unprunedIn } from '../../core/documents/plan.ts';
import { isTargeted } from '../../ownership/selection.ts';
import { withPruneOffer } from '../../views/model/undeclared.ts';
import { EXIT } from '../exit-codes.ts';
import { PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { applyCommandFor } from '../hints/next-command.ts';
import { planOrApply } from '../run/apply-plan.ts';
import type { Method } from '../run/call.ts';
import type { Appendix, PlaybookRun } from '../run/playbook-run.ts';

const CONFIRM = reworded('confirm', 'the digest of the reviewed destruction');

export const method: Method = {
  flags: [CONFIRM, ...PLAYBOOK_FLAGS, 'prune', 'preflight', 'save'],
  run: (call) => planOrApply(call, (run) => ({ appendix: leftoversOf(run) })),
};

/** Offers `--prune`, and lets a confirmed, untargeted destroy exit 0 only if nothing of its playbooks stays owned. */
function leftoversOf(run: PlaybookRun): Appendix {
  const { flags } = run;
  const pruneCommand = applyCommandFor('destroy', { ...run, flags: { ...flags, prune: true } }, false);
  return async (shown) => {
    const unpruned = unprunedIn(shown);
    const leavesAny = unpruned.length > 0 || shown.diagnostics.some(({ code }) => code === 'STILL_OWNED');
    return {
      addTo: (view) => (unpruned.length > 0 && !flags.prune ? withPruneOffer(view, pruneCommand) : view),
      keys: {},
      exit: leavesAny && flags.confirm !== null && !isTargeted(flags) ? EXIT.pending : EXIT.done,
    };
  };
}
