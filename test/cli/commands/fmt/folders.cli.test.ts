import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { runInfra } from '../../../support/program/cli-host.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const PLAYBOOK = 'apiVersion: infra/v1\nmetadata: {name: shop}\nworkflow: []\n';
const OURS = {
  'envs/dev.yaml': 'a:   1\n',
  'infra.yaml': 'stacks: {dev: {}}\nenvironments: {dev: {stacks: [dev], workload: [envs/dev.yaml]}}\n',
  'modules/queue.yml': `\ufeff${PLAYBOOK.replaceAll('\n', '\r\n')}`,
  'shop.yaml': `${PLAYBOOK}data: { teams: teams/*.yaml }\n`,
  'teams/web.yaml': 'a:   1\n',
};
const OTHERS = {
  '.git/HEAD': '',
  '.github/workflows/ci.yml': 'on:   push\n',
  'chart/pod.yaml': 'apiVersion: v1\n{{- if .Values.on }}\n',
  'node_modules/acme/queue.yaml': PLAYBOOK,
  'public/openapi.yaml': 'a:   1\n',
};

function repository(more = {}): string {
  const cwd = temporaryFolder();
  for (const [path, text] of Object.entries({ ...OURS, ...OTHERS, ...more })) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  return cwd;
}

test("fmt formats the repository's own files, and no other tool's", async () => {
  const cwd = repository();
  const stdout = `${Object.keys(OURS).join('\n')}\n`;
  expect(await runInfra(['fmt', '--check', '.'], { cwd })).toMatchObject({ code: 2, stdout });
  expect((await runInfra(['fmt'], { cwd: join(cwd, 'chart') })).code).toBe(0);
  expect(await runInfra(['fmt', '--check'], { cwd })).toMatchObject({ code: 0, stdout: '' });
  for (const [path, text] of Object.entries(OTHERS)) expect(readFileSync(join(cwd, path), 'utf8')).toBe(text);
});

test('it stays inside the given folders', async () => {
  const { stdout } = await runInfra(['fmt', 'envs', 'modules/'], { cwd: repository() });
  expect(stdout).toBe('envs/dev.yaml\nmodules/queue.yml\n');
});

test.each([
  ['public', 'has no playbook'],
  ['modules', 'modules/broken.yaml'],
])('the folder %s is an error', async (folder, words) => {
  const cwd = repository({ 'modules/broken.yaml': `${PLAYBOOK}a: [` });
  expect(await runInfra(['fmt', folder], { cwd })).toMatchObject({ code: 3, stderr: expect.stringContaining(words) });
});

test('the files of init need no formatting', async () => {
  const cwd = temporaryFolder();
  await runInfra(['init', '--ci', 'github', '--previews'], { cwd });
  expect(await runInfra(['fmt', '--check'], { cwd })).toMatchObject({ code: 0, stdout: '' });
});
