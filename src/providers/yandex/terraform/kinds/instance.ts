import { listOf, mapMembers } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { blockOf, inBytes, named, type TerraformKind } from '../attributes.ts';

/** Terraform stores these by their numbers. */
const METADATA_OPTIONS = [null, 'ENABLED', 'DISABLED'];

export const terraform: TerraformKind = {
  type: 'yandex_compute_instance',
  row: (machine) => {
    const resources = blockOf(machine['resources']);
    return {
      resources: { ...resources, memory: inBytes(resources['memory']) },
      fqdn: machine['fqdn'] ?? machine['hostname'] ?? null,
      boot_disk: blockOf(machine['boot_disk']),
      scheduling_policy: blockOf(machine['scheduling_policy']),
      secondary_disks: listOf(machine['secondary_disk']),
      metadata_options: mapMembers(
        blockOf(machine['metadata_options']),
        (number) => METADATA_OPTIONS[Number(number)] ?? null,
      ),
      network_interfaces: objectsIn(machine['network_interface']).map((nic) => ({
        ...nic,
        primary_v4_address: {
          address: nic['ip_address'] ?? null,
          one_to_one_nat: nic['nat'] === true ? { address: nic['nat_ip_address'] ?? null } : null,
        },
      })),
    };
  },
  undeclarable: [
    'local_disk',
    'filesystem',
    'network_interface.1',
    'network_interface.0.ipv6',
    'network_interface.0.dns_record',
    'network_interface.0.nat_dns_record',
    'network_acceleration_type',
    'gpu_cluster_id',
    'placement_policy.0.host_affinity_rules',
    'placement_policy.0.placement_group_id',
  ],
  usual: { network_acceleration_type: 'standard' },
  converted: {
    ...named('metadata', 'platform_id', 'service_account_id'),
    hostname: 'fqdn',
    core_fraction: 'resources.0.core_fraction',
    gpus: 'resources.0.gpus',
    preemptible: 'scheduling_policy',
    secondary_disks: 'secondary_disk',
    security_group_id: 'network_interface.0.security_group_ids',
    ipv4_address: 'network_interface.0.ip_address',
    public_address: 'network_interface.0.nat_ip_address',
    further_interfaces: 'network_interface.1',
    auto_deleted_disks: 'boot_disk.0.auto_delete',
    boot_disk: 'boot_disk.0.initialize_params',
    metadata_options: 'metadata_options.0.',
  },
  unconverted: {
    ...named('placement_policy', 'maintenance_policy'),
    filesystems: 'filesystem',
    dns_records: 'network_interface.0.dns_record',
    network_acceleration: 'network_acceleration_type',
  },
  unread: {
    allow_stopping_for_update: ['allow_restart'],
    metadata: ['ssh_public_keys', 'user_data_file', 'os_login', 'serial_port', 'docker_compose_file'],
    'network_interface.ip_address': ['ipv4_address'],
    'network_interface.nat_ip_address': ['address_dependency'],
  },
  unsupported: { 'file systems': /^filesystems?$/, 'a placement group': /^placement_(policy|group)/ },
  notes: ['The boot disk is a step of its own: see yandex_compute_disk.'],
};
