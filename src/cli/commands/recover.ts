import { CONNECTION_FLAGS, INPUT_FLAGS, OUTPUT_FLAGS, POLICY_FLAGS, reworded } from '../../library/flags.ts';
import { runRecover } from '../../library/methods/recover.ts';
import type { CommandSpec } from '../command.ts';
import { withOutput } from '../with-output.ts';

export const command: CommandSpec = {
  operands: [['[playbook...]', 'playbooks whose auth is used']],
  flags: [
    reworded('stack', "only this stack's open requests"),
    'rollbackInterrupted',
    'abandon',
    ...POLICY_FLAGS,
    'lockTimeoutMs',
    'actor',
    ...INPUT_FLAGS,
    ...CONNECTION_FLAGS,
    'allowPaths',
    'config',
    ...OUTPUT_FLAGS,
    'out',
  ],
  examples: [
    'infra recover',
    'infra recover --stack gateway --credential sandbox --rollback',
    'infra recover --abandon yandex:vpc:network:b1gexamplefolder0001/acme/gateway/network',
  ],
  run: withOutput('recover', runRecover),
};
