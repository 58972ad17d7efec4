import { OUTPUT_FLAGS } from '../../library/flags.ts';
import { method } from '../../library/methods/output.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [
    ['[playbook]', "the playbook (default: the stack's in infra.yaml)"],
    ['[name]', 'print only this output, as bare text'],
  ],
  flags: [...method.flags, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra output shop.yaml',
    'infra output shop.yaml url',
    'infra output --stack prod url',
    'infra output shop.yaml --format json',
  ],
  run: withOutput('output', method.run),
};
