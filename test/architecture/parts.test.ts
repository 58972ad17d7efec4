// `npm test`, `npm run test:full` and `npm run test:servers`, as Vitest itself selects their files.
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { ROOT } from '../support/program/cli-process.ts';
import { TEST_FILES } from '../support/runner/parts.ts';

const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

async function filesOf(script: string, ...filters: readonly string[]): Promise<readonly string[]> {
  const flags = scripts[script].split('vitest run ')[1].split(' ');
  const argv = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json', ...flags, ...filters];
  const { stdout } = await execa(process.execPath, argv, { cwd: ROOT });
  return JSON.parse(stdout).map(({ file }: { file: string }) => relative(ROOT, file).replaceAll(sep, '/'));
}

test('each test file is in exactly one part', async () => {
  const parts = await Promise.all(['test', 'test:full', 'test:servers'].map((script) => filesOf(script)));
  expect(parts.flat().sort()).toEqual(TEST_FILES);
});

test("the gate's two stages of the full part have each of its files once", async () => {
  const lines = readFileSync(join(ROOT, '.ci/run'), 'utf8').matchAll(/ test:full (.+)/g);
  const stages = Array.from(lines, ([, words = '']) => filesOf('test:full', ...words.replaceAll("'", '').split(' ')));
  expect((await Promise.all(stages)).flat().sort()).toEqual((await filesOf('test:full')).toSorted());
});
