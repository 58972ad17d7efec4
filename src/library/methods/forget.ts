import { forget } from '../../verbs/forget.ts';
import { forgetDocument } from '../../views/json/reports.ts';
import { forgetView } from '../../views/model/verbs/forget.ts';
import { shellCommand } from '../../views/shell.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { flagWords } from '../flags.ts';
import { contextWords } from '../hints/next-command.ts';
import { type Call, runSettings } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { withLogs } from '../wiring/logs.ts';
import { logPorts } from '../wiring/providers.ts';
import { localLogWarning, openWorkspace } from '../workspace/workspace.ts';

export async function runForget(call: Call): Promise<ExitCode> {
  const { host, flags, output } = call;
  const { confirm, stack } = flags;
  const [urn = ''] = call.operands;
  const mustWrite = confirm !== null;
  const workspace = await openWorkspace(call, { mustWrite });
  const diagnostics = mustWrite ? localLogWarning(host, workspace, flags.emulator) : [];
  const interrupts = call.listenForInterrupts(mustWrite);
  const report = await withLogs(call, workspace, async ({ log }) => {
    const { target } = await readTargetState(call, log);
    const settings = runSettings(call, workspace, interrupts);
    const result = await forget(logPorts(call, log), { urn, target, stack, confirm, settings });
    const words = [urn, ...contextWords(call, 'forget'), ...flagWords(flags, 'stack'), '--confirm', result.digest];
    return { ...result, target, diagnostics, command: shellCommand(['infra', 'forget', ...words]) };
  }).finally(interrupts.dispose);
  await output.result(report, {
    view: () => forgetView(report),
    json: () => forgetDocument(report, diagnostics),
  });
  return EXIT.done;
}
