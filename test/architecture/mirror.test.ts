import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { environment, ROOT } from '../support/program/cli-process.ts';
import { changedFiles, removedPhrases } from '../support/runner/changes.ts';
import { testsOf, testsOfChanges, testsQuoting, withoutTests } from '../support/runner/mirror.ts';
import { HELPER_FILES, TEST_FILES } from '../support/runner/parts.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { SOURCE_PATHS } from './source-files.ts';

const BESIDE_THE_MIRROR = /^test\/(architecture|whole-product|support)(\/|$)/;

const foldersOf = (files: readonly string[]) => [...new Set(files.map(dirname))];
const hasNoSource = (folder: string) =>
  !BESIDE_THE_MIRROR.test(folder) && !existsSync(join(ROOT, folder.replace('test', 'src')));

test('each test lies in a folder that src has too', () => {
  expect(foldersOf(TEST_FILES).filter(hasNoSource)).toEqual([]);
});

test('so does each helper, or else in a folder named support', () => {
  const files = [...TEST_FILES, ...HELPER_FILES];
  expect(foldersOf(files).filter((folder) => !/\/support\b/.test(folder) && hasNoSource(folder))).toEqual([]);
});

test('the path of each source file leads to tests', () => {
  expect(SOURCE_PATHS.filter((path) => testsOf(path).length === 0)).toEqual([]);
});

test("a test's suffix names a known method", () => {
  expect(TEST_FILES.filter((file) => !/\/[\w-]+(\.(full|cli|e2e|slow|server))?\.test\.ts$/.test(file))).toEqual([]);
});

test.each([
  ['src/plan/deletion/prune.ts', ['test/plan/deletion']],
  ['src/providers/google/services/tpu/rules.ts', ['test/providers/google/services']],
  ['src/cli/commands/drift.ts', ['test/verbs/drift', 'test/verbs/drift/terraform', 'test/views/model/verbs']],
  ['src/cli/commands/doctor.ts', ['test/library/methods/doctor', 'test/views/model/verbs']],
  ['test/verbs/drift/support/edits.ts', ['test/verbs/drift', 'test/verbs/drift/terraform', 'test/views/model/verbs']],
  ['docs/tutorial.md', ['test/whole-product/manual']],
  ['LICENSE', []],
])('the tests of %s are in %j', (path, folders) => {
  expect(foldersOf(testsOf(path)).sort()).toEqual(folders);
});

test.each([
  ['src/views/markdown/render.ts', 'test/views/markdown/escape.test.ts'],
  ['src/views/markdown/render.ts', 'test/views/pipeline/pipeline.test.ts'],
  ['test/support/runner/mirror.ts', 'test/architecture/mirror.test.ts'],
  ['src/providers/google/services/run/revisions.ts', 'test/providers/google/services/service-kinds.cli.test.ts'],
  ['test/support/cloud/any-cloud.ts', 'test/verbs/drift/drift.cli.test.ts'],
  ['src/verbs/plan.ts', 'test/plan/checks/table.test.ts'],
  ['src/verbs/apply.ts', 'test/apply/signals.e2e.test.ts'],
  ['src/verbs/apply.ts', 'test/verbs/apply.cli.test.ts'],
  ['src/ownership/protection/mark-and-sweep.ts', 'test/plan/deletion/declared-users.cli.test.ts'],
  ['src/plan/deletion/prune.ts', 'test/ownership/protection/consent.cli.test.ts'],
  ['src/apply/journal.ts', 'test/ownership/claims.test.ts'],
  ['src/plan/intents/verdicts.ts', 'test/providers/yandex/writes/interrupted.cli.test.ts'],
  ['src/core/log/fold.ts', 'test/ownership/claims.test.ts'],
  ['src/apply/refresh-before-write.ts', 'test/providers/google/generic/write/many-creates.cli.test.ts'],
])('a change to %s selects %s', (path, file) => {
  expect([...testsOfChanges([path])]).toContain(file);
});

test.each([
  'src/providers/google/preflight/pipeline-access.ts',
  'src/providers/google/preflight/pipeline-environments.ts',
  'src/providers/google/preflight/lifetime-needs.ts',
  'src/providers/google/services/pipeline-roles.ts',
  'src/playbook/config/pipeline-access.ts',
])('a change to derived access in %s selects the tests of init', (path) => {
  expect([...testsOfChanges([path])]).toContain('test/cli/commands/init/access.cli.test.ts');
});

test.each([
  'src/providers/google/services/sqladmin/prices.ts',
  'src/providers/google/services/compute/machine-prices.ts',
  'src/providers/google/prices/unit-prices.json',
  'src/providers/yandex/prices/formulas.ts',
  'src/core/prices/formula.ts',
  'src/views/model/prices.ts',
  'src/library/run/priced-stream.ts',
])('a change to prices in %s selects their tests in all layers', (path) => {
  expect([...testsOfChanges([path])]).toEqual(
    expect.arrayContaining([
      'test/core/prices/pricing.test.ts',
      'test/providers/google/prices/catalogue.test.ts',
      'test/providers/yandex/prices/formulas.test.ts',
      'test/plan/prices.cli.test.ts',
      'test/verbs/drift/prices.cli.test.ts',
      'test/verbs/watching/orphan-prices.cli.test.ts',
    ]),
  );
});

test('a change beside them selects neither', () => {
  const selected = testsOfChanges(['src/providers/google/preflight/apis.ts', 'src/cli/output/pipeline-formats.ts']);
  expect([...selected].filter((file) => /price|\/init\//.test(file))).toEqual([]);
});

test('a changed file that selects nothing is named', () => {
  expect([...testsOfChanges(['LICENSE'])]).toEqual([]);
  expect(withoutTests(['LICENSE', 'README.md', 'src/verbs/plan.ts'])).toEqual(['LICENSE']);
});

function openRepository() {
  const cwd = temporaryFolder();
  const git = (line: string) =>
    execFileSync('git', `-c user.name=a -c user.email=a@acme.example ${line}`.split(' '), {
      cwd,
      env: environment(cwd, {}),
      stdio: 'pipe',
    });
  const commit = (file: string, text = '') => {
    writeFileSync(join(cwd, file), text);
    git(`add ${file}`);
    git(`commit -m ${file}`);
  };
  git('init');
  return { cwd, git, commit };
}

test('a reworded message selects the tests that quote its old words', () => {
  const { cwd, commit } = openRepository();
  mkdirSync(join(cwd, 'src'));
  const source = (title: string) => `say('${title}', 'two words', \`It is kept, because \${why} says so too.\`);\n`;
  commit('src/view.ts', source('No longer declared'));
  writeFileSync(join(cwd, 'src/view.ts'), source('Not declared any more').replace('so too', 'no'));
  expect(removedPhrases(cwd)).toEqual(['No longer declared', 'says so too']);
  expect(testsQuoting(removedPhrases(cwd))).toContain('test/plan/declared/undeclared-resources.cli.test.ts');
});

test('what changed counts from HEAD, or from the upstream once the branch has one', () => {
  const { cwd, git, commit } = openRepository();
  commit('edited');
  git('branch base');
  commit('committed');
  for (const file of ['edited', 'new']) writeFileSync(join(cwd, file), 'text');
  expect(changedFiles(cwd)).toEqual(['edited', 'new']);
  git('branch --set-upstream-to base');
  expect(changedFiles(cwd)).toEqual(['committed', 'edited', 'new']);
});
