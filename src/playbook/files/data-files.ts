import { stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { type DiagnosticError, diagnosticsOf, failure, withLead } from '../../core/diagnostics.ts';
import { type AllowedFolder, hiddenNamesIn } from '../../core/steps/local-files.ts';
import { isTemplate } from '../template/compiler.ts';
import { literalText } from '../yaml/parse-with-schema.ts';
import { readDataFile } from '../yaml/read.ts';
import { type Entry, type MapNode, mapNode, positionOf, type TreeNode } from '../yaml/tree.ts';
import { confinement, type FolderOwner, refuseHidden } from './allowed-paths.ts';
import { expandGlobs } from './globs.ts';
import { type ParsedFile, readNonEmptyFile, readTextFile, type TextFile } from './playbook-files.ts';
import { MAX_BYTES } from './read-bytes.ts';

export const DATA_ENDING = /\.(?:ya?ml|json)$/;
const WILDCARD = /[*?]/;

type DataOwner = Pick<ParsedFile, 'path' | 'fullPath' | 'data' | 'findings'>;

interface DataReading {
  readonly owner: FolderOwner;
  readonly playbook: DataOwner;
  readonly allowedFolders: readonly AllowedFolder[];
  readonly isUntrusted: boolean;
  readonly files: Map<string, readonly TextFile[]>;
  bytes: number;
}

/** Reads what the root keys `data` and `files` name. Null: an error was reported. */
export async function readData(
  written: Readonly<Record<'data' | 'files', MapNode | null>>,
  playbook: DataOwner,
  access: Pick<DataReading, 'allowedFolders' | 'isUntrusted'>,
  owner: FolderOwner = 'playbook',
) {
  const before = playbook.findings.reports;
  const reading: DataReading = { owner, playbook, ...access, files: new Map(), bytes: 0 };
  const data = written.data && (await parseData(written.data, reading));
  const texts = written.files === null ? undefined : await readTexts(written.files, reading);
  if (playbook.findings.reports > before) return null;
  return { data, texts, files: Object.fromEntries(reading.files) };
}

async function readTexts(paths: MapNode, reading: DataReading): Promise<Readonly<Record<string, string>>> {
  const texts = new Map<string, string>();
  for (const { key, value } of paths.entries.values()) {
    const [file] = await filesAt(value, `files.${key}`, readText, reading);
    // A checkout on Windows must give the same digest, and a script that Linux can run.
    if (file !== undefined) texts.set(key, file.text.replaceAll('\r\n', '\n'));
  }
  return Object.fromEntries(texts);
}

/** Replaces every path and pattern with the contents of its files. */
async function parseData(data: MapNode, reading: DataReading): Promise<MapNode> {
  const entries: Entry[] = [];
  for (const entry of data.entries.values()) {
    const node = entry.value;
    const files = await parseFiles(node, `data.${entry.key}`, reading);
    const isOneFile = node.kind === 'scalar' && !WILDCARD.test(String(node.value));
    entries.push({ ...entry, value: (isOneFile ? files[0]?.value : undefined) ?? mapNode(files, node) });
  }
  return mapNode(entries, data);
}

async function parseFiles(node: TreeNode, what: string, reading: DataReading): Promise<readonly Entry[]> {
  const { findings } = reading.playbook;
  const byName = new Map<string, Entry>();
  for (const item of node.kind === 'list' && node.items.length > 0 ? node.items : [node]) {
    for (const { path, text } of await filesAt(item, what, readDataFiles, reading)) {
      const key = basename(path).replace(DATA_ENDING, '');
      const earlier = byName.get(key)?.origin.file;
      if (earlier === undefined) {
        const value = readDataFile(text, path, findings);
        if (value !== null) byName.set(key, { key, value, origin: value.origin, offset: 0 });
      } else if (earlier !== path) {
        const detail = `${what} has two files with the name "${key}": ${earlier} and ${path}.`;
        findings.add('DUPLICATE_KEY', detail, item, { hint: 'rename one of them' });
      }
    }
  }
  return [...byName.values()];
}

type FileReader = (pattern: string, reading: DataReading) => Promise<readonly TextFile[]>;

/** The files that a node names, from memory if they were read before. Empty: an error was reported. */
async function filesAt(node: TreeNode, what: string, read: FileReader, reading: DataReading) {
  const { findings, data: known } = reading.playbook;
  const pattern = literalText(node, what, findings);
  if (pattern === null) return [];
  try {
    if (isTemplate(pattern))
      throw unreadable("A path can't be a template.", 'read all the files, and choose one by its name');
    const files = known ? (new Map(Object.entries(known)).get(pattern) ?? []) : await read(pattern, reading);
    if (files.length === 0)
      throw unreadable(`No file matches ${pattern}.`, `paths start at the ${reading.owner}'s folder`);
    reading.files.set(pattern, files);
    return files;
  } catch (error) {
    for (const problem of diagnosticsOf(error))
      findings.push({ ...withLead(`${what}:`, problem), source: positionOf(node) });
    return [];
  }
}

async function readDataFiles(pattern: string, reading: DataReading): Promise<readonly TextFile[]> {
  const folder = dirname(reading.playbook.fullPath);
  const files: TextFile[] = [];
  for (const found of await findFiles(pattern, folder, reading)) {
    const path = shownPath(found, reading);
    if (!DATA_ENDING.test(path))
      throw unreadable(`${path} is not a .yaml, .yml or .json file.`, 'write a pattern such as data/*.yaml');
    const { bytes, text } = await readNonEmptyFile(resolve(folder, found), path);
    // YAML would read the comment and the JSON behind it as one text.
    if (path.endsWith('.json') && /^\s*\/[/*]/.test(text))
      throw unreadable(`${path} starts with a comment, and JSON has none.`, 'delete the comment');
    countBytes(bytes, reading);
    files.push({ path, text });
  }
  return files;
}

async function readText(written: string, reading: DataReading): Promise<readonly TextFile[]> {
  if (WILDCARD.test(written)) throw unreadable(`${written} is a pattern.`, 'give each text file a name of its own');
  const folder = dirname(reading.playbook.fullPath);
  confinement(folder, reading.allowedFolders, reading.owner)(written);
  if (reading.isUntrusted) refuseHidden(written, folder);
  const path = shownPath(written, reading);
  const { bytes, text } = await readTextFile(resolve(folder, written), path);
  countBytes(bytes, reading);
  return [{ path, text }];
}

/** Messages name a file from the playbook's folder as the caller wrote it. */
function shownPath(path: string, { playbook }: DataReading): string {
  return isAbsolute(path) ? path : join(dirname(playbook.path), path);
}

function countBytes({ length }: Buffer, reading: DataReading): void {
  reading.bytes += length;
  if (reading.bytes > MAX_BYTES)
    throw unreadable('The data files together are larger than 64 MiB.', 'split the playbook');
}

/** The paths that a pattern matches. Throws DiagnosticError before it looks into any folder that is not allowed. */
async function findFiles(
  pattern: string,
  folder: string,
  { allowedFolders, owner }: Pick<DataReading, 'allowedFolders' | 'owner'>,
): Promise<string[]> {
  const confine = confinement(folder, allowedFolders, owner);
  const wildcard = pattern.search(WILDCARD);
  const base = wildcard === -1 ? pattern : pattern.slice(0, pattern.lastIndexOf('/', wildcard) + 1);
  confine(base);
  if (wildcard === -1) return [pattern];
  // Skipping a link would silently leave its resources undeclared.
  const followLink = async (link: string) => {
    const path = join(base, link);
    confine(path);
    return stat(resolve(folder, path)).catch(() =>
      Promise.reject(unreadable(`${path} is a broken symbolic link.`, null)),
    );
  };
  const paths = await expandGlobs(resolve(folder, base), [pattern.slice(base.length)], followLink);
  for (const path of paths) if (hiddenNamesIn(path).length > 0) confine(join(base, path));
  return paths.map((path) => join(base, path));
}

function unreadable(detail: string, hint: string | null): DiagnosticError {
  return failure('FILE_UNREADABLE', detail, hint);
}
