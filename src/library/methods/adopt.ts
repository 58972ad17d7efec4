import { failure } from '../../core/diagnostics.ts';
import { type ApplyReport, isPending, type Plan } from '../../core/documents/plan.ts';
import type { PlaybookEdit } from '../../core/documents/playbook-edit.ts';
import { type AcceptedLine, acceptedLines, isAdopting } from '../../verbs/adopt.ts';
import { applyCommandFor } from '../hints/next-command.ts';
import { type Applied, planOrApply, runOnLiveResources } from '../run/apply-plan.ts';
import type { Call } from '../run/call.ts';
import type { Planned, PlaybookRun } from '../run/playbook-run.ts';

type AdoptResult = (Planned | Applied) & {
  /** The playbook lines that differ from the adopted values. */
  readonly differs: readonly AcceptedLine[];
  /** Null without `--write`. */
  readonly edit: PlaybookEdit | null;
  /** The command that confirms the edit, if no step is pending and so the plan itself names no command. */
  readonly editCommand: string | null;
};

export async function adopt(call: Call): Promise<AdoptResult> {
  const { write, baseline } = call.flags;
  if (write && baseline)
    throw failure(
      'USAGE',
      '--baseline accepts no declared field, so --write has nothing to edit.',
      'run them one after the other',
    );
  const editing = write ? await import('./adopt/write.ts') : null;
  return runOnLiveResources(call, async (run) => {
    const result = await planOrApply(run, async (plan) => editing?.checkEditable(run, plan));
    const { report } = result;
    const edit = (await editing?.editPlaybook(run, report)) ?? null;
    const editCommand = edit === null || edit.isWritten ? null : confirmingCommand(run, report);
    return { ...result, differs: differingLines(run, report), edit, editCommand };
  });
}

function differingLines({ loaded, catalogues }: PlaybookRun, { steps }: Plan | ApplyReport): readonly AcceptedLine[] {
  return acceptedLines(loaded.playbook, steps.filter(isAdopting), catalogues);
}

function confirmingCommand(run: PlaybookRun, { digest, steps }: Plan | ApplyReport): string | null {
  if (digest === null || steps.some(isPending)) return null;
  return `${applyCommandFor('adopt', run, false)} --confirm ${digest}`;
}
