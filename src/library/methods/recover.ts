import { type Diagnostic, DiagnosticError, hasErrors } from '../../core/diagnostics.ts';
import type { RecoverReport } from '../../core/documents/reports.ts';
import type { Step } from '../../core/steps/step.ts';
import { recover } from '../../verbs/recover.ts';
import { recoverDocument } from '../../views/json/reports.ts';
import { recoveryView } from '../../views/model/verbs/recover.ts';
import { EXIT, type ExitCode, exitOfDiagnostics, strongest } from '../exit-codes.ts';
import { completeHints, type HintContext } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { openStackFromLog } from '../playbooks/stack-from-log.ts';
import { type Call, runSettings } from '../run/call.ts';
import { authorityAt } from '../run/log-target.ts';
import { openPolicies } from '../run/policies.ts';
import { streamCounts } from '../run/reporter.ts';
import { removeLeftCopies } from '../system/left-copies.ts';
import { withPorts } from '../wiring/providers.ts';
import { type Configuration, isEphemeralIn } from '../workspace/configuration.ts';
import { localLogWarning, openWorkspace } from '../workspace/workspace.ts';

/** Only reads, unless `--rollback` is given. That deletes only resources that carry the interrupted run's nonce. */
export async function runRecover(call: Call): Promise<ExitCode> {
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
      const { target, ...authority } = await authorityAt(call, workspace, loaded, ports.log);
      const lenders = loaded === null ? await lendersOf(call, workspace.config) : [];
      const authOf = (name: string, provider: string) =>
        authority.authOf(
          name,
          provider,
          name === workspace.config.selected?.name ? lenders.find((step) => step.provider === provider) : undefined,
        );
      return recover(ports, { target, stack, abandon, rollback, settings, authOf, history: ports.log, ...rules });
    });
    const diagnostics = [...notices, ...localLogWarning(host, workspace, emulator), ...report.diagnostics];
    await showReport({ ...call, loaded }, { ...report, diagnostics });
    const failed = hasErrors(diagnostics) ? exitOfDiagnostics(diagnostics, interrupts.received()) : EXIT.done;
    return strongest([failed, report.unresolved.length > 0 ? EXIT.uncertain : EXIT.done]);
  } finally {
    interrupts.dispose();
  }
}

/** For each provider, a step of the selected stack that lends its auth and settings. The log's target gives the endpoint. */
async function lendersOf(call: Call, config: Configuration): Promise<readonly Step[]> {
  if (config.selected === null || call.flags.emulator) return [];
  try {
    const { defaults = [] } = (await openStackFromLog(call, config)).playbook;
    return defaults.map((step) => ({ ...step, endpoint: null }));
  } catch (error) {
    // The caller's config.yaml may have a credential for the stack. If not, the report asks for one.
    if (error instanceof DiagnosticError) return [];
    throw error;
  }
}

async function showReport(run: Call & HintContext, found: RecoverReport): Promise<void> {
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
