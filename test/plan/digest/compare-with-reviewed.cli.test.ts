import { expect, test } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { changes, declareServices, EVERYTHING, only, openYcWithKnobs } from '../../support/yandex-services/steps.ts';

test.each([
  ['lockbox secret add-version', only(EVERYTHING, 'kms', 'secret', 'password')],
  ['iam key create', only(EVERYTHING, 'kms', 'secret', 'account', 'signer')],
])('an apply that made a Lockbox secret and failed at %s is resumed with its digest', async (match, steps) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, steps);
  const { digest } = (await cloud.plan('--no-rollback')).plan;
  cloud.fake.addFaults({ match, nth: 1, action: { kind: 'fail', failure: 'unknown_flag' } });
  expectExit(await cloud.apply(digest, '--no-rollback'), 7);

  const edited = Object.entries(steps).map(([name, [kind, input, keys]]) => [
    name,
    [kind, input, 'lockbox_dependency' in input ? { ...keys, revision: 2 } : keys],
  ]);
  declareServices(cloud, Object.fromEntries(edited));
  expectExit(await cloud.run(['apply', 'playbook.yaml', '--no-rollback', '--confirm', String(digest)]), 5);

  declareServices(cloud, steps);
  expectExit(await cloud.apply(digest, '--no-rollback'), 0);
  expect(await changes(cloud)).toEqual({});
});
