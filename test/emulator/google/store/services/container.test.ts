import { expect, test } from 'vitest';
import { open, openAny, P, refused, STRICT } from '../support.ts';

test('a cluster answers short networks and full versions, and takes one field in an update', async () => {
  const { gke } = await open();
  await gke('POST clusters', {
    cluster: { name: 'c', network: `${P}/global/networks/n`, initialClusterVersion: '1.34' },
  });
  const update = { desiredReleaseChannel: { channel: 'STABLE' } };
  expect(await gke('PUT clusters/c', { update: { ...update, desiredMasterVersion: '1.35' } })).toEqual(
    refused('one field'),
  );
  expect(await gke('PUT clusters/c', { update: { desiredNetwork: 'm' } })).toEqual(refused('desiredNetwork'));
  await gke('PUT clusters/c', { update });
  expect(await gke('GET clusters/c')).toMatchObject({
    network: 'n',
    currentMasterVersion: '1.34.2-gke.1240000',
    releaseChannel: { channel: 'STABLE' },
  });
});

test.each([
  [undefined, { channel: 'REGULAR' }],
  [{ channel: 'UNSPECIFIED' }, {}],
])('a cluster that is created with the release channel %j has %j', async (releaseChannel, answer) => {
  const { gke } = await open();
  await gke('POST clusters', { cluster: { name: 'c', ...(releaseChannel && { releaseChannel }) } });
  expect((await gke('GET clusters/c')).releaseChannel).toEqual(answer);
});

test('a pool takes a flat update, and its instance group follows its size and its life', async () => {
  const { gke, compute } = await open();
  const pool = 'clusters/c/nodePools/p';
  const groups = () => compute('GET zones/europe-west1-b/instanceGroupManagers');
  await gke('POST clusters', { cluster: { name: 'c', nodePools: [{ name: 'p', initialNodeCount: 1 }] } });
  expect(await gke(`PUT ${pool}`, { labels: { a: '1' } })).toEqual(refused('labels'));
  await gke(`PUT ${pool}`, { machineType: 'e2-small', labels: { labels: { a: '1' } } });
  await gke(`POST ${pool}:setSize`, { nodeCount: 3 });
  const { nodePools } = await gke('GET clusters/c');
  expect(nodePools).toMatchObject([{ config: { machineType: 'e2-small', labels: { a: '1' } } }]);
  expect((await groups()).items).toMatchObject([{ targetSize: 3, selfLink: nodePools[0].instanceGroupUrls[0] }]);
  await gke('DELETE clusters/c');
  expect(await groups()).toEqual({});
});

test("a cluster without a subnet gets its network's automatic one, and enums in upper case", async () => {
  const gke = (await openAny())('container', `v1/${P}/locations/us-west1-a`);
  const nodeConfig = { imageType: 'cos_containerd' };
  await gke('POST clusters', { cluster: { name: 'apps', network: 'shared', initialNodeCount: 1, nodeConfig } });
  expect(await gke('GET clusters/apps')).toMatchObject({
    network: 'shared',
    subnetwork: 'shared',
    networkConfig: { subnetwork: `${P}/regions/us-west1/subnetworks/shared` },
    nodePools: [{ config: { imageType: 'COS_CONTAINERD' } }],
  });
});

test("a pool's new size is in the list of its zone's groups", async () => {
  const { compute, gke } = await open(STRICT);
  await gke('POST clusters', { cluster: { name: 'c', nodePools: [{ name: 'p', initialNodeCount: 1 }] } });
  const sizeAfter = async (body: object) => {
    await gke('POST clusters/c/nodePools/p:setSize', body);
    return (await compute('GET zones/europe-west1-b/instanceGroupManagers')).items[0].targetSize;
  };
  expect([await sizeAfter({ nodeCount: 3 }), await sizeAfter({})]).toEqual([3, 0]);
});

test("a cluster update sets Autopilot's policy", async () => {
  const { gke } = await open(STRICT);
  const clusterPolicyConfig = { noSystemMutation: true };
  await gke('POST clusters', { cluster: { name: 'c', autopilot: { enabled: true } } });
  await gke('PUT clusters/c', { update: { desiredAutopilotClusterPolicyConfig: clusterPolicyConfig } });
  expect((await gke('GET clusters/c')).autopilot).toEqual({ enabled: true, clusterPolicyConfig });
});

test('an Autopilot cluster has shielded nodes, intranode visibility and a workload pool unasked', async () => {
  const { gke } = await open(STRICT);
  await gke('POST clusters', { cluster: { name: 'c', autopilot: { enabled: true } } });
  expect(await gke('GET clusters/c')).toMatchObject({
    shieldedNodes: { enabled: true },
    networkConfig: { enableIntraNodeVisibility: true },
    workloadIdentityConfig: { workloadPool: `${P.replace('projects/', '')}.svc.id.goog` },
  });
});

test('a new cluster gets the usual settings that its create leaves out', async () => {
  const { gke } = await open();
  await gke('POST clusters', { cluster: { name: 'a', shieldedNodes: {}, loggingService: 'none' } });
  const { addonsConfig, shieldedNodes, loggingConfig } = await gke('GET clusters/a');
  expect([addonsConfig.networkPolicyConfig, shieldedNodes, loggingConfig]).toEqual([
    { disabled: true },
    {},
    { componentConfig: {} },
  ]);
});
