import { PLAN_OUTPUT_FLAGS, refusingOffline } from '../../library/flags.ts';
import { method } from '../../library/methods/destroy.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the playbooks whose resources to delete (default: the stack's in infra.yaml)"]],
  flags: [...refusingOffline(method.flags), ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: ['infra destroy org.yaml', 'infra destroy org.yaml --confirm <digest>', 'infra destroy --stack pr-12'],
  run: withOutput('destroy', method.run),
};
