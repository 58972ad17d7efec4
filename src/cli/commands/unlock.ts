import { dirname } from 'node:path';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { describeLease, type Lease } from '../../eventlog/leases/lease.ts';
import { listLocks, removeLock } from '../../eventlog/leases/lock.ts';
import { describeHolder } from '../../eventlog/leases/lock-holder.ts';
import { EXIT, type ExitCode } from '../../library/exit-codes.ts';
import { parseFormat } from '../../library/flag-values.ts';
import { ANSWER_FLAGS, reworded } from '../../library/flags.ts';
import { completeHints } from '../../library/hints/next-command.ts';
import { removeLeftCopies } from '../../library/system/left-copies.ts';
import { ProviderCatalogues } from '../../library/wiring/catalogues.ts';
import { type OpenedLogs, withLog } from '../../library/wiring/logs.ts';
import { openWorkspace } from '../../library/workspace/workspace.ts';
import { block, escapeText } from '../../views/text.ts';
import type { CommandSpec, Invocation } from '../command.ts';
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
  run: unlock,
};

/** The lock or lease that was removed: in words, and as JSON. */
interface Unlocked {
  readonly text: string;
  readonly unlocked: object;
}

async function unlock(invocation: Invocation): Promise<ExitCode> {
  const { flags } = invocation;
  const [id = ''] = invocation.operands;
  parseFormat(flags.format);
  const workspace = await openWorkspace(invocation, { mustWrite: true });
  const { text, unlocked } = await withLog({ ...invocation, catalogues: new ProviderCatalogues() }, workspace, (log) =>
    'breakLease' in log ? breakLease(log, id, flags.force) : removeLockFile(invocation, dirname(log.url), id),
  ).catch((error: unknown) => {
    throw new DiagnosticError(completeHints(invocation, diagnosticsOf(error)));
  });
  printAnswer(invocation, 'unlock', { text: block([escapeText(text)]), keys: { unlocked } });
  return EXIT.done;
}

async function removeLockFile({ host, flags }: Invocation, folder: string, id: string): Promise<Unlocked> {
  const holder = await removeLock(folder, id, host.hostname, flags.force);
  if (holder === null) {
    const held = (await listLocks(folder, host.hostname)).map((lock) => `${lock.holder.id} (${lock.holder.locks})`);
    throw unknownLock(folder, id, held);
  }
  await removeLeftCopies(host);
  const { locks, user, pid, since } = holder;
  const text = `Unlocked ${locks}, which was held by ${describeHolder(holder)}.`;
  return { text, unlocked: { id, locks, user, host: holder.host, pid, since } };
}

async function breakLease(log: NonNullable<OpenedLogs['shared']>, id: string, force: boolean): Promise<Unlocked> {
  const locksOf = ({ stacks }: Lease) => `stack ${stacks.join(', ')}`;
  const lease = await log.breakLease(id, force);
  if (lease === null) {
    const held = (await log.leases()).map((other) => `${other.id} (${locksOf(other)})`);
    throw unknownLock(log.url, id, held);
  }
  const { actor, since, digest } = lease;
  const unlocked = { id, locks: locksOf(lease), ...actor, pid: null, since, digest };
  return { text: `Unlocked the ${describeLease(lease)}.`, unlocked };
}

function unknownLock(place: string, id: string, held: readonly string[]): DiagnosticError {
  const hint =
    held.length === 0
      ? 'nothing is locked there; choose another log with --emulator, --eventlog or --config'
      : `these are held: ${held.join(', ')}`;
  return failure('USAGE', `There is no lock ${id} in ${place}.`, hint);
}
