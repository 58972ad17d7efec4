import { type Json, type JsonObject, listOf, mapMembers, objectOf, textAt } from '../../../core/values/value.ts';
import { objectsIn } from '../../kit/terraform/json.ts';
import { GIB } from '../yc/response-schemas.ts';

/** How Terraform imports a resource of a type. */
export interface ImportTraits {
  /** Terraform's provider has no importer for it. */
  readonly lacksImport?: true;
  /** For a child: the sign between its parent's id and its key. */
  readonly idSeparator?: string;
}

export interface TerraformType extends ImportTraits {
  readonly kind: string;
  /** Gives the members of `yc`'s JSON that Terraform has under other names or in another form. */
  readonly row?: (values: JsonObject) => JsonObject;
  /** The rows of the kind's further list. */
  readonly details?: (values: JsonObject) => Json;
  /** Fields that no read shows for a resource that Terraform made, so that they always come from the state. */
  readonly fromState?: readonly string[];
  /** Settings that no input declares. */
  readonly undeclarable?: readonly string[];
}

/** The values that Terraform stores for those settings where nobody chose them. */
export const USUAL: JsonObject = {
  network_acceleration_type: 'standard',
  acl: 'private',
  'managed.0.challenge_type': 'DNS_CNAME',
  'runtime.0.type': 'http',
  'schedule_policy.0.start_at': '1970-01-01T00:00:00Z',
};

export const RULE_TYPE = 'yandex_vpc_security_group_rule';
export const DISK_TYPE = 'yandex_compute_disk';

export const BASIC_TYPES: Readonly<Record<string, TerraformType>> = {
  yandex_vpc_network: { kind: 'network' },
  yandex_vpc_subnet: { kind: 'subnet', row: (subnet) => ({ dhcp_options: blockOf(subnet['dhcp_options']) }) },
  yandex_vpc_security_group: { kind: 'security_group', row: groupRow },
  yandex_vpc_default_security_group: {
    kind: 'security_group',
    row: (group) => ({ ...groupRow(group), default_for_network: true }),
  },
  yandex_vpc_address: {
    kind: 'address',
    row: ({ external_ipv4_address: external }) => ({
      external_ipv4_address: blockOf(external),
      internal_ipv4_address: null,
      reserved: true,
    }),
    undeclarable: [
      'dns_record',
      'external_ipv4_address.0.ddos_protection_provider',
      'external_ipv4_address.0.outgoing_smtp_capability',
    ],
  },
  [DISK_TYPE]: {
    kind: 'disk',
    row: ({ type = null, size, image_id: image = null, snapshot_id: snapshot = null }) => ({
      type_id: type,
      size: Number(size) * GIB,
      source_image_id: image,
      source_snapshot_id: snapshot,
    }),
    undeclarable: ['kms_key_id', 'disk_placement_policy.0.disk_placement_group_id'],
  },
  yandex_compute_instance: {
    kind: 'instance',
    row: machineRow,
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
  },
};

export function blockOf(blocks: Json | undefined): JsonObject {
  return objectOf([blocks].flat()[0]);
}

/** A resource of the state as `yc` would show it. */
export function rowOf({ row }: TerraformType, values: JsonObject): Json {
  return withoutUnset({
    ...values,
    zone_id: values['zone'] ?? null,
    status: textAt(values, 'status').toUpperCase(),
    ...row?.(values),
  });
}

/** In these maps and documents, an empty string is a value. */
const FREE_FORM = ['labels', 'node_labels', 'environment', 'policy'];

const isUnset = (value: Json) => value === null || (typeof value === 'string' && /^(\w+_UNSPECIFIED)?$/.test(value));

export function withoutUnset(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutUnset);
  if (typeof value !== 'object' || value === null) return value;
  const members = Object.entries(value).filter(([, member]) => !isUnset(member));
  return Object.fromEntries(
    members.map(([key, member]) => [key, FREE_FORM.includes(key) ? member : withoutUnset(member)]),
  );
}

function groupRow(group: JsonObject): JsonObject {
  const rulesOf = (direction: string) => objectsIn(group[direction]).map((rule) => ruleRow(rule, direction));
  return { rules: [...rulesOf('ingress'), ...rulesOf('egress')] };
}

const IPV6_ICMP = 58;

/** Terraform has -1 for a port that is not set. */
export function ruleRow(rule: JsonObject, direction: string): JsonObject {
  const [port = -1, from = -1, to = -1] = ['port', 'from_port', 'to_port'].map((key) => Number(rule[key] ?? -1));
  const range = to > 0 ? { from_port: from, to_port: to } : null;
  return {
    ...rule,
    // A step does not name its rules.
    id: 'rule',
    direction,
    protocol_name: rule['protocol'] || 'ANY',
    protocol_number: rule['protocol'] === 'IPV6_ICMP' ? IPV6_ICMP : null,
    ports: port > 0 ? { from_port: port, to_port: port } : range,
    cidr_blocks: { v4_cidr_blocks: listOf(rule['v4_cidr_blocks']), v6_cidr_blocks: listOf(rule['v6_cidr_blocks']) },
  };
}

/** Terraform stores these by their numbers. */
const METADATA_OPTIONS = [null, 'ENABLED', 'DISABLED'];

function machineRow(machine: JsonObject): JsonObject {
  const resources = blockOf(machine['resources']);
  return {
    resources: { ...resources, memory: Number(resources['memory']) * GIB },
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
}

const UNIT_SECONDS: Readonly<Record<string, number>> = { h: 3600, m: 60 };

/** Converts `8760h0m0s`, `90s` or `90` to seconds. */
export function inSeconds(duration: Json | undefined): string | null {
  const parts = [...String(duration ?? '').matchAll(/([\d.]+)([hms]?)/g)];
  const total = parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (UNIT_SECONDS[unit] ?? 1), 0);
  return total === 0 ? null : `${total}s`;
}
