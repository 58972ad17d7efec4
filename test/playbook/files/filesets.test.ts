import { mkdirSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { type FilesetAccess, listFilesets } from '../../../src/playbook/files/filesets.ts';
import { parseFile } from '../../../src/playbook/files/playbook-files.ts';
import { readPlaybook } from '../../../src/playbook/syntax/workflow.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** Files with their sizes, and links with their targets. The playbook lies in `repo`. */
function tree(entries: Readonly<Record<string, number | string>>): string {
  const root = join(temporaryFolder(), 'repo');
  mkdirSync(root);
  for (const [name, value] of Object.entries(entries)) {
    const path = join(root, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof value === 'string') symlinkSync(value, path);
    else {
      writeFileSync(path, '');
      truncateSync(path, value);
    }
  }
  return root;
}

function list(root: string, site: object, access: Partial<FilesetAccess> = {}) {
  const text = JSON.stringify({
    apiVersion: 'infra/v1',
    metadata: { name: 'a' },
    filesets: { site: { folder: 'site', ...site } },
    workflow: [{ step: 'end' }],
  });
  const playbook = parseFile({ path: 'a.yaml', fullPath: join(root, 'a.yaml'), text });
  const { findings } = playbook;
  const written = readPlaybook(playbook.tree, findings);
  const settings = { allowedFolders: [], isUntrusted: false, needsFilesets: true, ...access };
  const files = (written && listFilesets(written, { playbook, findings }, settings))?.['site'] ?? {};
  return { files, errors: findings.list().map(({ code, detail }) => `${code} ${detail}`) };
}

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
  ] as [object, string[]][])('%j', (spec, keys) => {
    const files = Object.fromEntries(keys.map((key) => [key, `site/${key}`]));
    expect(list(root, spec)).toEqual({ files, errors: [] });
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
  ])('%j is refused', (spec, error) => {
    expect(list(root, spec).errors).toEqual([expect.stringMatching(error)]);
  });

  test('an untrusted playbook lists no hidden name', () => {
    for (const spec of [{ include: ['.env'] }, { folder: 'site/.git' }])
      expect(list(root, spec, { isUntrusted: true }).errors).toEqual([expect.stringContaining('hidden file')]);
  });

  test('a command that needs no files gets an empty set for a missing folder', () => {
    expect(list(root, { folder: 'dist' }, { needsFilesets: false })).toEqual({ files: {}, errors: [] });
  });
});

test.each([
  ['../../outside', /leads outside the playbook's folder/],
  ['../.env', /link to a name that starts with a dot/],
  ['nowhere', /broken symbolic link/],
  ['.', /link to a folder around it/],
])('a link to %s is refused, unless it is excluded', (target, error) => {
  const root = tree({ 'site/a': 1, 'site/link': target, '.env': 1, '../outside': 1 });
  expect(list(root, {}).errors).toEqual([expect.stringMatching(error)]);
  expect(list(root, { exclude: ['link'] })).toEqual({ files: { a: 'site/a' }, errors: [] });
});

test('a link is followed into the allowed folders', () => {
  const root = tree({ 'site/shared': '../../shared', '../shared/a.js': 1 });
  const allowedFolders = [{ path: join(root, '../shared'), allowsHidden: false }];
  expect(list(root, {}, { allowedFolders }).files).toEqual({ 'shared/a.js': 'site/shared/a.js' });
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
])('a set beyond a limit is refused: %#', (entries, error) => {
  expect(list(tree(entries), {}).errors).toEqual([expect.stringContaining(error)]);
});
