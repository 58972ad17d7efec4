import { execFileSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { FOLDER } from '../../support/cloud/yandex.ts';
import { infraInside } from '../../support/program/cli-host.ts';
import { infra, ROOT } from '../../support/program/cli-process.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test('the built program applies the service on the built fake in one run, with nothing set', {
  timeout: 120_000,
}, async () => {
  const cwd = temporaryFolder();
  copyFileSync(join(ROOT, 'fixtures/playbooks/yandex-service/playbook.yaml'), join(cwd, 'playbook.yaml'));
  const flags = ['--emulator', '--format', 'json'];
  const { digest } = JSON.parse((await infraInside(['plan', 'playbook.yaml', ...flags], { cwd })).stdout);
  const applied = await infra(['apply', '--confirm', digest, ...flags], { cwd });
  expectExit(applied, 0);
  expect(JSON.parse(applied.stdout).summary).toMatchObject({ changed: 22 });
});

test('the built program installs the built fake with a seed, and prints its path', async () => {
  const cwd = temporaryFolder();
  writeFileSync(join(cwd, 'seed.json'), JSON.stringify({ folders: [{ id: FOLDER }] }));
  const put = await infra(['emulator', 'yc', '--folder', 'bin', '--state', 'state.json', '--seed', 'seed.json'], {
    cwd,
  });
  expectExit(put, 0);
  const argv = ['resource-manager', 'folder', 'get', FOLDER, '--format', 'json'];
  const folder = execFileSync(put.stdout.trim(), argv, { env: { HOME: cwd }, encoding: 'utf8' });
  expect(JSON.parse(folder)).toMatchObject({ id: FOLDER });
});
