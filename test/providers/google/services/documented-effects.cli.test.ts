import { describe, expect, it } from 'vitest';
import { expectExit, stepAt } from '../../../support/cloud/google.ts';
import { google } from '../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../support/cloud/resources.ts';
import { rewinding } from '../../../support/cloud/shared-set-up.ts';
import { openWorkload } from '../../../support/cloud/workloads.ts';

const HERE = 'locations/us-east1';
const share = (capacityGb: number) => ({ fileShares: [{ name: 'data', capacityGb }] });
const replicas = (mode: string) => ({ readReplicasMode: `READ_REPLICAS_${mode}` });

it.each([
  ['redis.instances', { tier: 'STANDARD_HA', memorySizeGb: 5 }, replicas('DISABLED'), replicas('ENABLED')],
  ['file.instances', { tier: 'BASIC_HDD' }, share(1024), share(2048)],
  ['vpcaccess.connectors', { minInstances: 2 }, { maxInstances: 3 }, { maxInstances: 5 }],
])("names an edit of %s that can't be undone, and blocks its revert", async (kind, fields, first, second) => {
  const [api, collection] = kind.split('.');
  const name = `${HERE}/${collection}/main`;
  const { cloud, plan, apply } = await openWorkload(kind, name, { ...fields, ...first });
  expect((await plan(second)).dangers).toContain('irreversible');
  await apply(second);
  expect(await plan(first)).toMatchObject({ change: 'blocked' });
  const revert = cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}?updateMask=${Object.keys(first)}`, first, api);
  await expect(revert).rejects.toThrow('cannot');
});

it("warns of Redis's connections for fewer replicas, but not for the first or for more", async () => {
  const { plan, apply } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 5,
  });
  const count = (replicaCount: number) => ({ ...replicas('ENABLED'), replicaCount });
  expect((await plan(count(2))).dangers).toEqual(['irreversible']);
  await apply(count(2));
  expect((await plan(count(1))).dangers).toEqual(['stopped-workload']);
  expect((await plan(count(3))).dangers).toEqual([]);
});

it("enables Redis's read replicas in an update of their own, before it counts them", async () => {
  const { apply } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 5,
  });
  const enabling = { ...replicas('ENABLED'), secondaryIpRange: 'auto' };
  const others = { replicaCount: 2, displayName: 'Sessions' };
  expect((await apply({ ...enabling, ...others })).bodies).toMatchObject([enabling, others]);
});

it('blocks read replicas until Redis has grown to the size that they need', async () => {
  const { plan } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 1,
  });
  const { change, diagnostics } = await plan({ memorySizeGb: 5, ...replicas('ENABLED') });
  expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('memorySizeGb')]);
});

it("warns of AlloyDB's connections for another machine, but not for a standby", async () => {
  const cluster = google('cluster', 'alloydb.clusters.ensure', { name: `${PROJECT}/${HERE}/clusters/main` });
  const first = { instanceType: 'PRIMARY', availabilityType: 'ZONAL', machineConfig: { cpuCount: 2 } };
  const { plan } = await openWorkload('alloydb.clusters.instances', `${HERE}/clusters/main/instances/one`, first, [
    cluster,
  ]);
  expect((await plan({ machineConfig: { cpuCount: 4 } })).dangers).toEqual(['stopped-workload']);
  expect(await plan({ availabilityType: 'REGIONAL' })).toMatchObject({ change: 'update', dangers: [] });
});

it("names only a log bucket's first key as permanent", async () => {
  const key = (id: string) => ({ cmekSettings: { kmsKeyName: `${PROJECT}/${HERE}/keyRings/logs/cryptoKeys/${id}` } });
  const { plan, apply } = await openWorkload('logging.buckets', `${HERE}/buckets/audit`, { retentionDays: 30 });
  expect((await plan(key('one'))).dangers).toEqual(['irreversible']);
  await apply(key('one'));
  expect((await plan(key('two'))).dangers).not.toContain('irreversible');
});

it("names a group's security label as permanent", async () => {
  const cloud = await openProject();
  const declareGroup = (...sorts: string[]) => {
    const labels = Object.fromEntries(sorts.map((sort) => [`cloudidentity.googleapis.com/groups.${sort}`, '']));
    const input = { parent: 'customers/C01234567', groupKey: { id: 'admins@acme.example' }, labels };
    cloud.write({ steps: [google('group', 'cloudidentity.groups.ensure', input)] });
  };
  declareGroup('discussion_forum');
  await cloud.applied();
  declareGroup('discussion_forum', 'security');
  expect(stepAt((await cloud.plan()).plan, 'group').dangers).toEqual(['irreversible']);
});

it('resizes a regional share both ways', async () => {
  const { plan, apply } = await openWorkload('file.instances', `${HERE}/instances/main`, {
    tier: 'REGIONAL',
    ...share(2048),
  });
  expect((await plan(share(4096))).dangers ?? []).toEqual([]);
  expect((await apply(share(1024))).calls).toEqual(['PATCH']);
});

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

it("warns of Airflow's tasks for fewer workers, but not for more or for another size", async () => {
  const sized = (size: string, maxCount: number) => ({
    config: { environmentSize: `ENVIRONMENT_SIZE_${size}`, workloadsConfig: { worker: { maxCount } } },
  });
  const { plan } = await openWorkload('composer.environments', `${HERE}/environments/main`, sized('SMALL', 3));
  expect((await plan(sized('SMALL', 2))).dangers).toEqual(['stopped-workload']);
  expect((await plan(sized('MEDIUM', 4))).dangers ?? []).toEqual([]);
});

it('warns of a quota that Google has granted only in part', async () => {
  const name = 'locations/global/quotaPreferences/cpus';
  const quota = { service: 'compute.googleapis.com', quotaId: 'CPUS', quotaConfig: { preferredValue: 200 } };
  const { cloud, plan } = await openWorkload('cloudquotas.quotaPreferences', name, quota);
  expect((await plan({})).diagnostics).toEqual([]);
  await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${name}`, {
    quotaConfig: { preferredValue: '200', grantedValue: '48' },
  });
  expect((await plan({})).diagnostics).toMatchObject([
    { code: 'ACTION_NEEDED', detail: expect.stringContaining('48') },
  ]);
});

describe('a cluster', () => {
  const CLUSTER = 'locations/us-east1-b/clusters/main';
  const pool = (fields = {}) => ({ nodePools: [{ name: 'web', initialNodeCount: 1, ...fields }] });
  const logs = (...more: string[]) => ({
    loggingConfig: { componentConfig: { enableComponents: ['SYSTEM_COMPONENTS', ...more] } },
  });
  const open = rewinding(() => openWorkload('container.clusters', CLUSTER, { ...pool(), ...logs() }));

  it.each([
    [{ nodePoolDefaults: { nodeConfigDefaults: { gcfsConfig: { enabled: true } } } }, ['stopped-workload']],
    [
      pool({ networkConfig: { networkPerformanceConfig: { totalEgressBandwidthTier: 'TIER_1' } } }),
      ['stopped-workload'],
    ],
    [{ networkConfig: { datapathProvider: 'ADVANCED_DATAPATH' } }, ['stopped-workload']],
    [
      { networkConfig: { inTransitEncryptionConfig: 'IN_TRANSIT_ENCRYPTION_INTER_NODE_TRANSPARENT' } },
      ['stopped-workload'],
    ],
    [{ networkConfig: { inTransitEncryptionConfig: 'IN_TRANSIT_ENCRYPTION_DISABLED' } }, []],
    [
      { nodePoolDefaults: { nodeConfigDefaults: { containerdConfig: { writableCgroups: { enabled: true } } } } },
      ['stopped-workload'],
    ],
    [{ autopilot: { workloadPolicyConfig: { autopilotCompatibilityAuditingEnabled: true } } }, ['stopped-workload']],
    [logs('APISERVER'), ['stopped-workload']],
    [logs('WORKLOADS'), []],
  ])('edited to %j has the dangers %j', async (edit, dangers) => {
    expect(await (await open()).plan(edit)).toMatchObject({ change: 'update', dangers });
  });

  it('leaves its pools with their logging agent', async () => {
    const loggingConfig = { variantConfig: { variant: 'MAX_THROUGHPUT' } };
    const planned = await (await open()).plan({ nodePoolDefaults: { nodeConfigDefaults: { loggingConfig } } });
    expect(planned.diagnostics).toMatchObject([{ code: 'NOT_IN_EFFECT' }]);
  });

  it('is not ready while GKE encrypts its Secrets', async () => {
    const { cloud, plan } = await open();
    const databaseEncryption = { state: 'ENCRYPTED', currentState: 'CURRENT_STATE_ENCRYPTION_PENDING' };
    await cloud.outOfBand('PATCH', `/v1/${PROJECT}/${CLUSTER}`, { databaseEncryption }, 'container');
    expect((await plan({})).diagnostics).toContainEqual(expect.objectContaining({ code: 'NOT_READY' }));
  });

  it('still tells of a failed encryption in the next plan', async () => {
    const { cloud, plan } = await open();
    const databaseEncryption = { state: 'ENCRYPTED', keyName: `${PROJECT}/${HERE}/keyRings/gke/cryptoKeys/secrets` };
    const action = { kind: 'lroErrorAfter', error: { code: 9, message: 'A webhook denied the request.' } } as const;
    cloud.emulator.addFault({ method: 'PUT', path: '/clusters/main', nth: 1, action });
    expectExit(await cloud.apply((await plan({ databaseEncryption })).digest), 7);
    expect((await plan({ databaseEncryption })).diagnostics).toContainEqual(
      expect.objectContaining({ code: 'FAILED_STATE' }),
    );
  });
});
