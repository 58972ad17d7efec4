import { type Block, isBlock, isEmpty, itemsOf } from '../../definition/terraform-attributes.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['bigtable'],
  types: {
    bigtable_instance: {
      rename: {
        instance_type: 'type',
        zone: 'location',
        num_nodes: 'serveNodes',
        storage_type: 'defaultStorageType',
        kms_key_name: 'encryptionConfig.kmsKeyName',
        autoscaling_config: 'clusterConfig.clusterAutoscalingConfig',
        min_nodes: 'autoscalingLimits.minServeNodes',
        max_nodes: 'autoscalingLimits.maxServeNodes',
        cpu_target: 'autoscalingTargets.cpuUtilizationPercent',
        storage_target: 'autoscalingTargets.storageUtilizationGibPerNode',
        cluster: 'clusters',
      },
      implied: ['cluster.num_nodes'],
      reshape: {
        '': (instance, { name = null }) => ({
          ...instance,
          display_name: instance['display_name'] || name,
          cluster: itemsOf(instance['cluster']).map((one) => (isBlock(one) ? bigtableCluster(one) : one)),
        }),
      },
    },
  },
  inner: { bigtable_instance: { block: 'cluster', kind: 'bigtableadmin.instances.clusters', id: 'cluster_id' } },
  parts: {
    bigtable_gc_policy: {
      holder: 'bigtable_table',
      fields: ['columnFamilies.{column_family}.gcRule'],
      holderId: 'projects/{project}/instances/{instance_name}/tables/{table}',
    },
  },
};

/** A state has the current size of an autoscaled cluster, which a create may not give. */
function bigtableCluster({ cluster_id: id = null, ...cluster }: Block): Block {
  return { ...cluster, id, ...(!isEmpty(cluster['autoscaling_config']) && { num_nodes: null }) };
}
