import { expect, it } from 'vitest';
import { expectExit, openCloudInside } from '../support/cloud/google.ts';
import { project } from '../support/cloud/playbooks.ts';
import { RENAME, SEED } from '../support/scenes/renamed-project.ts';

it.concurrent('a completed digest exits 0 and sends nothing, and applies again if the change is reverted', async () => {
  const cloud = await openCloudInside({ seed: SEED });
  cloud.write({ steps: [project('web', RENAME)] });
  const { plan } = await cloud.plan();
  expectExit(await cloud.apply(plan.digest), 0);
  cloud.resetRequests();
  const done = await cloud.apply(plan.digest);
  expectExit(done, 0);
  expect(cloud.writes).toEqual([]);
  await cloud.outOfBand('PATCH', '/v3/projects/acme-web?updateMask=displayName', { displayName: 'Old Web' });
  const again = await cloud.apply(plan.digest);
  expectExit(again, 0);
  expect(cloud.projectOf('acme-web').displayName).toBe('Acme Web');
});
