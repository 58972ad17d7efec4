import { PLAN_OUTPUT_FLAGS } from '../../library/flags.ts';
import { method } from '../../library/methods/plan.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "one playbook, or several for one plan (default: the stack's in infra.yaml)"]],
  flags: [...method.flags, ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: [
    'infra plan org.yaml',
    'infra plan org/*.yaml',
    'infra plan --stack prod',
    'infra plan org.yaml --preflight',
    'infra plan org.yaml --emulator --out json=plan.json',
    'infra plan org.yaml --offline --detailed-exitcode',
  ],
  run: withOutput('plan', method.run),
};
