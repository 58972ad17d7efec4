import { failure } from '../../core/diagnostics.ts';
import type { PlanStep } from '../../core/documents/plan.ts';
import { acceptedLines } from '../../verbs/adopt.ts';
import { acceptedTexts } from '../../views/model/verbs/adopt.ts';
import { withClosing } from '../../views/model/view.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { type Flags, PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { planOrApply } from '../run/apply-plan.ts';
import type { Call, Method } from '../run/call.ts';
import type { Appendix, PlaybookRun } from '../run/playbook-run.ts';

export const method: Method = {
  flags: [
    reworded('confirm', 'the digest of the reviewed adoption'),
    ...PLAYBOOK_FLAGS,
    'preflight',
    'save',
    'write',
    'baseline',
  ],
  run: adopt,
};

async function adopt(call: Call): Promise<ExitCode> {
  if (!call.flags.write) return planOrApply(call, (run) => ({ appendix: differingLines(run) }));
  if (call.flags.baseline)
    throw failure(
      'USAGE',
      '--baseline accepts no declared field, so --write has nothing to edit.',
      'run them one after the other',
    );
  const { editingPart } = await import('./adopt/write.ts');
  return planOrApply(call, (run) => editingPart(run, differingLines(run)));
}

/** Lists the playbook lines that differ from the adopted values. */
function differingLines({ loaded, flags, catalogues }: PlaybookRun): Appendix {
  return async ({ steps }) => {
    const adopted = steps.filter((step) => ('outcome' in step ? step.outcome === 'adopted' : step.change === 'adopt'));
    const differs = acceptedLines(loaded.playbook, adopted, catalogues);
    return {
      addTo: (view) => withClosing(view, acceptedTexts(differs)),
      keys: { differs },
      exit: exitOfAbsent(steps, flags),
    };
  };
}

function exitOfAbsent(steps: readonly PlanStep[], { confirm, detailedExitcode }: Flags): ExitCode {
  const absent = steps.filter(({ diagnostics }) => diagnostics.some(({ code }) => code === 'ADOPT_ABSENT'));
  // An absent resource is blocked when it is the only one selected.
  if (confirm === null && absent.some(({ change }) => change === 'blocked')) return EXIT.refused;
  return absent.length > 0 && (confirm !== null || detailedExitcode) ? EXIT.pending : EXIT.done;
}
