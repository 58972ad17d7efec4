import { access, constants, lstat, stat, writeFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type DiagnosticError, failure, messageOf } from '../../core/diagnostics.ts';
import { type Format, PICTURE_FORMATS, parseFormat } from '../flag-values.ts';

export interface OutputFile {
  readonly format: Format;
  readonly path: string;
}

const ENDINGS = {
  '.json': 'json',
  '.ndjson': 'ndjson',
  '.jsonl': 'ndjson',
  '.md': 'markdown',
  '.markdown': 'markdown',
  '.sarif': 'sarif',
  '.xml': 'junit',
  '.html': 'html',
  '.htm': 'html',
  '.dot': 'dot',
  '.gv': 'dot',
  '.mmd': 'mermaid',
} as const;

/** Reads `--out json=plan.json` or `--out plan.json`. A file whose name holds `=` needs its format in front. */
export function parseOut(value: string, format: Format, formats: readonly Format[]): OutputFile {
  const [, prefix, path = value] = /^([a-z]+)=(.+)$/.exec(value) ?? [];
  if (prefix !== undefined) return { format: parseFormat(prefix, formats), path };
  // A `--format` other than `human` applies to every file, because scripts rely on that.
  if (format !== 'human') return { format, path };
  const byEnding = Object.entries(ENDINGS).find(([ending]) => path.toLowerCase().endsWith(ending))?.[1];
  const known = formats.find((one) => one === byEnding);
  if (known === undefined && PICTURE_FORMATS.some((one) => one === byEnding)) {
    const detail = `--out ${path} asks for ${byEnding}, but the formats are ${formats.join(', ')}.`;
    throw failure('USAGE', detail, `choose another ending, or name the format: --out json=${path}`);
  }
  return { format: known ?? formats[0] ?? format, path };
}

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

function alreadyExists(file: string, flag: string): DiagnosticError {
  const detail = `${flag} ${file} already exists, and a playbook is never written over another file.`;
  return failure('USAGE', detail, 'choose another name, or move that file away first');
}
