import { describe, expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const CLUSTER = 'locations/europe-west1/clusters/prod';

describe('a GKE cluster', () => {
  const open = () =>
    openWorkload('container.clusters', CLUSTER, { initialNodeCount: 1, initialClusterVersion: '1.33' });

  it('gets one request for each field', async () => {
    const { calls, bodies } = await (await open()).apply({
      initialClusterVersion: '1.34',
      releaseChannel: { channel: 'STABLE' },
      autoscaling: { enableNodeAutoprovisioning: true },
      networkConfig: { gatewayApiConfig: { channel: 'CHANNEL_STANDARD' } },
      resourceLabels: { team: 'shop' },
      legacyAbac: { enabled: true },
    });
    expect(calls).toEqual(['PUT', 'PUT', 'PUT', 'PUT', 'setResourceLabels', 'setLegacyAbac']);
    expect(bodies).toEqual([
      { update: { desiredMasterVersion: '1.34' } },
      { update: { desiredReleaseChannel: { channel: 'STABLE' } } },
      { update: { desiredClusterAutoscaling: { enableNodeAutoprovisioning: true } } },
      { update: { desiredGatewayApiConfig: { channel: 'CHANNEL_STANDARD' } } },
      { resourceLabels: { team: 'shop' }, labelFingerprint: expect.any(String) },
      { enabled: true },
    ]);
  });

  it('is not downgraded, and no replacement is advised for a missing method', async () => {
    const { plan } = await open();
    expect((await plan({ initialClusterVersion: '1.9' })).change).toBe('none');
    expect((await plan({ description: 'new' })).diagnostics[0]?.hint).toContain('--replace');
    const { change, diagnostics } = await plan({ nodeConfig: { machineType: 'n2-standard-8' } });
    expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringMatching(/^Declare the pool/)]);
  });
});

describe('a pool that its cluster declares', () => {
  const work = { name: 'work', initialNodeCount: 1, config: { machineType: 'e2-small', serviceAccount: 'nodes' } };
  const pools = (edit: object) => ({ nodePools: [{ name: 'system' }, { ...work, ...edit }] });
  const open = () => openWorkload('container.clusters', CLUSTER, { initialClusterVersion: '1.33', ...pools({}) });

  it("is edited by the pool's methods, after the control plane", async () => {
    const config = { ...work.config, labels: { a: 'b' }, imageType: 'UBUNTU' };
    const edit = pools({ initialNodeCount: 3, version: '1.34', management: { autoUpgrade: false }, config });
    const { calls, bodies } = await (await open()).apply({ ...edit, initialClusterVersion: '1.34' });
    expect(calls).toEqual(['PUT', 'work', 'work', 'work', 'setManagement', 'setSize']);
    expect(bodies).toEqual([
      { update: { desiredMasterVersion: '1.34' } },
      { labels: { labels: { a: 'b' } } },
      { imageType: 'UBUNTU' },
      { nodeVersion: '1.34' },
      { management: { autoUpgrade: false, autoRepair: true } },
      { nodeCount: 3 },
    ]);
  });

  it('is never added, removed, replaced or resized against its autoscaler, and a prune leaves its nodes', async () => {
    const { plan } = await open();
    for (const edit of [
      { nodePools: [work] },
      pools({ name: 'other' }),
      pools({ config: { ...work.config, serviceAccount: 'other' } }),
      pools({ initialNodeCount: 3, autoscaling: { enabled: true, maxNodeCount: 9 } }),
    ]) {
      const { change, diagnostics } = await plan(edit);
      expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringMatching(/^Declare the pool/)]);
    }
    for (const dropped of [pools({ initialNodeCount: undefined, config: undefined }), { nodePools: undefined }])
      expect((await plan(dropped, {}, '--prune')).change).toBe('none');
  });
});

describe('a node pool', () => {
  const cluster = google('cluster', 'container.clusters.ensure', {
    name: `${PROJECT}/${CLUSTER}`,
    initialNodeCount: 1,
  });
  const open = (fields = {}) =>
    openWorkload('container.clusters.nodePools', `${CLUSTER}/nodePools/work`, { initialNodeCount: 1, ...fields }, [
      cluster,
    ]);

  it('is resized and changed by flat requests', async () => {
    const pool = await open({ version: '1.33', config: { tags: ['old'] } });
    const config = {
      machineType: 'n2-standard-8',
      diskSizeGb: 50,
      imageType: 'UBUNTU',
      labels: { a: 'b' },
      tags: null,
    };
    expect((await pool.apply({ initialNodeCount: 3, version: '1.34', config })).bodies).toEqual([
      { nodeVersion: '1.34' },
      { machineType: 'n2-standard-8', diskSizeGb: 50 },
      { imageType: 'UBUNTU' },
      { labels: { labels: { a: 'b' } } },
      { tags: { tags: [] } },
      { nodeCount: 3 },
    ]);
  });

  it('leaves version and size to Google only while the step asks for that', async () => {
    const managed = (isOn: boolean) => ({ management: { autoUpgrade: isOn }, autoscaling: { enabled: isOn } });
    const pool = await open({ version: '1.34', ...managed(true) });
    expect((await pool.plan({ version: '1.33', initialNodeCount: 5 })).change).toBe('none');
    const { calls } = await pool.apply({ initialNodeCount: 5, ...managed(false) });
    expect(calls.toSorted()).toEqual(['setAutoscaling', 'setManagement', 'setSize']);
    expect(calls.indexOf('setSize')).toBeGreaterThan(calls.indexOf('setAutoscaling'));
  });

  it('plans no new size in the update that turns its autoscaler on', async () => {
    const pool = await open();
    const edit = { initialNodeCount: 5, autoscaling: { enabled: true, maxNodeCount: 9 } };
    expect(Object.keys((await pool.plan(edit)).diff)).toEqual(['autoscaling']);
    expect((await pool.apply(edit)).calls).toEqual(['setAutoscaling']);
  });

  it('keeps its nodes when the count is dropped and pruned', async () => {
    expect((await (await open()).plan({ initialNodeCount: undefined }, {}, '--prune')).change).toBe('none');
  });
});

describe('a security policy', () => {
  const match = { versionedExpr: 'SRC_IPS_V1', config: { srcIpRanges: ['*'] } };
  const rule = (priority: number, more = {}) => ({ priority, action: 'allow', match, ...more });
  const open = (...rules: object[]) =>
    openWorkload('compute.securityPolicies', 'global/securityPolicies/edge', { rules });

  it('adds, patches and removes single rules', async () => {
    const policy = await open(rule(0), rule(2), rule(3));
    const byExpression = rule(2, { match: { expr: { expression: 'true' } } });
    const { calls, queries, bodies } = await policy.apply({
      rules: [rule(4), rule(3), byExpression],
      description: 'x',
    });
    expect(calls).toEqual(['addRule', 'patchRule', 'removeRule', 'PATCH']);
    expect(queries.slice(1, 3)).toEqual([{ priority: ['2'], updateMask: ['match'] }, { priority: ['0'] }]);
    expect(bodies[3]).not.toHaveProperty('rules');
  });

  it('never removes the default rule', async () => {
    const policy = await open(rule(1), rule(2_147_483_647));
    expect((await policy.plan({ rules: [rule(1)] })).diagnostics[0]?.hint).toContain('default rule');
  });
});

it("swaps one of a disk's policies", async () => {
  const named = (...ids: string[]) => ids.map((id) => `regions/r/resourcePolicies/${id}`);
  const policies = named('a', 'b', 'c').map((name, at) =>
    google(`p${at}`, 'compute.resourcePolicies.ensure', { name: `${PROJECT}/${name}` }),
  );
  const disk = await openWorkload(
    'compute.disks',
    'zones/r-b/disks/d',
    { resourcePolicies: named('a', 'b') },
    policies,
  );
  const { calls } = await disk.apply({ resourcePolicies: named('b', 'c') });
  expect(calls).toEqual(['removeResourcePolicies', 'addResourcePolicies']);
});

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

it("clears a health check's former protocol", async () => {
  const check = await openWorkload('compute.healthChecks', 'global/healthChecks/web', {
    type: 'TCP',
    tcpHealthCheck: { port: 80 },
  });
  const { bodies } = await check.apply({ type: 'HTTP', tcpHealthCheck: undefined, httpHealthCheck: { port: 80 } });
  expect(bodies).toMatchObject([{ tcpHealthCheck: null }]);
});

it('upgrades Redis by its own method, and warns of an idle allow_restart', async () => {
  const first = { tier: 'BASIC', memorySizeGb: 1, redisVersion: 'REDIS_6_X' };
  const redis = await openWorkload('redis.instances', 'locations/europe-west1/instances/cache', first);
  const { calls } = await redis.apply({ redisVersion: 'REDIS_7_0', memorySizeGb: 2 }, { allow_restart: true });
  expect(calls).toEqual(['PATCH', 'upgrade']);
  expect((await redis.cloud.plan()).plan.diagnostics.map(({ code }) => code)).toContain('RESTART_UNUSED');
});

it("repeats a transfer job's project beside the job", async () => {
  const cloud = await openProject();
  const job = { name: 'transferJobs/nightly', projectId: 'acme-logs' };
  cloud.emulator.addFault({ path: '/v1/transferJobs/nightly', action: { kind: 'respond', status: 200, body: job } });
  cloud.write({ steps: [google('job', 'storagetransfer.transferJobs.ensure', { ...job, description: 'new' })] });
  const body = {
    projectId: 'acme-logs',
    transferJob: { description: 'new' },
    updateTransferJobFieldMask: 'description',
  };
  expect((await cloud.plan()).plan.steps[0]?.would_call).toMatchObject([{ body }]);
});
