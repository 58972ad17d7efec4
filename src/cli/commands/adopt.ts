import type { PlanStep } from '../../core/documents/plan.ts';
import { acceptedLines } from '../../verbs/adopt.ts';
import { acceptedTexts } from '../../views/model/adopt.ts';
import type { CommandSpec } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { type Flags, PLAN_OUTPUT_FLAGS, PLAYBOOK_FLAGS, reworded } from '../flags.ts';
import { planOrApply } from '../run/apply-plan.ts';
import { withOutput } from '../run/call.ts';
import type { Appendix, PlaybookRun } from '../run/playbook-run.ts';
import { CATALOGUES } from '../wiring/catalogues.ts';

export const command: CommandSpec = {
  operands: [['<playbook...>', 'the playbooks; every selected ensure step is taken as reconcile: adopt']],
  flags: [
    reworded('confirm', 'the digest of the reviewed adoption'),
    ...PLAYBOOK_FLAGS,
    'preflight',
    'save',
    ...PLAN_OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra adopt org.yaml',
    'infra adopt org.yaml --target shared_folder --confirm <digest>',
    'infra adopt org.yaml --take-over old-stack',
  ],
  run: withOutput('adopt', (call) => planOrApply(call, differingLines)),
};

/** Lists the playbook lines that differ from the adopted values. */
function differingLines({ loaded, flags }: PlaybookRun): Appendix {
  return ({ steps }) => {
    const adopted = steps.filter((step) => ('outcome' in step ? step.outcome === 'adopted' : step.change === 'adopt'));
    const differs = acceptedLines(loaded.playbook, adopted, CATALOGUES);
    return { lines: acceptedTexts(differs), keys: { differs }, exit: exitOfAbsent(steps, flags) };
  };
}

function exitOfAbsent(steps: readonly PlanStep[], { confirm, detailedExitcode }: Flags): ExitCode {
  const absent = steps.filter(({ diagnostics }) => diagnostics.some(({ code }) => code === 'ADOPT_ABSENT'));
  // An absent resource is blocked when it is the only one selected.
  if (confirm === null && absent.some(({ change }) => change === 'blocked')) return EXIT.refused;
  return absent.length > 0 && (confirm !== null || detailedExitcode) ? EXIT.pending : EXIT.done;
}
