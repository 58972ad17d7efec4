import { expect, test } from 'vitest';
import { declareServices, openYcWithKnobs } from '../../../support/yandex-services/steps.ts';
import { DATABASE } from '../support/services.ts';

test.each([
  [['a'], [], ['which this user owns']],
  [['b'], ['a'], ['whose owner bob waits', 'whose owner ann waits']],
])('permissions that form a circle are named: %j and %j', async (ofAnn, ofBob, details) => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, {
    ...DATABASE,
    ann: ['postgresql.user', { cluster_dependency: 'pg', name: 'ann', permissions: ofAnn }],
    bob: ['postgresql.user', { cluster_dependency: 'pg', name: 'bob', permissions: ofBob }],
    a: ['postgresql.database', { cluster_dependency: 'pg', name: 'a', owner: 'ann' }],
    b: ['postgresql.database', { cluster_dependency: 'pg', name: 'b', owner: 'bob' }],
  });
  const { stdout } = await cloud.run(['plan', 'playbook.yaml', '--format', 'json']);
  expect(JSON.parse(stdout).diagnostics).toMatchObject(
    details.map((text) => ({ detail: expect.stringContaining(text) })),
  );
});
