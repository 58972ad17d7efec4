import { infra, PLAYBOOK } from '../../core/command-hints.ts';
import { type ApplyReport, type Plan, unprunedIn } from '../../core/documents/plan.ts';
import { playbooksIn } from '../../core/steps/step.ts';
import type { Call } from '../run/call.ts';
import type { LoadedPlaybook } from '../workspace/workspace.ts';
import { applyCommandFor, completeCommands } from './next-command.ts';

type Run = Call & { readonly loaded: LoadedPlaybook };

/** Whether the next plan needs no `--prune` for what this run leaves. `--no-prune` makes leftovers of that. */
export function prunesByDefault({ playbook, options }: LoadedPlaybook): boolean {
  return playbooksIn(playbook).every(({ prune, byDefault }) => prune && !(byDefault && options.prune === false));
}

/**
 * The command that plans the deletion of the undeclared resources which this run leaves. Null unless they may come as a
 * surprise: after a destroy, or under `dropped_fields: clear`, where people expect a revert to undo all of a commit.
 */
export function pruneCommandFor(run: Run, report: Plan | ApplyReport): string | null {
  const left = unprunedIn(report);
  if (run.flags.prune || report.command === 'adopt' || left.length === 0) return null;
  // The report advises `forget` for these, which must come before any prune.
  if (left.some(({ adopted }) => adopted)) return null;
  if (report.command === 'destroy')
    return applyCommandFor('destroy', { ...run, flags: { ...run.flags, prune: true } }, false);
  const { playbook, options } = run.loaded;
  const clearsFields = playbook.steps.some(({ droppedFields }) => droppedFields === 'clear');
  return clearsFields && options.prune === undefined ? completeCommands(run, infra('plan', PLAYBOOK, '--prune')) : null;
}
