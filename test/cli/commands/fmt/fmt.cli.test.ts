import { chmodSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fixture } from '../../../support/cloud/fixtures.ts';
import { runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

function folderWith(text: string) {
  const cwd = temporaryFolder();
  const path = join(cwd, 'p.yaml');
  writeFileSync(path, text);
  return { cwd, path, read: () => readFileSync(path, 'utf8'), run: (...argv: string[]) => runInfra(argv, { cwd }) };
}

test.each([
  ['a:   1\n', 'a: 1\n'],
  ['a:   1 # one\r\n#\r\n# two\r\nb: !!int 2\r\n', 'a: 1 # one\r\n#\r\n# two\r\nb: !!int 2\r\n'],
])('rewrites a file once: %#', async (before, after) => {
  const { run, read, path } = folderWith(before);
  chmodSync(path, 0o640);
  expect(await run('fmt', '--check', 'p.yaml')).toMatchObject({ code: 2, stdout: 'p.yaml\n', stderr: '' });
  expect(read()).toBe(before);
  expect(await run('fmt', 'p.yaml')).toMatchObject({ code: 0, stdout: 'p.yaml\n' });
  expect(read()).toBe(after);
  expect(statSync(path).mode & 0o777).toBe(0o640);
  expect(await run('fmt', '--check', 'p.yaml')).toMatchObject({ code: 0, stdout: '' });
});

test('keeps the digest', async () => {
  const { run } = folderWith(fixture('org-foundation'));
  const digest = async () => JSON.parse((await run('plan', 'p.yaml', '--emulator', '--format', 'json')).stdout).digest;
  const before = await digest();
  expect(before).toHaveLength(64);
  expect((await run('fmt', 'p.yaml')).stdout).toBe('p.yaml\n');
  expect(await digest()).toBe(before);
});

test('leaves invalid YAML and JSON files alone, and formats the other files', async () => {
  const { run, read, cwd } = folderWith('a:   [');
  for (const name of ['q.yaml', 'r.json']) writeFileSync(join(cwd, name), '{"a":   1}');
  const ended = await run('fmt', 'p.yaml', 'missing.yaml', 'q.yaml', 'r.json');
  expect(ended).toMatchObject({ code: 3, stdout: 'q.yaml\n' });
  expect(ended.stderr).toMatch(/p.yaml:1.*missing.yaml does not exist/s);
  expect(read()).toBe('a:   [');
});
