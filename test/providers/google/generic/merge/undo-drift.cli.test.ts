import { expect, test } from 'vitest';
import { memberOf, objectOf } from '../../../../../src/core/values/value.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import {
  adopt,
  byHand,
  MACHINE,
  machine,
  openShop,
  revert,
  SHOP,
  STEPS,
  setMetadata,
  unmanagedPaths,
} from '../../../../support/scenes/watching.ts';

test('added labels, variables and metadata items go, and the other elements keep their values', async () => {
  const service = `${SHOP}/locations/us-east1/services/app`;
  const app = google('app', 'run.services.ensure', { name: service, template: { containers: [{ image: 'app:1' }] } });
  const cloud = await openShop([...STEPS.slice(0, 1), machine(), app]);
  const withEnv = (...env: object[]) =>
    byHand(cloud, 'ann', `PATCH run v2/${service}`, { template: { containers: [{ image: 'app:1', env }] } });
  const kept = { name: 'KEPT', value: 'canary-1' };
  await withEnv(kept);
  await setMetadata(cloud, { kept: 'canary-2', 'enable-oslogin': 'TRUE' });
  await adopt(cloud);
  await withEnv(kept, { name: 'DEBUG', value: 'canary-3' }, { name: 'HOSTS[0]', value: 'canary-5' });
  await setMetadata(cloud, {
    kept: 'canary-2',
    'serial-port-enable': '1',
    'ssh-keys': 'ann:ssh-rsa AAAA',
    added: 'canary-4',
  });
  await byHand(cloud, 'ann', `PATCH cloudresourcemanager v3/${SHOP}?updateMask=labels`, { labels: { mine: 'yes' } });
  const planned = await revert(cloud);
  expect(JSON.stringify(planned) + cloud.readText('.infra/eventlog.jsonl')).not.toContain('canary');
  expect(await unmanagedPaths(cloud)).toEqual([]);
  const { resources } = objectOf(cloud.emulator.snapshot());
  expect(memberOf(resources, `//run/${service}`)).toMatchObject({ template: { containers: [{ env: [kept] }] } });
  expect(memberOf(resources, `//compute/${MACHINE}`)).toMatchObject({
    metadata: {
      items: [
        { key: 'enable-oslogin', value: 'TRUE' },
        { key: 'kept', value: 'canary-2' },
      ],
    },
  });
  expect((await cloud.report('plan playbook.yaml --detailed-exitcode')).code).toBe(0);
});

const ON = { enabled: true };

/** A plain cluster, after somebody has sent it this update. */
async function openClusterAfter(update: object) {
  const name = `${SHOP}/locations/us-east1/clusters/main`;
  const cluster = google('gke', 'container.clusters.ensure', { name, initialNodeCount: 1 });
  const cloud = await openShop([...STEPS.slice(0, 1), cluster]);
  await byHand(cloud, 'ann', `PUT container v1/${name}`, { update });
  expect(await unmanagedPaths(cloud)).not.toEqual([]);
  return cloud;
}

test.each([
  { desiredAddonsConfig: { httpLoadBalancing: { disabled: true } } },
  { desiredAddonsConfig: { horizontalPodAutoscaling: { disabled: true } } },
  { desiredAddonsConfig: { networkPolicyConfig: {}, kubernetesDashboard: {} } },
  { desiredAddonsConfig: { rayOperatorConfig: { ...ON, rayClusterLoggingConfig: ON } } },
  { desiredAddonsConfig: { lustreCsiDriverConfig: { ...ON, enableLegacyLustrePort: true } } },
  { desiredShieldedNodes: {} },
  { desiredGatewayApiConfig: { channel: 'CHANNEL_STANDARD' } },
  { desiredIntraNodeVisibilityConfig: ON },
  { desiredEnablePrivateEndpoint: true },
  { desiredResourceUsageExportConfig: { bigqueryDestination: { datasetId: 'usage' }, consumptionMeteringConfig: ON } },
  { desiredSecretManagerConfig: { ...ON, rotationConfig: ON } },
])("a cluster's update %j is reverted", async (update) => {
  const cloud = await openClusterAfter(update);
  await revert(cloud);
  expect(await unmanagedPaths(cloud)).toEqual([]);
});

test.each([{ disabled: true }, { loadBalancerType: 'LOAD_BALANCER_TYPE_EXTERNAL' }])(
  'a revert leaves %j in an add-on that would be on without it',
  async (cloudRunConfig) => {
    const cloud = await openClusterAfter({ desiredAddonsConfig: { cloudRunConfig } });
    cloud.resetRequests();
    expect(JSON.stringify(await revert(cloud))).toContain('No update unsets addonsConfig.cloudRunConfig.');
    expect(cloud.writes).toEqual([]);
  },
);
