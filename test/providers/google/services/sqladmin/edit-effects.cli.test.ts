import { describe, expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { rewinding } from '../../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { flags, SERVER } from './support/server.ts';

it("names a database's first private address as permanent, and its connection pool as a restart", async () => {
  const settings = { tier: 'db-custom-1-3840' };
  const { plan } = await openWorkload('sqladmin.instances', 'instances/main', {
    databaseVersion: 'POSTGRES_15',
    settings,
  });
  const ipConfiguration = { privateNetwork: `${PROJECT}/global/networks/main` };
  expect((await plan({ settings: { ...settings, ipConfiguration } })).dangers).toContain('irreversible');
  const connectionPoolConfig = { connectionPoolingEnabled: true };
  expect((await plan({ settings: { ...settings, connectionPoolConfig } })).dangers).toEqual(['stopped-workload']);
});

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
