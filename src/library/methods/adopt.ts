import type { PlanStep } from '../../core/documents/plan.ts';
import { acceptedLines } from '../../verbs/adopt.ts';
import { acceptedTexts } from '../../views/model/adopt.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { type Flags, PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { planOrApply } from '../run/apply-plan.ts';
import type { Method } from '../run/call.ts';
import type { Appendix, PlaybookRun } from '../run/playbook-run.ts';

export const method: Method = {
  flags: [reworded('confirm', 'the digest of the reviewed adoption'), ...PLAYBOOK_FLAGS, 'preflight', 'save'],
  run: (call) => planOrApply(call, differingLines),
};

/** Lists the playbook lines that differ from the adopted values. */
function differingLines({ loaded, flags, catalogues }: PlaybookRun): Appendix {
  return ({ steps }) => {
    const adopted = steps.filter((step) => ('outcome' in step ? step.outcome === 'adopted' : step.change === 'adopt'));
    const differs = acceptedLines(loaded.playbook, adopted, catalogues);
    return { lines: acceptedTexts(differs), keys: { differs }, exit: exitOfAbsent(steps, flags) };
  };
}

function exitOfAbsent(steps: readonly PlanStep[], { confirm, detailedExitcode }: Flags): ExitCode {
  const absent = steps.filter(({ diagnostics }) => diagnostics.some(({ code }) => code === 'ADOPT_ABSENT'));
  // An absent resource is blocked when it is the only one selected.
  if (confirm === null && absent.some(({ change }) => change === 'blocked')) return EXIT.refused;
  return absent.length > 0 && (confirm !== null || detailedExitcode) ? EXIT.pending : EXIT.done;
}
