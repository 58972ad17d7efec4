import { OUTPUT_FLAGS } from '../../library/flags.ts';
import { inventory } from '../../library/methods/inventory.ts';
import { SCOPE_FLAGS } from '../../library/run/cloud-scope.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [...SCOPE_FLAGS, ...OUTPUT_FLAGS, 'out'],
  examples: [
    'infra inventory --from folders/123456789012 --credential reader',
    'infra inventory --from projects/acme-shop --kind all --credential reader',
    'infra inventory --provider yandex --folder b1gexamplefolder0001 --credential sandbox',
  ],
  run: withOutput('inventory', inventory),
};
