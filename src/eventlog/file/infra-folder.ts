import { lstatSync, mkdirSync, type Stats } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { orNull } from '../../core/values/value.ts';
import { reason, systemCode } from '../problems.ts';
import { askGit, GIT_TIMEOUT_MS } from './git.ts';
import { syncFolder, writeNewFile } from './safe-file.ts';

/** Creates `.infra` (0700, ignored by git) if it is missing. Throws DiagnosticError: UNSAFE_PATH, LOG_WRITE. */
export async function prepareInfraFolder(path: string): Promise<void> {
  await checkInfraFolder(path);
  try {
    mkdirSync(path, { recursive: true, mode: 0o700 });
    if (writeNewFile(join(path, '.gitignore'), Buffer.from('*\n'), true)) await syncFolder(path);
  } catch (error) {
    if (systemCode(error) === null) throw error;
    throw failure('LOG_WRITE', `The folder ${path} can't be made: ${reason(error)}.`);
  }
}

/** Refuses a `.infra` that others control: another user's, a world-writable one, or one that git tracks. */
export async function checkInfraFolder(path: string): Promise<void> {
  const stats = refuseLink(path);
  if (stats === null) return;
  const uid = process.getuid?.() ?? stats.uid;
  if (stats.uid !== uid) throw failure('UNSAFE_PATH', `${path} belongs to another user (uid ${stats.uid}).`);
  if (isWorldWritable(stats.mode))
    throw failure('UNSAFE_PATH', `${path} can be written by everyone: chmod 700 ${path}`);
  if (await isTracked(path)) {
    throw failure(
      'UNSAFE_PATH',
      `${path} is tracked by git: anyone who can push could change what your stacks own. Remove it from the index with: git rm -r --cached ${path}`,
    );
  }
}

/** Throws DiagnosticError (UNSAFE_PATH) if the path exists and is not a real folder. */
export function refuseLink(path: string): Stats | null {
  const stats = statsOf(path);
  if (stats !== null && !stats.isDirectory())
    throw failure('UNSAFE_PATH', `${path} is a symbolic link or not a folder; infra doesn't follow it.`);
  return stats;
}

/** Null where the path can't be seen. Whatever opens it then says why. */
function statsOf(path: string): Stats | null {
  return orNull(() => lstatSync(path, { throwIfNoEntry: false }) ?? null);
}

/** Throws DiagnosticError (UNSAFE_PATH) for a file that is world-writable, or owned by neither the user nor root. */
export function refuseOthers({ uid, mode }: Stats, path: string): void {
  const own = process.getuid?.() ?? uid;
  if (uid !== own && uid !== 0) throw failure('UNSAFE_PATH', `${path} belongs to another user (uid ${uid}).`);
  if (isWorldWritable(mode)) throw failure('UNSAFE_PATH', `${path} can be written by everyone: chmod 600 ${path}`);
}

/** Windows has neither user ids nor modes: Node reports every writable file there as writable by all. */
function isWorldWritable(mode: number): boolean {
  return process.getuid !== undefined && (mode & 0o002) !== 0;
}

async function isTracked(path: string): Promise<boolean> {
  const parent = dirname(resolve(path));
  const signal = AbortSignal.timeout(GIT_TIMEOUT_MS);
  const { output } = await askGit(
    parent,
    ['ls-files', '-z', '--', `:(literal)${relative(parent, resolve(path))}`],
    signal,
  );
  if (output !== '' || !signal.aborted) return output !== '';
  throw failure('UNSAFE_PATH', `git did not say within ${GIT_TIMEOUT_MS / 1000} s whether ${parent} is tracked.`);
}
