import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const ZONE = `${P}/zones/europe-west1-b`;
const image = 'projects/debian-cloud/global/images/debian-12';
const network = `${P}/global/networks/main`;

const machine = (values: object = {}) =>
  resource('compute_instance.x', {
    id: `${ZONE}/instances/x`,
    machine_type: 'e2-small',
    tags: ['web'],
    metadata: { team: 'shop' },
    metadata_startup_script: 'echo hi',
    boot_disk: [
      { auto_delete: true, source: `${ZONE}/disks/x`, initialize_params: [{ image, size: 20, type: 'pd-ssd' }] },
    ],
    network_interface: [{ name: 'nic0', network, network_ip: '10.0.0.2', access_config: [{ nat_ip: '203.0.113.7' }] }],
    ...values,
  });

test('a machine makes its boot disk, and keeps no ephemeral address', async () => {
  const { playbook, held, text } = await translate(state(machine()));
  const initializeParams = { diskName: 'x', sourceImage: image, diskSizeGb: 20, diskType: `${ZONE}/diskTypes/pd-ssd` };
  const items = [
    { key: 'team', value: 'shop' },
    { key: 'startup-script', value: 'echo hi' },
  ];
  expect(text).toContain('# Left out: networkInterfaces.accessConfigs.natIP, ');
  expect(playbook.workflow[1]).toHaveProperty('create_only', ['networkInterfaces.networkIP']);
  expect(playbook.workflow[1]?.input).toEqual({
    name: `${ZONE}/instances/x`,
    machineType: `${ZONE}/machineTypes/e2-small`,
    tags: { items: ['web'] },
    metadata: { items },
    disks: [{ autoDelete: true, boot: true, initializeParams }],
    networkInterfaces: [{ network, networkIP: '10.0.0.2', accessConfigs: [{ type: 'ONE_TO_ONE_NAT' }] }],
  });
  expect(held).toEqual([]);
});

test('a machine is replaced for its startup script only where Terraform would do that', async () => {
  const stepOf = async (values: object) => (await translate(state(machine(values)))).playbook.workflow[1];
  expect(await stepOf({})).toHaveProperty('replace_on', ['metadata.items[startup-script]']);
  const inMetadata = { metadata: { 'startup-script': 'echo hi' }, metadata_startup_script: null };
  expect(await stepOf(inMetadata)).not.toHaveProperty('replace_on');
});

test('a machine refers to the disk and the address that the state has', async () => {
  const { inputs } = await translate(
    state(
      machine(),
      resource('compute_disk.boot', { id: `${ZONE}/disks/x`, image }),
      resource('compute_address.ip', { id: `${P}/regions/europe-west1/addresses/ip`, address: '203.0.113.7' }),
    ),
  );
  expect(inputs['x']?.['disks']).toEqual([
    { autoDelete: true, boot: true, source: '{{ steps.boot.resource.selfLink }}' },
  ]);
  expect(JSON.stringify(inputs['x'])).toContain('"natIP":"{{ steps.ip.resource.address }}"');
  expect(inputs['ip']).not.toHaveProperty('address');
});

test('a template holds no group', async () => {
  const id = `${P}/global/instanceTemplates/web`;
  const { inputs, held } = await translate(
    state(
      resource('compute_instance_template.web', {
        id,
        region: 'europe-west1',
        machine_type: 'e2-small',
        disk: [{ boot: true, source_image: image, device_name: 'data' }],
        service_account: [{ email: 'default', scopes: ['cloud-platform'] }],
      }),
      resource('compute_instance_group_manager.group', {
        id: `${ZONE}/instanceGroupManagers/group`,
        version: [{ instance_template: id }],
        stateful_disk: [{ device_name: 'data', delete_rule: 'NEVER' }],
      }),
    ),
  );
  expect(inputs['web']?.['properties']).toMatchObject({
    disks: [{ boot: true, deviceName: 'data', initializeParams: { sourceImage: image } }],
    serviceAccounts: [{ scopes: ['https://www.googleapis.com/auth/cloud-platform'] }],
  });
  expect(inputs['group']?.['statefulPolicy']).toEqual({ preservedState: { disks: { data: { autoDelete: 'NEVER' } } } });
  expect(held).toEqual([]);
});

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

test("an endpoint refers to its reserved IPv6 address, and to a database's service attachment", async () => {
  const REGION = `${P}/regions/europe-west1`;
  const target = 'projects/tenant-tp/regions/europe-west1/serviceAttachments/a-1';
  const { inputs } = await translate(
    state(
      resource('sql_database_instance.db', { id: 'db', name: 'db', project, psc_service_attachment_link: target }),
      resource('compute_address.ip', { id: `${REGION}/addresses/ip`, address: '2001:db8:1::' }),
      resource('compute_forwarding_rule.x', {
        id: `${REGION}/forwardingRules/x`,
        ip_address: '2001:db8:1::/96',
        target,
      }),
    ),
  );
  expect(inputs['x']).toMatchObject({
    IPAddress: '{{ steps.ip.resource.address }}',
    target: '{{ steps.db.resource.pscServiceAttachmentLink }}',
  });
});
