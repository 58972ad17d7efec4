import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { NO_GUARD, type Step } from '../../../src/core/steps/step.ts';
import { readState } from '../../../src/emulator/yc/world/store.ts';
import { installEmulatedYc } from '../../../src/library/emulators/yc.ts';
import { type InfraFolder, infraFolder } from '../../../src/library/workspace/infra-folder.ts';
import { playbookNamed, stepAt } from '../../core/support/playbooks.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { withTexts } from '../../support/with-texts.ts';

const emptyFolder = () => infraFolder(temporaryFolder(), null, true);
const inFolder = (folder_id: string, fields: Partial<Step> = {}) =>
  stepAt('a', { provider: 'yandex', settings: { folder_id }, ...fields });

function install(folder: InfraFolder, steps: readonly Step[], mayWrite: boolean) {
  const playbooks = [{ playbook: playbookNamed('a', [], { steps }) }];
  return installEmulatedYc(Object({ workspace: { folder }, playbooks, mayWrite }));
}

test("the fake starts with the folders and images that Yandex's steps name", async () => {
  const folder = emptyFolder();
  const steps = [
    inFolder('guarded', { guard: { ...NO_GUARD, requireCloudId: 'cloud-a' }, input: { image_id: 'image-a' } }),
    inFolder('guarded', { input: { image_family: 'debian-99' } }),
    inFolder('of-google', { provider: 'google' }),
  ];
  await install(folder, steps, true);
  const { folders, images } = readState(folder.ycState);
  expect(JSON.stringify(folders['guarded'])).toContain('cloud-a');
  expect(folders).not.toHaveProperty('of-google');
  expect(images).toHaveProperty('image-a');
  expect(Object.values(images).find(({ family }) => family === 'debian-99')).toMatchObject({
    folderId: 'standard-images',
  });
});

test('a read-only run works on a copy of the state, which goes with it', async () => {
  const folder = emptyFolder();
  await install(folder, [inFolder('earlier')], true);
  const before = readFileSync(folder.ycState, 'utf8');
  const yc = await install(folder, [inFolder('new')], false);
  const copy = join(dirname(yc.path), '../yc.json');
  expect(Object.keys(readState(copy).folders)).toEqual(expect.arrayContaining(['earlier', 'new']));
  await yc.close();
  expect([existsSync(copy), readFileSync(folder.ycState, 'utf8')]).toEqual([false, before]);
});

test('a damaged state is refused, with the command that resets it', async () => {
  const folder = emptyFolder();
  await folder.prepare();
  writeFileSync(folder.ycState, '{');
  expect(await install(folder, [], true).catch(withTexts)).toMatchObject({
    diagnostics: [{ code: 'FILE_UNREADABLE', hint: 'infra emulator reset' }],
  });
});
