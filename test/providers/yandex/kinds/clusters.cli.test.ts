import { expect, test } from 'vitest';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import { driftOfLog, inConsole, NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  settled,
  theOne,
} from '../../../support/yandex-services/steps.ts';

const CLUSTER = 'managed-postgresql cluster';
const BARE: Steps = {
  ...NETWORK,
  ...only(EVERYTHING, 'pg'),
  owner: ['postgresql.user', { cluster_dependency: 'pg', name: 'app' }],
};
const POSTGRES: Steps = {
  ...BARE,
  ...only(EVERYTHING, 'db'),
  analyst: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'analyst', permissions: ['shop'] },
    { protect: false },
  ],
};
const withPostgres = copying(() => openServices(POSTGRES, { services: { clusterNeedsUser: true } }));
const namesOf = (part: readonly Record<string, unknown>[] = []) => part.map(({ name }) => name);

/** All that the plan says about its deletes. */
async function pruned(cloud: Awaited<ReturnType<typeof withPostgres>>): Promise<string> {
  return JSON.stringify((await cloud.plan('--prune')).plan.steps.filter(({ change }) => change !== 'none'));
}

test('a cluster is created with a user and a database, which nothing reports afterwards', async () => {
  const cloud = await withPostgres();
  expect(namesOf(theOne(cloud, CLUSTER).parts['database'])).toEqual(['infra_initial', 'shop']);
  expect(await changes(cloud)).toEqual({});
  expect((await driftOfLog(cloud, '--strict')).code).toBe(0);
  const { stdout } = await cloud.run(['destroy', 'playbook.yaml']);
  expect(stdout).toContain('shop');
  expect(stdout).not.toContain('infra_initial');
});

test('the plan of a new cluster names the parts that come with it', async () => {
  const cloud = await openYcWithKnobs();
  declareServices(cloud, BARE);
  expect(await planned(cloud, 'pg')).toMatch(/^create\s+BUILT_IN_PARTS: .*infra_initial/);
});

test('PostgreSQL rises by one major version, and the plan says that its hosts restart', async () => {
  const cloud = await withPostgres();
  declareServices(cloud, edited(POSTGRES, { pg: { version: 18 } }));
  expect(await planned(cloud, 'pg')).toMatch(/^blocked.*apply 17 first/s);
  declareServices(cloud, edited(POSTGRES, { pg: { version: 17 } }));
  expect(await planned(cloud, 'pg')).toMatch(/^update\s+INTERRUPTS/);
});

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
  expect(namesOf(theOne(cloud, CLUSTER).parts['user'])).toEqual(['infra_initial', 'app']);
});

test.each([
  [true, false, 'blocked'],
  [false, true, 'delete'],
])("a user's own protection (%s) wins over the cluster's", async (own, ofCluster, change) => {
  const cloud = await withPostgres();
  inConsole(cloud, CLUSTER, ({ row, parts }) => {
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

const KUBERNETES: Steps = { ...NETWORK, ...only(EVERYTHING, 'account', 'editor', 'k8s', 'nodes') };
const withKubernetes = copying(() => openServices(KUBERNETES));

test.each<[string, object, RegExp]>([
  ['k8s', { version: '1.33' }, /^blocked.*apply "1.32" first/s],
  ['nodes', { memory_gib: 8 }, /^update\s+INTERRUPTS: The change of memory_gib recreates or restarts every node/],
  ['nodes', { fixed_size: 150, description: 'More' }, /^update$/],
])('the plan of %s with %j says what the cloud would do', async (step, input, says) => {
  const cloud = await withKubernetes();
  declareServices(cloud, edited(KUBERNETES, { [step]: input }));
  expect(await planned(cloud, step)).toMatch(says);
});

test('a node group gets another type of scaling only by a replacement', async () => {
  const cloud = await withKubernetes();
  const scaled = (max: number) => ({ nodes: { fixed_size: undefined, auto_scale: { min: 0, max, initial: 1 } } });
  declareServices(cloud, edited(KUBERNETES, scaled(3)));
  expect(await planned(cloud, 'nodes')).toMatch(/^blocked.*type of scaling is immutable/s);
  await cloud.applied('--replace', 'nodes');
  declareServices(cloud, edited(KUBERNETES, scaled(5)));
  await settled(cloud);
  declareServices(cloud, KUBERNETES);
  expect(await planned(cloud, 'nodes')).toMatch(/^blocked/);
});
