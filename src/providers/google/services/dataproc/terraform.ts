import { type Attribute, type Block, isBlock, isEmpty, itemsOf } from '../../definition/terraform-attributes.ts';
import type { TerraformRules } from '../../definition/terraform-rules.ts';

/** The provider stores these blocks, without a value, even if the cluster lacks them. */
const ALWAYS_STORED = /^((preemptible_)?worker_config|disk_config|instance_flexibility_policy)$/;

export const terraform: TerraformRules = {
  types: {
    dataproc_cluster: {
      rename: {
        cluster_config: 'config',
        'cluster_config.staging_bucket': 'configBucket',
        'encryption_config.kms_key_name': 'gcePdKmsKeyName',
        preemptible_worker_config: 'secondaryWorkerConfig',
        override_properties: 'properties',
        script: 'executableFile',
        timeout_sec: 'executionTimeout',
        'gce_cluster_config.zone': 'zoneUri',
        'gce_cluster_config.network': 'networkUri',
        'gce_cluster_config.subnetwork': 'subnetworkUri',
        'master_config.machine_type': 'machineTypeUri',
        'worker_config.machine_type': 'machineTypeUri',
        'node_group_config.machine_type': 'machineTypeUri',
        'accelerators.accelerator_type': 'acceleratorTypeUri',
      },
      prepare: withoutHollowBlocks,
      reshape: {
        initialization_action: ({ timeout_sec: seconds = null, ...action }) => ({
          ...action,
          timeout_sec: typeof seconds === 'number' ? `${seconds}s` : seconds,
        }),
      },
    },
  },
  sameAsNoValue: /=0$/,
};

function withoutHollowBlocks(block: Block): Block {
  const members = Object.entries(block).map(([key, value]) => {
    if (ALWAYS_STORED.test(key) && isHollow(value)) return [key, null];
    return [
      key,
      Array.isArray(value) ? value.map((item) => (isBlock(item) ? withoutHollowBlocks(item) : item)) : value,
    ];
  });
  return Object.fromEntries(members);
}

function isHollow(value: Attribute | undefined): boolean {
  return isEmpty(value) || itemsOf(value).every((item) => isBlock(item) && Object.values(item).every(isHollow));
}
