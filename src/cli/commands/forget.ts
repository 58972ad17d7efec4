import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { flagWords, LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { contextWords } from '../../library/hints/next-command.ts';
import { type Call, runSettings } from '../../library/run/call.ts';
import { readTargetState } from '../../library/run/log-target.ts';
import { withLogs } from '../../library/wiring/logs.ts';
import { logPorts } from '../../library/wiring/providers.ts';
import { localLogWarning, openWorkspace } from '../../library/workspace/workspace.ts';
import { forget } from '../../verbs/forget.ts';
import { forgetDocument } from '../../views/json/reports.ts';
import { forgetView } from '../../views/model/verbs/forget.ts';
import { shellCommand } from '../../views/shell.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../run/with-output.ts';

export const command: CommandSpec = {
  operands: [['<urn>', 'the resource to stop owning']],
  flags: [
    reworded('stack', 'the stack that gives it up; refuse if it has no claim'),
    reworded('confirm', 'the digest that this command prints without --confirm'),
    reworded('endpoint', 'the endpoint at which it is owned'),
    reworded('emulator', "use the emulator's log"),
    'actor',
    'lockTimeoutMs',
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra forget google:cloudresourcemanager:project:acme-dns-prod',
    'infra forget google:cloudresourcemanager:project:acme-dns-prod --confirm <digest>',
  ],
  run: withOutput('forget', runForget),
};

async function runForget(call: Call): Promise<ExitCode> {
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
