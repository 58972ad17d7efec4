import { dirname } from 'node:path';
import { type DiagnosticError, failure } from '../../core/diagnostics.ts';
import { describeLease, type Lease } from '../../eventlog/leases/lease.ts';
import { listLocks, removeLock } from '../../eventlog/leases/lock.ts';
import { describeHolder } from '../../eventlog/leases/lock-holder.ts';
import { refuseNewerLog } from '../../eventlog/rows/format.ts';
import type { Call } from '../run/call.ts';
import { removeLeftCopies } from '../system/leftover-temp-files.ts';
import { type OpenedLogs, withLog } from '../wiring/logs.ts';
import { openWorkspace } from '../workspace/workspace.ts';

/** The lock or lease that was removed. */
interface Unlocked {
  /** In words: `stack prod, which was held by ...`. */
  readonly description: string;
  /** As JSON. */
  readonly unlocked: object;
}

export async function unlock(call: Call, { id }: { readonly id: string }): Promise<Unlocked> {
  const workspace = await openWorkspace(call, { mustWrite: true });
  return withLog(call, workspace, async (log) => {
    if ('breakLease' in log) return breakLease(log, id, call.flags.force);
    // The locks of a newer release may follow other rules.
    await refuseNewerLog(log);
    return removeLockFile(call, dirname(log.url), id);
  });
}

async function removeLockFile({ host, flags }: Call, folder: string, id: string): Promise<Unlocked> {
  const holder = await removeLock(folder, id, host.hostname, flags.force);
  if (holder === null) {
    const held = (await listLocks(folder, host.hostname)).map((lock) => `${lock.holder.id} (${lock.holder.locks})`);
    throw unknownLock(folder, id, held);
  }
  await removeLeftCopies(host);
  const { locks, user, pid, since } = holder;
  const description = `${locks}, which was held by ${describeHolder(holder)}`;
  return { description, unlocked: { id, locks, user, host: holder.host, pid, since } };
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
  return { description: `the ${describeLease(lease)}`, unlocked };
}

function unknownLock(place: string, id: string, held: readonly string[]): DiagnosticError {
  const hint =
    held.length === 0
      ? 'nothing is locked there; choose another log with --emulator, --eventlog or --config'
      : `these are held: ${held.join(', ')}`;
  return failure('USAGE', `There is no lock ${id} in ${place}.`, hint);
}
