import { type Attribute, type Block, blocksOf, isBlock, isEmpty, itemsOf, parsed } from './attributes.ts';
import { named, type TypeRule } from './type-rule.ts';

const KEY = { kms_key_self_link: 'kmsKeyName' };
const SQL_INSTANCE = 'projects/{project}/instances/{instance}';
const CLUSTERS = 'projects/{project}/locations/{location}/clusters';
const NODES = {
  node_config: 'config',
  taint: 'taints',
  guest_accelerator: 'accelerators',
  'guest_accelerator.count': 'acceleratorCount',
  'guest_accelerator.type': 'acceleratorType',
  node_locations: 'locations',
  max_pods_per_node: 'maxPodsConstraint.maxPodsPerNode',
  logging_variant: 'loggingConfig.variantConfig.variant',
};

/** Compute types that have a `compute_region_` twin. */
const ALSO_REGIONAL: Readonly<Record<string, TypeRule>> = {
  backend_service: {
    reshape: { cdn_policy: withoutUnusedTtls },
  },
  disk: { rename: { ...KEY, size: 'sizeGb', image: 'sourceImage', snapshot: 'sourceSnapshot' } },
  health_check: { reshape: { '': withCheckType } },
  instance_group_manager: {
    rename: {
      distribution_policy_zones: 'distributionPolicy.zones',
    },
    reshape: {
      '': (group) => ({
        ...group,
        distribution_policy_zones: itemsOf(group['distribution_policy_zones']).map((zone) => ({ zone })),
      }),
      target_size: (size) => (isEmpty(size['percent']) ? size : { ...size, fixed: null }),
      update_policy: (policy) => ({
        ...policy,
        ...(!isEmpty(policy['max_surge_percent']) && { max_surge_fixed: null }),
        ...(!isEmpty(policy['max_unavailable_percent']) && { max_unavailable_fixed: null }),
      }),
    },
  },
  target_tcp_proxy: { rename: { backend_service: 'service' } },
  security_policy: { addedTo: { by: /security_policy_rule$/, paths: ['rules'] } },
};

/** The types of applications, without their `google_` prefix. */
export const WORKLOAD_TYPES: Readonly<Record<string, TypeRule>> = {
  ...Object.fromEntries(
    Object.entries(ALSO_REGIONAL).flatMap(([noun, rule]) => [
      [`compute_${noun}`, rule],
      [`compute_region_${noun}`, rule],
    ]),
  ),
  compute_vpn_gateway: { kind: 'compute.targetVpnGateways' },
  compute_ha_vpn_gateway: { kind: 'compute.vpnGateways' },
  compute_managed_ssl_certificate: {
    kind: 'compute.sslCertificates',
    computed: ['certificate_id'],
    reshape: { '': (certificate) => ({ ...certificate, type: 'MANAGED' }) },
  },
  compute_backend_bucket: { reshape: { cdn_policy: withoutUnusedTtls } },
  compute_vpn_tunnel: { reshape: { '': withInterfaces } },
  compute_image: { rename: KEY },
  compute_snapshot: { rename: KEY, computed: ['zone'] },
  compute_target_ssl_proxy: { rename: { backend_service: 'service' } },
  compute_node_group: { options: { initialNodeCount: '{initial_size}' } },
  compute_instance: { needsLive: true },
  compute_instance_from_template: { kind: 'compute.instances', needsLive: true },
  compute_instance_template: { needsLive: true },
  compute_region_instance_template: { needsLive: true },
  container_cluster: named('container.clusters', `${CLUSTERS}/{name}`, { needsLive: true }),
  container_node_pool: named('container.clusters.nodePools', `${CLUSTERS}/{cluster}/nodePools/{name}`, {
    rename: NODES,
    reshape: {
      '': ({ node_count: count, ...pool }) => ({
        ...pool,
        initial_node_count: count ?? pool['initial_node_count'] ?? null,
      }),
      node_config: withoutUsual('logging_variant', 'DEFAULT'),
      autoscaling: (limits) => ({ enabled: true, ...limits }),
    },
  }),
  cloud_run_service: named('run.services', 'projects/{project}/locations/{location}/services/{name}', {
    needsLive: true,
  }),
  cloudfunctions_function: { needsLive: true, version: 'v1' },
  cloud_scheduler_job: {
    reshape: { '': ({ paused, ...job }) => ({ ...job, state: paused === true ? 'PAUSED' : null }) },
  },
  bigquery_dataset: named('bigquery.datasets', 'projects/{project}/datasets/{dataset_id}', {
    // Terraform stores the entries that it last read, whoever made them.
    addedTo: { by: /bigquery_dataset/, paths: ['access'] },
  }),
  bigquery_table: {
    reshape: {
      '': (table) => ({ ...withColumns(table), clustering: asFields(table['clustering']) }),
      external_data_configuration: withColumns,
    },
  },
  sql_database_instance: {
    kind: 'sqladmin.instances',
    reshape: {
      // Terraform makes this block up for every instance.
      settings: ({ read_pool_auto_scale_config: scaling, ...settings }) => ({
        ...settings,
        read_pool_auto_scale_config: blocksOf(scaling).filter(({ enabled }) => enabled),
      }),
    },
  },
  sql_database: named('sqladmin.instances.databases', `${SQL_INSTANCE}/databases/{name}`),
  sql_user: named('sqladmin.instances.users', `${SQL_INSTANCE}/users/{name}`),
  storage_bucket_object: named('storage.buckets.objects', 'b/{bucket}/o/{name}', {
    computed: ['detect_md5hash', 'source_md5hash'],
    ownInputs: ['content'],
  }),
  monitoring_dashboard: { body: 'dashboard_json' },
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
    reshape: {
      '': (instance, { name = null }) => ({
        ...instance,
        display_name: instance['display_name'] || name,
        cluster: itemsOf(instance['cluster']).map((one) => (isBlock(one) ? bigtableCluster(one) : one)),
      }),
    },
  },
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
  logging_metric: named('logging.metrics', 'projects/{project}/metrics/{name}'),
  cloud_tasks_queue: { reshape: { '': withoutUsual('desired_state', 'RUNNING') } },
  filestore_instance: { computed: ['zone'], reshape: { '': withoutUsual('desired_replica_state', 'READY') } },
  spanner_database: named('spanner.instances.databases', 'projects/{project}/instances/{instance}/databases/{name}', {
    rename: { ddl: 'extraStatements' },
  }),
  spanner_instance: { rename: { num_nodes: 'nodeCount' } },
};

/** The block that is there gives the type: `tcp_health_check`. */
function withCheckType(check: Block): Block {
  const key = Object.keys(check).find((one) => one.endsWith('_health_check') && blocksOf(check[one]).length > 0);
  return { ...check, type: key?.replace('_health_check', '').replace('_tls', '_with_tls').toUpperCase() ?? null };
}

/** Interfaces count from 0, and a tunnel has one only beside its gateway. */
function withInterfaces(tunnel: Block): Block {
  const gateways = ['vpn_gateway', 'peer_external_gateway'].filter((key) => !isEmpty(tunnel[key]));
  const firsts = gateways.map((key) => `${key}_interface`).filter((key) => tunnel[key] === 0);
  return { ...tunnel, ...Object.fromEntries(firsts.map((key) => [key, '0'])) };
}

/** A state has the current size of an autoscaled cluster, which a create may not give. */
function bigtableCluster({ cluster_id: id = null, ...cluster }: Block): Block {
  return { ...cluster, id, ...(!isEmpty(cluster['autoscaling_config']) && { num_nodes: null }) };
}

/** A state has 0 for the TTLs that the cache mode forbids. */
function withoutUnusedTtls(policy: Block): Block {
  if (policy['cache_mode'] === 'USE_ORIGIN_HEADERS')
    return { ...policy, default_ttl: null, client_ttl: null, max_ttl: null };
  return policy['cache_mode'] === 'FORCE_CACHE_ALL' ? { ...policy, max_ttl: null } : policy;
}

function withoutUsual(key: string, usual: string): (block: Block) => Block {
  return (block) => (block[key] === usual ? { ...block, [key]: null } : block);
}

function asFields(list: Attribute = null): Attribute {
  return isEmpty(list) ? null : { fields: list };
}

/** Terraform holds the columns as a JSON list in a text. */
function withColumns({ schema = null, ...table }: Block): Block {
  return { ...table, schema: asFields(typeof schema === 'string' ? (parsed(schema) ?? schema) : schema) };
}
