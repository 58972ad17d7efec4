import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';

const IN_PACKAGE = /^([^\0]*\/node_modules\/(?:@[^/]+\/)?[^/]+)\//;

/**
 * The packages whose code the bundles hold, in the order of their names and versions. Each is its package.json, with
 * its `folder`, its bundled `files`, and the bundled packages that it `needs`.
 */
export function bundledPackages(moduleIds) {
  const byFolder = new Map();
  const packageIn = (folder) => {
    if (!byFolder.has(folder)) byFolder.set(folder, { ...readJson(join(folder, 'package.json')), folder, files: [] });
    return byFolder.get(folder);
  };
  for (const id of [...new Set(moduleIds)].map((path) => path.replaceAll('\\', '/')).sort()) {
    const folder = IN_PACKAGE.exec(id)?.[1];
    if (folder === undefined) continue;
    const found = packageIn(realpathSync(folder));
    found.files.push(id);
    for (const name of inlinedIn(id, found)) packageIn(installedFor(found.folder, name));
  }
  for (const found of byFolder.values()) {
    const declared = Object.keys({ ...found.dependencies, ...found.optionalDependencies });
    found.needs = declared.flatMap((name) => byFolder.get(installedFor(found.folder, name)) ?? []);
  }
  // npm may install one version in several folders.
  const byRelease = new Map([...byFolder.values()].map((found) => [`${found.name} ${found.version}`, found]));
  return [...byRelease.keys()].sort().map((release) => byRelease.get(release));
}

/** A package may be a bundle itself, as dagre holds graphlib. Only its source map then names the inlined dependency. */
function inlinedIn(file, { dependencies = {} }) {
  const { sources = [] } = existsSync(`${file}.map`) ? readJson(`${file}.map`) : {};
  return Object.keys(dependencies).filter((name) => sources.some((path) => path.includes(`node_modules/${name}/`)));
}

/** The folder in which Node finds the package `name` from `folder`, or null. */
function installedFor(folder, name) {
  const candidate = join(folder, 'node_modules', name);
  if (existsSync(candidate)) return realpathSync(candidate);
  return dirname(folder) === folder ? null : installedFor(dirname(folder), name);
}

function readJson(path) {
  return JSON.parse(readFileSync(path, 'utf8'));
}
