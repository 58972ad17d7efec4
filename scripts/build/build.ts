// Builds dist/ (or the folder of --out): a tiny CommonJS entry, chunks that are loaded when a command needs them, and the
// library's types.

import { execFile } from 'node:child_process';
import { cpSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import { type ChunkingContext, type OutputChunk, type OutputOptions, type Plugin, rolldown } from 'rolldown';
import { viteImportGlobPlugin } from 'rolldown/experimental';
import { billOfMaterials } from './bill-of-materials.ts';
import { bundledPackages, type Manifest } from './bundled-packages.ts';
import { isDistFresh } from './fresh-build.ts';
import { plainExports } from './plain-exports.ts';
import { rawImports } from './raw-imports.ts';
import { replacing } from './replacing.ts';
import { secondCopies } from './second-copies.ts';
import { thirdPartyLicences } from './third-party-licences.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const require = createRequire(import.meta.url);
const { values } = parseArgs({ options: { out: { type: 'string' }, 'if-stale': { type: 'boolean' } } });
const dist = values.out === undefined ? join(root, 'dist') : resolve(values.out);
/** Takes the place of `dist` once it is complete. */
const next = `${dist}.next`;
const readJson = (name: string) => JSON.parse(readFileSync(join(root, name), 'utf8'));
const manifest: Manifest = readJson('package.json');

/**
 * Changes to the bundled packages, mostly so that they obey no switch of the environment. After an upgrade that changes
 * a count, read how the package now uses the text.
 */
const replacements = replacing([
  // For every token, yaml looks up two debugging switches. That is slow, and they would print secrets.
  { inPackage: 'yaml', text: 'node_process.env.LOG_TOKENS', by: 'false', times: 1 },
  { inPackage: 'yaml', text: 'node_process.env.LOG_STREAM', by: 'false', times: 1 },
  // It would print requests and tokens under GOOGLE_SDK_NODE_LOGGING, and it writes to the environment.
  { inPackage: 'google-logging-utils', text: 'process.env', by: 'Object({ })', times: 7 },
  // With DEBUG_AUTH, the probe of the metadata server prints its errors.
  { inPackage: 'gcp-metadata', text: 'process.env.DEBUG_AUTH', by: 'false', times: 1 },
  // Each sign-in would warn that the credential file is not validated. credential-files.ts has validated it.
  { inPackage: 'google-auth-library', text: 'console.warn', by: 'void', times: 6 },
  // AWS's warning is about its later versions, and the bundled version is pinned.
  {
    inPackage: '@aws-sdk/core',
    text: 'process.env.AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED',
    by: '"true"',
    times: 1,
  },
]);

/** Defers loading slow, rarely used Node modules until one of their functions is called. */
const lazily = (modules: Readonly<Record<string, readonly string[]>>): Plugin => ({
  name: 'lazily',
  resolveId: (source) => (source in modules ? `\0lazy:${source}` : null),
  load: (id) => {
    if (!id.startsWith('\0lazy:node:')) return null;
    const name = id.slice('\0lazy:node:'.length);
    return modules[`node:${name}`]
      ?.map((key) => `exports.${key} = (...all) => require('${name}').${key}(...all);`)
      .join('\n');
  },
});

/** Saves 3 ms and more: commander and the git index check import it at the top, and may never call it. */
const lazyInProgram = lazily({
  'node:child_process': ['spawn', 'spawnSync', 'execFile'],
});

/** Saves 8 ms on each start of the fake `yc`. */
const lazyInFakeYc = lazily({
  'node:child_process': ['spawn'],
  'node:crypto': ['createHash', 'randomBytes', 'randomUUID'],
  'node:tty': ['isatty'],
});

/** One character beyond Latin-1 doubles the memory that V8 needs for a source file, and slows parsing. */
const MINIFY = { compress: true, mangle: true, codegen: { removeWhitespace: true, asciiOnly: true } };

/** The minifier can't escape the text of a tagged template, because its tag may read the raw form. */
function requireLatin1({ fileName, code }: OutputChunk): void {
  const index = code.search(/[\u0100-\uffff]/);
  if (index === -1) return;
  const around = code.slice(Math.max(0, index - 40), index + 40);
  throw new Error(`${fileName} has "${code[index]}", which slows each start. Write it as a \\u escape in: ${around}`);
}

/**
 * Ordinary playbooks don't need these packages, but synchronous code may call them at any time. So each is a file of its
 * own, which the first use of an export loads. A package's entries share their modules, so they share that file.
 */
const ON_DEMAND: Readonly<Record<string, readonly string[]>> = {
  re2js: ['re2js'],
  cel: ['@bufbuild/cel', '@bufbuild/cel/ext'],
};

const wholePackage: Plugin = {
  name: 'whole-package',
  resolveId: (source) => (source.startsWith('\0whole:') ? source : null),
  load(id) {
    if (!id.startsWith('\0whole:')) return null;
    return ON_DEMAND[id.slice('\0whole:'.length)]
      ?.map((entry) => `exports['${entry}'] = require('${entry}');`)
      .join('');
  },
};

const onDemand = ([name, entries]: [string, readonly string[]]): Plugin => ({
  name: `${name}-on-demand`,
  resolveId(source) {
    if (source === `./${name}.cjs`) return { id: source, external: true };
    return entries.includes(source) ? `\0on-demand:${source}` : null;
  },
  load(id) {
    const entry = entries.find((one) => id === `\0on-demand:${one}`);
    if (entry === undefined) return null;
    return `let loaded;
      for (const key of ${JSON.stringify(Object.keys(require(entry)))})
        Object.defineProperty(exports, key, { enumerable: true, get: () => (loaded ??= require('./${name}.cjs')['${entry}'])[key] });`;
  },
});

const mainIsBuilt: Plugin = {
  name: 'main-is-built',
  resolveId: (source) => (source === './main.ts' ? { id: './main.cjs', external: true } : null),
};

/** An entry is loaded before the code cache. It borrows a few functions, and must not get all that their files import. */
const onlyUsedModules: Plugin = {
  name: 'only-used-modules',
  options: (options) => ({ ...options, treeshake: { moduleSideEffects: false } }),
};

/** The exports of src/library/entry.ts. */
const LIBRARY_VALUES = [
  'InfraError',
  'extractFactsFromEventlog',
  'extractFactsFromTierRecords',
  'foldTierRecords',
  'openInfra',
];

const POLICY_CODE = /src[\\/](policy[\\/]|core[\\/]policies[\\/]|providers[\\/]google[\\/].*\bpolicies\b)/;
/** Prices share the policies' view of a resource, and must not load the rest. */
const PRICE_CODE = /src[\\/](plan[\\/]prices|providers[\\/]google[\\/]prices[\\/]catalogue)\.ts/;

let main: ReadonlySet<string> | undefined;
let offline: ReadonlySet<string> | undefined;
/** The ids of all modules in the bundles. */
const bundled: string[] = [];
if (!(values['if-stale'] && isDistFresh(root))) {
  rmSync(next, { recursive: true, force: true });
  // The types take seconds, so another process writes them meanwhile.
  const writeTypes = [join(root, 'scripts/build/write-types.ts'), next];
  await Promise.all([promisify(execFile)(process.execPath, writeTypes), bundle()]);
  rmSync(dist, { recursive: true, force: true });
  renameSync(next, dist);
}

/**
 * Opening a file costs about as much as running it. So one chunk has the code of every command, one the code of
 * the playbook commands, and one that of policies. The rest splits at lazy imports.
 */
function chunkOf(id: string, graph: ChunkingContext): string | null {
  // zod's index exports its JSON Schema generator, which only `infra schema` calls.
  if (/zod.*json-schema/.test(id)) return null;
  main ??= reachable(['src/cli/main.ts'], graph);
  offline ??= reachable(
    ['plan', 'validate'].flatMap((name) => [`src/cli/commands/${name}.ts`, `src/library/methods/${name}.ts`]),
    graph,
  );
  return main.has(id) ? 'main' : offline.has(id) ? 'workflow' : null;
}

/** The modules and their transitive static imports. */
function reachable(paths: readonly string[], graph: ChunkingContext): ReadonlySet<string> {
  const found = new Set(paths.map((path) => join(root, path)));
  for (const id of found) for (const other of graph.getModuleInfo(id)?.importedIds ?? []) found.add(other);
  return found;
}

async function bundle(): Promise<void> {
  await write(
    { main: 'src/cli/main.ts', library: 'src/library/entry.ts' },
    {
      codeSplitting: {
        groups: [
          { name: chunkOf, debugName: 'main and workflow', priority: 2 },
          { name: 'prices', test: PRICE_CODE, priority: 1 },
          { name: 'policy', test: POLICY_CODE },
        ],
      },
      // This chunk has over 1,000 exports. V8 needs quadratic time to define them on an ordinary object, but it keeps an
      // object without a prototype as a hash table.
      intro: ({ name }) => (name === 'workflow' ? 'module.exports = exports = Object.create(null);' : ''),
    },
    [lazyInProgram, plainExports, ...Object.entries(ON_DEMAND).map(onDemand)],
  );
  for (const name of Object.keys(ON_DEMAND)) await write({ [name]: `\0whole:${name}` }, {}, [wholePackage]);
  // On its own, so that it shares nothing with the chunks and `--version` loads none of them.
  await write({ entry: 'src/cli/entry.ts' }, { chunkFileNames: 'entry-[name].cjs' }, [mainIsBuilt, onlyUsedModules]);
  const twice = secondCopies(bundled);
  if (twice.length > 0) throw new Error(`The bundle holds these files twice:\n${twice.join('\n')}`);
  // A separate program, run by the fake `yc` executable.
  await write({ 'fake-yc': 'src/cli/fake-yc-entry.ts' }, { chunkFileNames: 'fake-yc-[name].cjs' }, [
    lazyInFakeYc,
    onlyUsedModules,
  ]);
  replacements.requireAll();
  for (const tables of ['api-tables', 'provider-facts', 'limits', 'defaults'])
    cpSync(join(root, 'src/providers/google/tables', tables), join(next, tables), { recursive: true });
  cpSync(join(root, 'src/playbook/modules/shipped'), join(next, 'shipped'), { recursive: true });
  // Both ways to load the library give the same InfraError.
  writeFileSync(join(next, 'library.mjs'), `export { ${LIBRARY_VALUES.join(', ')} } from './library.cjs';\n`);
  const packages = bundledPackages(bundled);
  writeFileSync(join(next, 'THIRD-PARTY-LICENCES.txt'), thirdPartyLicences(packages));
  // Scanners find a CycloneDX file by this suffix.
  writeFileSync(join(next, 'sbom.cdx.json'), billOfMaterials(manifest, packages, readJson('package-lock.json')));
}

async function write(input: Record<string, string>, output: OutputOptions, plugins: readonly Plugin[]): Promise<void> {
  const build = await rolldown({
    cwd: root,
    input,
    platform: 'node',
    resolve: { alias: { 'https-proxy-agent': join(root, 'src/providers/google/transport/proxy-agent.ts') } },
    preserveEntrySignatures: 'allow-extension',
    plugins: [...plugins, replacements.plugin, rawImports, viteImportGlobPlugin({ root })],
    // The oldest Node that bin/infra.js lets start.
    transform: { target: 'node26', define: { INFRA_VERSION: JSON.stringify(manifest.version) } },
  });
  const { output: files } = await build.write({
    dir: next,
    format: 'cjs',
    // The source is tested as ES modules, which are strict. Sloppy code would box a `this` that is a string, and ignore failed assignments.
    strict: true,
    minify: MINIFY,
    // For the source maps. Node's wrapper shifts the columns of the first line, so that line has no code.
    postBanner: '// infra',
    sourcemap: true,
    sourcemapExcludeSources: true,
    // As seen from dist/, wherever --out puts the build.
    sourcemapPathTransform: (path, map) =>
      relative(join(root, 'dist'), resolve(dirname(map), path)).replaceAll(sep, '/'),
    dynamicImportInCjs: false,
    entryFileNames: '[name].cjs',
    chunkFileNames: '[name].cjs',
    ...output,
  });
  await build.close();
  for (const chunk of files.filter((file) => file.type === 'chunk')) {
    requireLatin1(chunk);
    bundled.push(...chunk.moduleIds);
  }
}
