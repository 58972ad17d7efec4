import { type Diagnostic, hasErrors } from '../../core/diagnostics.ts';
import type { RecoverReport } from '../../core/documents/reports.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../../library/exit-codes.ts';
import { CONNECTION_FLAGS, INPUT_FLAGS, OUTPUT_FLAGS, POLICY_FLAGS, reworded } from '../../library/flags.ts';
import { completeHints, type HintContext } from '../../library/hints/next-command.ts';
import { openPlaybook } from '../../library/playbooks/open.ts';
import { type Call, runSettings } from '../../library/run/call.ts';
import { authorityAt } from '../../library/run/log-target.ts';
import { openPolicies } from '../../library/run/policies.ts';
import { streamCounts } from '../../library/run/reporter.ts';
import { removeLeftCopies } from '../../library/system/left-copies.ts';
import { withPorts } from '../../library/wiring/providers.ts';
import { isEphemeralIn } from '../../library/workspace/configuration.ts';
import { localLogWarning, openWorkspace } from '../../library/workspace/workspace.ts';
import { recover } from '../../verbs/recover.ts';
import { recoverDocument } from '../../views/json/reports.ts';
import { recoveryView } from '../../views/model/verbs/recover.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../run/with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', 'playbooks whose auth is used']],
  flags: [
    reworded('stack', "only this stack's open requests"),
    'rollbackInterrupted',
    'abandon',
    ...POLICY_FLAGS,
    'lockTimeoutMs',
    'actor',
    ...INPUT_FLAGS,
    ...CONNECTION_FLAGS,
    'allowPaths',
    'config',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra recover',
    'infra recover --stack gateway --credential sandbox --rollback',
    'infra recover --abandon yandex:vpc:network:b1gexamplefolder0001/acme/gateway/network',
  ],
  run: withOutput('recover', runRecover),
};

/** Only reads, unless `--rollback` is given. That deletes only resources that carry the interrupted run's nonce. */
async function runRecover(call: Call): Promise<ExitCode> {
  const { host } = call;
  const { stack, abandon, emulator, rollbackInterrupted: rollback } = call.flags;
  await call.catalogues.loadAll();
  await removeLeftCopies(host);
  const loaded = call.operands.length === 0 ? null : await openPlaybook(call);
  const workspace = loaded ?? (await openWorkspace(call, { mustWrite: true }));
  const interrupts = call.listenForInterrupts(true);
  try {
    const settings = runSettings(call, workspace, interrupts);
    const playbooks = loaded === null ? [] : [loaded];
    const context = { call, workspace, playbooks, mayWrite: true, readOnly: !rollback, signal: settings.abort };
    const notices: Diagnostic[] = [...(loaded ?? workspace.config).notices];
    const policiesOf = async (stacks: readonly string[]) => {
      const opened = await openPolicies(call, workspace.config, stacks);
      notices.push(...opened.notices);
      return opened.policies;
    };
    const rules = { policiesOf, isEphemeral: isEphemeralIn(workspace.config) };
    const report = await withPorts(context, async (ports) => {
      const { authOf, target } = await authorityAt(call, workspace, loaded, ports.log);
      return recover(ports, { target, stack, abandon, rollback, settings, authOf, history: ports.log, ...rules });
    });
    const diagnostics = [...notices, ...localLogWarning(host, workspace, emulator), ...report.diagnostics];
    await printReport({ ...call, loaded }, { ...report, diagnostics });
    const failed = hasErrors(diagnostics) ? exitOfDiagnostics(diagnostics, interrupts.received()) : EXIT.done;
    return strongest([failed, report.unresolved.length > 0 ? EXIT.uncertain : EXIT.done]);
  } finally {
    interrupts.dispose();
  }
}

async function printReport(run: Call & HintContext, found: RecoverReport): Promise<void> {
  const lists = {
    resolved: completeHints(run, found.resolved),
    unresolved: completeHints(run, found.unresolved),
    rolled_back: completeHints(run, found.rolled_back),
    abandoned: completeHints(run, found.abandoned),
  };
  const report = { ...found, ...lists, diagnostics: completeHints(run, found.diagnostics) };
  streamCounts(run.output, lists);
  await run.output.result(report, {
    view: () => recoveryView(report),
    json: () => recoverDocument(report),
  });
}
