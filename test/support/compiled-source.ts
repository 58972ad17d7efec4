// The tests import the source compiled file by file, and Node loads it as ordinary modules. Vitest's own module runner
// transforms it more slowly and turns each use of an import into a getter's call, which costs a sixth of the time.
import { readdirSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Plugin, rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import type { Plugin as VitestPlugin } from 'vitest/config';
import { rawImports } from '../../scripts/raw-imports.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SOURCE = join(ROOT, 'src');
const COMPILED = join(ROOT, '.compiled');
/** The compiler's own helpers are no installed package. */
const PACKAGE_NAME = /^(?!@oxc-project)[@\w][\w@/:.-]*$/;

/** The source finds its data files beside itself. */
const originalUrls: Plugin = {
  name: 'original-urls',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, id) => ({ code: code.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(id))), map: null }),
  },
};

async function compile(): Promise<void> {
  const files = readdirSync(SOURCE, { recursive: true, encoding: 'utf8' }).filter((path) => /(?<!\.d)\.ts$/.test(path));
  const build = await rolldown({
    cwd: ROOT,
    input: files.map((path) => join(SOURCE, path)),
    platform: 'node',
    external: PACKAGE_NAME,
    treeshake: false,
    plugins: [originalUrls, rawImports, viteImportGlobPlugin({ root: ROOT })],
    transform: { target: 'node20' },
  });
  await build.write({
    dir: COMPILED,
    preserveModules: true,
    preserveModulesRoot: SOURCE,
    entryFileNames: '[name].mjs',
    sourcemap: true,
  });
  await build.close();
}

export const compiledSource: VitestPlugin = {
  name: 'compiled-source',
  enforce: 'pre',
  config: () => ({ test: { server: { deps: { external: [/\/\.compiled\//] } } } }),
  configureServer: compile,
  resolveId(specifier, importer) {
    if (importer === undefined || !/^\..*\.ts$/.test(specifier)) return null;
    const path = relative(SOURCE, join(importer, '..', specifier));
    return path.startsWith('..') ? null : join(COMPILED, path.replace(/\.ts$/, '.mjs'));
  },
};
