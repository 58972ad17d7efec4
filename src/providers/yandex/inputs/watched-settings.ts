// The settings that no input declares, and whose changes `drift` reports. Values that the cloud changes by itself, that
// can't change, or that may be secret don't belong here.

import { memberAt } from '../../../core/value-paths.ts';
import { type Json, type JsonObject, mapMembers, objectOf } from '../../../core/values/value.ts';
import { sshKeyMarks } from '../../kit/ssh-keys.ts';
import { objectsAt } from './fields.ts';
import { sshLoginOf } from './formats.ts';
import { USUAL_METADATA_OPTIONS } from './machine-settings.ts';
import { chosenPart } from './undeclared-deploy-settings.ts';

type Read = (row: JsonObject) => unknown;

const valueAt = (row: JsonObject, path: string) => memberAt(row, path.split('.'));

/** The value at a dotted path of `yc`'s JSON, unless it is the cloud's default. */
function at(path: string, usual?: Json): Read {
  return (row) => (valueAt(row, path) === usual ? null : valueAt(row, path));
}

const WATCHED: Readonly<Record<string, Readonly<Record<string, Read>>>> = {
  instance: {
    metadata_options: (row) =>
      mapMembers(objectOf(row['metadata_options']), (value, key) =>
        value === USUAL_METADATA_OPTIONS[key] ? null : value,
      ),
    serial_port_authorization: at('serial_port_settings.ssh_authorization', 'INSTANCE_METADATA'),
    gpus: at('resources.gpus'),
    filesystems: at('filesystems'),
    auto_deleted_disks: (row) =>
      [objectOf(row['boot_disk']), ...objectsAt(row, 'secondary_disks')]
        .filter((disk) => disk['auto_delete'] === true)
        .map((disk) => disk['disk_id']),
    further_interfaces: (row) => objectsAt(row, 'network_interfaces').slice(1).map(interfaceOf),
    dns_records: at('network_interfaces.0.primary_v4_address.dns_records'),
    network_acceleration: at('network_settings.type', 'STANDARD'),
    placement_policy: at('placement_policy'),
    maintenance_policy: at('maintenance_policy'),
  },
  disk: { placement_policy: at('disk_placement_policy') },
  address: { dynamic: (row) => row['reserved'] !== true, dns_records: at('dns_records') },
  kubernetes_cluster: {
    master_scale_policy: at('master.scale_policy'),
    workload_identity_federation: at('workload_identity_federation.enabled'),
  },
  kubernetes_node_group: {
    gpus: at('node_template.resources_spec.gpus'),
    machine_labels: at('node_template.labels'),
    network_acceleration: at('node_template.network_settings.type', 'STANDARD'),
    placement_policy: at('node_template.placement_policy'),
    ipv6_address: (row) => addressModeOf(nodeInterfaces(row)[0]?.['primary_v6_address_spec']),
    dns_records: (row) =>
      ['v4', 'v6'].flatMap(
        (version) => valueAt(nodeInterfaces(row)[0] ?? {}, `primary_${version}_address_spec.dns_record_specs`) ?? [],
      ),
    further_interfaces: (row) => nodeInterfaces(row).slice(1),
    other_ssh_keys: (row) => {
      const item = String(valueAt(row, 'node_template.metadata.ssh-keys') ?? '');
      return sshLoginOf(item) === null ? sshKeyMarks(item).toSorted() : null;
    },
  },
  postgresql_cluster: {
    autofailover_off: (row) => valueAt(row, 'config.autofailover') === false,
    disk_size_autoscaling: at('config.disk_size_autoscaling'),
  },
  storage_bucket: {
    access_logs: at('logging'),
    object_lock: at('object_lock'),
    allowed_private_endpoints: at('allowed_private_endpoints'),
    disabled_statickey_auth: at('disabled_statickey_auth'),
  },
  snapshot_schedule: { disabled: (row) => row['status'] === 'INACTIVE' },
  network_balancer: { allow_zonal_shift: at('allow_zonal_shift') },
};

function nodeInterfaces(group: JsonObject): readonly JsonObject[] {
  return objectsAt(objectOf(group['node_template']), 'network_interface_specs');
}

/** In the words of `--network-interface`. */
function addressModeOf(spec: Json | undefined): string | null {
  if (spec === undefined) return null;
  return 'one_to_one_nat_spec' in objectOf(spec) ? 'nat' : 'auto';
}

/** Without its addresses: a dynamic one changes with each start. */
function interfaceOf(nic: JsonObject) {
  const nat = valueAt(nic, 'primary_v4_address.one_to_one_nat') !== undefined;
  return { subnet_id: nic['subnet_id'], security_group_ids: nic['security_group_ids'], nat };
}

/** All watched settings of the kind, each null while it has its default. */
export function watchedSettingsOf(kind: string, row: unknown): JsonObject {
  return Object.fromEntries(
    Object.entries(WATCHED[kind] ?? {}).map(([key, read]) => [key, chosenPart(read(objectOf(row)))]),
  );
}
