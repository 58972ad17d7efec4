import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';

const flags = (...names: string[]) => ({
  settings: { tier: 'db-custom-1-3840', databaseFlags: names.map((name) => ({ name, value: 'on' })) },
});
const SERVER = { databaseVersion: 'POSTGRES_15', ...flags() };

describe("a database's update", () => {
  const open = rewinding(() => openWorkload('sqladmin.instances', 'instances/main', SERVER));

  it.each([
    [{ databaseVersion: 'POSTGRES_17' }, ['irreversible', 'stopped-workload']],
    [{ settings: { tier: 'db-custom-2-7680' } }, ['stopped-workload']],
    [flags('cloudsql.enable_pgaudit'), ['stopped-workload']],
    [flags('log_connections'), []],
    [{ settings: { ...SERVER.settings, databaseReplicationEnabled: true } }, ['stopped-workload']],
    [{ settings: { ...SERVER.settings, userLabels: { team: 'shop' } } }, []],
  ])('to %j has the dangers %j', async (edit, dangers) => {
    expect(await (await open()).plan(edit)).toMatchObject({ change: 'update', dangers });
  });

  it('to an earlier major version is blocked, because Google refuses it', async () => {
    const { cloud, plan } = await open();
    const earlier = { databaseVersion: 'POSTGRES_14' };
    expect(await plan(earlier)).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'UNSUPPORTED' }] });
    await expect(cloud.outOfBand('PATCH', `/v1/${PROJECT}/instances/main`, earlier)).rejects.toThrow('downgraded');
  });

  it('is explained', async () => {
    const { stdout } = await (await open()).cloud.run(['explain', 'google.sqladmin.instances.settings.tier']);
    expect(stdout).toContain('a change restarts it');
  });
});

it("names a replica's promotion as a restart that can't be undone", async () => {
  const primary = google('main', 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/main`, ...SERVER });
  const replica = await openWorkload(
    'sqladmin.instances',
    'instances/copy',
    { ...SERVER, masterInstanceName: 'main' },
    [primary],
  );
  const { dangers } = await replica.plan({ masterInstanceName: undefined, instanceType: 'CLOUD_SQL_INSTANCE' });
  expect(dangers).toEqual(expect.arrayContaining(['irreversible', 'stopped-workload']));
});

it('compares MySQL by its installed minor version, which never goes down', async () => {
  const { cloud, plan, apply } = await openWorkload('sqladmin.instances', 'instances/main', {
    ...SERVER,
    databaseVersion: 'MYSQL_8_0',
  });
  const minor = (number: number) => ({ databaseVersion: `MYSQL_8_0_${number}` });
  const patch = (fields: object) => cloud.outOfBand('PATCH', `/v1/${PROJECT}/instances/main`, fields);
  await patch({ databaseInstalledVersion: 'MYSQL_8_0_41' });
  await expect(patch(minor(37))).rejects.toThrow('downgraded');
  expect(await plan(minor(37))).toMatchObject({ change: 'blocked' });
  expect(await plan(minor(41))).toMatchObject({ change: 'none' });
  expect((await plan({ settings: { ...SERVER.settings, autoUpgradeEnabled: true } })).dangers).toEqual([
    'irreversible',
  ]);
  expect((await plan(minor(42))).dangers).toEqual(['irreversible', 'stopped-workload']);
  await apply(minor(42));
});

it.each([
  ['memorystore', 'instances', 'MEMORYSTORE'],
  ['redis', 'clusters', 'REDISCLUSTER'],
])('compares %s.%s by the maintenance version that runs', async (api, collection, product) => {
  const name = `locations/us-east1/${collection}/main`;
  const ofMonth = (month: number) => `${product}_20260${month}01_00_00`;
  const { cloud, plan, apply } = await openWorkload(`${api}.${collection}`, name, { shardCount: 1 });
  const run = (month: number) =>
    cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, { effectiveMaintenanceVersion: ofMonth(month) }, api);
  const declared = { maintenanceVersion: ofMonth(2) };
  await apply(declared);
  await run(1);
  expect((await apply(declared)).bodies).toMatchObject([declared]);
  await run(3);
  const stays = { detail: expect.stringContaining(ofMonth(3)) };
  expect(await plan(declared)).toMatchObject({ change: 'none', diagnostics: [stays] });
});

it("names an OS policy's cancelled roll-out, until an edit starts another", async () => {
  const name = 'locations/us-east1-b/osPolicyAssignments/agents';
  const policies = (id: string) => ({ osPolicies: [{ id, mode: 'ENFORCEMENT' }] });
  const { cloud, plan, apply } = await openWorkload('osconfig.osPolicyAssignments', name, {
    ...policies('one'),
    instanceFilter: { all: true },
    rollout: { disruptionBudget: { fixed: 1 }, minWaitDuration: '60s' },
  });
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, { rolloutState: 'CANCELLED' }, 'osconfig');
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'ACTION_NEEDED' }] });
  const drift = await cloud.run(['drift', 'playbook.yaml']);
  expect(drift.stdout + drift.stderr).toContain('ACTION_NEEDED');
  expect((await plan(policies('two'))).diagnostics.map(({ code }) => code)).not.toContain('ACTION_NEEDED');
  await apply(policies('two'));
  expect((await plan(policies('two'))).diagnostics).toEqual([]);
});

it('compares a cluster by the version that it runs', async () => {
  const at = (version: string) => ({ initialClusterVersion: `${version}-gke.100` });
  const cluster = await openWorkload('container.clusters', 'locations/us-east1-b/clusters/main', {
    initialNodeCount: 1,
    ...at('1.32.4'),
  });
  expect(await cluster.plan(at('1.33.5'))).toMatchObject({ dangers: ['irreversible', 'stopped-workload'] });
  await cluster.apply(at('1.33.5'));
  const stays = { detail: expect.stringContaining('stays "1.33.5') };
  expect(await cluster.plan(at('1.32.4'))).toMatchObject({ change: 'none', diagnostics: [stays] });
  const diff = { initialClusterVersion: { actual: '1.33.5-gke.100' } };
  expect(await cluster.plan(at('1.33.6'))).toMatchObject({ diff, dangers: ['stopped-workload'] });
});

it("leaves the revert of a pool's upgrade open, and says how to send it", async () => {
  const name = 'locations/us-east1-b/clusters/main';
  const [older, newer] = ['1.32.4-gke.100', '1.33.5-gke.100'];
  const cluster = google('main', 'container.clusters.ensure', {
    name: `${PROJECT}/${name}`,
    initialNodeCount: 1,
    initialClusterVersion: newer,
  });
  const { cloud, plan } = await openWorkload(
    'container.clusters.nodePools',
    `${name}/nodePools/web`,
    { initialNodeCount: 1, version: newer },
    [cluster],
  );
  const hint = expect.stringContaining('autoUpgrade: false');
  expect((await plan({ version: older })).diagnostics).toMatchObject([{ code: 'ACTION_NEEDED', hint }]);
  await cloud.applied();
  const detail = expect.not.stringContaining('Google sets it');
  expect((await plan({ version: older })).diagnostics).toMatchObject([{ detail, hint }]);
  expect(await plan({ version: older, management: { autoUpgrade: false } })).toHaveProperty('diff.version');
});

describe("a cluster's edit", () => {
  const nodes = (version: string) => ({ nodePools: [{ name: 'web', initialNodeCount: 1, version }] });
  const open = rewinding(() =>
    openWorkload('container.clusters', 'locations/us-east1/clusters/main', nodes('1.33.5-gke.100')),
  );

  it('names the version that its own pool still runs after a revert', async () => {
    const stays = { detail: expect.stringContaining('stays "1.33.5') };
    expect(await (await open()).plan(nodes('1.32.4-gke.100'))).toMatchObject({ change: 'none', diagnostics: [stays] });
  });

  it.each([
    { enableFqdnNetworkPolicy: true },
    { enableCiliumClusterwideNetworkPolicy: true },
    { dnsConfig: { clusterDns: 'CLOUD_DNS' } },
  ])('does not bring %j to the existing nodes', async (networkConfig) => {
    const planned = await (await open()).plan({ networkConfig });
    expect(planned).toMatchObject({ change: 'update', diagnostics: [{ code: 'NOT_IN_EFFECT' }] });
  });
});

it("says that a grown disk's file system keeps its size", async () => {
  const { plan } = await openWorkload('compute.disks', 'zones/europe-west1-b/disks/data', { sizeGb: 10 });
  expect((await plan({ sizeGb: 20 })).diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
});

describe('a value that Google derives', () => {
  it('is no difference as a partition column, while a dropped column is one', async () => {
    const columns = (...names: string[]) => ({ schema: { fields: names.map((name) => ({ name, type: 'STRING' })) } });
    const externalDataConfiguration = {
      hivePartitioningOptions: { mode: 'CUSTOM', sourceUriPrefix: 'gs://lake/e/{day:DATE}' },
    };
    const dataset = google('lake', 'bigquery.datasets.ensure', { name: `${PROJECT}/datasets/lake` });
    const table = await openWorkload(
      'bigquery.datasets.tables',
      'datasets/lake/tables/events',
      { ...columns('id', 'note'), externalDataConfiguration },
      [dataset],
    );
    expect((await table.apply(columns('id'))).bodies).toMatchObject([
      { schema: { fields: [{ name: 'id' }, { name: 'day' }] } },
    ]);
  });

  it("stays as a replica's flag", async () => {
    const primary = google('main', 'sqladmin.instances.ensure', {
      name: `${PROJECT}/instances/main`,
      ...SERVER,
      ...flags('cloudsql.logical_decoding'),
    });
    const replica = await openWorkload(
      'sqladmin.instances',
      'instances/copy',
      { ...SERVER, masterInstanceName: 'main' },
      [primary],
    );
    expect((await replica.apply(flags('log_connections'))).bodies).toMatchObject([
      flags('log_connections', 'cloudsql.logical_decoding'),
    ]);
  });

  it("follows its container as a probe's port, unless the step declares it", async () => {
    const livenessProbe = { httpGet: { port: 8080 } };
    const on = (containerPort: number) => ({
      template: { containers: [{ image: 'web:1', ports: [{ containerPort }], livenessProbe }] },
    });
    const service = await openWorkload('run.services', 'locations/europe-west1/services/web', on(8080));
    const containers = [{ startupProbe: { tcpSocket: { port: 3000 } }, livenessProbe }];
    expect((await service.apply(on(3000))).bodies).toMatchObject([{ template: { containers } }]);
    expectExit(await service.cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  });
});

describe('a field that leaves a notification', () => {
  const steps = (fields: object) => [
    google('bucket', 'storage.buckets.ensure', { project: 'acme-logs', name: 'acme-up' }),
    google('note', 'storage.buckets.notificationConfigs.ensure', {
      parent: 'b/acme-up',
      topic: `${PROJECT}/topics/up`,
      ...fields,
    }),
  ];

  async function edited(first: object, second: object) {
    const cloud = await openProject();
    await applySteps(cloud, steps(first));
    cloud.write({ steps: steps(second), defaults: { stack: 'prod' } });
    return cloud;
  }

  it.each([
    [{ object_name_prefix: 'in/' }, {}],
    [{ custom_attributes: { team: 'shop' } }, { custom_attributes: null }],
  ])('makes a new one from %j to %j', async (first, second) => {
    const cloud = await edited(first, second);
    await cloud.applied('--prune');
    const live = await cloud.outOfBand('GET', '/storage/v1/b/acme-up/notificationConfigs');
    expect(live).toMatchObject({ items: [expect.not.objectContaining(first)] });
  });

  it('is named if it is no filter', async () => {
    const cloud = await edited({ custom_attributes: { team: 'shop' } }, {});
    const warning = { code: 'FIELD_DROPPED', detail: expect.stringContaining('custom_attributes') };
    expect(stepAt((await cloud.plan()).plan, 'note').diagnostics).toContainEqual(expect.objectContaining(warning));
  });
});
