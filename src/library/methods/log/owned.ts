import { failure } from '../../../core/diagnostics.ts';
import type { OwnedReport } from '../../../core/documents/reports.ts';
import { Ownership } from '../../../ownership/identity/resource-index.ts';
import { readTime } from '../../../playbook/syntax/scalars.ts';
import { listOwned } from '../../../verbs/log.ts';
import type { Call } from '../../run/call.ts';
import { readTargetState } from '../../run/log-target.ts';
import { presentSteps } from '../../run/named-resources.ts';
import { withLogs } from '../../wiring/logs.ts';
import { withEphemeralStacks } from '../../workspace/configuration.ts';
import { openWorkspace } from '../../workspace/workspace.ts';

export async function logOwned(call: Call): Promise<OwnedReport> {
  const { flags, listener } = call;
  const at = flags.at === null ? null : readTime(flags.at);
  if (flags.at !== null && at === null) {
    const detail = `--at ${flags.at}: a time is written 2026-01-31T12:00:00Z, a day 2026-01-31, and the calendar must have that day.`;
    throw failure('USAGE', detail);
  }
  const workspace = await openWorkspace(call);
  const { target, state: logged } = await withLogs(call, workspace, ({ log }) =>
    readTargetState(call, at === null ? log : { read: (name) => log.readAt(name, at) }),
  );
  const state = withEphemeralStacks(logged, workspace.config);
  // A kind's default protection is in its provider's catalogue.
  await call.catalogues.loadFor(state.model.owned.values());
  // The JSON has the steps as the log has them, and people get their present names.
  if (at === null && flags.format !== 'json')
    await presentSteps(call, workspace, new Ownership(call.catalogues, state.model));
  const report = listOwned({ catalogues: call.catalogues, state, target, stack: flags.stack, at });
  for (const resource of report.owned) listener.stream({ type: 'owned_result', resource });
  listener.stream({ type: 'summary', summary: { owned: report.owned.length, tombstoned: report.tombstoned } });
  return report;
}
