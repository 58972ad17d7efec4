// Installs the hook of docs/reference/command-line.md in a repository, and commits with git and the built program.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { packageRoot } from '../../../src/library/system/package-root.ts';
import { edit, succeed } from '../../support/ci/repository.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const read = (path: string) => readFileSync(join(packageRoot(), path), 'utf8');
const [, SECTION = ''] = read('docs/reference/command-line.md').split('\n## Check before a commit');
const blocks = [...SECTION.matchAll(/```\w+\n(.*?)```/gs)].map(([, block]) => block);
const [CHECKS = '', HOOK = '', INSTALL = '', CONFIG = ''] = blocks;

test('the hook stops an unformatted or invalid playbook, and lets a sound one pass', async () => {
  const [cwd, home] = [temporaryFolder(), temporaryFolder()];
  symlinkSync(join(packageRoot(), 'bin/infra.js'), join(home, 'infra'));
  const env = { HOME: home, PATH: [home, dirname(process.execPath), process.env['PATH']].join(delimiter) };
  const shell = (script: string) => spawnSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8' });
  const commit = () => shell('git add -A; git -c user.name=test -c user.email=test@example.com commit -m change');
  await succeed('init', { cwd });
  mkdirSync(join(cwd, '.githooks'));
  writeFileSync(join(cwd, '.githooks/pre-commit'), HOOK);
  expect(shell(`git init\n${INSTALL}`).status).toBe(0);

  edit(cwd, 'playbook.yaml', 'labels:', 'lables:  ');
  expect(commit()).toMatchObject({ status: 1, stderr: expect.stringContaining('playbook.yaml\nRun infra fmt') });
  await succeed('fmt', { cwd });
  expect(commit()).toMatchObject({ status: 1, stderr: expect.stringContaining('UNKNOWN_KEY') });
  edit(cwd, 'playbook.yaml', 'lables', 'labels');
  expect(commit()).toMatchObject({ status: 0 });
});

test("the framework's hooks are the shipped ones, and run the same two commands", () => {
  const shipped: readonly { entry: string }[] = parse(read('.pre-commit-hooks.yaml'));
  expect(parse(CONFIG).repos[0].hooks).toEqual(shipped);
  expect(shipped.map(({ entry }) => entry)).toEqual(CHECKS.match(/^infra .*?(?= +#)/gm));
});
