import { listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { blockOf, inBytes, inZone, named, optionalBlock, type TerraformKind } from '../attributes.ts';
import { maintenanceRow } from './kubernetes-cluster.ts';

export const terraform: TerraformKind = {
  type: 'yandex_kubernetes_node_group',
  row: (group) => {
    const template = blockOf(group['instance_template']);
    const [resources, disk] = [blockOf(template['resources']), blockOf(template['boot_disk'])];
    const [fixed = null] = objectsIn(blockOf(group['scale_policy'])['fixed_scale']);
    const [auto] = objectsIn(blockOf(group['scale_policy'])['auto_scale']);
    const { min = 0, max = 0, initial = 0 } = auto ?? {};
    return {
      node_version: textAt(group, 'version'),
      version_info: blockOf(group['version_info']),
      allocation_policy: { locations: objectsIn(blockOf(group['allocation_policy'])['location']).map(inZone) },
      scale_policy: {
        fixed_scale: fixed,
        auto_scale: auto ? { min_size: min, max_size: max, initial_size: initial } : null,
      },
      maintenance_policy: maintenanceRow(group['maintenance_policy']),
      deploy_policy: optionalBlock(group['deploy_policy']),
      node_taints: listOf(group['node_taints']).map((taint) => {
        const [key = '', value = '', effect = ''] = String(taint).split(/[=:]/);
        return { key, value, effect };
      }),
      node_template: {
        name: textAt(template, 'name'),
        metadata: objectOf(template['metadata']),
        network_settings: { type: textAt(template, 'network_acceleration_type') },
        container_runtime_settings: optionalBlock(template['container_runtime']),
        platform_id: textAt(template, 'platform_id'),
        resources_spec: { ...resources, memory: inBytes(resources['memory']) },
        boot_disk_spec: { disk_type_id: textAt(disk, 'type'), disk_size: inBytes(disk['size']) },
        scheduling_policy: blockOf(template['scheduling_policy']),
        network_interface_specs: objectsIn(template['network_interface']).map((nic) => ({
          ...nic,
          primary_v4_address_spec: { one_to_one_nat_spec: nic['nat'] === true ? {} : null },
        })),
      },
    };
  },
  undeclarable: [
    ...['metadata', 'labels', 'resources.0.gpus', 'network_interface.1'].map((key) => `instance_template.0.${key}`),
  ],
  converted: {
    ...named('maintenance_policy', 'deploy_policy'),
    version: 'version_info',
    metadata: 'instance_template.0.metadata',
    core_fraction: 'instance_template.0.resources.0.core_fraction',
    disk_type_id: 'instance_template.0.boot_disk.0.type',
    container_runtime: 'instance_template.0.container_runtime',
  },
  unconverted: {
    gpus: 'instance_template.0.resources.0.gpus',
    machine_labels: 'instance_template.0.labels',
    placement_policy: 'instance_template.0.placement_policy',
  },
  // Its zones and its subnets are compared apart, as both the state and the cloud have them.
  fields: () => ({ locations: [] }),
};
