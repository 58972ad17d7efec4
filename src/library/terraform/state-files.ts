// Finds the files that a source of `--from-terraform` stands for, on a disk or on stdin.

import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { DiagnosticError, failure } from '../../core/diagnostics.ts';
import { compareText } from '../../core/graph.ts';
import { systemCode } from '../../eventlog/problems.ts';
import { fileInfo, limitedBytes, MAX_BYTES, readBytes, TOO_LARGE } from '../../playbook/files/read-bytes.ts';
import { isFolder } from '../../playbook/files/unrecorded-path.ts';
import type { System } from '../system/system.ts';

/** A file that should hold a state. */
export interface StateFile {
  /** For reports. */
  readonly name: string;
  /** The same for a file that several sources lead to. */
  readonly identity: string;
  /** It was found in a folder or below a prefix, and not named itself. */
  readonly isListed: boolean;
  readonly isLocked: boolean;
  /**
   * Why an object is not read, although it may be a state. The s3 backend takes any key, and keeps a prefix's workspaces
   * outside it.
   */
  readonly skippedAs?: 'other_name' | 'workspace' | undefined;
  /** In bytes. The limit if it is not known. */
  readonly size: number;
  /** Throws DiagnosticError. */
  read(): Promise<Buffer>;
}

export const STATE_SUFFIX = '.tfstate';
/** The `terraform.tfstate` in there holds only the backend's settings, and modules bring the states of their tests. */
export const WORKING_FOLDER = '.terraform';

export const isInBucket = (source: string) => /^(gs|s3):\/\//.test(source);

/** The names of a state's lock in the backends gcs, s3 and local. */
export function locksOf(path: string): readonly string[] {
  return [path.replace(/(\.tfstate)?$/, '.tflock'), `${path}.tflock`, path.replace(/[^/]*$/, '.$&.lock.info')];
}

export const isLock = (path: string) => /\.(tflock|lock\.info)$/.test(path);

export function stdinFile(host: System): StateFile {
  const read = async () => {
    const bytes = await limitedBytes(host.openStdin());
    if (bytes === null) throw failure('FILE_UNREADABLE', `stdin ${TOO_LARGE}.`);
    return bytes;
  };
  return { name: 'stdin', identity: '-', isListed: false, isLocked: false, size: MAX_BYTES, read };
}

/** A file, or the states in and below a folder. */
export function localFiles({ cwd }: System, source: string): readonly StateFile[] {
  return isFolder(resolve(cwd, source)) ? statesBelow(cwd, source, new Set()) : fileAt(cwd, source, false);
}

function fileAt(cwd: string, name: string, isListed: boolean): readonly StateFile[] {
  return failingAtRead(name, isListed, () => {
    const path = resolve(cwd, name);
    const info = fileInfo(path, name);
    const file = {
      name,
      identity: info.isFile() ? realpathSync(path) : path,
      isListed,
      isLocked: locksOf(basename(path)).some((lock) => existsSync(join(dirname(path), lock))),
      size: info.isFile() ? info.size : MAX_BYTES,
      read: () => readBytes(path, name),
    };
    return [file];
  });
}

/** Follows symbolic links, because the resources of a missed state would look unmanaged. */
function statesBelow(cwd: string, folder: string, visited: Set<string>): readonly StateFile[] {
  const path = realpathSync(resolve(cwd, folder));
  if (visited.has(path)) return [];
  visited.add(path);
  return failingAtRead(folder, visited.size > 1, () =>
    entriesOf(path, folder).flatMap((entry) => {
      const name = join(folder, entry.name);
      const isInner = entry.isDirectory() || (entry.isSymbolicLink() && isFolder(join(path, entry.name)));
      if (isInner) return entry.name === WORKING_FOLDER ? [] : statesBelow(cwd, name, visited);
      return entry.name.endsWith(STATE_SUFFIX) ? fileAt(cwd, name, true) : [];
    }),
  );
}

/** A path that can't be opened fails only when it is read, so that it can be excluded, and hides no other. */
function failingAtRead(name: string, isListed: boolean, find: () => readonly StateFile[]): readonly StateFile[] {
  try {
    return find();
  } catch (error) {
    if (!(error instanceof DiagnosticError)) throw error;
    return [{ name, identity: name, isListed, isLocked: false, size: MAX_BYTES, read: () => Promise.reject(error) }];
  }
}

function entriesOf(path: string, shownAs: string) {
  try {
    return readdirSync(path, { withFileTypes: true }).sort((a, b) => compareText(a.name, b.name));
  } catch (error) {
    const detail = `The folder ${shownAs} can't be listed (${systemCode(error)}), and may hold a state.`;
    throw failure('FILE_UNREADABLE', detail, 'name the folders or files of the states');
  }
}
