import { describe, expect, test } from 'vitest';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { inConsole, planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { BARE, namesOf, openPostgres, PG_CLUSTER, POSTGRES } from '../support/postgresql.ts';
import { ROUTED } from '../support/services.ts';

describe('replacement', () => {
  test("a database's owner is refused in the plan", async () => {
    const owner = ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }] as const;
    const cloud = await openServices({ ...ROUTED, ...only(EVERYTHING, 'pg', 'db'), owner }, { operationPolls: 0 });
    expect((await cloud.plan('--replace', 'owner')).stdout).toContain('It owns the database shop.');
    expect(await changes(cloud, '--replace', 'owner')).toMatchObject({ owner: 'blocked' });
  });
});

const withPostgres = copying(openPostgres);

/** All that the plan says about its deletes. */
async function pruned(cloud: Awaited<ReturnType<typeof withPostgres>>): Promise<string> {
  return JSON.stringify((await cloud.plan('--prune')).plan.steps.filter(({ change }) => change !== 'none'));
}

test("users and databases inherit the cluster's deletion protection", async () => {
  const cloud = await withPostgres();
  declareServices(cloud, edited(POSTGRES, { pg: { deletion_protection: true } }));
  await cloud.applied();
  declareServices(cloud, edited({ ...BARE, ...only(EVERYTHING, 'db') }, { pg: { deletion_protection: true } }));
  expect(await pruned(cloud)).toMatch(/user analyst inherits the deletion protection/);
  const withoutDatabase = { ...BARE, ...only(POSTGRES, 'analyst') };
  declareServices(cloud, edited(withoutDatabase, { pg: { deletion_protection: true }, analyst: { permissions: [] } }));
  expect(await pruned(cloud)).toMatch(/database shop inherits the deletion protection/);
  declareServices(cloud, edited(BARE, { pg: { deletion_protection: false } }));
  await settled(cloud, '--prune');
  expect(namesOf(theOne(cloud, PG_CLUSTER).parts['user'])).toEqual(['infra_initial', 'app']);
});

test.each([
  [true, false, 'blocked'],
  [false, true, 'delete'],
])("a user's own protection (%s) wins over the cluster's", async (own, ofCluster, change) => {
  const cloud = await withPostgres();
  inConsole(cloud, PG_CLUSTER, ({ row, parts }) => {
    row['deletion_protection'] = ofCluster;
    for (const user of parts['user'] ?? []) user['deletion_protection'] = own;
  });
  declareServices(cloud, { ...BARE, ...only(EVERYTHING, 'db') });
  expect(Object.values(await changes(cloud, '--prune'))).toEqual([change]);
});

test('a database is not pruned while a step lists it', async () => {
  const cloud = await withPostgres();
  const steps = { ...BARE, ...only(EVERYTHING, 'analyst') };
  declareServices(cloud, steps);
  expect(await pruned(cloud)).toMatch(/"blocked".*database shop in their permissions: analyst/);
  declareServices(cloud, edited(steps, { analyst: { permissions: [] } }));
  await settled(cloud, '--prune');
  declareServices(cloud, {
    ...steps,
    guest: ['postgresql.user', { cluster_dependency: 'pg', name: 'guest', permissions: ['shop'] }],
  });
  for (const user of ['analyst', 'guest'])
    expect(await planned(cloud, user)).toMatch(/^blocked.*has no such database/s);
});
