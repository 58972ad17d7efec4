import { infra } from '../../../core/command-hints.ts';
import type { DriftReport } from '../../../core/documents/reports.ts';
import { withSecretsOfOtherStacks } from '../../../verbs/drift/secrets-of-other-stacks.ts';
import { completeCommands } from '../../hints/next-command.ts';
import type { Call } from '../../run/call.ts';
import { listsPlaybooks, selectStack, settingsOfStack } from '../../workspace/configuration.ts';
import { hasLogOnStdin, type LoadedPlaybook, type Workspace } from '../../workspace/workspace.ts';

interface FirstCheck {
  readonly call: Call;
  readonly loaded: LoadedPlaybook | null;
  readonly workspace: Workspace;
  /** The stacks whose playbooks it has read. */
  readonly stacks: ReadonlySet<string>;
  readonly report: DriftReport;
}

/** Compares the returned secrets of the other stacks that infra.yaml lists. A log on stdin can't be read again. */
export function withAllSecrets(
  { call, loaded, workspace, stacks, report }: FirstCheck,
  checkAgain: (selection: Partial<Call['flags']>) => Promise<DriftReport | null>,
): Promise<DriftReport> {
  const { config } = workspace;
  const isListed = (stack: string) =>
    (stack === config.stack || settingsOfStack(config, stack) !== null) && listsPlaybooks(selectStack(config, stack));
  return withSecretsOfOtherStacks(report, {
    has: (stack) => call.flags.stack === null && !stacks.has(stack) && isListed(stack),
    check: async (stack, targets) => (hasLogOnStdin(workspace) ? null : await checkAgain({ stack, targets })),
    commandFor: (stack) => completeCommands({ ...call, loaded }, infra('drift', '--stack', stack)),
  });
}
