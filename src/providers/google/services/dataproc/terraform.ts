import type { TerraformRules } from '../../definition/terraform-rules.ts';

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
      reshape: {
        initialization_action: ({ timeout_sec: seconds = null, ...action }) => ({
          ...action,
          timeout_sec: typeof seconds === 'number' ? `${seconds}s` : seconds,
        }),
      },
    },
  },
  shortNames: [
    [/^dataproc.*\.networkUri$/, 'global/networks'],
    [/^dataproc.*\.subnetworkUri$/, '{region}/subnetworks'],
    [/^dataproc.*\.zoneUri$/, 'zones'],
  ],
  sameAsNoValue: /=0$/,
};
