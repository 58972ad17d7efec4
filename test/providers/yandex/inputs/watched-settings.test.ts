import { expect, test } from 'vitest';
import { kindOf } from '../../../../src/providers/yandex/actions.ts';
import { watchedSettingsOf } from '../../../../src/providers/yandex/inputs/watched-settings.ts';

const chosen = (kind: string, row: object) =>
  Object.fromEntries(Object.entries(watchedSettingsOf(kindOf(kind), row)).filter(([, value]) => value !== null));

const MACHINE = {
  metadata_options: { gce_http_endpoint: 'ENABLED', aws_v1_http_token: 'DISABLED' },
  serial_port_settings: { ssh_authorization: 'INSTANCE_METADATA' },
  boot_disk: { disk_id: 'boot' },
  network_interfaces: [{ subnet_id: 'first' }],
  network_settings: { type: 'STANDARD' },
  placement_policy: {},
  maintenance_policy: 'MAINTENANCE_POLICY_UNSPECIFIED',
};

test.each([
  ['instance', MACHINE],
  ['address', { reserved: true }],
  ['disk', { disk_placement_policy: {} }],
  ['postgresql_cluster', { config: { autofailover: true, disk_size_autoscaling: {} } }],
  ['kubernetes_node_group', { node_template: { network_settings: { type: 'STANDARD' }, placement_policy: {} } }],
])('the defaults of the kind %s count as not set', (kind, row) => {
  expect(chosen(kind, row)).toEqual({});
});

test.each([
  ['instance', { boot_disk: { disk_id: 'boot', auto_delete: true } }, { auto_deleted_disks: ['boot'] }],
  [
    'instance',
    { network_interfaces: [{}, { subnet_id: 'b', primary_v4_address: { one_to_one_nat: { address: '192.0.2.1' } } }] },
    { further_interfaces: [{ subnet_id: 'b', nat: true }] },
  ],
  [
    'instance',
    { network_interfaces: [{ primary_v4_address: { dns_records: [{ fqdn: 'web.' }] } }] },
    { dns_records: [{ fqdn: 'web.' }] },
  ],
  ['postgresql_cluster', { config: { autofailover: false } }, { autofailover_off: true }],
  ['storage_bucket', { object_lock: { status: 'ENABLED' } }, { object_lock: { status: 'ENABLED' } }],
])('of the kind %s, %j is watched', (kind, row, settings) => {
  expect(chosen(kind, row)).toEqual(settings);
});
