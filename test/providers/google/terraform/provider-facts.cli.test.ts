import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const [region, zone] = ['europe-west1', 'europe-west1-b'];

async function fieldsOf(type: string, values: object) {
  const { inputs, held, leftOut } = await translate(state(resource(`${type}.x`, { project, name: 'x', ...values })));
  expect(leftOut).toEqual({});
  expect(held).toEqual([]);
  const { name: _, ...fields } = inputs['x'] ?? {};
  return fields;
}

test.each([
  ['looker_instance', { region, public_ip_enabled: false, private_ip_enabled: false }, { publicIpEnabled: false }],
  [
    'compute_backend_service',
    { cdn_policy: [{ request_coalescing: false, signed_url_cache_max_age_sec: 0 }] },
    { cdnPolicy: { requestCoalescing: false, signedUrlCacheMaxAgeSec: 0 } },
  ],
  [
    'compute_router_nat',
    { region, router: 'edge', enable_endpoint_independent_mapping: false, max_ports_per_vm: 0 },
    { enableEndpointIndependentMapping: false },
  ],
  [
    'dataproc_cluster',
    { region, cluster_config: [{ gce_cluster_config: [{ internal_ip_only: false, tags: [] }] }] },
    { config: { gceClusterConfig: { internalIpOnly: false } } },
  ],
  [
    'compute_vpn_tunnel',
    { region, vpn_gateway: 'ha', vpn_gateway_interface: 0, peer_external_gateway_interface: 0 },
    { vpnGateway: `${P}/regions/${region}/vpnGateways/ha`, vpnGatewayInterface: 0 },
  ],
  [
    'sql_database_instance',
    { settings: [{ enable_dataplex_integration: false, maintenance_window: [{ day: 7, hour: 0 }] }] },
    { settings: { enableDataplexIntegration: false, maintenanceWindow: { day: 7, hour: 0 } } },
  ],
])('a zero of %s stays where it differs from no value', async (type, values, fields) => {
  expect(await fieldsOf(type, values)).toEqual(fields);
});

test.each([
  ['compute_forwarding_rule', { region, allow_global_access: false }, {}],
  [
    'storage_bucket',
    {
      name: 'files',
      lifecycle_rule: [{ condition: [{ age: 30, num_newer_versions: 0, send_num_newer_versions_if_zero: false }] }],
    },
    { lifecycle: { rule: [{ condition: { age: 30 } }] } },
  ],
  [
    'compute_instance_group_manager',
    { zone, version: [{ target_size: [{ fixed: 0, percent: 20 }] }] },
    { versions: [{ targetSize: { percent: 20 } }], statefulPolicy: { preservedState: {} } },
  ],
])('a zero of %s that stands for no value is dropped', async (type, values, fields) => {
  expect(await fieldsOf(type, values)).toEqual(fields);
});

const DASHBOARD = {
  displayName: 'Shop',
  gridLayout: { widgets: [{ blank: {} }, { scorecard: { thresholds: [{ value: 0 }] } }] },
};

test.each([
  [
    'dataproc_cluster',
    {
      region,
      cluster_config: [
        {
          bucket: 'chosen-by-google',
          staging_bucket: 'acme-stage',
          encryption_config: [{ kms_key_name: 'key' }],
          gce_cluster_config: [{ zone, subnetwork: 'data' }],
          preemptible_worker_config: [{ num_instances: 2, instance_names: ['a', 'b'] }],
          master_config: [{ machine_type: 'n2-standard-4' }],
          software_config: [{ override_properties: { 'a:b': 'c' }, properties: { 'a:b': 'c', 'd:e': 'f' } }],
          initialization_action: [{ script: 'gs://acme-stage/init.sh', timeout_sec: 500 }],
        },
      ],
    },
    {
      config: {
        configBucket: 'acme-stage',
        encryptionConfig: { gcePdKmsKeyName: 'key' },
        gceClusterConfig: {
          zoneUri: `${P}/zones/${zone}`,
          subnetworkUri: `${P}/regions/${region}/subnetworks/data`,
        },
        secondaryWorkerConfig: { numInstances: 2 },
        masterConfig: { machineTypeUri: 'n2-standard-4' },
        softwareConfig: { properties: { 'a:b': 'c' } },
        initializationActions: [{ executableFile: 'gs://acme-stage/init.sh', executionTimeout: '500s' }],
      },
    },
  ],
  [
    'sql_database_instance',
    { replica_configuration: [{ failover_target: true, username: 'copy', connect_retry_interval: 42 }] },
    {
      replicaConfiguration: {
        failoverTarget: true,
        mysqlReplicaConfiguration: { username: 'copy', connectRetryInterval: 42 },
      },
    },
  ],
  [
    'monitoring_dashboard',
    {
      id: 'projects/123/dashboards/x',
      dashboard_json: JSON.stringify({ ...DASHBOARD, name: 'projects/123/dashboards/x', etag: '1' }),
    },
    DASHBOARD,
  ],
  [
    'bigtable_instance',
    {
      instance_type: 'PRODUCTION',
      cluster: [
        { cluster_id: 'fixed', zone, num_nodes: 3, storage_type: 'HDD', kms_key_name: 'key', state: 'READY' },
        { cluster_id: 'scaled', num_nodes: 2, autoscaling_config: [{ min_nodes: 1, max_nodes: 4, cpu_target: 60 }] },
      ],
    },
    {
      displayName: 'x',
      type: 'PRODUCTION',
      clusters: {
        fixed: {
          location: `${P}/locations/${zone}`,
          serveNodes: 3,
          defaultStorageType: 'HDD',
          encryptionConfig: { kmsKeyName: 'key' },
        },
        scaled: {
          clusterConfig: {
            clusterAutoscalingConfig: {
              autoscalingLimits: { minServeNodes: 1, maxServeNodes: 4 },
              autoscalingTargets: { cpuUtilizationPercent: 60 },
            },
          },
        },
      },
    },
  ],
  [
    'vmwareengine_cluster',
    {
      parent: `${P}/locations/${zone}/privateClouds/main`,
      node_type_configs: [{ node_type_id: 'standard-72', node_count: 3 }],
    },
    { nodeTypeConfigs: { 'standard-72': { nodeCount: 3 } } },
  ],
  [
    'memcache_instance',
    { region, memcache_parameters: [{ params: { protocol: 'ascii' } }] },
    { parameters: { params: { protocol: 'ascii' } } },
  ],
])('the renamed attributes of %s convert', async (type, values, fields) => {
  expect(await fieldsOf(type, values)).toEqual(fields);
});

test.each([
  ['storage_bucket', { name: 'files', enable_novelty: true }],
  ['monitoring_dashboard', { id: `${P}/dashboards/x`, dashboard_json: '{ not JSON' }],
])('%s is not whole where its field is unknown or its text is no JSON', async (type, values) => {
  const { removed } = await translate(state(resource(`${type}.x`, { project, name: 'x', ...values })));
  expect(removed).toEqual(['google_folder.top']);
});
