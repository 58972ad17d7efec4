import { describe, expect, it } from 'vitest';
import { expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { applySteps, PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { blockedBy } from '../../support/edits.ts';
import { ensureNamed } from '../support/one-step.ts';

const NEW_CLUSTER = `${PROJECT}/locations/europe-west1/clusters/a`;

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

const openStrictProject = () =>
  openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const withoutDefaultPool = ensureNamed(
  'container.clusters',
  NEW_CLUSTER,
  { initialNodeCount: 1 },
  { options: { removeDefaultNodePool: true } },
);

it("removes a new cluster's default pool if the step asks for that", async () => {
  const cloud = await openStrictProject();
  const { writes, plan } = await applySteps(cloud, withoutDefaultPool);
  expect(writes.map(({ method, path }) => `${method} ${path}`).slice(1)).toEqual([
    `DELETE /v1/${NEW_CLUSTER}/nodePools/default-pool`,
  ]);
  expect(stepAt(plan, 'it').would_call).toHaveLength(2);
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
});

it('owns a new cluster whose default pool it could not remove', async () => {
  const cloud = await openStrictProject();
  cloud.declare(withoutDefaultPool);
  cloud.emulator.addFault({ method: 'DELETE', action: { kind: 'lroError', error: { code: 9, message: 'no' } } });
  expect(stepAt((await cloud.converge()).report, 'it').outcome).toBe('failed');
  expect(JSON.stringify(cloud.rows.slice(-2))).toContain('"origin":"created"');
  expect(stepAt((await cloud.plan()).plan, 'it')).toMatchObject({ change: 'none', record: null });
});

it("turns a new cluster's disk driver off after its create", async () => {
  const driver = (enabled: boolean) => ({ gcePersistentDiskCsiDriverConfig: { enabled } });
  const steps = ensureNamed('container.clusters', NEW_CLUSTER, { initialNodeCount: 1, addonsConfig: driver(false) });
  const { writes, plan } = await applySteps(await openStrictProject(), steps);
  const requests = [
    { body: { cluster: { addonsConfig: driver(true) } } },
    { body: { update: { desiredAddonsConfig: driver(false) } } },
  ];
  expect([writes, stepAt(plan, 'it').would_call]).toMatchObject([requests, requests]);
});

it.each([
  [{ initialNodeCount: 1 }, {}, true],
  [{ initialNodeCount: 1 }, { options: { removeDefaultNodePool: true } }, false],
  [{ nodePools: [{ name: 'web', initialNodeCount: 1 }] }, {}, false],
  [{ autopilot: { enabled: true } }, {}, false],
])('names the default pool that a new cluster keeps: %j %j', async (input, keys, isNamed) => {
  const cloud = await openStrictProject();
  cloud.declare(ensureNamed('container.clusters', NEW_CLUSTER, input, keys));
  const { stdout } = await cloud.run(['plan', 'playbook.yaml']);
  expect(/note\[BUILT_IN_PARTS].*default-pool.*removeDefaultNodePool/s.test(stdout)).toBe(isNamed);
});
