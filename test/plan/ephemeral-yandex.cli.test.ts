import { expect, test } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { FOLDER } from '../support/cloud/yandex.ts';
import { changeBuckets, destroy, LATER, withFilledBucket } from '../support/scenes/yandex-preview.ts';
import { openServices } from '../support/yandex-services/steps.ts';

test('a filled bucket stays under protect: true', async () => {
  const cloud = await withFilledBucket({ protect: true });
  expectExit(await destroy(cloud), 2);
  expect(cloud.writes).toEqual([]);
});

test('a bucket that somebody made again is not emptied, even after an apply has labelled it', async () => {
  const cloud = await withFilledBucket();
  changeBuckets(cloud, { created_at: LATER, tags: [] });
  await cloud.applied();
  cloud.fake.clearCommands();
  const destroyed = await destroy(cloud);
  expect(destroyed.planned).toContain('NAMESAKE');
  expectExit(destroyed, 0);
  expect(cloud.writes).toEqual([]);
});

test("a preview shares a lasting stack's grant", async () => {
  const grant = { role: 'viewer', subject: 'userAccount:ajeanna0000000000000', folder_id: FOLDER };
  const cloud = await openServices({ grant: ['iam.grant', grant] });
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replace(/"stack": "[^"]*",/, ''));
  cloud.writeText('infra.yaml', 'playbooks: [playbook.yaml]\nstacks: { "pr-*": { ephemeral: true } }\n');
  expect((await cloud.plan('--stack', 'pr-1')).plan.steps).toMatchObject([{ change: 'none', stack: 'pr-1' }]);
});
