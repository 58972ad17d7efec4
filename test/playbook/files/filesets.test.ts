import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { listed, tree } from './support/filesets.ts';

describe('patterns', () => {
  const NAMES = ['a.js', 'a.js.map', 'lib/b.js', 'lib/deep/c.txt', 'node_modules/x/node_modules/y.js'];
  const HIDDEN = ['.env', '.git/config', '.well-known/key.map', '.well-known/security.txt', 'lib/.secret.js'];
  let root = '';
  beforeAll(() => {
    root = tree(Object.fromEntries([...NAMES, ...HIDDEN].map((name) => [`site/${name}`, 1])));
  });

  test.each([
    [{}, NAMES],
    [{ include: ['*'] }, ['a.js', 'a.js.map']],
    [{ include: ['**/*.js'] }, ['a.js', 'lib/b.js']],
    [{ include: ['./?.js', 'missing'] }, ['a.js']],
    ...['lib', 'lib/', 'lib/**', 'lib/**/*'].map((lib) => [{ include: [lib] }, ['lib/b.js', 'lib/deep/c.txt']]),
    [{ include: ['node_modules'] }, ['node_modules/x/node_modules/y.js']],
    [{ include: ['.well-known/*', '.env'], exclude: ['**/*.map'] }, ['.env', '.well-known/security.txt']],
    [{ exclude: ['**/*.map', 'lib/deep', '**/node_modules'] }, ['a.js', 'lib/b.js']],
    [{ exclude: ['*', 'node_modules/**'] }, ['lib/b.js', 'lib/deep/c.txt']],
  ] as [object, string[]][])('%j', async (spec, keys) => {
    const files = Object.fromEntries(keys.map((key) => [key, `site/${key}`]));
    expect(await listed(root, spec)).toEqual({ files, errors: [] });
  });

  test.each([
    [{ folder: 'dist' }, /^FILESET_UNREADABLE filesets.site: The folder dist does not exist/],
    [{ folder: 'site/a.js' }, /is a file, not a folder/],
    [{ folder: '..' }, /leads outside the playbook's folder/],
    [{ folder: '{{ workload.folder }}' }, /can't be a template/],
    [{ include: ['*.css'] }, /has no file that fits/],
    [{ include: ['../*'] }, /no leading "\/" and no "\.\."/],
    [{ exclude: ['*.{map,key}'] }, /only \*, \? and \*\*/],
    [{ exclude: '*.map' }, /expected a list/],
    [{ excludes: [] }, /^UNKNOWN_KEY/],
  ])('%j is refused', async (spec, error) => {
    expect((await listed(root, spec)).errors).toEqual([expect.stringMatching(error)]);
  });

  test('an untrusted playbook lists no hidden name', async () => {
    for (const spec of [{ include: ['.env'] }, { folder: 'site/.git' }])
      expect((await listed(root, spec, { isUntrusted: true })).errors).toEqual([
        expect.stringContaining('hidden file'),
      ]);
  });

  test('a command that needs no files gets an empty set for a missing folder', async () => {
    expect(await listed(root, { folder: 'dist' }, { needsFilesets: false })).toEqual({ files: {}, errors: [] });
  });
});

test.each([
  ['../../outside', /leads outside the playbook's folder/],
  ['../.env', /link to a name that starts with a dot/],
  ['nowhere', /broken symbolic link/],
  ['.', /link to a folder around it/],
])('a link to %s is refused, unless it is excluded', async (target, error) => {
  const root = tree({ 'site/a': 1, 'site/link': target, '.env': 1, '../outside': 1 });
  expect((await listed(root, {})).errors).toEqual([expect.stringMatching(error)]);
  expect(await listed(root, { exclude: ['link'] })).toEqual({ files: { a: 'site/a' }, errors: [] });
});

test('a link is followed into the allowed folders', async () => {
  const root = tree({ 'site/shared': '../../shared', '../shared/a.js': 1 });
  const allowedFolders = [{ path: join(root, '../shared'), allowsHidden: false }];
  expect((await listed(root, {}, { allowedFolders })).files).toEqual({ 'shared/a.js': 'site/shared/a.js' });
});

test.each([
  [{ 'site/film': 2 ** 26 + 1 }, 'site/film is larger than 64 MiB'],
  [Object.fromEntries(Array.from({ length: 17 }, (_, n) => [`site/${n}`, 2 ** 26])), 'site has more than 1 GiB'],
  [
    // 150 links to one folder of 150 files.
    Object.fromEntries(
      Array.from({ length: 150 }, (_, n) => n).flatMap((n) => [
        [`site/${n}`, '../many'],
        [`many/${n}`, 0],
      ]),
    ),
    'site has more than 20000 files',
  ],
])('a set beyond a limit is refused: %#', async (entries, error) => {
  expect((await listed(tree(entries), {})).errors).toEqual([expect.stringContaining(error)]);
});

test.each([
  ['**/*.s[ao]', 1],
  ['*.+(so|dll)', 1],
  ['[id].js', 0],
  ['*.log', 0],
])('the pattern %s gets %i warnings', async (pattern, count) => {
  const { files, errors } = await listed(tree({ 'site/a.pyc': 1, 'site/[id].js': 1 }), { exclude: [pattern] });
  expect(files).toHaveProperty(['a.pyc']);
  expect(errors).toEqual(Array(count).fill(expect.stringMatching(/^PATTERN_UNSUPPORTED .* excludes nothing/)));
});

test.each(['**/*.py[co]', 'lib/*.+(pyc|pyo)', '[Ll]ib'])('%s is refused if it lets a file through', async (pattern) => {
  const root = tree({ 'site/lib/a.pyc': 1, 'site/a.js': 1 });
  const { errors } = await listed(root, { exclude: [pattern] });
  expect(errors).toEqual([expect.stringMatching(/^INVALID_VALUE .*lib.a\.pyc would be uploaded/)]);
  expect(await listed(root, { exclude: ['**/*.pyc'] })).toEqual({ files: { 'a.js': 'site/a.js' }, errors: [] });
});

test("a .gcloudignore that can't be read is named, and fails no plan", async () => {
  const root = tree({ 'site/key.json': 1 });
  writeFileSync(join(root, 'site/.gcloudignore'), '#!include:.gitignore\nkey.json\n');
  const errors = [expect.stringMatching(/^IGNORED_FILES .*not checked against site..gcloudignore/)];
  expect(await listed(root, {})).toEqual({ files: { 'key.json': 'site/key.json' }, errors });
});
