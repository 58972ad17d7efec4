// A cache of compiled code is code: whoever can write it can act with the user's credentials.
import { accessSync, constants, existsSync, realpathSync, type Stats, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { isInside } from '../../core/file-paths.ts';
import { repositoryOf } from '../../eventlog/file/git.ts';
import { cacheFolder, isInCi, type System } from './system.ts';

const OTHERS_WRITE = 0o022;
/** In such a folder, as in /tmp, nobody can rename or delete what belongs to another user. */
const STICKY = 0o1000;

type User = Pick<System, 'cwd' | 'env' | 'home' | 'uid'>;

export interface CodeCacheFolder {
  readonly path: string;
  /** For the folders that are still missing. */
  readonly mode: number;
}

/** The cache lies beside the code, under the same permissions. Only a user who can't write there has one elsewhere. */
export function codeCacheFolder(dist: string, command: string, userOf: () => User): CodeCacheFolder {
  const beside = join(dist, 'cache', command);
  const own = isWritable(nearestExisting(beside)) ? null : usersFolder(command, userOf);
  return own === null ? { path: beside, mode: 0o755 } : { path: own, mode: 0o700 };
}

/** Null if anybody else may have written there: another job, a repository, or another user. */
function usersFolder(command: string, userOf: () => User): string | null {
  try {
    const user = userOf();
    if (isInCi(user.env)) return null;
    const wanted = join(cacheFolder(user), 'code', command);
    const existing = nearestExisting(wanted);
    const real = realpathSync(existing);
    const folder = join(real, relative(existing, wanted));
    const isInProject = repositoryOf(real) !== null || isInside(folder, user.cwd);
    return isInProject || !isOnlyUsers(real, user.uid) ? null : folder;
  } catch {
    // The user has no home, or the current folder is gone.
    return null;
  }
}

/** Whether only the user and root can write in the folder, or put another one in its place. */
function isOnlyUsers(folder: string, user: number | null): boolean {
  const isClosed = ({ mode }: Stats) => (mode & OTHERS_WRITE) === 0;
  const guardsEntries = (stats: Stats) => [user, 0].includes(stats.uid) && (isClosed(stats) || stats.mode & STICKY);
  const own = statSync(folder);
  return own.uid === user && isClosed(own) && foldersAbove(folder).every((above) => guardsEntries(statSync(above)));
}

function foldersAbove(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...foldersAbove(parent)];
}

function nearestExisting(path: string): string {
  return existsSync(path) ? path : (foldersAbove(path).find(existsSync) ?? path);
}

function isWritable(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}
