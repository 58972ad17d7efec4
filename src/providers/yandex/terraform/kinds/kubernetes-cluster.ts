import { type Json, type JsonObject, textAt } from '../../../../core/values/value.ts';
import { memberOrNull, objectsIn } from '../../../kit/terraform/json.ts';
import { blockOf, inSeconds, inZone, named, optionalBlock, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_kubernetes_cluster',
  row: (cluster) => {
    const master = blockOf(cluster['master']);
    const spellings = [master['master_location'], memberOrNull(master, 'regional', '0', 'location'), master['zonal']];
    const locations = spellings.map(objectsIn).find(({ length }) => length > 0) ?? [];
    return {
      kms_provider: blockOf(cluster['kms_provider']),
      ip_allocation_policy: {
        cluster_ipv4_cidr_block: textAt(cluster, 'cluster_ipv4_range'),
        service_ipv4_cidr_block: textAt(cluster, 'service_ipv4_range'),
        node_ipv4_cidr_mask_size: cluster['node_ipv4_cidr_mask_size'] ?? null,
      },
      network_policy: { provider: textAt(cluster, 'network_policy_provider') },
      cilium: optionalBlock(blockOf(cluster['network_implementation'])['cilium']),
      master: {
        ...master,
        locations: locations.map(inZone),
        endpoints: master,
        maintenance_policy: maintenanceRow(master['maintenance_policy']),
        master_logging: optionalBlock(master['master_logging']),
      },
    };
  },
  undeclarable: ['cluster_ipv6_range'],
  converted: {
    ...named('release_channel', 'cluster_ipv4_range', 'service_ipv4_range'),
    ...named('node_ipv4_cidr_mask_size', 'network_policy_provider'),
    kms_key_id: 'kms_provider',
    security_group_id: 'master.0.security_group_ids',
    maintenance_policy: 'master.0.maintenance_policy',
    master_logging: 'master.0.master_logging',
  },
  unconverted: { ...named('workload_identity_federation'), master_scale_policy: 'master.0.scale_policy' },
  // A cluster of one zone may have left the choice of its subnet to the cloud.
  unsure: (_, fields) => [objectsIn(fields['master_locations']).some((one) => !one['subnet_id']) && 'master_locations'],
  unread: { 'master.public_ip': ['public_ip'] },
};

export function maintenanceRow(blocks: Json | undefined): JsonObject | null {
  const policy = optionalBlock(blocks);
  if (policy === null) return null;
  const windows = objectsIn(policy['maintenance_window']).map((window) => {
    const [hours = 0, minutes = 0] = textAt(window, 'start_time').split(':').map(Number);
    const days = [textAt(window, 'day')].filter((day) => day !== '');
    return { days, start_time: { hours, minutes }, duration: inSeconds(window['duration']) };
  });
  const daily = windows.find(({ days }) => days.length === 0);
  const window = daily ? { daily_maintenance_window: daily } : { weekly_maintenance_window: { days_of_week: windows } };
  return { ...policy, maintenance_window: window };
}
