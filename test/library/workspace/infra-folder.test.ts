import { mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { infraFolder } from '../../../src/library/workspace/infra-folder.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

test.each([
  [null, false, '/repo/deep/.infra'],
  ['/repo/infra.yaml', false, '/repo/.infra'],
  ['/repo/infra.yaml', true, '/repo/.infra/emulator'],
])('with the configuration %s and --emulator %s, the log and the plans are in %s', (config, emulator, folder) => {
  expect(infraFolder('/repo/deep', config, emulator)).toMatchObject({
    eventlog: `${folder}/eventlog.jsonl`,
    plans: `${folder}/plans`,
  });
});

test('a check makes nothing, and the prepared folders are open only to their owner', async () => {
  const cwd = temporaryFolder();
  const folder = infraFolder(cwd, null, true);
  await folder.check();
  expect(readdirSync(cwd)).toEqual([]);
  await folder.prepare();
  for (const path of [folder.root, folder.path, folder.plans]) expect(statSync(path).mode & 0o777).toBe(0o700);
});

test.each(['emulator', 'emulator/plans'])('a link in place of .infra/%s is refused', async (part) => {
  const folder = infraFolder(temporaryFolder(), null, true);
  const [link, elsewhere] = [join(folder.root, part), temporaryFolder()];
  mkdirSync(dirname(link), { recursive: true, mode: 0o700 });
  symlinkSync(elsewhere, link);
  await expect(folder.check()).rejects.toThrow('UNSAFE_PATH');
  await expect(folder.prepare()).rejects.toThrow('UNSAFE_PATH');
  expect(readdirSync(elsewhere)).toEqual([]);
});
