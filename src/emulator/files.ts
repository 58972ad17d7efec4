import { chmodSync, linkSync, readFileSync, renameSync, rmSync, unlinkSync, writeFileSync } from 'node:fs';

const TIMEOUT_MS = 30_000;

/** Replaces a file by renaming, so that it can be read or run at any time. A failure leaves no draft. */
export function replaceFile(path: string, content: string | Buffer, mode?: number): void {
  const draft = `${path}.${process.pid}.tmp`;
  try {
    writeNew(draft, content);
    if (mode !== undefined) chmodSync(draft, mode);
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}

/** Runs the function under a lock between processes. The lock of a dead process is broken. */
export function withLock<T>(path: string, timedOut: (message: string) => Error, run: () => T): T {
  // The lock is written first and then linked into place, so that it always names its holder.
  const mine = `${path}.${process.pid}`;
  writeNew(mine, String(process.pid));
  try {
    const deadline = Date.now() + TIMEOUT_MS;
    while (!tryLink(mine, path)) {
      if (Date.now() > deadline) throw timedOut(`${path} has been held for ${TIMEOUT_MS / 1000} s`);
      if (isStale(path)) breakStale(path, mine);
      else pause();
    }
    try {
      return run();
    } finally {
      remove(path);
    }
  } finally {
    remove(mine);
  }
}

/** A second lock guards the removal, so that a live process never loses a lock that it has just taken. */
function breakStale(path: string, mine: string): void {
  const guard = `${path}.break`;
  if (!tryLink(mine, guard)) {
    // The guard's holder may have died, too.
    if (isStale(guard)) remove(guard);
    return;
  }
  try {
    if (isStale(path)) remove(path);
  } finally {
    remove(guard);
  }
}

/** A lock with this process's own id is stale too: locks are never nested, so the id was reused. */
function isStale(path: string): boolean {
  try {
    const pid = Number(readFileSync(path, 'utf8'));
    return !Number.isSafeInteger(pid) || pid <= 0 || pid === process.pid || !isAlive(pid);
  } catch {
    return false;
  }
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

/** Never writes through a leftover file or symlink. */
function writeNew(path: string, content: string | Buffer): void {
  const write = () => writeFileSync(path, content, { mode: 0o600, flag: 'wx' });
  if (attempt(write, 'EEXIST')) return;
  remove(path);
  write();
}

const tryLink = (from: string, to: string) => attempt(() => linkSync(from, to), 'EEXIST');
const remove = (path: string) => attempt(() => unlinkSync(path), 'ENOENT');

/** Returns false if the call fails with the expected code. Other errors are thrown. */
function attempt(call: () => void, expectedCode: string): boolean {
  try {
    call();
    return true;
  } catch (error) {
    if (errorCode(error) === expectedCode) return false;
    throw error;
  }
}

export function errorCode(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : undefined;
}

/** Blocks the thread for a millisecond. */
export function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
}
