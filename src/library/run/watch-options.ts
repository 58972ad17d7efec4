import { withPipelineIgnores } from '../../playbook/config/pipeline-access.ts';
import type { WatchOptions } from '../../verbs/watching/owned-report-parts.ts';
import { leftOutMembers } from '../flags.ts';
import { completeHints, type HintContext } from '../hints/next-command.ts';
import { withoutEffect } from '../unused-flags.ts';
import { priceCatalogues } from '../wiring/catalogues.ts';
import type { Workspace } from '../workspace/workspace.ts';
import type { Call } from './call.ts';

export async function watchOptions(call: Call & HintContext, { config }: Workspace): Promise<WatchOptions> {
  const { command, flags, host, listener, known } = call;
  return {
    ignores: await withPipelineIgnores(config, command === 'orphans' ? command : 'drift'),
    ignoreLength: config.project?.ignoreLength,
    now: host.now(),
    prices: priceCatalogues,
    targets: flags.targets,
    isOfAllStacks: flags.all,
    known,
    strict: flags.strict,
    grantSearch: flags.grants ? { leaveOut: leftOutMembers(flags) } : null,
    authorSearch: flags.who ? { onWaiting: listener.awaitAuthors } : null,
    completeHints: (diagnostics) => completeHints(call, diagnostics),
  };
}

/** For a run that loads no playbook. */
export function warnOfPlaybookFlags({ command, flags, listener }: Call, where: string): void {
  const idle = ['sets', 'workloads', 'allowPaths', 'guardOrg'] as const;
  for (const warning of withoutEffect(flags, idle, `on infra ${command} ${where}`)) listener.warnNow(warning);
}
