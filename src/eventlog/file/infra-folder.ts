import { execFile } from 'node:child_process';
import { constants, existsSync, lstatSync, mkdirSync, type Stats } from 'node:fs';
import { access, realpath } from 'node:fs/promises';
import { delimiter, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { failure } from '../../core/diagnostics.ts';
import { reason, systemCode } from '../problems.ts';
import { syncFolder, writeNewFile } from './safe-file.ts';

const GIT_TIMEOUT_MS = 10_000;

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
  try {
    return lstatSync(path, { throwIfNoEntry: false }) ?? null;
  } catch {
    return null;
  }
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
  return (await askGit(parent, ['ls-files', '-z', '--', `:(literal)${relative(parent, resolve(path))}`])) !== '';
}

/** The output of a git command that only reads. Empty outside a repository, and without git. Throws after a timeout. */
export async function askGit(cwd: string, args: readonly string[]): Promise<string> {
  const repository = repositoryOf(cwd);
  const git = repository === null ? null : await findGit(repository);
  return git === null ? '' : await runGit(git, cwd, args);
}

function repositoryOf(start: string): string | null {
  for (let folder = start; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder;
    if (folder === dirname(folder)) return null;
  }
}

/** Finds git on PATH, skipping any executable inside the repository. */
async function findGit(repository: string): Promise<string | null> {
  const root = await realpath(repository);
  for (const folder of (process.env['PATH'] ?? '').split(delimiter).filter(isAbsolute)) {
    const found = await realpath(join(folder, 'git')).catch(() => null);
    if (found === null || found.startsWith(`${root}${sep}`)) continue;
    const runs = await access(found, constants.X_OK).then(
      () => true,
      () => false,
    );
    if (runs) return found;
  }
  return null;
}

function runGit(git: string, cwd: string, args: readonly string[]): Promise<string> {
  // Keep the repository's configuration from running programs, and let git answer whoever owns the repository.
  const argv = ['-c', 'core.fsmonitor=false', '-c', 'core.hooksPath=/dev/null', '-c', 'safe.directory=*', ...args];
  const env = { PATH: process.env['PATH'], HOME: process.env['HOME'], GIT_OPTIONAL_LOCKS: '0', LC_ALL: 'C' };
  return new Promise((done, refuse) => {
    execFile(git, argv, { cwd, env, timeout: GIT_TIMEOUT_MS }, (error, stdout) => {
      if (error !== null && error.killed === true && stdout === '')
        refuse(failure('UNSAFE_PATH', `git did not say whether ${cwd} is tracked: ${reason(error)}.`));
      else done(stdout);
    });
  });
}
