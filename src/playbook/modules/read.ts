// Reads and parses the modules of one playbook, each once, before anything is rendered.

import { dirname, join, normalize, resolve } from 'node:path';
import { diagnosticsOf, failure } from '../../core/diagnostics.ts';
import { readData } from '../files/data-files.ts';
import { type FilesetAccess, listFilesets } from '../files/filesets.ts';
import { type ModuleFile, type ParsedFile, parseFile, type TextFile } from '../files/playbook-files.ts';
import { MAX_BYTES } from '../files/read-bytes.ts';
import type { ParseCache } from '../parse-cache.ts';
import type { Filesets } from '../render/filesets-variable.ts';
import type { VariableSources } from '../render/variables.ts';
import { ownWorkload } from '../render/workload.ts';
import { refuseUnprotectInModule } from '../syntax/unprotect.ts';
import { readPlaybook, type WrittenPlaybook } from '../syntax/workflow.ts';
import type { Findings } from '../yaml/diagnostic-collector.ts';
import { nodeAt, positionOf, type TreeNode } from '../yaml/tree.ts';
import { readModuleFile } from './locate.ts';
import { refuseCallersKeys } from './use-step.ts';

const MAX_DEPTH = 16;

export interface Module {
  readonly file: ModuleFile;
  readonly written: WrittenPlaybook;
  readonly sources: Omit<VariableSources, 'environment'>;
  /** Its own file and its data files, as diagnostics name them. */
  readonly paths: ReadonlySet<string>;
  /** Absolute. Null for a module that ships with infra. */
  readonly folder: string | null;
  /** By the text of `use`. */
  readonly modules: ReadonlyMap<string, Module>;
  /** 1 if it uses no other module. */
  readonly depth: number;
}

/** A playbook or module whose steps use modules. */
interface User {
  readonly file: ModuleFile | null;
  /** The paths from the playbook that is run down to this one. */
  readonly chain: readonly string[];
  readonly findings: Findings;
}

/** The modules by the text of `use`, and their files. Null: an error was reported. */
export async function readModules(
  playbook: ParsedFile,
  written: WrittenPlaybook,
  access: FilesetAccess,
  cache: ParseCache,
) {
  const reader = new ModuleReader(playbook, access, cache);
  const { path, findings } = playbook;
  const modules = await reader.usedBy(written, { file: null, chain: [normalize(path)], findings });
  return modules && { modules, files: Object.fromEntries(reader.files), filesets: reader.filesets };
}

class ModuleReader {
  readonly files = new Map<string, ModuleFile>();
  readonly filesets: Filesets[] = [];
  readonly #playbook: ParsedFile;
  readonly #access: FilesetAccess;
  readonly #cache: ParseCache;
  readonly #parsed = new Map<string, Module | null>();
  #size = 0;

  constructor(playbook: ParsedFile, access: FilesetAccess, cache: ParseCache) {
    this.#playbook = playbook;
    this.#access = access;
    this.#cache = cache;
  }

  async usedBy({ steps }: WrittenPlaybook, user: User): Promise<ReadonlyMap<string, Module> | null> {
    const modules = new Map<string, Module>();
    const tried = new Set<string>();
    for (const { tool, node } of steps) {
      if (tool.kind !== 'module' || tried.has(tool.use)) continue;
      tried.add(tool.use);
      const place = nodeAt(node, ['use']);
      try {
        const module = await this.#read(tool.use, place, user);
        if (module !== null) modules.set(tool.use, module);
      } catch (error) {
        for (const found of diagnosticsOf(error)) user.findings.push({ ...found, source: positionOf(place) });
      }
    }
    return modules.size === tried.size ? modules : null;
  }

  async #read(use: string, place: TreeNode, { file: from, chain, findings }: User): Promise<Module | null> {
    const { fullPath, modules: known } = this.#playbook;
    const key = `${from?.path ?? '.'} uses ${use}`;
    const file = known?.[key] ?? (await readModuleFile(use, { ...this.#access, root: dirname(fullPath), from }));
    const path = file.home === null ? file.path : join(dirname(this.#playbook.path), file.path);
    if (chain.includes(path)) {
      const circle = [...chain.slice(chain.indexOf(path)), path].join(' -> ');
      throw failure('CYCLE', `Modules use each other in a circle: ${circle}.`, 'remove one of these uses');
    }
    if (chain.length - 1 + (this.#parsed.get(path)?.depth ?? 1) > MAX_DEPTH)
      throw failure('YAML_LIMIT', `Modules nest more than ${MAX_DEPTH} deep.`, 'use the inner modules directly');
    this.#count(file.text);
    if (!this.#parsed.has(path)) {
      const within = findings.within(positionOf(place), (other) => !chain.includes(other));
      this.#parsed.set(path, await this.#parse(file, path, { file, chain: [...chain, path], findings: within }));
    }
    const module = this.#parsed.get(path) ?? null;
    if (module !== null) this.files.set(key, module.file);
    return module;
  }

  async #parse(file: ModuleFile, path: string, user: User): Promise<Module | null> {
    const { findings } = user;
    const before = findings.reports;
    const fullPath = resolve(dirname(this.#playbook.fullPath), file.path);
    const written = this.#syntaxOf({ path, fullPath, text: file.text }, findings);
    if (written === null) return null;
    refuseUnprotectInModule(written.root, findings);
    refuseCallersKeys(written.defaults, findings);
    for (const { tool } of written.steps) if ('node' in tool) refuseCallersKeys(tool.node, findings);
    const read = await readData(written, { path, fullPath, data: file.data, findings }, this.#access, 'module');
    const dataFiles = Object.values(read?.files ?? {}).flat();
    for (const { text } of dataFiles) this.#count(text);
    const owner = { playbook: this.#playbook, modulePath: file.path, findings };
    const filesets = await listFilesets(written, owner, this.#access);
    if (filesets !== undefined) this.filesets.push(filesets);
    const modules = await this.usedBy(written, user);
    if (read === null || modules === null || findings.reports > before) return null;
    return {
      file: { ...file, data: read.files },
      written,
      sources: {
        origin: written.root.origin,
        workload: ownWorkload(written),
        data: read.data,
        files: read.texts,
        filesets,
      },
      paths: new Set([path, ...dataFiles.map((one) => one.path)]),
      folder: file.home === null ? null : dirname(fullPath),
      modules,
      depth: 1 + Math.max(0, ...[...modules.values()].map(({ depth }) => depth)),
    };
  }

  /** A module with a diagnostic is not shared, because each use reports it at its own place. */
  #syntaxOf(file: TextFile & { readonly fullPath: string }, findings: Findings): WrittenPlaybook | null {
    const known = this.#cache.modules.get(file.path);
    if (known?.text === file.text) return known.written;
    const parse = (into: Findings) => readPlaybook(parseFile(file, into).tree, into);
    const own = findings.apart();
    const written = parse(own);
    if (written === null || own.list().length > 0) return parse(findings);
    this.#cache.modules.set(file.path, { text: file.text, written });
    return written;
  }

  #count(text: string): void {
    this.#size += Buffer.byteLength(text);
    if (this.#size > MAX_BYTES)
      throw failure('FILE_UNREADABLE', 'The modules together are larger than 64 MiB.', 'split the playbook');
  }
}
