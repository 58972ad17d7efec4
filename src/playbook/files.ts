import { createReadStream, type Stats } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { isAbsolute, relative, sep } from 'node:path';
import { type Diagnostic, diagnostic } from '../core/diagnostics.ts';
import { decodeText, plainText } from '../core/text-encoding.ts';
import type { Findings } from './yaml/findings.ts';

export const MAX_BYTES = 64 * 1024 * 1024;

export interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** The files of a playbook's `data`, by the path or pattern that named them. */
export type DataFiles = Readonly<Record<string, readonly TextFile[]>>;

/** Data files come from the playbook's folder and those of `--allow-path` (all absolute), or from a stored plan. */
export type DataSource =
  | { readonly folder: string; readonly allowedFolders: readonly string[] }
  | { readonly stored: DataFiles };

interface Unreadable {
  readonly kind: 'unreadable';
  readonly why: Diagnostic;
}

export type FileResult =
  | { readonly kind: 'text'; readonly path: string; readonly bytes: Uint8Array; readonly text: string }
  | Unreadable;

/** Reads a playbook, a workload file or a configuration: text of at most 64 MiB. */
export async function readPlaybookFile(path: string): Promise<FileResult> {
  const result = await readTextFile(path);
  return result.kind === 'text' && result.text.trim() === '' ? unreadable(path, 'is empty') : result;
}

/** Like `readPlaybookFile`, but accepts an empty file. */
export async function readTextFile(path: string): Promise<FileResult> {
  try {
    const info = await stat(path);
    if (info.isDirectory()) return unreadable(path, 'is a folder');
    if (!info.isFile() && !isShellPipe(path)) return unreadable(path, `is a ${kindOf(info)}, not a file`);
    if (info.size > MAX_BYTES) return tooLarge(path);
    const bytes = info.isFile() ? await readFile(path) : await readPipe(path);
    return bytes === null ? tooLarge(path) : decoded(path, bytes);
  } catch (error) {
    return unreadable(path, reasonOf(error));
  }
}

/** Pipes that the shell has opened: `<(...)` and /dev/stdin. Any other pipe may have no writer, and would block. */
function isShellPipe(path: string): boolean {
  return /^\/dev\/(stdin|fd\/\d+)$|^\/proc\/(self|\d+)\/fd\/\d+$/.test(path);
}

function kindOf(info: Stats): string {
  return info.isFIFO() ? 'named pipe' : info.isSocket() ? 'socket' : 'device';
}

/** Null if the pipe delivers more than the size limit. */
async function readPipe(path: string): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_BYTES) return null;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function tooLarge(path: string): Unreadable {
  return unreadable(path, `is larger than ${MAX_BYTES / 1024 / 1024} MiB`);
}

function decoded(path: string, bytes: Uint8Array): FileResult {
  const result = decodeText(bytes);
  return result.kind === 'text'
    ? { kind: 'text', path, bytes, text: result.text }
    : unreadable(path, result.problem, result.hint);
}

function unreadable(path: string, reason: string, hint: string | null = null): Unreadable {
  return { kind: 'unreadable', why: diagnostic('FILE_UNREADABLE', `${path} ${reason}.`, { hint }) };
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist',
  ENOTDIR: 'does not exist',
  EACCES: 'may not be read (permission denied)',
  EPERM: 'may not be read (permission denied)',
  EISDIR: 'is a folder',
  ELOOP: 'is a loop of symbolic links',
  ENAMETOOLONG: 'has a name that is too long',
};

function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  return REASONS[code] ?? `could not be read (${code === '' ? 'unknown reason' : code})`;
}

/** Decodes a playbook that is already in memory. Null: an error was reported. */
export function textOf(content: string | Uint8Array, path: string, findings: Findings): string | null {
  const size = typeof content === 'string' ? Buffer.byteLength(content) : content.length;
  if (size > MAX_BYTES) return refuse(tooLarge(path), findings);
  const result = typeof content === 'string' ? null : decoded(path, content);
  if (result?.kind === 'unreadable') return refuse(result, findings);
  const text = result?.text ?? plainText(String(content));
  return text.trim() === '' ? refuse(unreadable(path, 'is empty'), findings) : text;
}

function refuse(result: Unreadable, findings: Findings): null {
  findings.push(result.why);
  return null;
}

export function isInside(path: string, folder: string): boolean {
  const way = relative(folder, path);
  return way !== '' && way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
}
