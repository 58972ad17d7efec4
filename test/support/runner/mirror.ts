// `test` mirrors `src`; see docs/maintainers/tests.md.
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { HELPER_FILES, TEST_FILES } from './parts.ts';

/** A command has one name in all of these layers. */
const COMMAND = /^(?:src|test)\/(?:cli\/commands|library\/methods|verbs|views\/model\/verbs)\/([a-z]+)[./-]/;

/** Most of the work of these verbs is in `src/plan` and `src/apply`, and so are their tests. */
const ENGINE_VERB = /^src\/verbs\/(plan|apply)\.ts$/;

/** Source files whose faults show in tests outside their mirror, which reach them only through other source files. */
const FURTHER_TESTS = [
  // The tables that state one rule for many of Google's services lie above the services' own folders.
  { source: /^src\/providers\/google\/services\/\w+\//, tests: /^test\/providers\/google\/services\/[^/]+$/ },
  // A price passes from a cloud's formula through a verb to a view.
  { source: /^src\/.*price/, tests: /price|pricing/ },
  // Only init derives a pipeline's access.
  {
    source: /^src\/.*\/(preflight\/pipeline-[\w-]+|pipeline-access|pipeline-roles|lifetime-needs)\.ts$/,
    tests: /^test\/cli\/commands\/init\//,
  },
  // Ownership and the planning of deletes decide together what stays, so each one's tests show the other's faults.
  {
    source: /^src\/(ownership\/|plan\/deletion\/|plan\/checks\/replacement\.ts)/,
    tests: /^test\/(ownership|plan\/(access|checks|declared|deletion))\//,
  },
  // An apply checks its plan again, and leaves the intents that the next plan resolves.
  {
    source: /^src\/(apply\/|plan\/(digest|intents)\/|core\/changes\/changed-since-plan\.ts)/,
    tests: /^test\/(apply|plan\/(checks|decide|deletion|intents))\/|^test\/ownership\/[^/]+$/,
  },
  // Only a run with many creates takes a list's word that a resource is absent.
  {
    source: /^src\/apply\/(refresh-before-write|execution-state|write)\.ts$/,
    tests: /^test\/providers\/google\/generic\/write\/many-creates\./,
  },
  // Some ways of an interrupted write or a replacement occur only on Yandex Cloud.
  {
    source: /^src\/plan\/(intents\/|checks\/replacement\.ts)/,
    tests: /^test\/providers\/yandex\/(writes\/|children\/|inputs\/bucket-acl|ownership-)/,
  },
  // The fold's result is who owns what.
  { source: /^src\/core\/log\/fold\.ts$/, tests: /^test\/(ownership|eventlog\/fold|plan\/facts)\// },
  // An import runs on the provider that can't write.
  { source: /\/read-only-provider\.ts$/, tests: /^test\/verbs\/import\/[^/]+$/ },
];

/** The test files that the changes select: those in their mirror, those that import one directly, and further ones. */
export function testsOfChanges(paths: readonly string[]): ReadonlySet<string> {
  const changed = withDependentHelpers(paths);
  const importers = TEST_FILES.filter((file) => importsOf(file).some((target) => changed.has(target)));
  const rules = FURTHER_TESTS.filter(({ source }) => paths.some((path) => source.test(path)));
  const further = TEST_FILES.filter((file) => rules.some(({ tests }) => tests.test(file)));
  return new Set([...paths.flatMap(testsOf), ...importers, ...further]);
}

/** A change to a helper of the tests also changes the helpers that import it. */
function withDependentHelpers(paths: readonly string[]): ReadonlySet<string> {
  const helpers = new Set(paths.filter((path) => HELPER_FILES.includes(path)));
  if (helpers.size === 0) return new Set(paths);
  const imports = HELPER_FILES.map((file) => ({ file, targets: importsOf(file) }));
  // A set's iterator also visits the members that are added meanwhile.
  for (const helper of helpers)
    for (const { file, targets } of imports) if (targets.includes(helper)) helpers.add(file);
  return new Set([...paths, ...helpers]);
}

/** The test files that quote one of the texts, wherever they lie. */
export function testsQuoting(texts: readonly string[]): readonly string[] {
  if (texts.length === 0) return [];
  return TEST_FILES.filter((file) => {
    const content = read(file);
    return texts.some((text) => content.includes(text));
  });
}

/** The changed files outside src, test and docs that select no test. */
export function withoutTests(paths: readonly string[]): readonly string[] {
  const outside = paths.filter((path) => !/^(src|test|docs)\//.test(path) && testsOf(path).length === 0);
  if (outside.length === 0) return [];
  const imported = new Set(TEST_FILES.flatMap(importsOf));
  return outside.filter((path) => !imported.has(path));
}

const read = (file: string) => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');

function importsOf(file: string): readonly string[] {
  const specifiers = read(file).match(/(?<=\b(?:from |import |import\()')\.[^'\n]+/g) ?? [];
  return specifiers.map((specifier) => posix.join(posix.dirname(file), specifier));
}

/** The test files of a source file, a test's helper or a page of the manual. */
export function testsOf(path: string): readonly string[] {
  if (path.endsWith('.test.ts')) return TEST_FILES.filter((file) => file === path);
  if (/^(docs\/|README\.md$)/.test(path)) return testsIn('test/whole-product/manual');
  if (!/^(src|test)\//.test(path)) return [];
  const command = COMMAND.exec(path)?.[1];
  const ofCommand = TEST_FILES.filter((file) => command !== undefined && COMMAND.exec(file)?.[1] === command);
  if (ENGINE_VERB.test(path))
    return [...ofCommand, ...TEST_FILES.filter((file) => file.startsWith(`test/${command}/`))];
  return ofCommand.length > 0 ? ofCommand : testsAtOrAbove(posix.dirname(path).replace(/^src/, 'test'));
}

function testsAtOrAbove(folder: string): readonly string[] {
  const found = testsIn(folder);
  if (found.length > 0 || folder === 'test') return found;
  const parent = posix.dirname(folder);
  return parent === 'test' ? TEST_FILES.filter((file) => file.startsWith(`${folder}/`)) : testsAtOrAbove(parent);
}

function testsIn(folder: string): readonly string[] {
  return TEST_FILES.filter((file) => posix.dirname(file) === folder);
}
