import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import { readTime } from '../../playbook/scalars.ts';
import { listOwned } from '../../verbs/owned.ts';
import { renderOwned } from '../../views/human/owned.ts';
import { ownedDocument } from '../../views/json/log.ts';
import { text } from '../command.ts';
import { CATALOGUES } from '../compose/catalogues.ts';
import { type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import { authorityOf } from '../project/authority.ts';
import { locate } from '../project/place.ts';
import { readTargetState, withLogs } from '../workflow/reading.ts';
import type { WorkflowCall } from '../workflow/types.ts';

export async function listOwnedResources(call: WorkflowCall): Promise<ExitCode> {
  const { host, flags, invocation, output } = call;
  const at = timeOf(text(invocation.options, 'at') ?? null);
  const place = await locate(host, flags, false);
  const { target: selected } = authorityOf(flags, place, []);
  const report = await withLogs(call, place, async ({ log }) => {
    const read = (target: string) => (at === null ? log.read(target) : log.readAt(target, at));
    const { target, state } = await readTargetState(call, { selected, readsCloud: false, read });
    return listOwned({ catalogues: CATALOGUES, state, target, stack: flags.stack, at });
  });
  for (const resource of report.owned) output.stream({ type: 'owned_result', resource });
  output.stream({ type: 'summary', summary: { owned: report.owned.length, tombstoned: report.tombstoned } });
  await output.result({
    diagnostics: report.diagnostics,
    human: (options) => renderOwned(report, options),
    document: () => ownedDocument(report),
  });
  return exitOfDiagnostics(report.diagnostics);
}

function timeOf(word: string | null): Date | null {
  const time = word === null ? null : readTime(word);
  if (word === null || time !== null) return time;
  throw new DiagnosticError([
    diagnostic(
      'USAGE',
      `--at ${word}: a time is written 2026-01-31T12:00:00Z, a day 2026-01-31, and the calendar must have that day.`,
    ),
  ]);
}
