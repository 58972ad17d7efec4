import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { destroy, openServices, stored, theOne } from '../../../support/yandex-services/steps.ts';

test('a namesake stays found if the update that labels it is finished by a later apply', async () => {
  const cloud = await openServices({ gateway: ['vpc.gateway', { name: 'nat', description: 'Ours' }] });
  await cloud.yc('vpc', 'gateway', 'delete', '--id', theOne(cloud, 'vpc gateway').id, '--async');
  await cloud.yc('vpc', 'gateway', 'create', '--name', 'nat', '--description', 'Made by hand', '--folder-id', FOLDER);
  cloud.fake.addFaults({
    match: 'vpc gateway',
    argv: '--labels',
    action: { kind: 'fail', failure: 'deadline', when: 'after' },
  });
  expectExit(await cloud.apply((await cloud.plan()).plan.digest), 7);
  cloud.fake.clearFaults();
  await cloud.applied();
  expectExit(await destroy(cloud), 2);
  expect(stored(cloud, 'vpc gateway')).toHaveLength(1);
});
