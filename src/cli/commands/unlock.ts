import type { Caller } from '../../library/caller.ts';
import { deafListener } from '../../library/caller.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { reworded } from '../../library/flags.ts';
import { callMethod } from '../../library/methods.ts';
import { block, escapeText } from '../../views/text.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { ANSWER_FLAGS, parseFormat } from '../formats.ts';
import type { Host } from '../host/host.ts';
import { listenForInterrupts } from '../host/signals.ts';
import { printAnswer } from '../output/print-result.ts';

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
  run: unlock,
};

async function unlock(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const [id = ''] = invocation.operands;
  parseFormat(flags.format);
  const { description, unlocked } = await callMethod('unlock', { ...flags, id }, callerWithoutProgress(host));
  printAnswer(invocation, 'unlock', { text: block([escapeText(`Unlocked ${description}.`)]), keys: { unlocked } });
  return EXIT.done;
}

/** `unlock` has no events: it prints one result. */
function callerWithoutProgress(host: Host): Caller {
  return {
    host,
    listener: deafListener(),
    listenForInterrupts: (awaitsSteps) => listenForInterrupts(host, awaitsSteps),
  };
}
