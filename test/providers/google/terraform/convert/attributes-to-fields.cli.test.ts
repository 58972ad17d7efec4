import { expect, test } from 'vitest';
import { project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';
const zone = 'europe-west1-b';
const FLOW = `${P}/locations/global/agents/a/flows/f`;

test.each([
  ['sql_database_instance', { id: 'x' }, 'POSTGRES_16_4.R20240910.01_02'],
  ['redis_instance', { id: `${P}/locations/${region}/instances/x` }, '20240411_00_00'],
])('the maintenance version of a %s is in its step', async (type, id, version) => {
  const one = resource(`${type}.x`, { ...id, project, name: 'x', maintenance_version: version });
  expect(await translate(state(one))).toMatchObject({
    inputs: { x: { maintenanceVersion: version } },
    partial: [],
    held: [],
  });
});

test.each([123.45, 'abc', false])('a free-form field takes %j out of its JSON text', async (value) => {
  const fulfillment = { set_parameter_actions: [{ parameter: 'p', value: JSON.stringify(value) }] };
  const flow = resource('dialogflow_cx_flow.x', {
    id: `${P}/locations/global/agents/a/flows/x`,
    display_name: 'x',
    event_handlers: [{ event: 'e', trigger_fulfillment: [fulfillment] }],
  });
  const eventHandlers = [{ triggerFulfillment: { setParameterActions: [{ value }] } }];
  expect(await translate(state(flow))).toMatchObject({ inputs: { x: { eventHandlers } }, held: [] });
});
const NO_CACHE = { default_ttl: 0, max_ttl: 0, client_ttl: 0, serve_while_stale: 0 };

test.each([
  [
    'artifact_registry_repository',
    { location: region, cleanup_policies: [{ id: 'old', condition: [{ older_than: '30d' }] }] },
    { cleanupPolicies: { old: { condition: { olderThan: '2592000s' } } } },
  ],
  [
    'cloud_run_v2_job',
    {
      location: region,
      template: [{ parallelism: 0, template: [{ max_retries: 0, gpu_zonal_redundancy_disabled: false }] }],
    },
    { template: { template: { maxRetries: 0 } } },
  ],
  [
    'compute_disk',
    { zone, type: 'pd-ssd', disk_encryption_key: [{ kms_key_self_link: 'key', sha256: 'sum' }] },
    { type: `${P}/zones/${zone}/diskTypes/pd-ssd`, diskEncryptionKey: { kmsKeyName: 'key' } },
  ],
  [
    'compute_region_autoscaler',
    { region, autoscaling_policy: [{ min_replicas: 0, cpu_utilization: [{ target: 0.7 }] }] },
    { autoscalingPolicy: { minNumReplicas: 0, cpuUtilization: { utilizationTarget: 0.7 } } },
  ],
  [
    'compute_health_check',
    { tcp_health_check: [{ port: 22 }], http_health_check: [] },
    { type: 'TCP', tcpHealthCheck: { port: 22 } },
  ],
  [
    'bigquery_table',
    { dataset_id: 'sales', schema: '[{"name":"id","type":"STRING"}]', clustering: ['id'] },
    { schema: { fields: [{ name: 'id', type: 'STRING' }] }, clustering: { fields: ['id'] } },
  ],
  [
    'sql_database_instance',
    {
      ip_address: [{ ip_address: '192.0.2.1' }],
      settings: [{ disk_autoresize: false, version: 3 }],
    },
    { settings: { storageAutoResize: false } },
  ],
  [
    'storage_bucket_object',
    { bucket: 'acme-site', content_type: 'text/html', md5hash: 'sum' },
    { contentType: 'text/html' },
  ],
  [
    'pubsub_subscription',
    { topic: 'orders', deletion_policy: 'DELETE', timeouts: { create: '5m' } },
    { topic: `${P}/topics/orders` },
  ],
  [
    'compute_external_vpn_gateway',
    { interface: [{ id: 0, ip_address: '192.0.2.1' }] },
    { interfaces: [{ id: 0, ipAddress: '192.0.2.1' }] },
  ],
  [
    'compute_backend_service',
    {
      cdn_policy: [
        {
          ...NO_CACHE,
          cache_mode: 'FORCE_CACHE_ALL',
          cache_key_policy: [{ include_host: true, include_query_string: false }],
        },
      ],
    },
    {
      cdnPolicy: {
        cacheMode: 'FORCE_CACHE_ALL',
        defaultTtl: 0,
        clientTtl: 0,
        serveWhileStale: 0,
        cacheKeyPolicy: { includeHost: true, includeQueryString: false },
      },
    },
  ],
  [
    'compute_backend_bucket',
    { cdn_policy: [{ ...NO_CACHE, cache_mode: 'USE_ORIGIN_HEADERS' }] },
    { cdnPolicy: { cacheMode: 'USE_ORIGIN_HEADERS', serveWhileStale: 0 } },
  ],
  [
    'compute_service_attachment',
    {
      region,
      reconcile_connections: false,
      propagated_connection_limit: 0,
      send_propagated_connection_limit_if_zero: true,
    },
    { reconcileConnections: false, propagatedConnectionLimit: 0 },
  ],
  ['network_connectivity_hub', { id: `${P}/locations/global/hubs/x`, export_psc: false }, {}],
  [
    'cloudbuild_trigger',
    { id: `${P}/triggers/0b1c`, location: 'global', filename: 'ci.yaml' },
    { filename: 'ci.yaml' },
  ],
  [
    'database_migration_service_connection_profile',
    { id: `${P}/locations/${region}/connectionProfiles/x`, postgresql: [{ ssl: [{ type: 'REQUIRED' }] }] },
    { postgresql: { ssl: { type: 'REQUIRED' } } },
  ],
  ['compute_forwarding_rule', { region, recreate_closed_psc: true }, {}],
  [
    'compute_router_nat',
    { id: `${project}/${region}/edge/x`, region: null, router: 'edge', nat_ip_allocate_option: 'AUTO_ONLY' },
    { natIpAllocateOption: 'AUTO_ONLY' },
  ],
  ['vmwareengine_cluster', { parent: `${P}/locations/${zone}/privateClouds/main` }, {}],
])('%s comes over whole', async (type, values, fields) => {
  const { inputs, held, leftOut } = await translate(state(resource(`${type}.x`, { project, name: 'x', ...values })));
  expect(leftOut).toEqual({});
  expect(inputs['x']).toEqual({ name: expect.stringMatching(/\/x$/), ...fields });
  expect(held).toEqual([]);
});

// Types whose name or attributes have another shape than their kind in Google's API.

const CASES = [{ condition: 'true', caseContent: [{ message: { text: { text: ['Hello'] } } }] }];

test.each<[string, string, object, object]>([
  ['compute_region_network_firewall_policy', `${P}/regions/us-east1/firewallPolicies/x`, { name: 'x' }, {}],
  [
    'compute_instance_settings',
    `${P}/zones/us-east1-b/instanceSettings`,
    { metadata: [{ items: { team: 'web' } }] },
    { metadata: { items: { team: 'web' } } },
  ],
  [
    'compute_autoscaler',
    `${P}/zones/us-east1-b/autoscalers/x`,
    { autoscaling_policy: [{ stabilization_period: 300 }] },
    { autoscalingPolicy: { stabilizationPeriodSec: 300 } },
  ],
  [
    'container_analysis_note',
    `${P}/notes/x`,
    { attestation_authority: [{ hint: [{ human_readable_name: 'QA' }] }] },
    { attestation: { hint: { humanReadableName: 'QA' } } },
  ],
  [
    'notebooks_instance',
    `${P}/locations/us-east1-b/instances/x`,
    { machine_type: 'e2-medium', desired_state: 'ACTIVE', create_time: '2026-01-01T00:00:00Z' },
    { machineType: 'e2-medium' },
  ],
  [
    'dialogflow_cx_flow',
    FLOW,
    { event_handlers: [{ trigger_fulfillment: [{ conditional_cases: [{ cases: JSON.stringify(CASES) }] }] }] },
    { eventHandlers: [{ triggerFulfillment: { conditionalCases: [{ cases: CASES }] } }] },
  ],
  [
    'bigquery_table',
    `${P}/datasets/d/tables/x`,
    { external_data_configuration: [{ autodetect: false, source_uris: ['gs://logs/*'] }] },
    { externalDataConfiguration: { sourceUris: ['gs://logs/*'] } },
  ],
])('a %s comes over whole', async (type, id, values, fields) => {
  const { inputs, held, partial } = await translate(state(resource(`${type}.x`, { id, project, ...values })));
  expect([inputs['x'], held, partial]).toEqual([{ name: id, ...fields }, [], []]);
});
