import { OUTPUT_FLAGS } from '../../library/flags.ts';
import { method } from '../../library/methods/drift.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', 'use their auth, and also report unowned and no longer declared resources']],
  flags: [...method.flags, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra drift org.yaml',
    'infra drift --stack prod --credential reader --format json',
    'infra drift org.yaml --grants --who',
    'infra drift org.yaml --strict',
    'infra drift org.yaml --out markdown=drift.md',
  ],
  run: withOutput('drift', method.run),
};
