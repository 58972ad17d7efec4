import { openSelected } from '../playbooks/load-joined-stacks.ts';
import { inStack, withUsualPlaybook } from '../playbooks/resolve-stack-flag.ts';
import type { Call } from '../run/call.ts';
import { type Planned, planAndStore, runPlaybook } from '../run/playbook-run.ts';
import type { RecordedPlan } from './plan/recorded.ts';

export async function plan(given: Call): Promise<Planned | RecordedPlan> {
  const call = await inStack(await withUsualPlaybook(given));
  const { record, replay } = call.flags;
  if (record !== null) return (await import('./plan/recorded.ts')).recordPlan(call, record);
  if (replay !== null) return (await import('./plan/recorded.ts')).replayPlan(call, replay);
  return runPlaybook(call, await openSelected(call), planAndStore);
}
