import { dirname } from 'node:path';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { listLocks, removeLock } from '../../eventlog/leases/lock.ts';
import { describeHolder } from '../../eventlog/leases/lock-holder.ts';
import { block, escapeText } from '../../views/text.ts';
import type { CommandSpec, Invocation } from '../command.ts';
import { EXIT, type ExitCode } from '../exit-codes.ts';
import { parseFormat } from '../flag-values.ts';
import { ANSWER_FLAGS, reworded } from '../flags.ts';
import type { Host } from '../host/host.ts';
import { removeLeftCopies } from '../host/left-copies.ts';
import { printAnswer } from '../output/answer.ts';
import { completeHints } from '../output/next-command.ts';
import { openWorkspace } from '../workspace/workspace.ts';

export const command: CommandSpec = {
  operands: [['<id>', "the lock's id, from the error message"]],
  flags: [
    reworded('eventlog', 'the log that is locked (env INFRA_EVENTLOG; default .infra/eventlog.jsonl)'),
    reworded('emulator', "the emulator's log"),
    'config',
    'force',
    ...ANSWER_FLAGS,
  ],
  examples: ['infra unlock 0123456789ab'],
  run: unlock,
};

async function unlock(invocation: Invocation): Promise<ExitCode> {
  const { host, flags } = invocation;
  const [id = ''] = invocation.operands;
  parseFormat(flags.format);
  const { eventlog } = await openWorkspace(invocation, { mustWrite: true });
  // Only a file log is writable, so no other kind has locks.
  const folder = eventlog.kind === 'file' ? dirname(eventlog.path) : '';
  const holder = await removeLock(folder, id, host.hostname, flags.force).catch((error: unknown) => {
    throw new DiagnosticError(completeHints(invocation, diagnosticsOf(error)));
  });
  if (holder === null) throw await unknownLock(folder, id, host);
  await removeLeftCopies(host);
  const { locks, user, pid, since } = holder;
  const unlocked = { id, locks, user, host: holder.host, pid, since };
  const text = block([escapeText(`Unlocked ${locks}, which was held by ${describeHolder(holder)}.`)]);
  printAnswer(invocation, 'unlock', { text, keys: { unlocked } });
  return EXIT.done;
}

async function unknownLock(folder: string, id: string, host: Host): Promise<DiagnosticError> {
  const locks = await listLocks(folder, host.hostname);
  const held = locks.map(({ holder }) => `${holder.id} (${holder.locks})`).join(', ');
  const hint =
    locks.length === 0
      ? 'nothing is locked there; choose another log with --emulator, --eventlog or --config'
      : `these are held: ${held}`;
  return failure('USAGE', `There is no lock ${id} in ${folder}.`, hint);
}
