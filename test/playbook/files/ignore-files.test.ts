import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listed, tree } from './support/filesets.ts';

describe('an ignore file', () => {
  const NAMES = ['a.js', 'key.json', 'lib/b.pyc', 'lib/key.json', 'package.json'];
  function treeWith(texts: Readonly<Record<string, string | Buffer>>): string {
    const root = tree(Object.fromEntries(NAMES.map((name) => [`site/${name}`, 1])));
    for (const [name, text] of Object.entries(texts)) writeFileSync(join(root, name), text);
    return root;
  }

  test.each([
    ['.gitignore', { 'site/.gitignore': '*.json\n!package.json\n*.py[co]\nA.JS' }],
    ['site/.gitignore', { 'site/.gitignore': '\uFEFF/key.json\r\n# a.js\r\nlib/\r\n' }],
    ['.gitignore', { 'site/.gitignore': Buffer.from('\uFEFFkey.json\r\nlib\r\n', 'utf16le') }],
    ['../.siteignore', { '.siteignore': 'lib/*\n/key.json\n# a/b' }],
    ['../.siteignore', { '.siteignore': '*.json\n!/package.json\nlib/b.pyc' }],
    ['../.siteignore', { '.siteignore': '/*.json\n!site/package.json\nsite/lib/' }],
    ['../.gitignore', { '.gitignore': '/a.js\nsite/lib\nkey.json' }],
    [
      '.gcloudignore',
      { 'site/.gcloudignore': 'lib\n#!include:.gitignore\n!a.js', 'site/.gitignore': 'key.json\na.js' },
    ],
  ])('%s leaves its files out: %#', async (ignore_file, texts) => {
    const { files, errors } = await listed(treeWith(texts), { ignore_file });
    expect([Object.keys(files), errors]).toEqual([['a.js', 'package.json'], []]);
  });

  test.each([
    ['.gitignore', {}, 'site/.gitignore does not exist'],
    ['.gcloudignore', { 'site/.gcloudignore': '#!include:.gitignore' }, 'site/.gitignore does not exist'],
    ['../../.gitignore', { '../.gitignore': '' }, 'leads outside'],
    ['../.gitignore', { '.gitignore': 'site' }, 'has no file that is not left out'],
  ])('%s is refused: %#', async (ignore_file, texts, error) => {
    expect(await listed(treeWith(texts), { ignore_file })).toEqual({
      files: {},
      errors: [expect.stringContaining(error)],
    });
  });

  test.each([
    ['./key.json', 1],
    ['lib\\key.json', 1],
    ['*.{json,pem}', 1],
    ['key.json # the deploy key', 1],
    ['# ./a, {b,c} # d', 0],
    ['\\#*\\#', 0],
    ['my\\ key', 0],
  ])('warns if %j is not what it seems', async (line, count) => {
    const root = treeWith({ 'site/.gcloudignore': '#!include:.gitignore', 'site/.gitignore': `dist\r\n${line}\r\n` });
    const { files, errors } = await listed(root, { ignore_file: '.gcloudignore' });
    expect(Object.keys(files)).toEqual(NAMES);
    expect(errors).toEqual(
      Array(count).fill(expect.stringMatching(/^PATTERN_UNSUPPORTED .*Line 2 of site..gitignore/)),
    );
    expect((await listed(root, {})).errors).toEqual([]);
  });

  test("does not take macOS's icon file for a folder called Icon", async () => {
    const root = tree({ 'site/a.js': 1, 'site/Icon/index.js': 1, 'site/key.json': 1 });
    writeFileSync(join(root, 'site/.gitignore'), '.DS_Store\nIcon\r\r\nkey.json\n');
    expect(Object.keys((await listed(root, { ignore_file: '.gitignore' })).files)).toEqual(['Icon/index.js', 'a.js']);
  });

  test('that may be missing is obeyed, and a mistyped name lets no ignored file through', async () => {
    const root = treeWith({ 'site/.gitignore': 'key.json' });
    const ignored = new Map();
    const listWith = (ignore_file: string) => listed(root, { ignore_file, missing_ignore_file: 'warn' }, { ignored });
    const obeyed = await listWith('.gitignore');
    expect([obeyed.files['key.json'], obeyed.errors]).toEqual([undefined, []]);
    const mistyped = await listWith('.gitingore');
    expect(Object.keys(mistyped.files)).toEqual(NAMES);
    expect([...ignored.keys()]).toEqual([join(root, 'site/key.json'), join(root, 'site/lib/key.json')]);
    expect(mistyped.errors).toEqual([expect.stringMatching(/^IGNORED_FILES .*gitingore does not exist/)]);
  });

  test('keeps a link from being followed', async () => {
    const root = treeWith({ 'site/.gitignore': 'node_modules/' });
    symlinkSync('../..', join(root, 'site/node_modules'));
    expect(Object.keys((await listed(root, { ignore_file: '.gitignore' })).files)).toEqual(NAMES);
  });

  test('is the only hidden file that allow_paths opens', async () => {
    const root = tree({ '../code/a.js': 1, '../code/.gitignore': 0, '../code/.env': 0, '../code/.linkignore': '.env' });
    const access = { allowedFolders: [{ path: join(root, '../code'), allowsHidden: false }] };
    const errorsOf = async (ignore_file: string) =>
      (await listed(root, { folder: '../code', ignore_file }, access)).errors;
    expect(await errorsOf('.gitignore')).toEqual([]);
    for (const name of ['.env', '.linkignore'])
      expect(await errorsOf(name)).toEqual([expect.stringContaining('starts with a dot')]);
  });

  test('is not opened for an untrusted playbook', async () => {
    const root = treeWith({ 'site/.gitignore': 'key.json' });
    const { files, errors } = await listed(root, { ignore_file: '.gitignore' }, { isUntrusted: true });
    expect([Object.keys(files), errors]).toEqual([NAMES, [expect.stringMatching(/^FILE_NOT_READ/)]]);
  });
});
