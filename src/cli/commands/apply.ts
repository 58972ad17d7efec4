import { PLAN_OUTPUT_FLAGS } from '../../library/flags.ts';
import { method } from '../../library/methods/apply.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', 'the playbooks; without any, those of --stack, else the stored plan of the digest']],
  flags: [...method.flags, ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: ['infra apply --confirm <digest>', 'infra apply org.yaml --confirm <digest>', 'infra apply org.yaml'],
  run: withOutput('apply', method.run),
};
