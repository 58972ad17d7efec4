import { realpath, stat } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { DiagnosticError, diagnostic } from '../core/diagnostics.ts';
import { type DataFiles, MAX_BYTES, type ParsedFile, readNonEmptyFile, type TextFile } from './files.ts';
import { expandGlobs, isInside } from './globs.ts';
import { isTemplate } from './template/compiler.ts';
import type { Findings } from './yaml/findings.ts';
import { readYaml } from './yaml/read.ts';
import { literalText } from './yaml/shape.ts';
import { type Entry, type MapNode, mapNode, positionOf, type TreeNode } from './yaml/tree.ts';

const ENDING = /\.(?:ya?ml|json)$/;
const WILDCARD = /[*?]/;

type DataSource = Pick<ParsedFile, 'fullPath' | 'data'> & { readonly allowedFolders: readonly string[] };

/** Reads the files that a playbook names under `data`. */
export class DataReader {
  readonly #source: DataSource;
  readonly #findings: Findings;
  readonly #files = new Map<string, readonly TextFile[]>();
  #bytes = 0;

  constructor(source: DataSource, findings: Findings) {
    this.#source = source;
    this.#findings = findings;
  }

  /** The texts that were read, for a stored plan. */
  get files(): DataFiles {
    return Object.fromEntries(this.#files);
  }

  /** Returns `data` with every path and pattern replaced by what its files say. */
  async read(data: MapNode): Promise<MapNode> {
    const entries: Entry[] = [];
    for (const entry of data.entries.values()) {
      const node = entry.value;
      const files = await this.#parseAll(node, `data.${entry.key}`);
      const isOneFile = node.kind === 'scalar' && !WILDCARD.test(String(node.value));
      entries.push({ ...entry, value: (isOneFile ? files[0]?.value : undefined) ?? mapNode(files, node) });
    }
    return mapNode(entries, data);
  }

  async #parseAll(node: TreeNode, what: string): Promise<readonly Entry[]> {
    const byName = new Map<string, Entry>();
    for (const item of node.kind === 'list' && node.items.length > 0 ? node.items : [node]) {
      for (const { path, text } of await this.#filesOf(item, what)) {
        const key = basename(path).replace(ENDING, '');
        const earlier = byName.get(key)?.origin.file;
        if (earlier === undefined) {
          const value = readYaml(text, path, this.#findings);
          if (value !== null) byName.set(key, { key, value, origin: value.origin, offset: 0 });
        } else if (earlier !== path) {
          const detail = `${what} has two files with the name "${key}": ${earlier} and ${path}.`;
          this.#findings.add('DUPLICATE_KEY', detail, item, { hint: 'rename one of them' });
        }
      }
    }
    return [...byName.values()];
  }

  async #filesOf(node: TreeNode, what: string): Promise<readonly TextFile[]> {
    const pattern = literalText(node, what, this.#findings);
    if (pattern === null) return [];
    try {
      if (isTemplate(pattern))
        throw refusal("A path can't be a template.", 'read all files with *, and choose one by its name');
      const files = await this.#fetch(pattern, dirname(node.origin.file));
      if (files.length === 0) throw refusal(`No file matches ${pattern}.`, "paths start at the playbook's folder");
      this.#files.set(pattern, files);
      return files;
    } catch (error) {
      if (!(error instanceof DiagnosticError)) throw error;
      for (const item of error.diagnostics)
        this.#findings.push({ ...item, detail: `${what}: ${item.detail}`, source: positionOf(node) });
      return [];
    }
  }

  /** `shownFolder` is the playbook's folder as the caller wrote it. Messages name files from there. */
  async #fetch(pattern: string, shownFolder: string): Promise<readonly TextFile[]> {
    const source = this.#source;
    if (source.data !== undefined) return new Map(Object.entries(source.data)).get(pattern) ?? [];
    const files: TextFile[] = [];
    for (const found of await findFiles(pattern, dirname(source.fullPath), source.allowedFolders)) {
      const [full, path] = [
        resolve(dirname(source.fullPath), found),
        isAbsolute(found) ? found : join(shownFolder, found),
      ];
      if (!ENDING.test(path))
        throw refusal(`${path} is not a .yaml, .yml or .json file.`, 'write a pattern such as data/*.yaml');
      const file = await readNonEmptyFile(full, path);
      this.#bytes += file.bytes.length;
      if (this.#bytes > MAX_BYTES)
        throw refusal('The data files together are larger than 64 MiB.', 'split the playbook');
      files.push({ path, text: file.text });
    }
    return files;
  }
}

/** The paths that a pattern matches. Throws DiagnosticError before it looks into any folder that is not allowed. */
async function findFiles(
  pattern: string,
  folder: string,
  allowedFolders: readonly string[],
): Promise<readonly string[]> {
  const real = (path: string): Promise<string> =>
    realpath(path).catch(async () => join(await real(dirname(path)), basename(path)));
  const roots = await Promise.all([folder, ...allowedFolders].map(real));
  const confine = async (path: string): Promise<void> => {
    const target = await real(resolve(folder, path));
    if (!roots.some((root) => root === target || isInside(target, root)))
      throw refusal(
        `${path} leads outside the playbook's folder.`,
        'move the file, or allow its folder with --allow-path DIR',
      );
  };
  const wildcard = pattern.search(WILDCARD);
  const base = wildcard === -1 ? pattern : pattern.slice(0, pattern.lastIndexOf('/', wildcard) + 1);
  await confine(base);
  if (wildcard === -1) return [pattern];
  // Skipping a link would silently leave its resources undeclared.
  const followLink = async (link: string) => {
    const path = join(base, link);
    await confine(path);
    return stat(resolve(folder, path)).catch(() => Promise.reject(refusal(`${path} is a broken symbolic link.`, null)));
  };
  const paths = await expandGlobs(resolve(folder, base), [pattern.slice(base.length)], followLink);
  return paths.map((path) => join(base, path));
}

function refusal(detail: string, hint: string | null): DiagnosticError {
  return new DiagnosticError([diagnostic('FILE_UNREADABLE', detail, { hint })]);
}
