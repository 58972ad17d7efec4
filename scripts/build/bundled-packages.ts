import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

const IN_PACKAGE = /^([^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//;

/** A package.json. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

export interface BundledPackage extends Manifest {
  readonly folder: string;
  /** Those of its files that are bundled. */
  readonly files: string[];
  /** Those of its dependencies that are bundled. */
  readonly needs: BundledPackage[];
}

/** The packages whose code the bundles hold, in the order of their names and versions. */
export function bundledPackages(moduleIds: readonly string[]): BundledPackage[] {
  const byFolder = new Map<string | null, BundledPackage>();
  const packageIn = (folder: string) =>
    byFolder.getOrInsertComputed(folder, () => ({
      ...readJson<Manifest>(join(folder, 'package.json')),
      folder,
      files: [],
      needs: [],
    }));
  for (const id of [...new Set(moduleIds)].map((path) => path.replaceAll('\\', '/')).sort()) {
    const folder = IN_PACKAGE.exec(id)?.[1];
    if (folder === undefined) continue;
    const found = packageIn(realpathSync(folder));
    found.files.push(id);
    for (const name of inlinedIn(id, found)) {
      const inlined = installedFor(found.folder, name);
      if (inlined === null) throw new Error(`${id} holds ${name}, which is not installed. Run npm ci.`);
      packageIn(inlined);
    }
  }
  for (const found of byFolder.values()) {
    const declared = Object.keys({ ...found.dependencies, ...found.optionalDependencies });
    found.needs.push(...declared.flatMap((name) => byFolder.get(installedFor(found.folder, name)) ?? []));
  }
  // npm may install one version in several folders.
  const byRelease = new Map([...byFolder.values()].map((found) => [`${found.name} ${found.version}`, found]));
  return [...byRelease.keys()].sort().flatMap((release) => byRelease.get(release) ?? []);
}

/** A package may be a bundle itself, as dagre holds graphlib. Only its source map then names the inlined dependency. */
function inlinedIn(file: string, { dependencies = {} }: Manifest): string[] {
  const { sources = [] } = existsSync(`${file}.map`) ? readJson<{ sources?: string[] }>(`${file}.map`) : {};
  return Object.keys(dependencies).filter((name) => sources.some((path) => path.includes(`node_modules/${name}/`)));
}

/** The folder in which Node finds the package `name` from `folder`, or null. */
function installedFor(folder: string, name: string): string | null {
  const candidate = join(folder, 'node_modules', name);
  if (existsSync(candidate)) return realpathSync(candidate);
  return dirname(folder) === folder ? null : installedFor(dirname(folder), name);
}

function readJson<Content>(path: string): Content {
  return JSON.parse(readFileSync(path, 'utf8'));
}
