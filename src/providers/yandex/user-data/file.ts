import { constants } from 'node:fs';
import { mkdtemp, open, realpath, rm, writeFile } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Declaration, InputProblem } from '../../../core/resource.ts';
import { sha256Hex, textAt } from '../../../core/value.ts';
import { problem } from '../../kit/inputs.ts';
import { CLAIM_FILE, COPY_FILE, COPY_PREFIX } from '../../private-copy.ts';
import { sendsUserData } from '../kinds/instance.ts';
import { cloudConfig, MAX_BYTES, type Refused, refusedFile, tooLarge, type UserData } from './cloud-config.ts';

/** Where user data may be read from and copied to. */
export interface UserDataPlace {
  /** The playbook's folder; null without a playbook. */
  readonly folder: string | null;
  /** In a plan of several playbooks: the folder of the step's own. */
  readonly folderOf?: (address: string | undefined) => string | null;
  /** `--allow-path`. */
  readonly allowed: readonly string[];
  /** The caller's user id; null where the system has none. */
  readonly uid: number | null;
  /** Where private copies are made. */
  readonly tempFolder: string;
  /** Names this process beside a copy, so that `sweep` can recognise abandoned copies. */
  readonly claim?: () => string;
  /** Removes the copies of killed processes. */
  readonly sweep?: () => Promise<void>;
}

const GROUP_AND_OTHERS = 0o077;

function unsafe(detail: string, hint?: string): Refused {
  return refusedFile(detail, 'UNSAFE_FILE', hint);
}

type Machine = Pick<Declaration, 'desired' | 'options'> & { readonly address?: string };

/** Reads and checks a machine's user data, and gives the text to send. No message ever quotes the file. */
export async function userDataOf({ desired, options, address }: Machine, place: UserDataPlace): Promise<UserData> {
  const file = textAt(options, 'user_data_file');
  const unusable = tempFolderProblem(place);
  if (unusable !== null) return unusable;
  if (file === '') return cloudConfig(Buffer.from('{}'), 'The user data', desired);
  const path = await confined(file, { ...place, folder: place.folderOf?.(address) ?? place.folder });
  if (typeof path !== 'string') return path;
  const content = await readOwn(path, file, place.uid);
  if ('kind' in content) return content;
  if (sha256Hex(content) === desired['user_data_sha256']) return cloudConfig(content, shown(file), desired);
  const detail = `${shown(file)} has another digest than user_data_sha256.`;
  const hint = 'Review the file, then set user_data_sha256 to what sha256sum prints for it.';
  return { kind: 'refused', problem: problem(['user_data_sha256'], detail, 'INVALID_VALUE', hint) };
}

/** The same checks before a run starts. Without a place, as for an untrusted playbook, the file is not opened. */
export async function userDataProblems(
  machine: Machine,
  place: UserDataPlace | null,
): Promise<readonly InputProblem[]> {
  const file = textAt(machine.options, 'user_data_file');
  if (!sendsUserData(machine.desired) || (place === null && file === '')) return [];
  const data =
    place === null
      ? refusedFile(`${shown(file)} is not opened for an untrusted playbook.`, 'FILE_NOT_READ')
      : await userDataOf(machine, place);
  return data.kind === 'ok' ? data.warnings : [data.problem];
}

function shown(file: string): string {
  return `The user data ${JSON.stringify(file)}`;
}

/** The path without symlinks, below a folder that is allowed. */
async function confined(file: string, { folder, allowed }: UserDataPlace): Promise<string | Refused> {
  if (file.split('/').includes('..')) return unsafe(`${shown(file)} has ".." in its path.`);
  if (folder === null && !isAbsolute(file))
    return unsafe(`${shown(file)} has a relative path, but the playbook has no folder.`);
  const written = folder === null ? file : resolve(folder, file);
  for (const base of [...(folder === null ? [] : [folder]), ...allowed]) {
    const below = relative(base, written);
    if (below === '' || below.startsWith('..') || isAbsolute(below)) continue;
    const realBase = await realpath(base).catch(() => null);
    if (realBase === null) continue;
    const path = join(realBase, below);
    const real = await realpath(path).catch(() => null);
    if (real === null) return missing(file);
    return real === path ? path : unsafe(`${shown(file)} is reached through a symlink.`);
  }
  return unsafe(
    `${shown(file)} is outside the folder of the playbook.`,
    `If it is yours, pass --allow-path ${JSON.stringify(dirname(written))}.`,
  );
}

function missing(file: string): Refused {
  return refusedFile(`${shown(file)} does not exist or can't be read.`, 'FILE_UNREADABLE');
}

/** Checks and reads through one handle, so the file can't be swapped. Follows no symlink and waits for no pipe. */
async function readOwn(path: string, file: string, uid: number | null): Promise<Buffer | Refused> {
  const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = constants;
  const handle = await open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK).catch(() => null);
  if (handle === null) return missing(file);
  try {
    const info = await handle.stat();
    if (!info.isFile()) return unsafe(`${shown(file)} is not a regular file.`);
    if (uid !== null && info.uid !== uid) return unsafe(`${shown(file)} belongs to another user.`);
    if (uid !== null && (info.mode & GROUP_AND_OTHERS) !== 0)
      return unsafe(`${shown(file)} may be read or written by others.`, `chmod go= ${file}`);
    if (info.size > MAX_BYTES) return tooLarge(shown(file));
    const buffer = Buffer.alloc(MAX_BYTES + 1);
    const { bytesRead } = await handle.read(buffer, 0, buffer.length, 0);
    return bytesRead > MAX_BYTES ? tooLarge(shown(file)) : buffer.subarray(0, bytesRead);
  } catch {
    return missing(file);
  } finally {
    await handle.close();
  }
}

/** Characters that `--metadata-from-file` treats as syntax, or might: its quoting is undocumented. */
const SEPARATORS = /[,=[\]{}"'`$\\\p{C}\p{Zl}\p{Zp}]/u;

function tempFolderProblem({ tempFolder }: UserDataPlace): Refused | null {
  if (!SEPARATORS.test(tempFolder)) return null;
  return unsafe(
    'User data is copied to TMPDIR, whose path has a character that yc reads as a separator.',
    'TMPDIR=/tmp',
  );
}

/** A copy that only the caller can read. */
export interface PrivateCopy {
  readonly path: string;
  /** False where it could not be removed. */
  remove(): Promise<boolean>;
}

/** Makes a private copy; null where none can be made. */
export async function privateCopy(content: string, place: UserDataPlace): Promise<PrivateCopy | null> {
  const { tempFolder, claim, sweep } = place;
  await sweep?.();
  const folder = await mkdtemp(`${tempFolder}${sep}${COPY_PREFIX}`).catch(() => null);
  if (folder === null) return null;
  const remove = () =>
    rm(folder, { recursive: true, force: true }).then(
      () => true,
      () => false,
    );
  const path = join(folder, COPY_FILE);
  try {
    if (claim !== undefined) await writeFile(join(folder, CLAIM_FILE), claim(), { mode: 0o600, flag: 'wx' });
    await writeFile(path, content, { mode: 0o600, flag: 'wx' });
    return { path, remove };
  } catch {
    await remove();
    return null;
  }
}
