import { existsSync, readdirSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { expect, test } from 'vitest';
import { groupBy } from '../../src/core/graph.ts';

const at = (path: string) => new URL(`../../${path}`, import.meta.url);
const FILES = ['src', 'test'].flatMap((top) =>
  readdirSync(at(top), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => [top, ...name.split(sep)].join('/')),
);
const FOLDERS = groupBy(FILES, dirname);

const MIRRORS = /^test\/(core|library|playbook|policy|providers|eventlog|forge|views|emulator)\//;

test("a layer's tests lie in the folders that its source has", () => {
  const mirrors = [...FOLDERS.keys()].filter((folder) => MIRRORS.test(folder) && !folder.endsWith('/support'));
  expect(mirrors.filter((folder) => !existsSync(at(folder.replace('test', 'src'))))).toEqual([]);
});
