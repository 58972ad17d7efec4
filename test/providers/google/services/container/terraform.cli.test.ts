import { expect, test } from 'vitest';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';

test("a cluster has its own pools, and private access in the API's present fields", async () => {
  const place = { project, location: 'europe-west1-b' };
  const id = `${P}/locations/europe-west1-b/clusters/x`;
  const pool = (name: string) => ({
    name,
    node_count: 2,
    initial_node_count: 1,
    node_config: [{ machine_type: 'e2' }],
  });
  const { inputs, held } = await translate(
    state(
      resource('container_cluster.x', {
        ...place,
        id,
        name: 'x',
        initial_node_count: 1,
        node_locations: ['europe-west1-c'],
        node_config: [{ machine_type: 'e2' }],
        node_pool: [pool('own'), pool('other')],
        networking_mode: 'VPC_NATIVE',
        cluster_ipv4_cidr: '10.4.0.0/14',
        ip_allocation_policy: [{ cluster_secondary_range_name: 'pods' }],
        master_authorized_networks_config: [{ cidr_blocks: [{ cidr_block: '10.0.0.0/8' }] }],
        private_cluster_config: [{ enable_private_nodes: true, enable_private_endpoint: true }],
      }),
      resource('container_node_pool.other', { ...place, ...pool('other'), id: `${id}/nodePools/other`, cluster: 'x' }),
    ),
  );
  const authorizedNetworksConfig = { enabled: true, cidrBlocks: [{ cidrBlock: '10.0.0.0/8' }] };
  expect(inputs['x']).toEqual({
    name: id,
    locations: ['europe-west1-b', 'europe-west1-c'],
    nodePools: [{ name: 'own', initialNodeCount: 2, config: { machineType: 'e2' } }],
    ipAllocationPolicy: { useIpAliases: true, clusterSecondaryRangeName: 'pods' },
    networkConfig: { defaultEnablePrivateNodes: true },
    controlPlaneEndpointsConfig: { ipEndpointsConfig: { enablePublicEndpoint: false, authorizedNetworksConfig } },
  });
  expect(held).toEqual([]);
});

test('a cluster without a release channel says so, because GKE would choose one', async () => {
  const id = `${P}/locations/${region}/clusters/x`;
  const values = { id, project, location: region, name: 'x', release_channel: [{ channel: 'UNSPECIFIED' }] };
  const cluster = resource('container_cluster.x', values);
  const fields = { releaseChannel: { channel: 'UNSPECIFIED' } };
  expect(await translate(state(cluster))).toMatchObject({ inputs: { x: fields }, partial: [], held: [] });
  expect(await liveSteps([cluster], { name: 'x', releaseChannel: {} })).toMatchObject([{ tool: { input: fields } }]);
});

test.each([
  ['gke-security-groups@acme.example', { securityGroup: 'gke-security-groups@acme.example', enabled: true }],
  ['', { enabled: false }],
])("a cluster's security group '%s' also says whether groups are on", async (group, authenticatorGroupsConfig) => {
  const values = { id: `${P}/locations/${region}/clusters/x`, project, location: region, name: 'x' };
  const cluster = resource('container_cluster.x', {
    ...values,
    authenticator_groups_config: [{ security_group: group }],
  });
  expect((await translate(state(cluster))).inputs['x']).toMatchObject({ authenticatorGroupsConfig });
});

test("the default pool has the taints that its cluster's node_config declares", async () => {
  const taint = (key: string, value: string) => ({ key, value, effect: 'NO_SCHEDULE' });
  const pool = { taint: [], effective_taints: [taint('team', 'new'), taint('nvidia.com/gpu', 'present')] };
  const cluster = resource('container_cluster.x', {
    id: `${P}/locations/${region}/clusters/x`,
    project,
    location: region,
    name: 'x',
    node_config: [{ taint: [taint('team', 'old')] }],
    node_pool: [{ name: 'default-pool', node_config: [pool] }],
  });
  const nodePools = [{ name: 'default-pool', config: { taints: [taint('team', 'new')] } }];
  expect(await translate(state(cluster))).toMatchObject({ inputs: { x: { nodePools } }, held: [] });
});

test.each([
  ['FALSE', { nodeConfigDefaults: {} }],
  ['TRUE', { nodeConfigDefaults: { nodeKubeletConfig: { insecureKubeletReadonlyPortEnabled: true } } }],
])("the nodes' read-only port %s is imported only if the provider has not filled it in", async (value, defaults) => {
  const values = { id: `${P}/locations/${region}/clusters/x`, project, location: region, name: 'x' };
  const node_pool_defaults = [{ node_config_defaults: [{ insecure_kubelet_readonly_port_enabled: value }] }];
  const { inputs, partial } = await translate(
    state(resource('container_cluster.x', { ...values, node_pool_defaults })),
  );
  expect([Object(inputs['x']).nodePoolDefaults, partial]).toEqual([defaults, []]);
});
