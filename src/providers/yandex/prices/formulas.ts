// How Yandex Cloud bills each kind. A kind that is missing here counts as not priced.

import type { BilledResource, Billing, Links } from '../../../core/prices/catalogue.ts';
import {
  type Assume,
  autoscaledSize,
  type Fields,
  members,
  type Part,
  part,
  parts,
  times,
  type Units,
  unlisted,
} from '../../../core/prices/formula.ts';

const GIB = 2 ** 30;

export const BILLING: Readonly<Record<string, Billing>> = {
  instance: instanceParts,
  disk: ({ fields }) => part('disk', () => diskUnits(fields)),
  snapshot: ({ fields }) => part('storage', () => ({ 'stored snapshot': fields.number('storage_size') / GIB })),
  image: ({ fields }) => part('storage', () => ({ 'stored image': fields.number('storage_size') / GIB })),
  address: addressParts,
  gateway: () => part('gateway', (assume) => assume({ 'network gateway': 1 }, 'that a route table names it')),
  network_balancer: balancerParts,
  kubernetes_cluster: masterParts,
  kubernetes_node_group: nodeGroupParts,
  postgresql_cluster: postgresqlParts,
  serverless_container: ({ fields }) =>
    part('minimum instances', () => fields.number('min_instances', 0) > 0 && unlisted(fields.number('min_instances'))),
  ydb_database: Object.assign(ydbParts, { storesData: true }),
  ...all('not priced', 'dns_zone'),
  ...all('by stored data', 'container_registry lockbox_secret logging_group registry storage_bucket'),
  ...all('by use', 'kms_key lockbox_version serverless_api_gateway serverless_function serverless_trigger'),
  ...all(
    'free',
    `access_key alb_backend_group alb_http_router alb_target_group authorized_key certificate dns_record_set
    federated_credential federation grant iam_service_account_api_key network postgresql_database postgresql_user
    resourcemanager_folder route_table security_group service_account snapshot_schedule subnet target_group`,
  ),
};

function all(billing: Billing, kinds: string) {
  return Object.fromEntries(kinds.split(/\s+/).map((kind) => [kind, billing]));
}

export const folderOf = (path: string) => path.replace(/\/.*/, '');

/** A gateway or a snapshot has no zone, but its folder lies in one region. */
export function placeOf({ name, fields, linked }: BilledResource): string {
  const [placed = fields] = ['hosts', 'master_locations', 'locations'].flatMap((key) => fields.list(key));
  const zoneOfAny = (kind: string) => linked(kind, folderOf(name))?.fields.link('zone_id');
  // The ids of folders start with b1g in Russia, and with ao7 in Kazakhstan.
  const region = name.startsWith('b1g') ? 'ru-central1' : '';
  return placed.text('zone_id') || zoneOfAny('subnet') || zoneOfAny('disk') || region;
}

const isStopped = (fields: Fields) => ['STOPPED', 'STOPPING'].includes(fields.text('status'));

function diskUnits(disk: Fields): Units {
  return { [`disk ${disk.text('type') || 'network-hdd'}`]: disk.number('size_gib') };
}

/** Of a machine or a node. `usual` is the platform that it gets if it names none. */
function machineParts(fields: Fields, usual: string): readonly Part[] {
  if (isStopped(fields)) return part('cores and memory', () => ({}));
  const rowOf = (assume: Assume) =>
    (fields.isOn('preemptible') ? 'preemptible ' : '') +
    (fields.text('platform_id') || assume(usual, `the platform ${usual}`));
  const isAccelerated = () =>
    /^software/i.test(fields.text('network_acceleration_type') || fields.text('network_acceleration'));
  return [
    ...part('cores and memory', (assume) => {
      const row = rowOf(assume);
      return {
        [`${row} ${fields.number('core_fraction', 0) || 100}`]: fields.number('cores'),
        [`${row} ram`]: fields.number('memory_gib'),
      };
    }),
    ...part(
      'GPUs',
      (assume) => /gpu|-t4/.test(fields.link('platform_id')) && { [`${rowOf(assume)} gpu`]: fields.number('gpus') },
    ),
    ...part('accelerated network', () => isAccelerated() && unlisted()),
  ];
}

const machineAddresses: Links = (fields) => [
  fields.link('address_id'),
  ...fields.list('public_addresses').map((one) => one.link()),
];
const listenerAddresses: Links = (fields) => [
  ...fields.list('listeners').map((one) => one.link('address')),
  ...fields.list('public_addresses').map((one) => one.link()),
];

/** A step's machine has a step for each disk. Terraform's machine and an unmanaged one may include their boot disk. */
function instanceParts({ fields, linked, isPricedApart }: BilledResource): readonly Part[] {
  const diskId = fields.link('boot_disk_id');
  return [
    ...machineParts(fields, 'standard-v2'),
    ...part('boot disk', () => {
      if (isPricedApart('disk', diskId)) return false;
      return diskUnits(linked('disk', diskId)?.fields ?? fields.at('boot_disk'));
    }),
    ...part('public address', () => {
      const isReserved = machineAddresses(fields).some((link) => isPricedApart('address', link));
      return fields.isOn('nat') && !isReserved && !isStopped(fields) && { 'network address': 1 };
    }),
  ];
}

/** An address that no running resource has also costs its reservation. */
function addressParts({ fields, users }: BilledResource): readonly Part[] {
  // Only an external address has a zone.
  if (!fields.has('zone_id')) return [];
  const known = [...users('instance', machineAddresses), ...users('network_balancer', listenerAddresses)];
  const isActive = known.length === 0 ? fields.isOn('used') : known.some((user) => !isStopped(user.fields));
  return part('address', (assume) => ({
    'network address': 1,
    'network reservation': isActive ? 0 : assume(1, 'that it is idle'),
  }));
}

/** A balancer is billed while it has a listener and a target. */
function balancerParts({ fields, isPricedApart }: BilledResource): readonly Part[] {
  const listeners = fields.list('listeners');
  const isActive = listeners.length > 0 && fields.list('target_groups').length > 0;
  return [
    ...part('balancer', () => ({ 'network balancer': Number(isActive) })),
    ...part('public addresses', () => {
      if (fields.text('type') !== 'external') return false;
      const live = fields.list('public_addresses').map((one) => one.link());
      const addresses =
        live.length > 0 ? live : listeners.map((one, position) => one.link('address') || String(position));
      const { size } = new Set(addresses.filter((address) => !isPricedApart('address', address)));
      return { 'network address': size, 'network reservation': isActive ? 0 : size };
    }),
  ];
}

function masterParts({ fields }: BilledResource): readonly Part[] {
  const masters = part('masters', (assume) => {
    if (isStopped(fields)) return {};
    const preset =
      fields.text('master_scale_policy.auto_scale.min_resource_preset_id') ||
      fields.text('master_scale_policy.fixed_scale.resource_preset_id') ||
      assume('s-c2-m8', 'masters of 2 cores and 8 GiB');
    const [, cores, memory] = /-c(\d+)-m(\d+)$/.exec(preset) ?? [];
    const count = fields.list('master_locations').length;
    return count === 0 ? unlisted() : { 'master 100': count * Number(cores), 'master ram': count * Number(memory) };
  });
  return [...masters, ...part('public address', () => fields.isOn('public_ip') && { 'network address': 1 })];
}

function nodeGroupParts({ fields, change }: BilledResource): readonly Part[] {
  return parts('nodes', (assume) => {
    const live = fields.number('live_size', 0);
    const count = fields.has('auto_scale')
      ? autoscaledSize({ change, noun: 'node', least: fields.number('auto_scale.min'), live }, assume)
      : fields.number('fixed_size');
    return members('nodes', count, [
      ...machineParts(fields, 'standard-v3'),
      ...part('boot disk', () => ({
        [`disk ${fields.text('disk_type_id') || 'network-hdd'}`]:
          fields.number('disk_size_gib', 0) || assume(96, 'disks of 96 GiB'),
      })),
      ...part('public address', () => fields.isOn('nat') && !isStopped(fields) && { 'network address': 1 }),
    ]);
  });
}

/** Requests and stored data are billed by use. Only a dedicated database has a `resource_preset_id`. */
function ydbParts({ fields }: BilledResource): readonly Part[] {
  const units = () => fields.number('provisioned_rcu', 0);
  return [
    ...part('provisioned capacity', () => units() > 0 && unlisted(units())),
    ...part('hosts', () => fields.has('resource_preset_id') && unlisted()),
  ];
}

const CLASS_SIZES = ['micro', 'small', 'medium', 'large', 'xlarge', ...[2, 3, 4, 5, 6, 7, 8].map((n) => `${n}xlarge`)];

/** The host classes whose names don't tell their size. `cores` are in the order of `CLASS_SIZES`. */
const NAMED_CLASSES: Readonly<Record<string, { readonly cores: readonly number[]; readonly gibPerCore: number }>> = {
  s2: { cores: [2, 4, 8, 12, 16, 24, 32, 40, 48, 64], gibPerCore: 4 },
  m2: { cores: [2, 4, 6, 8, 12, 16, 24, 32, 40, 48, 56, 64], gibPerCore: 8 },
};

function hostUnits(preset: string): Units {
  if (preset === 'b2.medium') return { 'postgresql 2 50': 2, 'postgresql 2 ram': 4 };
  const [, generation, cores, memory] = /^[scm](\d\w*)-c(\d+)-m(\d+)$/.exec(preset) ?? [];
  if (generation)
    return { [`postgresql ${generation} 100`]: Number(cores), [`postgresql ${generation} ram`]: Number(memory) };
  const [family = '', size = ''] = preset.split('.');
  const named = NAMED_CLASSES[family];
  const count = named?.cores[CLASS_SIZES.indexOf(size)];
  return named && count
    ? { 'postgresql 2 100': count, 'postgresql 2 ram': count * named.gibPerCore }
    : unlisted(preset);
}

/** Each host has its own disk. A stopped cluster costs its disks, but with local ones it keeps its hosts too. */
function postgresqlParts({ fields }: BilledResource): readonly Part[] {
  const hosts = fields.list('hosts');
  const diskType = () => fields.text('disk_type_id') || 'network-ssd';
  const ofHost = [
    ...part(
      'hosts',
      () => (!isStopped(fields) || diskType() === 'local-ssd') && hostUnits(fields.text('resource_preset_id')),
    ),
    ...part('storage', () => ({ [`postgresql ${diskType()}`]: fields.number('disk_size_gib') })),
  ];
  // A list of clusters does not show their hosts.
  if (hosts.length === 0) return [...ofHost, ...part('hosts beyond the first', () => unlisted())];
  const exposed = () => hosts.filter((host) => host.isOn('assign_public_ip')).length;
  return [...times(hosts.length, ofHost), ...part('public addresses', () => ({ 'postgresql address': exposed() }))];
}
