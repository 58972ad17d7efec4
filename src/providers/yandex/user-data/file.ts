import { constants } from 'node:fs';
import { mkdtemp, open, realpath, rm, writeFile } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { failure } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/resource.ts';
import { sha256Hex, textAt } from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { CLAIM_FILE, COPY_FILE, COPY_PREFIX } from '../../private-copy.ts';
import { sendsUserData } from '../kind.ts';
import { cloudConfig, MAX_BYTES, tooLarge, type UserData, UserDataError } from './cloud-config.ts';

/** The folders that user data may be read from and copied to. */
export interface UserDataPlace {
  /** The playbook's folder; null without a playbook. */
  readonly folder: string | null;
  /** In a plan of several playbooks: the folder of the step's own. */
  readonly folderOf?: (address: string | undefined) => string | null;
  /** `--allow-path`. */
  readonly allowed: readonly string[];
  /** The caller's user id; null where the system has none. */
  readonly uid: number | null;
  readonly tempFolder: string;
  /** Names this process beside a copy, so that `sweep` can recognise abandoned copies. */
  readonly claim?: () => string;
  /** Removes the copies of killed processes. */
  readonly sweep?: () => Promise<void>;
}

const GROUP_AND_OTHERS = 0o077;
/** Characters that `--metadata-from-file` treats as syntax, or might: its quoting is undocumented. */
const SEPARATORS = /[,=[\]{}"'`$\\\p{C}\p{Zl}\p{Zp}]/u;

type Machine = Pick<Declaration, 'desired' | 'options'> & { readonly address?: string };

/** Reads and checks a machine's user data. Throws UserDataError, which never quotes the file. */
export async function userDataOf({ desired, options, address }: Machine, place: UserDataPlace): Promise<UserData> {
  if (SEPARATORS.test(place.tempFolder)) {
    const detail = 'User data is copied to TMPDIR, whose path has a character that yc reads as a separator.';
    throw new UserDataError('UNSAFE_FILE', detail, 'TMPDIR=/tmp');
  }
  const file = textAt(options, 'user_data_file');
  if (file === '') return cloudConfig(Buffer.from('{}'), 'The user data', desired);
  const content = await confinedPath(file, place.folderOf?.(address) ?? place.folder, place.allowed)
    .then((path) => readOwn(path, file, place.uid))
    .catch((error: unknown) => {
      if (error instanceof UserDataError) throw error;
      throw new UserDataError('FILE_UNREADABLE', `${shown(file)} does not exist or can't be read.`);
    });
  if (sha256Hex(content) === desired['user_data_sha256']) return cloudConfig(content, shown(file), desired);
  const detail = `${shown(file)} has another digest than user_data_sha256.`;
  const hint = 'Review the file, then set user_data_sha256 to what sha256sum prints for it.';
  throw new UserDataError('INVALID_VALUE', detail, hint, 'user_data_sha256');
}

/** The same checks before a run starts. Without a place, as for an untrusted playbook, the file is not opened. */
export async function userDataProblems(machine: Machine, place: UserDataPlace | null): Promise<UserData['warnings']> {
  const file = textAt(machine.options, 'user_data_file');
  if (!sendsUserData(machine.desired) || (place === null && file === '')) return [];
  if (place === null)
    return [problem(['user_data_file'], `${shown(file)} is not opened for an untrusted playbook.`, 'FILE_NOT_READ')];
  return await userDataOf(machine, place).then(
    ({ warnings }) => warnings,
    (error: unknown) => (error instanceof UserDataError ? [error.problem] : Promise.reject(error)),
  );
}

function shown(file: string): string {
  return `The user data ${JSON.stringify(file)}`;
}

function unsafe(file: string, flaw: string, hint?: string): UserDataError {
  return new UserDataError('UNSAFE_FILE', `${shown(file)} ${flaw}`, hint);
}

/** The path without symlinks, below the playbook's folder or an allowed one. */
async function confinedPath(file: string, folder: string | null, allowed: readonly string[]): Promise<string> {
  if (file.split('/').includes('..')) throw unsafe(file, 'has ".." in its path.');
  if (folder === null && !isAbsolute(file)) throw unsafe(file, 'has a relative path, but the playbook has no folder.');
  const written = folder === null ? file : resolve(folder, file);
  for (const base of folder === null ? allowed : [folder, ...allowed]) {
    const below = relative(base, written);
    if (below === '' || below.startsWith('..') || isAbsolute(below)) continue;
    const realBase = await realpath(base).catch(() => null);
    if (realBase === null) continue;
    const path = join(realBase, below);
    if ((await realpath(path)) !== path) throw unsafe(file, 'is reached through a symlink.');
    return path;
  }
  const hint = `If it is yours, pass --allow-path ${JSON.stringify(dirname(written))}.`;
  throw unsafe(file, 'is outside the folder of the playbook.', hint);
}

/** Checks and reads through one handle, so the file can't be swapped. Follows no symlink and waits for no pipe. */
async function readOwn(path: string, file: string, uid: number | null): Promise<Buffer> {
  const handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const info = await handle.stat();
    if (!info.isFile()) throw unsafe(file, 'is not a regular file.');
    if (uid !== null && info.uid !== uid) throw unsafe(file, 'belongs to another user.');
    if (uid !== null && (info.mode & GROUP_AND_OTHERS) !== 0)
      throw unsafe(file, 'may be read or written by others.', `chmod go= ${file}`);
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(MAX_BYTES + 1), 0, MAX_BYTES + 1, 0);
    if (info.size > MAX_BYTES || bytesRead > MAX_BYTES) throw tooLarge(shown(file));
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}

interface PrivateCopy {
  readonly path: string;
  /** False if the copy could not be removed. */
  remove(): Promise<boolean>;
}

/** Makes a copy that only the caller can read. Throws DiagnosticError. */
export async function privateCopy(content: string, { tempFolder, claim, sweep }: UserDataPlace): Promise<PrivateCopy> {
  const noCopy = () => failure('UNSAFE_PATH', 'No private copy of the user data could be made.');
  await sweep?.();
  const folder = await mkdtemp(`${tempFolder}${sep}${COPY_PREFIX}`).catch(() => null);
  if (folder === null) throw noCopy();
  const path = join(folder, COPY_FILE);
  const remove = () =>
    rm(folder, { recursive: true, force: true }).then(
      () => true,
      () => false,
    );
  try {
    if (claim !== undefined) await writeFile(join(folder, CLAIM_FILE), claim(), { mode: 0o600, flag: 'wx' });
    await writeFile(path, content, { mode: 0o600, flag: 'wx' });
    return { path, remove };
  } catch {
    await remove();
    throw noCopy();
  }
}
