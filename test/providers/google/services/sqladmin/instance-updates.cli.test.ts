import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openStrictProject, openWorkload } from '../../../../support/cloud/workloads.ts';
import { blockedBy } from '../../support/edits.ts';
import { applied, merging } from '../../support/merging.ts';

it("gives Cloud SQL's version and edition a PATCH each", async () => {
  const sql = await openWorkload('sqladmin.instances', 'instances/main', {
    databaseVersion: 'POSTGRES_15',
    settings: { tier: 'a' },
  });
  const edition = { edition: 'ENTERPRISE_PLUS', tier: 'b' };
  const settings = { ...edition, availabilityType: 'REGIONAL' };
  const { bodies } = await sql.apply({ databaseVersion: 'POSTGRES_16', settings });
  expect(bodies.map((body) => ({ ...Object(body), etag: undefined }))).toEqual([
    { databaseVersion: 'POSTGRES_16' },
    { settings: edition },
    { settings },
  ]);
});

describe('a Cloud SQL instance', () => {
  const settings = (tier: string, activationPolicy?: string) => ({ settings: { tier, activationPolicy } });
  const open = (fields: object) => openWorkload('sqladmin.instances', 'instances/main', { ...fields });

  it('is stopped after its other changes, and started before them', async () => {
    const { apply, plan } = await open(settings('small'));
    expect((await apply(settings('large', 'NEVER'))).bodies).toEqual([
      { settings: { tier: 'large' } },
      { settings: { activationPolicy: 'NEVER' } },
    ]);
    expect(await plan(settings('large', 'NEVER'))).toMatchObject({ change: 'none' });
    expect(await plan(settings('small', 'NEVER'))).toMatchObject(blockedBy('activationPolicy: ALWAYS'));
    expect(await plan(settings('small'), {}, '--no-prune')).toMatchObject(blockedBy('activationPolicy: ALWAYS'));
    expect((await plan(settings('small'))).would_call).toMatchObject([
      { body: { settings: { activationPolicy: 'ALWAYS' } } },
      { body: { settings: { tier: 'small' } } },
    ]);
    expect((await apply(settings('small', 'ALWAYS'))).bodies).toEqual([
      { settings: { activationPolicy: 'ALWAYS' } },
      settings('small', 'ALWAYS'),
    ]);
  });

  it('gets its time zone alone, and its collation only once', async () => {
    const { apply } = await open({ settings: { tier: 'small', collation: 'a' } });
    const { bodies } = await apply({ settings: { tier: 'large', collation: 'a', timeZone: 'UTC' } });
    expect(bodies).toEqual([{ settings: { timeZone: 'UTC' } }, { settings: { tier: 'large', timeZone: 'UTC' } }]);
  });

  it('warns that Google may ignore a new root password', async () => {
    const version = (revision: number) => [
      google('secret', 'secretmanager.secrets.ensure', {
        name: `${PROJECT}/secrets/a`,
        replication: { automatic: {} },
      }),
      google(
        'root',
        'secretmanager.secrets.versions.ensure',
        { secret: `${PROJECT}/secrets/a`, generate: { length: 16 } },
        { revision },
      ),
    ];
    const instance = (tool = {}) =>
      google(
        'it',
        'sqladmin.instances.ensure',
        { name: `${PROJECT}/instances/main`, rootPassword: '{{ steps.root.value }}' },
        tool,
      );
    const cloud = await openProject();
    const planned = async (...steps: ReturnType<typeof version>) => {
      cloud.declare(steps);
      return stepAt((await cloud.plan()).plan, 'it');
    };
    await applySteps(cloud, [...version(1), instance()]);
    const doubted = expect.stringContaining('the old password may stay');
    expect(JSON.stringify(await planned(...version(1), instance()))).not.toEqual(doubted);
    expect(JSON.stringify(await planned(...version(1), instance({ revision: 2 })))).toEqual(doubted);
    expect(JSON.stringify(await planned(...version(2), instance()))).toEqual(doubted);
    await applySteps(cloud, [...version(2), instance({ create_only: ['rootPassword'] })]);
    expect(cloud.writes.filter((write) => write.startsWith('PATCH'))).toEqual([]);
    expect((await planned(...version(2), instance({ create_only: ['rootPassword'], revision: 2 }))).change).toBe(
      'none',
    );
  });
});

describe('the switch that upgrades replicas too', () => {
  const together = { includeReplicasForMajorVersionUpgrade: true };
  const instance = (id: string, fields: object) =>
    google(id, 'sqladmin.instances.ensure', { name: `${PROJECT}/instances/${id}`, ...fields });
  const pair = (databaseVersion: string, more = {}) => [
    instance('main', { databaseVersion, ...more }),
    instance('copy', { databaseVersion, masterInstanceName: 'main' }),
  ];

  it('is named by the plan, and is sent with each new version', async () => {
    const cloud = await openStrictProject();
    await applySteps(cloud, pair('MYSQL_5_7'));
    cloud.declare(pair('MYSQL_8_0'));
    const { diagnostics } = stepAt((await cloud.plan()).plan, 'main');
    expect(JSON.stringify(diagnostics)).toContain('includeReplicasForMajorVersionUpgrade: true');
    for (const databaseVersion of ['MYSQL_8_0', 'MYSQL_8_4']) {
      const { writes } = await applySteps(cloud, pair(databaseVersion, together));
      expect(writes.filter(({ path }) => path.endsWith('/main'))).toMatchObject([
        { body: { databaseVersion, ...together } },
      ]);
    }
  });

  it('is no change where Google returns false for it', async () => {
    const live = { includeReplicasForMajorVersionUpgrade: false };
    expect((await merging('sqladmin.instances', together, live, applied(together))).changes).toEqual({});
  });
});

it('takes the maintenance day 0, which Google returns for any day', async () => {
  const { plan } = await openWorkload('sqladmin.instances', 'instances/main', {
    settings: { maintenanceWindow: { day: 1 } },
  });
  const saidOf = async (day: number) => JSON.stringify(await plan({ settings: { maintenanceWindow: { day } } }));
  expect(await saidOf(8)).toContain('DOUBTFUL_VALUE');
  expect(await saidOf(0)).not.toContain('DOUBTFUL_VALUE');
});
