// The resources that Managed Kubernetes makes in other services: reserved subnets, and a node group's machines.
import { type JsonObject, objectAt, objectsAt, stringsAt } from '../../json.ts';
import { inSubnet } from '../resources/address.ts';
import { newMacAddress } from '../resources/instance-parts.ts';
import { newId, newZonalId } from '../world/ids.ts';
import type { Stored, Subnet } from '../world/state.ts';
import type { World } from '../world/world.ts';

const RESERVED = { pod: 'cluster_ipv4_cidr_block', service: 'service_ipv4_cidr_block' };
const ZONE = 'ru-central1-a';

function baseFor(world: World, { id, folderId }: Stored) {
  return { folderId, createdAt: world.now(), name: '', description: '', labels: {}, madeFor: id };
}

export function reserveRanges(world: World, cluster: Stored): void {
  for (const [use, key] of Object.entries(RESERVED)) {
    world.put('subnet', {
      ...baseFor(world, cluster),
      id: newZonalId('vpc', ZONE),
      name: `k8s-cluster-${cluster.id}-${use}-cidr-reservation`,
      networkId: String(cluster.row['network_id']),
      zoneId: ZONE,
      v4CidrBlocks: [String(objectAt(cluster.row, 'ip_allocation_policy')?.[key])],
    });
  }
}

/** They are gone by the time that their maker's operation ends, so no read lags behind. */
export function removeMadeFor({ state }: World, { id }: Stored): void {
  for (const table of Object.values(state.resources))
    for (const made of Object.values(table)) if (made.madeFor === id) delete table[made.id];
}

/** Gives the group new machines, by its present template and size. */
export function replaceNodes(world: World, group: Stored, cluster: Stored): void {
  removeMadeFor(world, group);
  const { row } = group;
  const [scale] = Object.values(objectAt(row, 'scale_policy') ?? {}) as JsonObject[];
  const [nic = {}] = objectsAt(objectAt(row, 'node_template') ?? {}, 'network_interface_specs');
  const located = objectsAt(objectAt(row, 'allocation_policy') ?? {}, 'locations').map((one) => one['subnet_id']);
  const subnets = world.all('subnet').filter(({ id }) => [...stringsAt(nic, 'subnet_ids'), ...located].includes(id));
  for (let index = 0; index < Number(scale?.['size'] ?? scale?.['initial_size'] ?? 0); index += 1) {
    const subnet = subnets[index % subnets.length];
    if (subnet !== undefined) addNode(world, { group, cluster, subnet }, stringsAt(nic, 'security_group_ids'));
  }
}

function addNode(
  world: World,
  { group, cluster, subnet }: { group: Stored; cluster: Stored; subnet: Subnet },
  securityGroupIds: readonly string[],
): void {
  const template = objectAt(group.row, 'node_template') ?? {};
  const { cores = 2, memory = 4 * 2 ** 30, core_fraction = 100 } = objectAt(template, 'resources_spec') ?? {};
  const { disk_type_id, disk_size } = objectAt(template, 'boot_disk_spec') ?? {};
  const { zoneId } = subnet;
  const base = { ...baseFor(world, group), zoneId };
  const diskId = newZonalId('compute', zoneId);
  const disk = { typeId: String(disk_type_id), size: Number(disk_size), blockSize: 4096, sourceImageId: newId('fd8') };
  world.put('disk', { ...base, ...disk, id: diskId });
  const name = `cl1${group.id.slice(3)}-${diskId.slice(-4)}`;
  const address = inSubnet(world, subnet, undefined);
  world.put('instance', {
    ...base,
    id: newZonalId('compute', zoneId),
    name,
    hostname: name,
    labels: { 'managed-kubernetes-cluster-id': cluster.id, 'managed-kubernetes-node-group-id': group.id },
    platformId: String(template['platform_id']),
    cores: Number(cores),
    memory: Number(memory),
    coreFraction: Number(core_fraction),
    status: 'RUNNING',
    metadata: {},
    bootDisk: { diskId, deviceName: diskId, autoDelete: true, mode: 'READ_WRITE' },
    secondaryDisks: [],
    networkInterfaces: [
      { macAddress: newMacAddress(), subnetId: subnet.id, address, natAddress: '', securityGroupIds },
    ],
    preemptible: objectAt(template, 'scheduling_policy')?.['preemptible'] === true,
    serviceAccountId: String(cluster.row['node_service_account_id']),
  });
}
