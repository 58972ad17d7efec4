import { type Diagnostic, DiagnosticError } from '../../core/diagnostics.ts';
import type { RecoverReport } from '../../core/documents/reports.ts';
import type { Step } from '../../core/steps/step.ts';
import { recover as settleRequests } from '../../verbs/recover.ts';
import { completeHints, type HintContext } from '../hints/next-command.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { openStackFromLog } from '../playbooks/stack-from-log.ts';
import { type Call, runSettings, streamCounts } from '../run/call.ts';
import { authorityAt } from '../run/log-target.ts';
import { openPolicies } from '../run/policies.ts';
import { removeLeftCopies } from '../system/leftover-temp-files.ts';
import { withPorts } from '../wiring/providers.ts';
import { type Configuration, isEphemeralIn } from '../workspace/configuration.ts';
import { localLogWarning, openWorkspace } from '../workspace/workspace.ts';

/** Only reads, unless `--rollback` is given. That deletes only resources that carry the interrupted run's nonce. */
export async function recover(call: Call): Promise<RecoverReport> {
  const { host } = call;
  const { stack, abandon, emulator, rollbackInterrupted: rollback } = call.flags;
  await call.catalogues.loadAll();
  await removeLeftCopies(host);
  const loaded = call.playbooks.length === 0 ? null : await openPlaybook(call);
  const workspace = loaded ?? (await openWorkspace(call, { mustWrite: true }));
  const interrupts = call.listenForInterrupts(true);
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
    return settleRequests(ports, { target, stack, abandon, rollback, settings, authOf, history: ports.log, ...rules });
  });
  const diagnostics = [...notices, ...localLogWarning(host, workspace, emulator), ...report.diagnostics];
  const { resolved, unresolved, rolled_back, abandoned } = report;
  streamCounts(call.listener, { resolved, unresolved, rolled_back, abandoned });
  return withCompleteHints({ ...call, loaded }, { ...report, diagnostics });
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

function withCompleteHints(run: HintContext, found: RecoverReport): RecoverReport {
  return {
    ...found,
    resolved: completeHints(run, found.resolved),
    unresolved: completeHints(run, found.unresolved),
    rolled_back: completeHints(run, found.rolled_back),
    abandoned: completeHints(run, found.abandoned),
    diagnostics: completeHints(run, found.diagnostics),
  };
}
