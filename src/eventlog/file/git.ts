// Asks git about a repository that anybody may have written.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { isInsideUntrusted } from '../../core/file-paths.ts';
import { executablesAmong, placesOnPath } from './executables.ts';

export const GIT_TIMEOUT_MS = 10_000;
const MOST_OUTPUT_BYTES = 64 * 1024 * 1024;

interface GitAnswer {
  readonly output: string;
  /** False outside a repository, without git, and if git has failed or was stopped. */
  readonly isWhole: boolean;
}

/** Runs a git command that only reads, until `signal` aborts. */
export async function askGit(cwd: string, args: readonly string[], signal: AbortSignal): Promise<GitAnswer> {
  const repository = repositoryOf(cwd);
  const git = repository === null ? null : await findGit(repository);
  if (git === null) return { output: '', isWhole: false };
  // Keep the repository's configuration from running programs, and let git answer whoever owns the repository.
  const argv = ['-c', 'core.fsmonitor=false', '-c', 'core.hooksPath=/dev/null', '-c', 'safe.directory=*', ...args];
  const { PATH, HOME, XDG_CONFIG_HOME } = process.env;
  const env = { PATH, HOME, XDG_CONFIG_HOME, GIT_OPTIONAL_LOCKS: '0', GIT_NO_LAZY_FETCH: '1', LC_ALL: 'C' };
  const options = { cwd, env, signal, killSignal: 'SIGKILL', maxBuffer: MOST_OUTPUT_BYTES } as const;
  return new Promise((done) => {
    execFile(git, argv, options, (error, output) => done({ output, isWhole: error === null }));
  });
}

/** The files in a folder that git tracks. None outside a repository, or without git. */
export async function trackedIn(folder: string): Promise<ReadonlySet<string>> {
  const { output } = await askGit(folder, ['ls-files', '-z'], AbortSignal.timeout(GIT_TIMEOUT_MS));
  return new Set(output.split('\0'));
}

/** The user's excludes and the repository's, which git reads beside each .gitignore. Empty without a repository or git. */
export async function excludeFilesOf(repository: string): Promise<readonly string[]> {
  const signal = AbortSignal.timeout(GIT_TIMEOUT_MS);
  const [configured, own] = await Promise.all([
    askGit(repository, ['config', '--path', '--get', 'core.excludesFile'], signal),
    askGit(repository, ['rev-parse', '--git-path', 'info/exclude'], signal),
  ]);
  if (!own.isWhole) return [];
  const { HOME, XDG_CONFIG_HOME } = process.env;
  const settings = XDG_CONFIG_HOME || (HOME && join(HOME, '.config'));
  const ofUser = configured.isWhole ? configured.output.trimEnd() : settings && join(settings, 'git', 'ignore');
  return [ofUser, own.output.trimEnd()].flatMap((path) => (path ? resolve(repository, path) : []));
}

export function repositoryOf(start: string): string | null {
  for (let folder = start; ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder;
    if (folder === dirname(folder)) return null;
  }
}

/** Finds git on PATH, skipping any executable inside the repository. */
async function findGit(repository: string): Promise<string | null> {
  const root = await realpath(repository);
  const places = placesOnPath('git', process.env['PATH']).filter(isAbsolute);
  for await (const { real } of executablesAmong(places)) if (!isInsideUntrusted(real, root)) return real;
  return null;
}
