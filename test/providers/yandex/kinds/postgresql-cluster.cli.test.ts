import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { copying } from '../../../support/cloud/shared-set-up.ts';
import type { YcCloud } from '../../../support/cloud/yandex.ts';
import { driftOfLog, NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  appliedBesideDrift,
  changes,
  declareServices,
  EVERYTHING,
  edited,
  only,
  openServices,
  openYcWithKnobs,
  theOne,
} from '../../../support/yandex-services/steps.ts';
import { BARE, namesOf, openPostgres, PG_CLUSTER, POSTGRES } from '../support/postgresql.ts';
import { DATABASE, FAST } from '../support/services.ts';

const withPostgres = copying(openPostgres);

test('a cluster is created with a user and a database, which nothing reports afterwards', async () => {
  const cloud = await withPostgres();
  expect(namesOf(theOne(cloud, PG_CLUSTER).parts['database'])).toEqual(['infra_initial', 'shop']);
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

const updateCluster = (cloud: YcCloud, ...flags: string[]) =>
  cloud.yc('managed-postgresql', 'cluster', 'update', '--name', 'pg', ...flags);

test('a disk that autoscaling has grown blocks nothing, and can grow further', async () => {
  const cloud = await openServices(DATABASE, FAST);
  await updateCluster(cloud, '--disk-size', '30G');
  expect(await changes(cloud)).toEqual({ pg: 'blocked' });
  await updateCluster(cloud, '--disk-size-autoscaling', `disk-size-limit=${2 ** 37},emergency-usage-threshold=90`);
  expect(await planned(cloud, 'pg')).toMatch(/^none\sFIELD_MOVED: .* to 30/);
  for (const [input, size] of [
    [{ description: 'Shop' }, 30],
    [{ description: 'Shop', disk_size_gib: 40 }, 40],
  ] as const) {
    declareServices(cloud, edited(DATABASE, { pg: input }));
    await appliedBesideDrift(cloud);
    expect(theOne(cloud, 'managed-postgresql cluster').row).toMatchObject({
      config: { resources: { disk_size: String(size * 2 ** 30) } },
    });
  }
});

test('a database that somebody has opened is drift, and --revert closes it', async () => {
  const cloud = await openServices(DATABASE, FAST);
  await updateCluster(cloud, '--websql-access');
  expectExit(await driftOfLog(cloud), 2);
  await cloud.applied('--revert');
  expectExit(await driftOfLog(cloud, '--strict'), 0);
});

test('a new PostgreSQL version is sent alone, before the other changes', async () => {
  const steps = { ...NETWORK, ...only(EVERYTHING, 'pg') };
  const cloud = await openServices(steps, FAST);
  declareServices(cloud, edited(steps, { pg: { version: 17, disk_size_gib: 20 } }));
  await cloud.applied();
  const updates = cloud.fake.commands().filter(({ argv }) => argv[2] === 'update');
  expect(updates.map(({ argv }) => argv.slice(5, argv.indexOf('--async')))).toEqual([
    ['--postgresql-version', '17'],
    ['--disk-size', '20G'],
  ]);
});
