import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { succeed } from '../../../support/ci/repository.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const INIT = 'init --source ./../infra.tgz --format json';

function saveAsUtf16(cwd: string, ...files: string[]): void {
  for (const path of files.map((file) => join(cwd, file)))
    writeFileSync(path, `\uFEFF${readFileSync(path, 'utf8')}`, 'utf16le');
}

test.each([
  ['--ci github --provider yandex', '.github/workflows/infra.yml'],
  ['--ci gitlab --previews', '.gitlab-ci.yml'],
])('init %s recognises its own files in UTF-16', async (flags, pipeline) => {
  const cwd = temporaryFolder();
  const written = async () => JSON.parse(await succeed(`${INIT} ${flags}`, { cwd })).written;
  await written();
  saveAsUtf16(cwd, 'bootstrap.yaml', 'pipeline-access.yaml', pipeline);
  await succeed('init --access', { cwd });
  expect(await written()).toEqual([]);
  rmSync(join(cwd, pipeline));
  expect(await written()).toEqual([pipeline]);
});

test('a playbook in UTF-16 chooses the cloud', async () => {
  const cwd = temporaryFolder();
  await succeed('init --provider yandex', { cwd });
  saveAsUtf16(cwd, 'playbook.yaml');
  expect(await succeed(`${INIT} --ci github`, { cwd })).toContain('.github/actions/yc/action.yml');
});

test.each(['google', 'yandex'])("%s: a log in the pipeline's bucket is not copied onto itself", async (cloud) => {
  const cwd = temporaryFolder();
  const init = () => succeed(`${INIT} --ci github --provider ${cloud}`, { cwd });
  appendFileSync(join(cwd, 'infra.yaml'), `eventlog: ${/set eventlog: (\S+)/.exec(await init())?.[1]}\n`);
  rmSync(join(cwd, '.github'), { recursive: true });
  const again = await init();
  expect(again).toContain('infra apply bootstrap.yaml');
  expect(again).not.toContain('log copy');
});
