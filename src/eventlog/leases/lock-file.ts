import { constants } from 'node:fs';
import { link, open, unlink } from 'node:fs/promises';
import { failure } from '../../core/diagnostics.ts';
import { writeNewFile } from '../file/safe-file.ts';
import { reason, systemCode } from '../problems.ts';
import { LOST, type LockHolder, livenessOf, parseHolder, thisProcess } from './lock-holder.ts';

// Our lock files have a few hundred bytes.
const MAX_BYTES = 4096;

/**
 * Takes a lock atomically, by linking a finished draft into place. No fsync: a system crash ends the holder too.
 * Returns the current holder, or null if the caller got the lock.
 */
export async function takeLockFile(path: string, holder: LockHolder): Promise<LockHolder | null> {
  const draft = `${path}.${holder.id}.new`;
  const current = await readLockFile(path);
  if (current !== null) return current;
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
  return takeLockFile(path, holder);
}

/** Removes the lock if `id` still holds it, and returns whether it did. */
export async function dropLockFile(path: string, id: string): Promise<boolean> {
  if ((await readLockFile(path))?.id !== id) return false;
  await unlink(path).catch((error: unknown) => {
    if (systemCode(error) !== 'ENOENT')
      throw failure('LOG_WRITE', `The lock ${path} can't be removed: ${reason(error)}.`);
  });
  return true;
}

/** The holder of a lock; null when it is free. Throws UNSAFE_PATH for anything but a lock file of ours. */
export async function readLockFile(path: string): Promise<LockHolder | null> {
  const content = await readStart(path).catch((error: unknown) => {
    if (systemCode(error) === 'ENOENT') return null;
    throw failure('UNSAFE_PATH', `The lock ${path} can't be read: ${reason(error)}.`);
  });
  if (content === null) return null;
  const holder = content === '' ? LOST : parseHolder(content);
  if (holder === null)
    throw failure('UNSAFE_PATH', `${path} is not one of infra's lock files. Check it, then remove it.`);
  return holder;
}

async function readStart(path: string): Promise<string> {
  const handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  const buffer = Buffer.alloc(MAX_BYTES);
  const { bytesRead } = await handle.read(buffer, 0, MAX_BYTES, 0).finally(() => handle.close());
  return buffer.toString('utf8', 0, bytesRead);
}

/**
 * Removes a dead holder's lock, and returns whether this call did. A marker lock admits one process at a time, so a
 * lock that someone has taken meanwhile is never removed.
 */
export async function breakLockFile(path: string, dead: LockHolder, host: string): Promise<boolean> {
  const marker = `${path}.${dead.id}.break`;
  const me = thisProcess('break', { user: dead.user, host });
  const blocker = await takeLockFile(marker, me);
  if (blocker === null) return dropLockFile(path, dead.id).finally(() => dropLockFile(marker, me.id));
  if (livenessOf(blocker, host) === 'dead') await breakLockFile(marker, blocker, host);
  return false;
}
