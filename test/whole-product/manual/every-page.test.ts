import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../support/program/cli-process.ts';

const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');

test("a test follows each page of the users' manual that shows a command with its output", () => {
  const pages = globSync(['README.md', 'docs/**/*.md'], { cwd: ROOT })
    .filter((page) => !/^docs\/(maintainers|decisions|commands)\//.test(page))
    .filter((page) => /^[ >]*```console$/m.test(read(page)));
  const followed = globSync('test/whole-product/manual/**/*.test.ts', { cwd: ROOT }).flatMap((file) =>
    [...read(file).matchAll(/\b(?:followPage|wholePage)\(\s*'([^']+)'/g)].map(([, page]) => page),
  );
  expect(pages).toContain('README.md');
  const unfollowed = pages.filter((page) => !followed.includes(page));
  expect(unfollowed, 'test/whole-product/manual/README.md says how to follow a page').toEqual([]);
});
