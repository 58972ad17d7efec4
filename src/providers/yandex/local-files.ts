// The caller's files that a step sends: user data, a function's archive, a certificate and its key.

import { constants, type Stats } from 'node:fs';
import { open, realpath } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { quoteArgument } from '../../core/command-hints.ts';
import { DiagnosticError, diagnostic } from '../../core/diagnostics.ts';
import type { Declaration, InputProblem } from '../../core/steps/action-spec.ts';
import { type AllowedFolder, hiddenNamesIn } from '../../core/steps/local-files.ts';
import { textAt } from '../../core/values/value.ts';
import { problem } from '../kit/inputs.ts';
import { kindOf } from './actions.ts';
import { fileFlag } from './inputs/fields.ts';
import type { LocalFile, Words } from './kind-types.ts';

/** The folders that files may be read from. */
export interface FilePlace {
  /** The playbook's folder; null without a playbook. */
  readonly folder: string | null;
  /** In a plan of several playbooks: the folder of the step's own. */
  readonly folderOf?: (address: string | undefined) => string | null;
  readonly allowed: readonly AllowedFolder[];
  /** The caller's user id; null where the system has none. */
  readonly uid: number | null;
  /** Hears of each file that is read. */
  readonly onRead?: (path: string, bytes: Buffer, mode: number) => void;
}

/** A problem with a local file. It never quotes the file's content. */
export class FileError extends DiagnosticError {
  readonly problem: InputProblem;

  constructor(found: InputProblem) {
    super([diagnostic(found.code, found.detail, { hint: found.hint ?? null })]);
    this.problem = found;
  }
}

interface WantedFile extends Omit<LocalFile, 'flag'> {
  /** The path as the step has it. */
  readonly file: string;
  readonly input: string;
  /** A machine runs it, so it must be the caller's, and only the caller's group may write it too. */
  readonly isRunAsRoot?: true;
}

type FileStep = Pick<Declaration, 'action' | 'desired' | 'options'> & { readonly address: string };

const GROUP_AND_OTHERS = 0o077;
const OTHERS_WRITE = 0o002;
const OWN_IT = 'Make it yours with chown, or run infra as its owner.';
const KIB = 1024;

/** Checks a step's files before a run starts. Without a place, as for an untrusted playbook, none is opened. */
export async function fileProblems(step: FileStep, place: FilePlace | null): Promise<readonly InputProblem[]> {
  if (place === null)
    return filesOf(step).map((one) => flawOf(one, 'is not opened for an untrusted playbook.', 'FILE_NOT_READ').problem);
  return await checkedPaths(step, place).then(
    () => [],
    (error: unknown) => (error instanceof FileError ? [error.problem] : Promise.reject(error)),
  );
}

/** Puts the paths in place of their placeholders, after another check of the files. Throws FileError. */
export async function withFiles(words: Words, step: FileStep, place: FilePlace): Promise<Words> {
  const flags = kindOf(step.action.resourceType).fields.flatMap((field) =>
    field.file === undefined ? [] : { key: field.input.key, words: fileFlag(field) },
  );
  const inputs = words.map(
    (word, index) => flags.find(({ words: [flag, value] }) => words[index - 1] === flag && word === value)?.key,
  );
  if (inputs.every((key) => key === undefined)) return words;
  const paths = await checkedPaths(step, place);
  return words.map((word, index) => paths.get(inputs[index] ?? '') ?? word);
}

function filesOf({ action, options }: FileStep): readonly WantedFile[] {
  return kindOf(action.resourceType).fields.flatMap(({ input: { key }, file }) =>
    file === undefined || !(key in options) ? [] : { ...file, input: key, file: textAt(options, key) },
  );
}

async function checkedPaths(step: FileStep, place: FilePlace): Promise<ReadonlyMap<string, string>> {
  const [paths, contents] = [new Map<string, string>(), new Map<string, Buffer>()];
  for (const wanted of filesOf(step)) {
    const { path, content } = await readLocalFile(wanted, step.address, place);
    if (content.length > wanted.maxBytes)
      throw flawOf(wanted, `has more than ${wanted.maxBytes / KIB} KiB.`, 'INVALID_VALUE');
    paths.set(wanted.input, path);
    contents.set(wanted.input, content);
  }
  const [wrong] =
    paths.size === 0 ? [] : (kindOf(step.action.resourceType).input.checkFiles?.(contents, step.desired) ?? []);
  if (wrong !== undefined) throw new FileError(wrong);
  return paths;
}

/** Reads at most one byte more than `maxBytes`. Only a file that `isRunAsRoot` has `problems`. Throws FileError. */
export async function readLocalFile(wanted: WantedFile, address: string | undefined, place: FilePlace) {
  try {
    const path = await confinedPath(wanted, place.folderOf?.(address) ?? place.folder, place.allowed);
    return { path, ...(await readChecked(path, wanted, place)) };
  } catch (error) {
    throw error instanceof FileError
      ? error
      : flawOf(
          wanted,
          "does not exist or can't be read.",
          'FILE_UNREADABLE',
          "Give its path from the playbook's folder, and check that you may read it.",
        );
  }
}

function flawOf({ file, noun, input }: WantedFile, flaw: string, code: InputProblem['code'], hint?: string) {
  return new FileError(problem([input], `The ${noun} ${JSON.stringify(file)} ${flaw}`, code, hint));
}

function unsafe(wanted: WantedFile, flaw: string, hint?: string): FileError {
  return flawOf(wanted, flaw, 'UNSAFE_FILE', hint);
}

/** The path without symlinks, below the playbook's folder or an allowed one. */
async function confinedPath(wanted: WantedFile, folder: string | null, allowed: FilePlace['allowed']): Promise<string> {
  const { file } = wanted;
  if (file.split('/').includes('..')) throw unsafe(wanted, 'has ".." in its path.');
  if (folder === null && !isAbsolute(file))
    throw unsafe(wanted, 'has a relative path, but the playbook has no folder.');
  const written = folder === null ? file : resolve(folder, file);
  const own = folder === null ? [] : [{ path: folder, allowsHidden: true }];
  for (const { path: base, allowsHidden } of [...own, ...allowed]) {
    const below = relative(base, written);
    if (below === '' || below.startsWith('..') || isAbsolute(below)) continue;
    if (!allowsHidden && hiddenNamesIn(below).length > 0) continue;
    const realBase = await realpath(base).catch(() => null);
    if (realBase === null) continue;
    const path = join(realBase, below);
    if ((await realpath(path)) !== path)
      throw unsafe(wanted, 'is reached through a symlink.', 'Name the file itself, or copy it beside the playbook.');
    return path;
  }
  const hint = `If it is yours, pass --allow-path ${JSON.stringify(dirname(written))} to let infra read it.`;
  throw unsafe(wanted, 'is outside the folder of the playbook.', hint);
}

/** Checks and reads through one handle, so the file can't be swapped. Follows no symlink and waits for no pipe. */
async function readChecked(path: string, wanted: WantedFile, { uid, onRead }: FilePlace) {
  await using handle = await open(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  const info = await handle.stat();
  if (!info.isFile()) throw unsafe(wanted, 'is not a regular file.', 'Name a file, and not a folder or a pipe.');
  if (wanted.isPrivate && uid !== null) {
    if (info.uid !== uid) throw unsafe(wanted, 'belongs to another user.', OWN_IT);
    if ((info.mode & GROUP_AND_OTHERS) !== 0)
      throw unsafe(wanted, 'may be read or written by others.', `chmod go= ${wanted.file}`);
  }
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(wanted.maxBytes + 1), 0, wanted.maxBytes + 1, 0);
  const content = buffer.subarray(0, bytesRead);
  onRead?.(path, content, info.mode);
  return { content, problems: otherWriters(wanted, info, uid) };
}

function otherWriters(wanted: WantedFile, info: Stats, uid: number | null): readonly InputProblem[] {
  if (!wanted.isRunAsRoot || uid === null) return [];
  const errors: FileError[] = [];
  if (info.uid !== uid) errors.push(unsafe(wanted, 'belongs to another user.', OWN_IT));
  if ((info.mode & OTHERS_WRITE) !== 0)
    errors.push(unsafe(wanted, 'may be written by others.', `chmod o-w ${quoteArgument(wanted.file)}`));
  return errors.map((error) => error.problem);
}
