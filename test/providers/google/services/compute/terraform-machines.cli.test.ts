import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';
import { keysOf } from '../../support/terraform.ts';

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

test("a machine keeps Terraform's leave to stop it", async () => {
  const values = { project, zone: 'europe-west1-b', name: 'web', allow_stopping_for_update: true };
  expect(await keysOf(resource('compute_instance.web', values))).toEqual({ allow_restart: true });
});

test("a boot disk's schedule stays with its attachment", async () => {
  const place = { project, zone: 'us-central1-c' };
  const policies = ['nightly', 'weekly'].map((id) => `${P}/regions/us-central1/resourcePolicies/${id}`);
  const bootDisk = { initialize_params: [{ image: `${P}/global/images/base`, resource_policies: policies }] };
  const { inputs } = await translate(
    state(
      resource('compute_instance.vm', { ...place, name: 'one', machine_type: 'e2-small', boot_disk: [bootDisk] }),
      resource('compute_disk_resource_policy_attachment.boot', { ...place, name: 'nightly', disk: 'one' }),
    ),
  );
  expect(inputs['vm']?.['disks']).toMatchObject([{ initializeParams: { resourcePolicies: policies.slice(1) } }]);
});

test("a boot disk's features are kept for a create", async () => {
  const machine = resource('compute_instance.x', {
    id: `${ZONE}/instances/x`,
    boot_disk: [{ source: `${ZONE}/disks/x`, guest_os_features: ['GVNIC'] }],
  });
  const { playbook, held, partial } = await translate(state(machine));
  expect([playbook.workflow[1], held, partial]).toMatchObject([
    { input: { disks: [{ guestOsFeatures: [{ type: 'GVNIC' }] }] }, create_only: ['disks.guestOsFeatures'] },
    [],
    [],
  ]);
});
