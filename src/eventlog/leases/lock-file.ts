// Every append to the log takes and drops a lock. These calls are synchronous: each one is several times shorter than
// the trip through Node's thread pool.
import { closeSync, constants, linkSync, lstatSync, openSync, readSync, unlinkSync } from 'node:fs';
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
export function takeLockFile(path: string, holder: LockHolder): LockHolder | null {
  const draft = `${path}.${holder.id}.new`;
  const current = readLockFile(path);
  if (current !== null) return current;
  writeNewFile(draft, Buffer.from(`${JSON.stringify(holder)}\n`), false);
  try {
    linkSync(draft, path);
    return null;
  } catch (error) {
    if (systemCode(error) !== 'EEXIST')
      throw failure('LOG_WRITE', `The lock ${path} can't be taken: ${reason(error)}.`);
  } finally {
    unlinkSync(draft);
  }
  return takeLockFile(path, holder);
}

/** Removes the lock if `id` still holds it, and returns whether it did. */
export function dropLockFile(path: string, id: string): boolean {
  if (readLockFile(path)?.id !== id) return false;
  try {
    unlinkSync(path);
  } catch (error) {
    if (systemCode(error) !== 'ENOENT')
      throw failure('LOG_WRITE', `The lock ${path} can't be removed: ${reason(error)}.`);
  }
  return true;
}

/** The holder of a lock; null when it is free. Throws UNSAFE_PATH for anything but a lock file of ours. */
export function readLockFile(path: string): LockHolder | null {
  let content: string;
  try {
    // A lock is mostly free, and an exception costs more than a look.
    if (lstatSync(path, { throwIfNoEntry: false }) === undefined) return null;
    content = readStart(path);
  } catch (error) {
    if (systemCode(error) === 'ENOENT') return null;
    throw failure('UNSAFE_PATH', `The lock ${path} can't be read: ${reason(error)}.`);
  }
  const holder = content === '' ? LOST : parseHolder(content);
  if (holder === null)
    throw failure('UNSAFE_PATH', `${path} is not one of infra's lock files. Check it, then remove it.`);
  return holder;
}

function readStart(path: string): string {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const buffer = Buffer.alloc(MAX_BYTES);
    return buffer.toString('utf8', 0, readSync(descriptor, buffer, 0, MAX_BYTES, 0));
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Removes a dead holder's lock, and returns whether this call did. A marker lock admits one process at a time, so a
 * lock that someone has taken meanwhile is never removed.
 */
export function breakLockFile(path: string, dead: LockHolder, host: string): boolean {
  const marker = `${path}.${dead.id}.break`;
  const me = thisProcess('break', { user: dead.user, host });
  const blocker = takeLockFile(marker, me);
  if (blocker !== null) {
    if (livenessOf(blocker, host) === 'dead') breakLockFile(marker, blocker, host);
    return false;
  }
  try {
    return dropLockFile(path, dead.id);
  } finally {
    dropLockFile(marker, me.id);
  }
}
