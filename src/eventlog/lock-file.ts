import { constants } from 'node:fs';
import { link, open, unlink } from 'node:fs/promises';
import { failure } from '../core/diagnostics.ts';
import { LOST, type LockHolder, livenessOf, parseHolder, thisProcess } from './lock-holder.ts';
import { reason, systemCode } from './problems.ts';
import { writeNewFile } from './safe-file.ts';

// Our lock files have a few hundred bytes.
const MAX_BYTES = 4096;

/** The current holder; null when the caller got the lock. */
export type Blocker = { readonly holder: LockHolder } | null;

/** Takes a lock atomically, by linking a finished draft into place. No fsync: a system crash ends the holder too. */
export async function takeLockFile(path: string, holder: LockHolder): Promise<Blocker> {
  const draft = `${path}.${holder.id}.new`;
  const current = await readLockFile(path);
  if (current !== null) return { holder: current };
  await writeNewFile(draft, Buffer.from(`${JSON.stringify(holder)}\n`), false);
  try {
    await link(draft, path);
    return null;
  } catch (error) {
    if (systemCode(error) !== 'EEXIST')
      throw failure('LOG_WRITE', `The lock ${path} can't be taken: ${reason(error)}.`);
  } finally {
    await unlink(draft);
  }
  const winner = await readLockFile(path);
  return winner === null ? takeLockFile(path, holder) : { holder: winner };
}

/** Releases the lock if `id` still holds it. */
export async function dropLockFile(path: string, id: string): Promise<void> {
  const current = await readLockFile(path);
  if (current?.id === id) await remove(path);
}

/** Who holds a lock; null when it is free. Throws UNSAFE_PATH for anything but a lock file of ours. */
export async function readLockFile(path: string): Promise<LockHolder | null> {
  const content = await readSmallFile(path);
  if (content === null) return null;
  const holder = content === '' ? LOST : parseHolder(content);
  if (holder === null)
    throw failure('UNSAFE_PATH', `${path} is not one of infra's lock files. Check it, then remove it.`);
  return holder;
}

/**
 * Removes a dead holder's lock, and returns whether this call did. A marker lock admits one process at a time, so a
 * lock that someone has taken meanwhile is never removed.
 */
export async function breakLockFile(path: string, dead: LockHolder, host: string): Promise<boolean> {
  const marker = `${path}.${dead.id}.break`;
  const me = thisProcess('break', { user: dead.user, host });
  const blocker = await takeLockFile(marker, me);
  if (blocker !== null) {
    if (livenessOf(blocker.holder, host) === 'dead') await breakLockFile(marker, blocker.holder, host);
    return false;
  }
  try {
    const current = await readLockFile(path);
    if (current?.id !== dead.id) return false;
    await remove(path);
    return true;
  } finally {
    await dropLockFile(marker, me.id);
  }
}

async function remove(path: string): Promise<void> {
  await unlink(path).catch((error: unknown) => {
    if (systemCode(error) !== 'ENOENT')
      throw failure('LOG_WRITE', `The lock ${path} can't be removed: ${reason(error)}.`);
  });
}

async function readSmallFile(path: string): Promise<string | null> {
  const handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK).catch(
    (error: unknown) => {
      if (systemCode(error) === 'ENOENT') return null;
      throw failure('UNSAFE_PATH', `The lock ${path} can't be read: ${reason(error)}.`);
    },
  );
  if (handle === null) return null;
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(MAX_BYTES), 0, MAX_BYTES, 0);
    return buffer.toString('utf8', 0, bytesRead);
  } finally {
    await handle.close();
  }
}
