// `npm test` and `npm run test:full`, as Vitest itself selects their files.
import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { ROOT } from '../support/cli-process.ts';
import { FULL_PART } from '../support/parts.ts';

const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
const FILES = readdirSync(join(ROOT, 'test'), { recursive: true, encoding: 'utf8' })
  .map((name) => ['test', ...name.split(sep)].join('/'))
  .filter((path) => path.endsWith('.test.ts') && !path.startsWith('test/servers/'));

async function filesOf(script: string): Promise<readonly string[]> {
  const flags = scripts[script].split('vitest run ')[1].split(' ');
  const argv = ['node_modules/vitest/vitest.mjs', 'list', '--filesOnly', '--json', ...flags];
  const { stdout } = await execa(process.execPath, argv, { cwd: ROOT });
  return JSON.parse(stdout).map(({ file }: { file: string }) => relative(ROOT, file).replaceAll(sep, '/'));
}

let quick: readonly string[] = [];
let full: readonly string[] = [];

beforeAll(async () => {
  [quick, full] = await Promise.all([filesOf('test'), filesOf('test:full')]);
});

test('each test file is in exactly one part', () => {
  expect([...quick, ...full].sort()).toEqual(FILES.toSorted());
});

test('test/full.txt names each of its files once, and none that is gone', () => {
  expect(FULL_PART.toSorted()).toEqual(full.toSorted());
});

test('the quick part has every layer, and the whole main job on the built program', () => {
  const layersOf = (files: readonly string[]) => new Set(files.map((path) => path.split('/')[1]));
  expect(layersOf(quick)).toEqual(layersOf(FILES));
  expect(full.filter((path) => path.startsWith('test/e2e/main-job/'))).toEqual([]);
});
