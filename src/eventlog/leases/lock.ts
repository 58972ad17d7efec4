import { lstatSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { advice, infra, sentence } from '../../core/command-hints.ts';
import { type Diagnostic, DiagnosticError, diagnostic, failure } from '../../core/diagnostics.ts';
import { sha256Hex } from '../../core/values/value.ts';
import type { Actor, HeldLocks } from '../event-log.ts';
import { makeFolder } from '../file/safe-file.ts';
import { reason, systemCode } from '../problems.ts';
import { breakLockFile, dropLockFile, readLockFile, takeLockFile } from './lock-file.ts';
import { describeHolder, type Liveness, type LockHolder, livenessOf, thisProcess } from './lock-holder.ts';

const STACK_POLL_MS = 100;
const APPEND_POLL_MS = 5;
/** An append takes milliseconds, so a process that holds the lock this long has hung. */
const APPEND_TIMEOUT_MS = 10_000;

/** A lock as `doctor` and `unlock` show it. */
export interface ListedLock {
  readonly holder: LockHolder;
  readonly liveness: Liveness;
}

export function locksFolder(folder: string): string {
  return join(folder, 'locks');
}

/** Locks the stacks in sorted order, all or none, within `timeoutMs`. Throws DiagnosticError: LOCK_STALE, LOCK_HELD. */
export async function lockStacks(
  folder: string,
  stacks: readonly string[],
  actor: Actor,
  timeoutMs: number,
): Promise<HeldLocks> {
  const deadline = performance.now() + timeoutMs;
  const names = [...new Set(stacks)].sort();
  const taken: HeldLocks[] = [];
  const release = async (): Promise<void> => {
    for (const held of taken.splice(0).reverse()) await held.release();
  };
  try {
    for (const name of names) taken.push(await takeLock({ folder, kind: 'stack', name }, actor, deadline));
  } catch (error) {
    const later = names.slice(taken.length + 1);
    await release();
    if (!(error instanceof DiagnosticError) || error.diagnostics[0]?.code !== 'LOCK_STALE') throw error;
    // A killed run of several stacks has left a lock for each.
    throw new DiagnosticError([...error.diagnostics, ...deadHolders(folder, later, actor.host).map(staleLock)]);
  }
  return { release };
}

function deadHolders(folder: string, stacks: readonly string[], host: string): readonly LockHolder[] {
  const holders = stacks.flatMap((name) => readLockFile(lockPath(folder, 'stack', name)) ?? []);
  return holders.filter((holder) => livenessOf(holder, host) === 'dead');
}

/** For a plan, which takes no lock itself, but whose apply would be refused. */
export function staleLockWarnings(folder: string, stacks: readonly string[], host: string): readonly Diagnostic[] {
  return deadHolders(folder, stacks, host).map((holder) =>
    diagnostic('LOCK_STALE', `${deadHolderText(holder)} This plan can't be applied until the lock is removed.`, {
      severity: 'warning',
      hint: advice`Run \`${infra('unlock', holder.id)}\`, and apply. To only record what the killed run did, unlock and run \`${infra('recover')}\`.`,
    }),
  );
}

/** Takes a log's append lock, and breaks it if its holder is provably dead. Throws DiagnosticError (LOCK_HELD). */
export function lockAppend(folder: string, name: string, actor: Actor, waitMs = APPEND_TIMEOUT_MS): Promise<HeldLocks> {
  return takeLock({ folder, kind: 'append', name }, actor, performance.now() + waitMs);
}

/** Whether a run holds the stack's lock. A holder on another host counts, because nothing proves that it is dead. */
export function isStackRunning(folder: string, stack: string, host: string): boolean {
  const holder = readLockFile(lockPath(folder, 'stack', stack));
  return holder !== null && livenessOf(holder, host) !== 'dead';
}

function lockPath(folder: string, kind: 'stack' | 'append', name: string): string {
  return join(locksFolder(folder), `${kind}-${sha256Hex(name).slice(0, 32)}.lock`);
}

async function takeLock(
  { folder, kind, name }: { readonly folder: string; readonly kind: 'stack' | 'append'; readonly name: string },
  actor: Actor,
  deadline: number,
): Promise<HeldLocks> {
  const locks = locksFolder(folder);
  makeFolder(locks);
  if (lstatSync(locks).isSymbolicLink())
    throw failure('UNSAFE_PATH', `${locks} is a symbolic link; infra doesn't follow it.`);
  const path = lockPath(folder, kind, name);
  const me = thisProcess(`${kind} ${name}`, actor);
  for (let holder = takeLockFile(path, me); holder !== null; holder = takeLockFile(path, me)) {
    const isDead = livenessOf(holder, me.host) === 'dead';
    const left = deadline - performance.now();
    if (isDead && kind === 'stack') throw new DiagnosticError([staleLock(holder)]);
    if (isDead && breakLockFile(path, holder, me.host)) continue;
    if (left <= 0) throw heldError(holder, me.host);
    await pause(kind === 'stack' ? Math.min(left, STACK_POLL_MS) : APPEND_POLL_MS * (0.5 + Math.random()));
  }
  return { release: async () => void dropLockFile(path, me.id) };
}

/** Every lock in a log's folder. */
export async function listLocks(folder: string, host: string): Promise<readonly ListedLock[]> {
  const found = await lockFiles(folder);
  return found.map(({ holder }) => ({ holder, liveness: livenessOf(holder, host) }));
}

/** Removes a lock and returns its holder, or null. Refuses a live holder and, without `force`, one on another host. */
export async function removeLock(folder: string, id: string, host: string, force = false): Promise<LockHolder | null> {
  const found = (await lockFiles(folder)).find(({ holder }) => holder.id === id);
  if (found === undefined) return null;
  const liveness = livenessOf(found.holder, host);
  if (liveness === 'alive') throw heldError(found.holder, host);
  if (liveness === 'elsewhere' && !force) {
    throw failure(
      'LOCK_HELD',
      `${describeHolder(found.holder)}: ${host} can't check whether that process is dead.`,
      advice`make sure on ${found.holder.host} that it has ended, then: ${infra('unlock', '--force', found.holder.id)}`,
    );
  }
  return breakLockFile(found.path, found.holder, host) ? found.holder : null;
}

async function lockFiles(folder: string): Promise<readonly { readonly path: string; readonly holder: LockHolder }[]> {
  const names = await readdir(locksFolder(folder)).catch((error: unknown) => {
    if (systemCode(error) === 'ENOENT') return [];
    throw failure('UNSAFE_PATH', `The folder ${locksFolder(folder)} can't be read: ${reason(error)}.`);
  });
  const paths = names.filter((name) => name.endsWith('.lock')).map((name) => join(locksFolder(folder), name));
  const holders = paths.map((path) => ({ path, holder: readLockFile(path) }));
  return holders.flatMap(({ path, holder }) => (holder === null ? [] : [{ path, holder }]));
}

function heldError(holder: LockHolder, host: string): Error {
  const hint =
    livenessOf(holder, host) === 'alive'
      ? 'wait for that run to end, or give --lock-timeout'
      : advice`wait for that run to end; if you have confirmed on ${holder.host} that it died: ${infra('unlock', '--force', holder.id)}`;
  return failure('LOCK_HELD', `The lock of ${holder.locks} is held by ${describeHolder(holder)}.`, hint);
}

function staleLock(holder: LockHolder): Diagnostic {
  const unlock = infra('unlock', holder.id);
  return diagnostic('LOCK_STALE', sentence`${deadHolderText(holder)} Remove it with: ${unlock}`, { hint: unlock });
}

function deadHolderText(holder: LockHolder): string {
  return `The lock of ${holder.locks} is held by ${describeHolder(holder)}, and that process is dead.`;
}
