// The files of a run: read from disk, and parsed.

import { realpath } from 'node:fs/promises';
import { resolve } from 'node:path';
import { failure, nullIfExpected } from '../../core/diagnostics.ts';
import { decodeText, NOT_TEXT } from '../../core/text/text-encoding.ts';
import { sha256Hex } from '../../core/values/value.ts';
import { Findings } from '../yaml/diagnostic-collector.ts';
import { readYaml } from '../yaml/read.ts';
import { MAX_BYTES, readBytes, TOO_LARGE } from './read-bytes.ts';

/** Tells a playbook from other tools' YAML. It is tested on the text, so it also finds one with broken YAML. */
export const PLAYBOOK_MARK = /^\ufeff?["']?apiVersion["']? *: +["']?(infra\/v1|noetl\.io\/v2)\b/m;

export interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** The files of a playbook's `data`, by the path or pattern that named them. */
export type DataFiles = Readonly<Record<string, readonly TextFile[]>>;

export interface ModuleFile {
  /** From the playbook's folder, or `infra/<name>`. */
  readonly path: string;
  /** From the playbook's folder: the folder that the module's own `use` paths stay in. Null if it ships with infra. */
  readonly home: string | null;
  readonly text: string;
  readonly data?: DataFiles | undefined;
}

export interface PlaybookFile {
  /** As given on the command line. */
  readonly path: string;
  readonly fullPath: string;
  readonly text: string;
  /** In a plan of several stacks: the stack that the file was read for. */
  readonly stack?: string | undefined;
  /** Set once the data files have been read. They are never read from disk again. */
  readonly data?: DataFiles | undefined;
  /** The same for modules, by the file that uses one and the text of its `use`. */
  readonly modules?: Readonly<Record<string, ModuleFile>> | undefined;
}

/** The playbooks of one plan, with the caller's changes to their workload. */
export interface PlanSource {
  readonly files: readonly PlaybookFile[];
  /** Each `--set` as typed: `a.b=value`. */
  readonly sets: readonly string[];
  /** The `--workload` files, in order. */
  readonly workloads: readonly Pick<PlaybookFile, 'path' | 'text' | 'stack'>[];
}

export const NO_SOURCE: PlanSource = { files: [], sets: [], workloads: [] };

/** Stands for the path of a playbook that a program gave as an object. It counts as a file in the current folder. */
export function objectPath(index: number): string {
  return `<playbooks[${index}]>`;
}

export function isObjectPath(path: string): boolean {
  return /^<playbooks\[\d+\]>$/.test(path);
}

/** A file that is given twice, under whatever path, counts once. A path that is in `texts` is not read. */
export async function readPlaybookFiles(
  cwd: string,
  paths: readonly string[],
  texts?: ReadonlyMap<string, string>,
): Promise<readonly PlaybookFile[]> {
  const files = new Map<string, PlaybookFile>();
  for (const path of paths) {
    const fullPath = resolve(cwd, path);
    const key = paths.length === 1 ? fullPath : await realpath(fullPath).catch(() => fullPath);
    if (files.has(key)) continue;
    files.set(key, { path, fullPath, text: texts?.get(path) ?? (await readNonEmptyFile(fullPath, path)).text });
  }
  return [...files.values()];
}

export async function readNonEmptyFile(path: string, shownAs: string): ReturnType<typeof readTextFile> {
  const file = await readTextFile(path, shownAs);
  if (file.text.trim() === '') throw failure('FILE_UNREADABLE', `${shownAs} is empty.`);
  return file;
}

/** Throws DiagnosticError, which calls the file `shownAs`. */
export async function readTextFile(path: string, shownAs = path): Promise<{ bytes: Buffer; text: string }> {
  const bytes = await readBytes(path, shownAs);
  const text = decodeText(bytes);
  if (text === null)
    throw failure('FILE_UNREADABLE', `${shownAs} ${NOT_TEXT}.`, 'save it as UTF-8, without zero bytes');
  return { bytes, text };
}

/** A playbook as a YAML tree. If `tree` is null, the findings say why. */
export type ParsedFile = ReturnType<typeof parseFile>;

export function parseFile({ text, ...file }: PlaybookFile, findings = new Findings()) {
  const own = new Findings();
  // The text of a program's object has not passed `readNonEmptyFile`.
  if (Buffer.byteLength(text) > MAX_BYTES) own.add('FILE_UNREADABLE', `${file.path} ${TOO_LARGE}.`, null);
  else if (text.trim() === '') own.add('FILE_UNREADABLE', `${file.path} is empty.`, null);
  const tree = own.failed ? null : readYaml(text, file.path, own);
  for (const item of own.list()) findings.push(item);
  return { ...file, sha256: sha256Hex(text), tree, findings };
}

export function mentions({ files, sets, workloads }: PlanSource, word: string): boolean {
  return [...[...files, ...workloads].map(({ text }) => text), ...sets].some((text) => text.includes(word));
}

/** Null where `readNonEmptyFile` refuses the file. */
export async function textIfReadable(fullPath: string): Promise<string | null> {
  return await readNonEmptyFile(fullPath, fullPath).then(({ text }) => text, nullIfExpected);
}
