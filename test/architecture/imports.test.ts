import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { closureOf } from '../../src/core/graph.ts';
import { type ImportSite, type SourceFile, sourceFiles } from './source-files.ts';

const FILES = sourceFiles();
const KNOWN = new Set(FILES.map((file) => file.path));
const IMPORTS = FILES.flatMap((file) => file.imports);

/** What each layer may import beside itself; what is not named here may import nothing of ours. */
const MAY_IMPORT: Readonly<Record<string, readonly string[]>> = {
  // It reaches the engine, the clouds and the log only through the library.
  cli: ['library', 'forge', 'views', 'emulator', 'policy', 'playbook', 'http', 'core'],
  library: [
    'verbs',
    'apply',
    'plan',
    'ownership',
    'views',
    'emulator',
    'policy',
    'playbook',
    'providers',
    'eventlog',
    'http',
    'core',
  ],
  verbs: ['apply', 'plan', 'ownership', 'playbook', 'providers', 'eventlog', 'core'],
  apply: ['plan', 'ownership', 'providers', 'eventlog', 'core'],
  plan: ['ownership', 'playbook', 'providers', 'eventlog', 'core'],
  ownership: ['providers', 'eventlog', 'core'],
  policy: ['playbook', 'core'],
  playbook: ['core'],
  providers: ['http', 'core'],
  eventlog: ['http', 'core'],
  http: ['core'],
  forge: ['http', 'core'],
  views: ['core'],
  core: [],
  emulator: [],
};

/** The only files that name concrete providers and stores. */
const COMPOSITION = [
  'src/library/wiring/assumed-projects.ts',
  'src/library/wiring/catalogues.ts',
  'src/library/wiring/field-descriptions.ts',
  'src/library/wiring/cloud.ts',
  'src/library/wiring/google.ts',
  'src/library/wiring/logs.ts',
  'src/library/wiring/shared-log.ts',
  'src/library/wiring/state-bucket.ts',
  'src/library/wiring/yandex-executable.ts',
  'src/library/wiring/yandex.ts',
];

function layerOf(path: string): string {
  return path.split('/')[1] ?? '';
}

function isOurs({ target }: ImportSite): boolean {
  return target.startsWith('src/');
}

/** The sites that break a rule, as a person looks for them. */
function offending(breaks: (site: ImportSite) => boolean, sites: readonly ImportSite[] = IMPORTS): readonly string[] {
  return sites.filter(breaks).map(({ place, target }) => `${place} imports ${target}`);
}

test('every layer is one that the rules know', () => {
  expect([...new Set(FILES.map((file) => layerOf(file.path)))].sort()).toEqual(Object.keys(MAY_IMPORT).sort());
});

test('imports run one way', () => {
  const breaks = (site: ImportSite) => {
    const [from, to] = [layerOf(site.file), layerOf(site.target)];
    return isOurs(site) && from !== to && MAY_IMPORT[from]?.includes(to) !== true;
  };
  expect(offending(breaks)).toEqual([]);
});

test('every import of ours leads to a file, with its suffix', () => {
  const isAsset = (path: string) =>
    /\.json$|\?raw$/.test(path) && existsSync(new URL(`../../${path}`, import.meta.url));
  expect(offending((site) => isOurs(site) && !KNOWN.has(site.target) && !isAsset(site.target))).toEqual([]);
});

/** Files that lead back to themselves, those of one circle together. */
function cycles(): readonly string[] {
  const edges = new Map(
    FILES.map((file) => [file.path, file.imports.map((site) => site.target).filter((target) => KNOWN.has(target))]),
  );
  const reach = new Map([...edges].map(([path, targets]) => [path, closureOf(targets, edges)] as const));
  const circle = (path: string) =>
    [...edges.keys()].filter((other) => reach.get(path)?.has(other) && reach.get(other)?.has(path));
  const found = [...edges.keys()]
    .filter((path) => reach.get(path)?.has(path))
    .map((path) => circle(path).join(' <-> '));
  return [...new Set(found)];
}

test('there is no cycle, of values or of types', () => {
  expect(cycles()).toEqual([]);
});

test('the composition alone names concrete providers', () => {
  const breaks = ({ file, target }: ImportSite) =>
    /^src\/providers\/[^/]+\//.test(target) && !file.startsWith('src/providers/') && !COMPOSITION.includes(file);
  expect(offending(breaks)).toEqual([]);
});

test('the composition alone opens a store', () => {
  const stores = /^src\/eventlog\/\w+\/(jsonl-file|ehdb-http|shared-log|cloud-storage|s3|postgres)\.ts$/;
  const breaks = ({ file, target }: ImportSite) =>
    stores.test(target) && !file.startsWith('src/eventlog/') && !COMPOSITION.includes(file);
  expect(offending(breaks)).toEqual([]);
});

test('providers know nothing of each other', () => {
  const familyOf = (path: string) => /^src\/providers\/([^/]+)\//.exec(path)?.[1] ?? null;
  const breaks = ({ file, target }: ImportSite) => {
    const [from, to] = [familyOf(file), familyOf(target)];
    return from !== null && to !== null && to !== 'kit' && from !== to;
  };
  expect(offending(breaks)).toEqual([]);
});

test('no list of Google kinds has to be edited for a new one', () => {
  const importers = FILES.filter(
    ({ imports }) => imports.filter(({ target }) => target.includes('google/services/')).length > 1,
  );
  expect(importers.map(({ path }) => path).filter((path) => !path.includes('/services/'))).toEqual([]);
});

test('other code only asks for a digest, or has a reviewed plan compared', () => {
  const folder = 'src/plan/digest/';
  const outside = IMPORTS.filter(({ file }) => !file.startsWith(folder) && !file.startsWith('src/emulator/'));
  const entered = new Set(outside.map(({ target }) => target).filter((target) => target.startsWith(folder)));
  expect([...entered].sort()).toEqual(
    ['compare-with-reviewed.ts', 'digest-input.ts', 'plan-as-confirmed.ts', 'work.ts'].map((file) => folder + file),
  );
});

test('a method opens, and its verb has the stages: no file of library/methods imports more than three modules of verbs', () => {
  const verbsOf = ({ imports }: SourceFile) =>
    new Set(imports.map(({ target }) => target).filter((target) => target.startsWith('src/verbs/')));
  const methods = FILES.filter(({ path }) => path.startsWith('src/library/methods/'));
  expect(methods.filter((file) => verbsOf(file).size > 3).map(({ path }) => path)).toEqual([]);
});

const SCHEMAS = 'src/core/documents/schemas/';

test('only `infra schema` loads the schemas of the documents; other code imports their types', () => {
  const breaks = ({ file, target, isTypeOnly }: ImportSite) =>
    target.startsWith(SCHEMAS) && !isTypeOnly && !file.startsWith(SCHEMAS) && file !== 'src/cli/commands/schema.ts';
  expect(offending(breaks)).toEqual([]);
});

test('core and views do no I/O: they import only libraries that compute', () => {
  const breaks = ({ file, target }: ImportSite) =>
    ['core', 'views'].includes(layerOf(file)) &&
    !target.startsWith('src/') &&
    !((file.startsWith(SCHEMAS) || file === 'src/core/news/stored-author.ts') && target === 'zod/mini') &&
    ![
      'node:crypto',
      'node:path',
      'diff/lib/diff/array.js',
      '@dagrejs/dagre',
      'ipaddr.js',
      'get-east-asian-width',
      '@exodus/bytes/encoding-lite.js',
    ].includes(target);
  expect(offending(breaks)).toEqual([]);
});

test('there are no barrel files and no default exports', () => {
  expect(offending((site) => site.reExport)).toEqual([]);
  expect(FILES.flatMap((file) => file.defaultExports)).toEqual([]);
});

/** None of these prints, exits or takes a signal. May only shrink. */
const AMBIENT_OUTSIDE_CLI: ReadonlySet<string> = new Set([
  'src/eventlog/file/checkpoint-file.ts process.getuid',
  'src/eventlog/file/git.ts process.env',
  'src/eventlog/file/infra-folder.ts process.getuid',
  'src/eventlog/leases/lock-holder.ts process.kill',
  'src/eventlog/leases/lock-holder.ts process.pid',
  'src/library/system/child-process.ts process.kill',
  'src/library/system/system.ts process.cwd',
  'src/library/system/system.ts process.env',
  'src/library/system/system.ts process.getuid',
  'src/library/system/system.ts process.stdin',
]);

function ambientOf(file: SourceFile): readonly { readonly place: string; readonly known: string }[] {
  if (['cli', 'emulator'].includes(layerOf(file.path))) return [];
  return file.ambient.map(({ place, name }) => ({ place: `${place} uses ${name}`, known: `${file.path} ${name}` }));
}

test('the process and the console belong to the command line', () => {
  const found = FILES.flatMap(ambientOf);
  expect(found.filter(({ known }) => !AMBIENT_OUTSIDE_CLI.has(known)).map(({ place }) => place)).toEqual([]);
  const used = new Set(found.map(({ known }) => known));
  expect([...AMBIENT_OUTSIDE_CLI].filter((known) => !used.has(known))).toEqual([]);
});
