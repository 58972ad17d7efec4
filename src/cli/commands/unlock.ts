import { EXIT } from '../../library/exit-codes.ts';
import { parseFormat } from '../../library/flag-values.ts';
import { ANSWER_FLAGS, reworded } from '../../library/flags.ts';
import { unlock } from '../../library/methods/unlock.ts';
import { block, escapeText } from '../../views/text.ts';
import type { CommandSpec } from '../command.ts';
import { printAnswer } from '../output/answer.ts';

export const command: CommandSpec = {
  operands: [['<id>', "the lock's id, from the error message"]],
  flags: [
    reworded('eventlog', 'the log that is locked (env INFRA_EVENTLOG; default .infra/eventlog.jsonl)'),
    reworded('emulator', "the emulator's log"),
    'config',
    'force',
    'impersonate',
    'actor',
    ...ANSWER_FLAGS,
  ],
  examples: ['infra unlock 0123456789ab'],
  async run(invocation) {
    parseFormat(invocation.flags.format);
    const { text, unlocked } = await unlock(invocation);
    printAnswer(invocation, 'unlock', { text: block([escapeText(text)]), keys: { unlocked } });
    return EXIT.done;
  },
};
