import { hasWork, type PlanStep } from '../../core/documents/plan.ts';
import { EXIT, type ExitCode, strongest } from '../../library/exit-codes.ts';
import { type Flags, METHOD_FLAGS, refusingOffline } from '../../library/flags.ts';
import type { ResultOf } from '../../library/methods.ts';
import { adoptDocument } from '../../views/json/adopt.ts';
import { withPlaybookEdit } from '../../views/model/plan/playbook-edit.ts';
import { acceptedTexts } from '../../views/model/verbs/adopt.ts';
import type { CommandSpec } from '../command.ts';
import { PLAN_OUTPUT_FLAGS } from '../formats.ts';
import { asPlaybooks, calling, type MethodRun } from '../run-method.ts';
import { showPlanOrApply } from '../show-plan.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the playbooks (default: the stack's); each resource that they declare is adopted"]],
  flags: [...refusingOffline(METHOD_FLAGS.adopt), ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: [
    'infra adopt org.yaml',
    'infra adopt org.yaml --target shared_folder --confirm <digest>',
    'infra adopt org.yaml --write',
    'infra adopt org.yaml --include-found --target shared_folder',
    'infra adopt org.yaml --baseline',
    'infra adopt org.yaml --take-over old-stack',
  ],
  run: calling('adopt', asPlaybooks, show),
};

async function show(result: ResultOf<'adopt'>, run: MethodRun): Promise<ExitCode> {
  const { report, differs, edit, editCommand } = result;
  const hasEdit = edit !== null && !edit.isWritten && edit.files.length > 0;
  const code = await showPlanOrApply(result, run, {
    addTo: (view, { isBeforePrompt }) =>
      edit === null
        ? { ...view, closing: [...acceptedTexts(differs), ...view.closing] }
        : withPlaybookEdit(view, edit, isBeforePrompt ? null : editCommand),
    json: () => adoptDocument(result),
    question: result.kind === 'planned' && (hasWork(result.report) || hasEdit) ? 'Adopt exactly this?' : null,
  });
  const isPendingEdit = run.flags.detailedExitcode && hasEdit;
  return strongest([code, exitOfAbsent(report.steps, run.flags), isPendingEdit ? EXIT.pending : EXIT.done]);
}

function exitOfAbsent(steps: readonly PlanStep[], { confirm, detailedExitcode }: Flags): ExitCode {
  const absent = steps.filter(({ diagnostics }) => diagnostics.some(({ code }) => code === 'ADOPT_ABSENT'));
  // An absent resource is blocked when it is the only one selected.
  if (confirm === null && absent.some(({ change }) => change === 'blocked')) return EXIT.refused;
  return absent.length > 0 && (confirm !== null || detailedExitcode) ? EXIT.pending : EXIT.done;
}
