import { expect, test } from 'vitest';
import { expectExit } from '../support/cloud/google.ts';
import { declareServices, openYcWithKnobs, theOne } from '../support/yandex-services/steps.ts';

test("the rollback of an earlier run does not disown a later run's resource of the same step", async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, { gateway: ['vpc.gateway', { name: 'nat' }], key: ['kms.key', { name: 'main' }] });
  cloud.fake.addFaults({ match: 'kms symmetric-key create', action: { kind: 'fail', failure: 'quota' } });
  expectExit(await cloud.converge(), 7);
  await cloud.yc('vpc', 'gateway', 'delete', '--id', theOne(cloud, 'vpc gateway').id, '--async');
  expectExit(await cloud.converge(), 7);
  await cloud.recover('playbook.yaml', '--rollback');
  const { owned } = await cloud.json('log', 'owned');
  expect(owned).toMatchObject([{ resource_id: theOne(cloud, 'vpc gateway').id }]);
});
