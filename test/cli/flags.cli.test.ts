import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { runInfra } from '../support/program/cli-host.ts';
import { FOLDER_PLAYBOOK } from '../support/program/cli-playbooks.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

let cwd = '';
beforeEach(() => {
  cwd = temporaryFolder();
  writeFileSync(join(cwd, 'p.yaml'), FOLDER_PLAYBOOK);
});

const infra = (line: string) => runInfra(line.split(' '), { cwd });

it('a --timeout beyond the range of a timer does not expire at once', async () => {
  expect(await infra('plan p.yaml --emulator --timeout 30d')).toMatchObject({ code: 0 });
});

it('recover loads a playbook whose data needs --allow-path', async () => {
  mkdirSync(join(cwd, 'sub'));
  writeFileSync(join(cwd, 'teams.yaml'), 'web: 1\n');
  writeFileSync(join(cwd, 'sub/p.yaml'), `${FOLDER_PLAYBOOK}\ndata: { teams: ../teams.yaml }\n`);
  expect((await infra('recover sub/p.yaml --emulator')).stderr).toContain('--allow-path');
  expect(await infra('recover sub/p.yaml --emulator --allow-path .')).toMatchObject({ code: 0 });
});
