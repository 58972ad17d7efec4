import { describe, expect, it } from 'vitest';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, openProject, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';

const CLUSTER = 'locations/europe-west1/clusters/prod';
const REGION = `${PROJECT}/locations/europe-west1`;
const UNPROTECTED = { protect: false };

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
      { update: { desiredClusterAutoscaling: { autoscalingProfile: 'BALANCED', enableNodeAutoprovisioning: true } } },
      { update: { desiredGatewayApiConfig: { channel: 'CHANNEL_STANDARD' } } },
      { resourceLabels: { team: 'shop' }, labelFingerprint: expect.any(String) },
      { enabled: true },
    ]);
  });

  it('is not downgraded, and no replacement is advised for a missing method', async () => {
    const { plan } = await open();
    expect((await plan({ initialClusterVersion: '1.9' })).change).toBe('none');
    expect((await plan({ description: 'new' })).diagnostics[0]?.hint).toContain('give it another name');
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
      // As for a new pool, a declared `management` has no switch of Google's default one.
      { management: { autoUpgrade: false } },
      { nodeCount: 3 },
    ]);
  });

  it('is not resized against its autoscaler', async () => {
    const edit = pools({ initialNodeCount: 3, autoscaling: { enabled: true, maxNodeCount: 9 } });
    expect((await (await open()).apply(edit)).calls).toEqual(['setAutoscaling']);
  });

  it('is never added, removed or replaced, and a prune leaves its nodes', async () => {
    const { plan } = await open();
    for (const edit of [
      { nodePools: [work] },
      pools({ name: 'other' }),
      pools({ config: { ...work.config, serviceAccount: 'other' } }),
    ]) {
      const { change, diagnostics } = await plan(edit);
      expect([change, diagnostics[0]?.hint]).toEqual([
        'blocked',
        expect.stringMatching(/^(To keep \w+, declare it in nodePools. )?Declare the pool/),
      ]);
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

it('grants to a Kubernetes account after the cluster that brings its pool, and still lets that be replaced', async () => {
  const cloud = await openProject();
  const cluster = {
    name: `${REGION}-b/clusters/apps`,
    initialNodeCount: 1,
    workloadIdentityConfig: { workloadPool: 'acme-logs.svc.id.goog' },
  };
  const member = 'serviceAccount:acme-logs.svc.id.goog[shop/api]';
  const { plan } = await applySteps(cloud, [
    google('pods', 'cloudresourcemanager.projects.iam.ensure_binding', {
      project_id: 'acme-logs',
      role: 'roles/viewer',
      member,
    }),
    google('apps', 'container.clusters.ensure', cluster, UNPROTECTED),
  ]);
  expect(plan.steps.find(({ address }) => address === 'pods')).toMatchObject({ depends_on: ['apps'] });
  expect((await cloud.plan('--replace', 'apps')).stdout).not.toContain('It is needed by pods');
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

it('makes a cluster whose window starts at 3:00', async () => {
  const maintenancePolicy = { window: { dailyMaintenanceWindow: { startTime: '3:00' } } };
  const { plan } = await openWorkload('container.clusters', 'locations/europe-west1/clusters/prod', {
    initialNodeCount: 1,
    maintenancePolicy,
  });
  expect(await plan({})).toMatchObject({
    change: 'none',
    actual: { maintenancePolicy: { window: { dailyMaintenanceWindow: { startTime: '03:00' } } } },
  });
});

it("blocks the clear of a pool's duration, which no request can express", async () => {
  const name = 'locations/europe-west1-b/clusters/main/nodePools/batch';
  const { plan } = await openWorkload('container.clusters.nodePools', name, { config: { maxRunDuration: '3600s' } });
  expect(await plan({ config: { maxRunDuration: null } })).toMatchObject({ change: 'blocked' });
  expect(await plan({ config: { maxRunDuration: '7200s' } })).toMatchObject({ change: 'update' });
});
