import { PLAN_OUTPUT_FLAGS, refusingOffline } from '../../library/flags.ts';
import { method } from '../../library/methods/adopt.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', "the playbooks (default: the stack's); every selected ensure step is adopted"]],
  flags: [...refusingOffline(method.flags), ...PLAN_OUTPUT_FLAGS, 'out'],
  examples: [
    'infra adopt org.yaml',
    'infra adopt org.yaml --target shared_folder --confirm <digest>',
    'infra adopt org.yaml --write',
    'infra adopt org.yaml --baseline',
    'infra adopt org.yaml --take-over old-stack',
  ],
  run: withOutput('adopt', method.run),
};
