import type { ExitCode } from '../exit-codes.ts';
import { PLAYBOOK_FLAGS, PRUNE_FLAGS } from '../flags.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { inStack } from '../playbooks/stacks.ts';
import type { Call, Method } from '../run/call.ts';
import { printPlan, runPlaybook } from '../run/playbook-run.ts';

export const method: Method = {
  flags: [...PLAYBOOK_FLAGS, ...PRUNE_FLAGS, 'replaces', 'preflight', 'save', 'share', 'untrusted', 'record', 'replay'],
  run: async (call) => plan(await inStack(call)),
};

async function plan(call: Call): Promise<ExitCode> {
  const { record, replay } = call.flags;
  if (record !== null) return (await import('./plan/recorded.ts')).recordPlan(call, record);
  if (replay !== null) return (await import('./plan/recorded.ts')).replayPlan(call, replay);
  return runPlaybook(call, await openPlaybook(call), printPlan);
}
