// The kinds' keys say what the three tables said.
import { expect, test } from 'vitest';
import { memberAt } from '../../../../src/core/value-paths.ts';
import { type Json, type JsonObject, mapMembers, objectOf } from '../../../../src/core/values/value.ts';
import { sshKeyMarks } from '../../../../src/providers/kit/ssh-keys.ts';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { objectsAt } from '../../../../src/providers/yandex/inputs/fields.ts';
import { sshLoginOf } from '../../../../src/providers/yandex/inputs/formats.ts';
import { USUAL_METADATA_OPTIONS } from '../../../../src/providers/yandex/inputs/machine-settings.ts';
import { chosenPart } from '../../../../src/providers/yandex/inputs/undeclared-deploy-settings.ts';
import { watchedSettingsOf } from '../../../../src/providers/yandex/inputs/watched-settings.ts';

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
function formerSettingsOf(kind: string, row: unknown): JsonObject {
  return Object.fromEntries(
    Object.entries(WATCHED[kind] ?? {}).map(([key, read]) => [key, chosenPart(read(objectOf(row)))]),
  );
}

const MACHINE = '{cores} cores, {memory_gib} GB, {platform_id}, {preemptible:flag}';

const SUMMARIES: Readonly<Record<string, string>> = {
  address: '{address}',
  disk: '{size_gib} GB {type}',
  dns_zone: '{zone}',
  federated_credential: 'for {external_subject_id}',
  federation: '{issuer}, {disabled:flag}',
  instance: MACHINE,
  kubernetes_cluster: 'version {version}',
  kubernetes_node_group: `size {fixed_size}, ${MACHINE}`,
  postgresql_cluster: 'version {version}, {resource_preset_id}, {disk_size_gib} GB {disk_type_id}',
  snapshot_schedule: '{cron_expression}',
  subnet: '{ipv4_cidr}',
  ydb_database: 'up to {storage_size_gib} GB, {resource_preset_id}',
};

const DEPLOYED = ['service_account', 'network', 'subnet', 'lockbox_secret', 'lockbox_version', 'storage_bucket'];

/** A kind's paths are those of its own message, and of the rows of its `details`. */
const USES: Record<string, object> = {
  instance: {
    noUse: { 'application.cloudbackup.backup_id': 'history' },
    further: ['kms_key', 'dns_zone', 'lockbox_secret', 'lockbox_version'],
  },
  disk: {
    noUse: { source_image_id: 'history', source_snapshot_id: 'history', instance_ids: 'user' },
    further: ['kms_key'],
  },
  network: { noUse: { default_security_group_id: 'part' } },
  address: { further: ['subnet', 'dns_zone'] },
  security_group: { noUse: { 'rules.id': 'part' } },
  federation: { only: [] },
  federated_credential: { only: ['service_account', 'federation'] },
  kms_key: { noUse: { 'primary_version.id': 'part', 'primary_version.key_id': 'own' } },
  kubernetes_node_group: { noUse: { instance_group_id: 'part' }, further: ['dns_zone'] },
  lockbox_secret: { noUse: { 'current_version.id': 'part', 'current_version.secret_id': 'own' } },
  network_balancer: { further: ['subnet'] },
  postgresql_cluster: { noUse: { cluster_id: 'own' }, further: ['subnet', 'kms_key'] },
  serverless_api_gateway: { noUse: { 'attached_domains.domain_id': 'part' }, further: ['subnet'] },
  serverless_container: {
    noUse: { container_id: 'own' },
    further: DEPLOYED,
    imageFrom: ['container_registry', 'registry'],
  },
  serverless_function: { noUse: { function_id: 'own' }, further: DEPLOYED },
  serverless_trigger: { further: ['service_account', 'serverless_api_gateway', 'storage_bucket'] },
  snapshot_schedule: { further: ['disk'], only: ['disk'] },
  storage_bucket: {
    noUse: { resource_id: 'own', 'cors.id': 'part', 'lifecycle_rules.id': 'part', 'acl.grants.grantee_id': 'user' },
    further: ['kms_key'],
  },
  // Only a dedicated database lies in a network.
  ydb_database: { further: ['network', 'subnet', 'security_group'] },
};

const NIC = {
  subnet_id: 'a',
  primary_v4_address: { dns_records: ['b'] },
  primary_v6_address_spec: { dns_record_specs: ['c'] },
};
const PLAIN = `filesystems placement_policy maintenance_policy disk_placement_policy dns_records logging object_lock
  allowed_private_endpoints disabled_statickey_auth allow_zonal_shift`;
const ROW = {
  ...Object.fromEntries(PLAIN.split(/\s+/).map((key) => [key, key])),
  status: 'INACTIVE',
  metadata_options: { gce_http_token: 'OTHER' },
  serial_port_settings: { ssh_authorization: 'OS_LOGIN' },
  resources: { gpus: 1 },
  boot_disk: { auto_delete: true, disk_id: 'd' },
  network_interfaces: [NIC, NIC],
  network_settings: { type: 'FAST' },
  master: { scale_policy: 'e' },
  workload_identity_federation: { enabled: true },
  config: { autofailover: false, disk_size_autoscaling: 'f' },
  node_template: {
    resources_spec: { gpus: 2 },
    labels: { g: 'h' },
    network_settings: { type: 'FASTER' },
    placement_policy: 'i',
    network_interface_specs: [NIC, NIC],
    metadata: { 'ssh-keys': 'a:ssh-rsa AAAA\nb:ssh-rsa BBBB' },
  },
};

test.each(ALL_KINDS)('$kind has its former rows', (definition) => {
  const { kind, watching } = definition;
  const { noUse, further, only, imageFrom } = definition.uses;
  expect({ noUse, further, only, imageFrom }).toEqual(USES[kind] ?? {});
  expect(watching.summary).toBe(SUMMARIES[kind]);
  for (const row of [{}, ROW])
    expect(Object.entries(watchedSettingsOf(definition, row))).toEqual(Object.entries(formerSettingsOf(kind, row)));
});
