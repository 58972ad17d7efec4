import { diagnostic, failure, hasErrors } from '../../core/diagnostics.ts';
import { readTime } from '../../playbook/syntax/scalars.ts';
import { listOwned } from '../../verbs/watching/owned.ts';
import { ownedDocument, verifyDocument } from '../../views/json/reports.ts';
import { ownedView, type VerifyReport, verificationView } from '../../views/model/verbs/log.ts';
import { EXIT, type ExitCode, exitOfDiagnostics } from '../exit-codes.ts';
import type { Call } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { withLogs } from '../wiring/logs.ts';
import { withEphemeralStacks } from '../workspace/configuration.ts';
import { openWorkspace } from '../workspace/workspace.ts';

export async function verifyChain(call: Call): Promise<ExitCode> {
  const wanted = call.flags.head;
  if (wanted !== null && !/^\d{1,16}:[0-9a-f]{64}$/.test(wanted))
    throw failure('USAGE', `--head ${wanted}: a head is written <sequence>:<64 hex digits>, as an apply prints it.`);
  const report = await withLogs(call, await openWorkspace(call), async ({ log, chained }): Promise<VerifyReport> => {
    if (chained === null) {
      // A server's log rejects `verify` with its own diagnostic.
      await log.verify();
      throw new TypeError('a log without a chain can not be verified');
    }
    const checked = await chained.walk(wanted);
    const { firstBad, headFound } = checked;
    const isWhole = firstBad === null && !hasErrors(checked.diagnostics);
    // The head of a broken log proves nothing.
    const head = isWhole ? await chained.head() : null;
    const detail = `No row of ${log.url} is ${wanted}: the log was truncated or rewritten since that head was taken.`;
    const diagnostics = checked.diagnostics.concat(headFound === false ? diagnostic('CHAIN_BROKEN', detail) : []);
    return { ...checked, ok: isWhole && headFound !== false, head, diagnostics };
  });
  await call.output.result(report, {
    view: () => verificationView(report),
    json: () => verifyDocument(report),
  });
  return report.ok ? EXIT.done : exitOfDiagnostics(report.diagnostics);
}

export async function showOwned(call: Call): Promise<ExitCode> {
  const { flags, output } = call;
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
  const report = listOwned({ catalogues: call.catalogues, state, target, stack: flags.stack, at });
  for (const resource of report.owned) output.stream({ type: 'owned_result', resource });
  output.stream({ type: 'summary', summary: { owned: report.owned.length, tombstoned: report.tombstoned } });
  await output.result(report, {
    view: () => ownedView(report),
    json: () => ownedDocument(report),
  });
  return exitOfDiagnostics(report.diagnostics);
}
