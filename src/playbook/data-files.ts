import { realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { type DiagnosticError, diagnosticsOf, failure } from '../core/diagnostics.ts';
import { type ParsedFile, readNonEmptyFile, type TextFile } from './files.ts';
import { expandGlobs, isInside } from './globs.ts';
import { MAX_BYTES } from './read-bytes.ts';
import { isTemplate } from './template/compiler.ts';
import { readYaml } from './yaml/read.ts';
import { literalText } from './yaml/shape.ts';
import { type Entry, type MapNode, mapNode, positionOf, type TreeNode } from './yaml/tree.ts';

const ENDING = /\.(?:ya?ml|json)$/;
const WILDCARD = /[*?]/;

interface DataReading {
  readonly playbook: ParsedFile;
  /** The absolute folders of `--allow-path`. */
  readonly allowedFolders: readonly string[];
  readonly files: Map<string, readonly TextFile[]>;
  bytes: number;
}

/** Replaces every path and pattern in `data` with the contents of its files. Null: an error was reported. */
export async function readData(data: MapNode, playbook: ParsedFile, allowedFolders: readonly string[]) {
  const before = playbook.findings.reports;
  const reading: DataReading = { playbook, allowedFolders, files: new Map(), bytes: 0 };
  const entries: Entry[] = [];
  for (const entry of data.entries.values()) {
    const node = entry.value;
    const files = await parseFiles(node, `data.${entry.key}`, reading);
    const isOneFile = node.kind === 'scalar' && !WILDCARD.test(String(node.value));
    entries.push({ ...entry, value: (isOneFile ? files[0]?.value : undefined) ?? mapNode(files, node) });
  }
  if (playbook.findings.reports > before) return null;
  return { tree: mapNode(entries, data), files: Object.fromEntries(reading.files) };
}

async function parseFiles(node: TreeNode, what: string, reading: DataReading): Promise<readonly Entry[]> {
  const { findings } = reading.playbook;
  const byName = new Map<string, Entry>();
  for (const item of node.kind === 'list' && node.items.length > 0 ? node.items : [node]) {
    const pattern = literalText(item, what, findings);
    if (pattern === null) continue;
    const files = await filesMatching(pattern, reading).catch((error: unknown) => {
      for (const problem of diagnosticsOf(error))
        findings.push({ ...problem, detail: `${what}: ${problem.detail}`, source: positionOf(item) });
      return [];
    });
    for (const { path, text } of files) {
      const key = basename(path).replace(ENDING, '');
      const earlier = byName.get(key)?.origin.file;
      if (earlier === undefined) {
        const value = readYaml(text, path, findings);
        if (value !== null) byName.set(key, { key, value, origin: value.origin, offset: 0 });
      } else if (earlier !== path) {
        const detail = `${what} has two files with the name "${key}": ${earlier} and ${path}.`;
        findings.add('DUPLICATE_KEY', detail, item, { hint: 'rename one of them' });
      }
    }
  }
  return [...byName.values()];
}

async function filesMatching(pattern: string, reading: DataReading): Promise<readonly TextFile[]> {
  if (isTemplate(pattern))
    throw unreadable("A path can't be a template.", 'read all files with *, and choose one by its name');
  const stored = reading.playbook.data;
  const files = stored ? (new Map(Object.entries(stored)).get(pattern) ?? []) : await readFiles(pattern, reading);
  if (files.length === 0) throw unreadable(`No file matches ${pattern}.`, "paths start at the playbook's folder");
  reading.files.set(pattern, files);
  return files;
}

async function readFiles(pattern: string, reading: DataReading): Promise<readonly TextFile[]> {
  const folder = dirname(reading.playbook.fullPath);
  const files: TextFile[] = [];
  for (const found of await findFiles(pattern, folder, reading.allowedFolders)) {
    // Messages name a file from the playbook's folder as the caller wrote it.
    const path = isAbsolute(found) ? found : join(dirname(reading.playbook.path), found);
    if (!ENDING.test(path))
      throw unreadable(`${path} is not a .yaml, .yml or .json file.`, 'write a pattern such as data/*.yaml');
    const { bytes, text } = await readNonEmptyFile(resolve(folder, found), path);
    reading.bytes += bytes.length;
    if (reading.bytes > MAX_BYTES)
      throw unreadable('The data files together are larger than 64 MiB.', 'split the playbook');
    files.push({ path, text });
  }
  return files;
}

/** A check that throws DiagnosticError if a path, with its links followed, leaves these folders. */
export async function confinement(folder: string, allowedFolders: readonly string[]) {
  const real = (path: string): Promise<string> =>
    realpath(path).catch(async () => join(await real(dirname(path)), basename(path)));
  const roots = await Promise.all([folder, ...allowedFolders].map(real));
  return async (path: string): Promise<void> => {
    const target = await real(resolve(folder, path));
    if (roots.some((root) => root === target || isInside(target, root))) return;
    const hint = 'move the file, or allow its folder with --allow-path DIR';
    throw unreadable(`${path} leads outside the playbook's folder.`, hint);
  };
}

/** The paths that a pattern matches. Throws DiagnosticError before it looks into any folder that is not allowed. */
async function findFiles(pattern: string, folder: string, allowedFolders: readonly string[]): Promise<string[]> {
  const confine = await confinement(folder, allowedFolders);
  const wildcard = pattern.search(WILDCARD);
  const base = wildcard === -1 ? pattern : pattern.slice(0, pattern.lastIndexOf('/', wildcard) + 1);
  await confine(base);
  if (wildcard === -1) return [pattern];
  // Skipping a link would silently leave its resources undeclared.
  const followLink = async (link: string) => {
    const path = join(base, link);
    await confine(path);
    return stat(resolve(folder, path)).catch(() =>
      Promise.reject(unreadable(`${path} is a broken symbolic link.`, null)),
    );
  };
  const paths = await expandGlobs(resolve(folder, base), [pattern.slice(base.length)], followLink);
  return paths.map((path) => join(base, path));
}

function unreadable(detail: string, hint: string | null): DiagnosticError {
  return failure('FILE_UNREADABLE', detail, hint);
}
