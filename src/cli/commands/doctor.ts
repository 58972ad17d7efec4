import { CONNECTION_FLAGS, LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { doctor } from '../../library/methods/doctor.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [],
  flags: [
    reworded('provider', 'only this cloud'),
    reworded('from', 'check permissions on organizations/N, folders/N, projects/p, or a Yandex folder id'),
    reworded('folder', 'a folder of Yandex Cloud'),
    reworded('stack', "use this stack's credential (stacks.<stack> in your config.yaml)"),
    ...LOG_FLAGS,
    ...CONNECTION_FLAGS,
    'config',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra doctor',
    'infra doctor --provider google --credential admin --from organizations/123456789012',
    'infra doctor --provider yandex --stack gateway --format json',
  ],
  run: withOutput('doctor', (call) => doctor(call, process.versions.node)),
};
