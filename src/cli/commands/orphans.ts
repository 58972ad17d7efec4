import { OUTPUT_FLAGS } from '../../library/flags.ts';
import { method } from '../../library/methods/orphans.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the stack's playbooks (default: playbooks in infra.yaml)"]],
  flags: [...method.flags, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra orphans',
    'infra orphans org.yaml teams/*.yaml --stack prod --grants',
    'infra orphans --unmanaged --who',
    'infra orphans --plan-destroy clean-up.yaml',
  ],
  run: withOutput('orphans', method.run),
};
