import { advice, infra } from '../../core/advice.ts';
import { type Diagnostic, failure } from '../../core/diagnostics.ts';
import { forget as forgetResource, forgetStack } from '../../verbs/forget.ts';
import type { Forgotten, ForgottenWhole } from '../../views/model/verbs/forget.ts';
import { shellCommand } from '../../views/shell.ts';
import { flagWords } from '../flags.ts';
import { contextWords } from '../hints/next-command.ts';
import { type Call, runSettings } from '../run/call.ts';
import { readTargetState } from '../run/log-target.ts';
import { withLogs } from '../wiring/logs.ts';
import { logPorts } from '../wiring/providers.ts';
import { localLogWarning, openWorkspace } from '../workspace/workspace.ts';

type ForgetReport = (Forgotten | ForgottenWhole) & { readonly diagnostics: readonly Diagnostic[] };

export async function forget(call: Call, { urn }: { readonly urn: string | null }): Promise<ForgetReport> {
  const { host, flags } = call;
  const { confirm, stack } = flags;
  if (urn === null && stack === null)
    throw failure(
      'USAGE',
      'Give a URN to forget, or --stack for a whole stack.',
      advice`${infra('log owned')} lists both`,
    );
  const mustWrite = confirm !== null;
  const workspace = await openWorkspace(call, { mustWrite });
  const diagnostics = mustWrite ? localLogWarning(host, workspace, flags.emulator) : [];
  const interrupts = call.listenForInterrupts(mustWrite);
  return withLogs(call, workspace, async ({ log }) => {
    const { target } = await readTargetState(call, log);
    const settings = runSettings(call, workspace, interrupts);
    const [ports, request] = [logPorts(call, log), { target, confirm, settings }];
    const result = await (urn === null
      ? forgetStack(ports, { ...request, stack: stack ?? '' })
      : forgetResource(ports, { ...request, urn, stack }));
    const words = [
      ...(urn === null ? [] : [urn]),
      ...contextWords(call, 'forget'),
      ...flagWords(flags, 'stack'),
      '--confirm',
      result.digest,
    ];
    return { ...result, target, diagnostics, command: shellCommand(['infra', 'forget', ...words]) };
  }).finally(interrupts.dispose);
}
