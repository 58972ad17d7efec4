import type { CommandSpec } from '../command.ts';
import type { ExitCode } from '../exit-codes.ts';
import { PLAN_OUTPUT_FLAGS, PLAYBOOK_FLAGS, PRUNE_FLAGS } from '../flags.ts';
import { openPlaybook } from '../playbooks/open.ts';
import { type Call, withOutput } from '../run/call.ts';
import { printPlan, runPlaybook } from '../run/playbook-run.ts';

export const command: CommandSpec = {
  operands: [['<playbook...>', 'one playbook, or several for one plan']],
  flags: [
    ...PLAYBOOK_FLAGS,
    ...PRUNE_FLAGS,
    'replaces',
    'preflight',
    'save',
    'share',
    'untrusted',
    'record',
    'replay',
    ...PLAN_OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra plan org.yaml',
    'infra plan org/*.yaml',
    'infra plan org.yaml --preflight',
    'infra plan org.yaml --emulator --out json=plan.json',
    'infra plan org.yaml --offline --detailed-exitcode',
  ],
  run: withOutput('plan', plan),
};

async function plan(call: Call): Promise<ExitCode> {
  const { record, replay } = call.flags;
  if (record !== null) return (await import('../recording/plan.ts')).recordPlan(call, record);
  if (replay !== null) return (await import('../recording/plan.ts')).replayPlan(call, replay);
  return runPlaybook(call, await openPlaybook(call), printPlan);
}
