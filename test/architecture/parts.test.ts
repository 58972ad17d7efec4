// Which files the npm scripts, .ci/run and .ci/release run, as Vitest itself selects them.
import { readFileSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../support/program/cli-process.ts';
import { HELPER_FILES, TEST_FILES } from '../support/runner/parts.ts';

const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
const { scripts } = JSON.parse(read('package.json'));

async function filesOf(script: string, ...filters: readonly string[]): Promise<readonly string[]> {
  const flags = scripts[script].split('vitest run ')[1].split(' ');
  const argv = ['node_modules/vitest/vitest.mjs', 'list', ...flags, ...filters, '--filesOnly', '--json'];
  const { stdout } = await execa(process.execPath, argv, { cwd: ROOT });
  return JSON.parse(stdout).map(({ file }: { file: string }) => relative(ROOT, file).replaceAll(sep, '/'));
}

/** The files of each `tests <npm script> <arguments>` in a script of .ci. */
async function filesOfStages(path: string): Promise<readonly string[]> {
  const stages = Array.from(read(path).matchAll(/^[^#\n]*\btests (test\b.*)/gm), ([, words = '']) => {
    const [script = '', ...filters] = words.replaceAll("'", '').split(' ');
    return filesOf(script, ...filters);
  });
  return (await Promise.all(stages)).flat().sort();
}

const isLong = (file: string) => file.endsWith('.slow.test.ts') || file.startsWith('test/whole-product/live/');
let ofGate: readonly string[] = [];
let ofRelease: readonly string[] = [];

beforeAll(async () => {
  ofGate = await filesOfStages('.ci/run');
  ofRelease = await filesOfStages('.ci/release');
}, 120_000);

test('each test file belongs to .ci/run or to .ci/release', () => {
  expect([...new Set([...ofGate, ...ofRelease])].sort()).toEqual(TEST_FILES);
});

test(".ci/run runs each file once, but for the slow ones and the live script's", () => {
  expect(ofGate).toEqual(TEST_FILES.filter((file) => !isLong(file)));
});

test('.ci/release runs those once, and each file whose cases the gate cuts to a tenth', () => {
  const isCut = (file: string) => /\bcasesOf\(/.test(read(file));
  expect(ofRelease).toEqual(TEST_FILES.filter((file) => isLong(file) || isCut(file)));
});

test('the conformance knows each of its files', () => {
  const names = HELPER_FILES.filter((file) => file.endsWith('.replay.ts')).map((file) => basename(file, '.replay.ts'));
  const table = /^const isChecked = \{$(.*?)^\};/ms.exec(read('scripts/checks/conformance.mjs'))?.[1] ?? '';
  expect(Array.from(table.matchAll(/^ {2}'?([\w-]+)'?:/gm), ([, name]) => name).sort()).toEqual(names.sort());
});

test('.ci/release refuses an unknown stage before it installs anything', async () => {
  expect(await execa(join(ROOT, '.ci/release'), ['slow', 'fast'], { cwd: ROOT, reject: false })).toMatchObject({
    exitCode: 3,
    stdout: '',
    stderr: expect.stringMatching(/^There is no stage 'fast'. Choose from: slow /),
  });
});

test('a report that was never written fails the closing lines', async () => {
  const argv = [join(ROOT, 'scripts/checks/count-tests.mjs'), 'no-such-report.json'];
  expect(await execa(process.execPath, argv, { reject: false })).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining('0 passed, 1 failed'),
  });
});
