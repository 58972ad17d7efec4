import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { failure } from '../../../core/diagnostics.ts';
import type { Declaration } from '../../../core/steps/action-spec.ts';
import { sha256Hex, textAt } from '../../../core/values/value.ts';
import { problem } from '../../kit/inputs.ts';
import { CLAIM_FILE, COPY_FILE, COPY_PREFIX } from '../../user-data-copy.ts';
import { sendsUserData } from '../define-kind.ts';
import { FileError, type FilePlace, readLocalFile } from '../local-files.ts';
import { cloudConfig, MAX_BYTES, tooLarge, type UserData, UserDataError } from './cloud-config.ts';

/** Where user data may be read from, and is copied to. */
export interface UserDataPlace extends FilePlace {
  readonly tempFolder: string;
  /** Names this process beside a copy, so that `sweep` can recognise abandoned copies. */
  readonly claim?: () => string;
  /** Removes the copies of killed processes. */
  readonly sweep?: () => Promise<void>;
}

/** Characters that `--metadata-from-file` treats as syntax, or might: its quoting is undocumented. */
const SEPARATORS = /[,=[\]{}"'`$\\\p{C}\p{Zl}\p{Zp}]/u;

type Machine = Pick<Declaration, 'desired' | 'options'> & { readonly address?: string };

/** Reads and checks a machine's user data. Throws FileError, which never quotes the file. */
export async function userDataOf({ desired, options, address }: Machine, place: UserDataPlace): Promise<UserData> {
  if (SEPARATORS.test(place.tempFolder)) {
    const detail = 'User data is copied to TMPDIR, whose path has a character that yc reads as a separator.';
    throw new UserDataError('UNSAFE_FILE', detail, 'TMPDIR=/tmp');
  }
  const file = textAt(options, 'user_data_file');
  if (file === '') return cloudConfig(Buffer.from('{}'), 'The user data', desired);
  const wanted = { file, input: 'user_data_file', noun: 'user data', maxBytes: MAX_BYTES, isPrivate: true } as const;
  const { content } = await readLocalFile(wanted, address, place);
  if (content.length > MAX_BYTES) throw tooLarge(shown(file));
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
    (error: unknown) => (error instanceof FileError ? [error.problem] : Promise.reject(error)),
  );
}

function shown(file: string): string {
  return `The user data ${JSON.stringify(file)}`;
}

interface PrivateCopy {
  readonly path: string;
  /** False if the copy could not be removed. */
  remove(): Promise<boolean>;
}

/** Makes a copy that only the caller can read. Without `content`, `yc` writes the file. Throws DiagnosticError. */
export async function privateCopy(
  content: string | Buffer | null,
  { tempFolder, claim, sweep }: UserDataPlace,
  noun = 'user data',
  name = COPY_FILE,
): Promise<PrivateCopy> {
  const noCopy = () => failure('UNSAFE_PATH', `No private copy of the ${noun} could be made.`);
  await sweep?.();
  const folder = await mkdtemp(`${tempFolder}${sep}${COPY_PREFIX}`).catch(() => null);
  if (folder === null) throw noCopy();
  const path = join(folder, name);
  const remove = () =>
    rm(folder, { recursive: true, force: true }).then(
      () => true,
      () => false,
    );
  try {
    if (claim !== undefined) await writeFile(join(folder, CLAIM_FILE), claim(), { mode: 0o600, flag: 'wx' });
    if (content !== null) await writeFile(path, content, { mode: 0o600, flag: 'wx' });
    return { path, remove };
  } catch {
    await remove();
    throw noCopy();
  }
}
