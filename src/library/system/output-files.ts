// Files that a flag asks for.

import { access, constants, lstat, realpath, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type DiagnosticError, failure, messageOf } from '../../core/diagnostics.ts';
import { draftBeside, writeAtomically } from '../../eventlog/file/safe-file.ts';

/** Fails before the run, so that its result is not lost. `given` is the flag with its value. */
export async function checkWritable(path: string, given: string): Promise<void> {
  try {
    const stats = await stat(path).catch(() => null);
    if (stats?.isDirectory() === true) throw new Error('it is a folder');
    await access(stats === null ? dirname(path) : path, constants.W_OK);
  } catch (error) {
    throw failure('USAGE', `${given} can't be written: ${messageOf(error)}.`);
  }
}

/** For `replaceFile`, which makes a copy beside the file. */
export async function checkReplaceable(path: string, given: string): Promise<void> {
  await checkWritable(path, given);
  try {
    const temporary = draftBeside(await realpath(path));
    await writeFile(temporary, '', { flag: 'wx', mode: 0o600 });
    await rm(temporary);
  } catch (error) {
    throw failure('USAGE', `${given} can't be written: ${messageOf(error)}.`);
  }
}

export async function isSameFile(cwd: string, one: string, other: string): Promise<boolean> {
  const real = (file: string) => realpath(resolve(cwd, file)).catch(() => resolve(cwd, file));
  return (await real(one)) === (await real(other));
}

const CREATE_ONLY = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL | constants.O_NOFOLLOW;

/** Fails early, before any work is done. Throws DiagnosticError (USAGE). */
export async function refuseExisting(cwd: string, file: string, flag: string): Promise<void> {
  const stats = await lstat(resolve(cwd, file)).catch(() => null);
  if (stats !== null) throw alreadyExists(file, flag);
}

/** Never overwrites a file or follows a symlink. Throws DiagnosticError (USAGE). */
export async function writeNew(cwd: string, file: string, flag: string, text: string): Promise<void> {
  try {
    await writeFile(resolve(cwd, file), text, { flag: CREATE_ONLY, mode: 0o600 });
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EEXIST') throw alreadyExists(file, flag);
    throw failure('USAGE', `${flag} ${file} can't be written: ${messageOf(error)}.`);
  }
}

/** A full disk never leaves half a playbook. The file keeps its mode, and a symlink stays one. */
export async function replaceFile(given: string, content: string | Buffer): Promise<void> {
  const path = await realpath(given);
  writeAtomically(path, [content], (await stat(path)).mode);
}

function alreadyExists(file: string, flag: string): DiagnosticError {
  const detail = `${flag} ${file} already exists, and a playbook is never written over another file.`;
  return failure('USAGE', detail, 'choose another name, or move that file away first');
}
