import { LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { why } from '../../library/methods/why.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['<resource>', "a step's name or address, or the resource's URN, current or former"]],
  flags: [
    reworded('stack', "only this stack's rows"),
    reworded('emulator', "in the emulator's log"),
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: ['infra why db/instance --stack prod', 'infra why google:cloudresourcemanager:project:acme-dns-prod'],
  run: withOutput('why', why),
};
