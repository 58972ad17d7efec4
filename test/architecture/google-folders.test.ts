import { dirname, posix } from 'node:path';
import { expect, test } from 'vitest';
import { read, sourceFiles } from './source-files.ts';

const GOOGLE = 'src/providers/google/';
const FILES = sourceFiles().filter(({ path }) => path.startsWith(GOOGLE));
const [, SECTION = ''] = /## Inside `providers\/google`\n(.*?)\n## /s.exec(read('docs/maintainers/folders.md')) ?? [];

/** The folder, or the file directly in `providers/google`, that a path belongs to. */
const partOf = (path: string) => path.slice(GOOGLE.length).replace(/\/.*/, '');
const namesIn = (text: string) => [...text.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name);

/** Each part's row in the section's table, counted from the top. */
const ROWS = new Map(
  (SECTION.match(/^\| `[^|]*/gm) ?? []).flatMap((cell, row) =>
    namesIn(cell).map((name) => [name.replace('providers/google/', ''), row] as const),
  ),
);

function leadsDown(from: string, to: string): boolean {
  return partOf(from) === partOf(to) || Number(ROWS.get(partOf(to))) > Number(ROWS.get(partOf(from)));
}

test("the page of folders lists every part of Google's provider", () => {
  expect([...ROWS.keys()].sort()).toEqual([...new Set(FILES.map(({ path }) => partOf(path)))].sort());
});

test('a part imports only the parts in the rows below it', () => {
  const upwards = FILES.flatMap(({ imports }) => imports).filter(
    ({ file, target }) => target.startsWith(GOOGLE) && !leadsDown(file, target),
  );
  expect(upwards.map(({ place, target }) => `${place} imports ${target}`)).toEqual([]);
});

test('only the indexes that the page names find files above them by a glob', () => {
  const globsUpwards = (path: string) =>
    [...read(path).matchAll(/import\.meta\.glob\(\s*\[?\s*'([^']+)'/g)].some(
      ([, pattern = '']) => !leadsDown(path, posix.join(dirname(path), pattern)),
    );
  const [beforeTable = ''] = SECTION.split('\n|');
  const named = namesIn(beforeTable).filter((name) => name.startsWith('providers/'));
  expect(FILES.map(({ path }) => path).filter(globsUpwards)).toEqual(named.map((name) => `src/${name}`).sort());
});
