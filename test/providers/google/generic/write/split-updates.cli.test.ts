import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const blockedBy = (words: string) => ({
  change: 'blocked',
  diagnostics: expect.arrayContaining([expect.objectContaining({ hint: expect.stringContaining(words) })]),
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
    expect(await plan(settings('small'))).toMatchObject(blockedBy('activationPolicy: ALWAYS'));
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
  });
});

describe('a GKE cluster', () => {
  const zones = (...letters: string[]) => ({ locations: letters.map((letter) => `europe-west1-${letter}`) });
  const open = (fields: object) =>
    openWorkload('container.clusters', 'locations/europe-west1-b/clusters/prod', { initialNodeCount: 1, ...fields });

  it('gains zones before it loses others, and keeps its own', async () => {
    const { apply, plan } = await open(zones('b', 'c'));
    expect(await plan(zones('c', 'd'))).toMatchObject(blockedBy('Add europe-west1-b'));
    expect((await apply(zones('b', 'd'))).bodies).toEqual([zones('b', 'c', 'd'), zones('b', 'd')]);
    expect((await apply(zones('b'))).bodies).toEqual([zones('b')]);
  });

  it('names both services when one changes', async () => {
    const { apply } = await open({ loggingService: 'a', monitoringService: 'b' });
    expect((await apply({ loggingService: 'none' })).bodies).toEqual([
      { update: { desiredLoggingService: 'none', desiredMonitoringService: 'b' } },
    ]);
  });

  it('enables only the new beta APIs, and disables none', async () => {
    const apis = (...enabledApis: string[]) => ({ enableK8sBetaApis: { enabledApis } });
    const { apply, plan } = await open(apis('a'));
    expect((await apply(apis('a', 'b'))).bodies).toEqual([{ update: { desiredK8sBetaApis: { enabledApis: ['b'] } } }]);
    expect(await plan(apis('b'))).toMatchObject(blockedBy('disables no beta API'));
  });

  it('enforces network policies only after their add-on runs', async () => {
    const edit = { networkPolicy: { enabled: true }, addonsConfig: { networkPolicyConfig: { disabled: false } } };
    const { apply } = await open({ addonsConfig: { networkPolicyConfig: { disabled: true } } });
    expect((await apply(edit)).calls).toEqual(['PUT', 'setNetworkPolicy']);
  });

  it("repeats the version of its maintenance policy, and can't end subsetting", async () => {
    const window = (startTime: string) => ({
      maintenancePolicy: { window: { dailyMaintenanceWindow: { startTime } } },
    });
    const subsetting = (enableL4ilbSubsetting: boolean) => ({ networkConfig: { enableL4ilbSubsetting } });
    const { cloud, apply, plan } = await open({ ...window('03:00'), ...subsetting(true) });
    const live = { maintenancePolicy: { resourceVersion: 'v7' } };
    await cloud.outOfBand('PATCH', `/v1/${PROJECT}/locations/europe-west1-b/clusters/prod`, live, 'container');
    expect((await apply(window('04:00'))).bodies).toMatchObject([live]);
    expect(await plan(subsetting(false))).toMatchObject({ change: 'blocked' });
  });
});

it("sends a view's columns after its create, and with each new query", async () => {
  const schema = (mode = 'NULLABLE') => ({ fields: [{ name: 'a', type: 'STRING', mode, description: 'A' }] });
  const cloud = await openProject();
  const steps = (query: string, mode?: string) => [
    google('it', 'bigquery.datasets.tables.ensure', {
      name: `${PROJECT}/datasets/d/tables/v`,
      view: { query },
      schema: schema(mode),
    }),
  ];
  const { writes, plan } = await applySteps(cloud, steps('SELECT 1'));
  expect(writes.map(({ body }) => Object(body).schema)).toEqual([undefined, schema()]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
  expect((await applySteps(cloud, steps('SELECT 2'))).writes).toMatchObject([{ body: { schema: schema() } }]);
  cloud.declare(steps('SELECT 2', 'REQUIRED'));
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject(blockedBy('NULLABLE'));
});

it("locks no bucket's retention policy, and accepts one that is locked", async () => {
  const cloud = await openProject();
  const bucket = (lock = {}) => [
    google('it', 'storage.buckets.ensure', {
      name: 'logs',
      project: 'acme-logs',
      retentionPolicy: { retentionPeriod: 60, ...lock },
    }),
  ];
  const planLock = async () => {
    cloud.declare(bucket({ isLocked: true }));
    return stepAt((await cloud.plan()).plan, 'it');
  };
  expect(await planLock()).toMatchObject(blockedBy('without isLocked'));
  await applySteps(cloud, bucket());
  expect(await planLock()).toMatchObject(blockedBy('without isLocked'));
  await cloud.outOfBand('PATCH', '/storage/v1/b/logs', { retentionPolicy: { isLocked: true } });
  expect(await planLock()).toMatchObject({ change: 'none' });
});

it('upgrades a log bucket first, and locks it last', async () => {
  const { apply } = await openWorkload('logging.buckets', 'locations/global/buckets/audit', {});
  const { queries } = await apply({ locked: true, retentionDays: 400, analyticsEnabled: true });
  expect(queries.map((query) => String(query['updateMask']))).toEqual(['analyticsEnabled', 'retentionDays', 'locked']);
});

it("changes a connector's two limits together", async () => {
  const { apply } = await openWorkload('vpcaccess.connectors', 'locations/l1/connectors/a', {
    minInstances: 2,
    maxInstances: 3,
  });
  expect(await apply({ maxInstances: 5 })).toMatchObject({
    bodies: [{ minInstances: 2, maxInstances: 5 }],
    queries: [{ updateMask: ['maxInstances,minInstances'] }],
  });
});

it("clears a sink's filter, which other updates repeat", async () => {
  const destination = `logging.googleapis.com/${PROJECT}/locations/global/buckets/_Default`;
  const { apply } = await openWorkload('logging.sinks', 'sinks/audit', { destination, filter: 'severity>=ERROR' });
  expect((await apply({ filter: null })).bodies).toEqual([{ destination }]);
});

it('says how to stop paying for a BI reservation', async () => {
  const { cloud, apply } = await openWorkload('bigqueryreservation.biReservation', 'locations/eu/biReservation', {
    size: 1024,
  });
  const { stdout, stderr } = await cloud.run(['destroy', 'playbook.yaml', '--include-found', '--format', 'json']);
  expect(stdout + stderr).toContain('size: 0');
  expect((await apply({ size: 0 })).queries).toMatchObject([{ updateMask: ['size'] }]);
});
