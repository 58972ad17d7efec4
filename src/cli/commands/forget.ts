import { LOG_FLAGS, OUTPUT_FLAGS, reworded } from '../../library/flags.ts';
import { runForget } from '../../library/methods/forget.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['<urn>', 'the resource to stop owning']],
  flags: [
    reworded('stack', 'the stack that gives it up; refuse if it has no claim'),
    reworded('confirm', 'the digest that this command prints without --confirm'),
    reworded('endpoint', 'the endpoint at which it is owned'),
    reworded('emulator', "use the emulator's log"),
    'actor',
    'lockTimeoutMs',
    ...LOG_FLAGS,
    'impersonate',
    'config',
    'timeoutMs',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra forget google:cloudresourcemanager:project:acme-dns-prod',
    'infra forget google:cloudresourcemanager:project:acme-dns-prod --confirm <digest>',
  ],
  run: withOutput('forget', runForget),
};
