import { dirname } from 'node:path';
import { DiagnosticError, diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { describeLease, type Lease } from '../../eventlog/leases/lease.ts';
import { listLocks, removeLock } from '../../eventlog/leases/lock.ts';
import { describeHolder } from '../../eventlog/leases/lock-holder.ts';
import { completeHints } from '../hints/next-command.ts';
import type { Call } from '../run/call.ts';
import { removeLeftCopies } from '../system/left-copies.ts';
import { ProviderCatalogues } from '../wiring/catalogues.ts';
import { type OpenedLogs, withLog } from '../wiring/logs.ts';
import { openWorkspace } from '../workspace/workspace.ts';

type Request = Pick<Call, 'host' | 'flags' | 'operands'>;

/** The lock or lease that was removed: in words, and as JSON. */
interface Unlocked {
  readonly text: string;
  readonly unlocked: object;
}

export async function unlock(request: Request): Promise<Unlocked> {
  const { flags } = request;
  const [id = ''] = request.operands;
  const workspace = await openWorkspace(request, { mustWrite: true });
  return withLog({ ...request, catalogues: new ProviderCatalogues() }, workspace, (log) =>
    'breakLease' in log ? breakLease(log, id, flags.force) : removeLockFile(request, dirname(log.url), id),
  ).catch((error: unknown) => {
    throw new DiagnosticError(completeHints(request, diagnosticsOf(error)));
  });
}

async function removeLockFile({ host, flags }: Request, folder: string, id: string): Promise<Unlocked> {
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
