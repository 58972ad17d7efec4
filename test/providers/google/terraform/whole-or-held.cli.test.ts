import { expect, test } from 'vitest';
import { WHY } from '../../../../src/providers/google/definition/terraform-attributes.ts';
import { expectExit, ORG, openCloudInside } from '../../../support/cloud/google.ts';
import { infraInside } from '../../../support/program/cli-host.ts';
import { plan, project, resource, state, translate } from '../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const [region, zone] = ['europe-west1', 'europe-west1-b'];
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

test.each([
  ['compute_vpn_gateway', `regions/${region}/targetVpnGateways`, 'compute.targetVpnGateways'],
  ['bigquery_connection', 'locations/eu/connections', 'bigqueryconnection.connections'],
  ['cloudbuildv2_connection', `locations/${region}/connections`, 'cloudbuild.connections'],
  ['brand_new_thing', 'global/backendBuckets', 'compute.backendBuckets'],
])('the id of %s gives its kind', async (type, collection, kind) => {
  const { playbook } = await translate(state(resource(`${type}.x`, { id: `${P}/${collection}/x` })));
  expect(playbook.workflow[1]?.action).toBe(`google.${kind}.ensure`);
});

test('a type is never taken for the kind of another service that has such names', async () => {
  const id = `${P}/locations/${region}/entryGroups/x`;
  const { leftOut } = await translate(state(resource('data_catalog_entry_group.x', { id })));
  expect(leftOut[WHY.noKind]).toHaveLength(1);
});

test("the generation of a function's source is not enforced", async () => {
  const source = [{ storage_source: [{ bucket: 'acme-code', object: 'x.zip', generation: 7 }] }];
  const values = { project, location: region, name: 'x', build_config: [{ source }] };
  const { playbook } = await translate(state(resource('cloudfunctions2_function.x', values)));
  expect(playbook.workflow[1]).toMatchObject({ create_only: ['buildConfig.source.storageSource.generation'] });
});

test('the weights of a DNS record convert', async () => {
  const wrr = [0, 1].map((weight) => ({ weight, rrdatas: [`192.0.2.${weight}`] }));
  const values = { project, managed_zone: 'shop', name: 'shop.example.', type: 'A', routing_policy: [{ wrr }] };
  const { inputs, held } = await translate(state(resource('dns_record_set.x', values)));
  expect(inputs['x']?.['routingPolicy']).toEqual({ wrr: { items: wrr } });
  expect(held).toEqual([]);
});

test('a resource without a name says which attribute it lacks', async () => {
  const { leftOut } = await translate(
    state(
      resource('redis_instance.x', { project, name: 'x', region: null }),
      resource('pubsub_topic.x', { name: 'x' }),
    ),
  );
  expect(leftOut[WHY.incomplete]).toEqual([
    'google_redis_instance.x: region is not set',
    'google_pubsub_topic.x: project is not set',
  ]);
});

const topic = (index: string, values = {}) =>
  resource(`pubsub_topic.all["${index}"]`, { project, name: index, ...values }, { index });

test('an instance that is left out holds the others of its block, and so does one that is held by them', async () => {
  const reader = (index: string) =>
    resource(`pubsub_subscription.each["${index}"]`, { project, name: index, topic: index }, { index });
  const { held, removed, text } = await translate(
    state(topic('nameless', { name: null }), topic('fine'), reader('fine'), reader('foreign')),
  );
  expect([held, removed]).toEqual([['all_fine', 'each_fine', 'each_foreign'], ['google_folder.top']]);
  expect(text).toMatch(/# Held: Terraform keeps its whole block, because .*nameless.* is left out\n/);
});

test('a loss holds the step and its dependants, and keeps their blocks in Terraform', async () => {
  const { playbook, text, held, removed } = await translate(
    state(
      topic('lossy', { novelty: 'x' }),
      topic('fine'),
      resource('pubsub_subscription.reader', { project, name: 'reader', topic: 'lossy' }),
      resource(
        'pubsub_subscription.other',
        { project, name: 'other', topic: 'fine' },
        { depends_on: ['google_pubsub_topic.all'] },
      ),
      resource('compute_instance.vm', {}),
      resource('pubsub_topic.late', { project, name: 'late' }, { depends_on: ['google_compute_instance.vm'] }),
      resource('compute_disk.guess', { project, zone, name: 'guess', image: 'debian-cloud/debian-12' }),
      resource('sql_user.app', { project, instance: 'db', name: 'app', password: 'canary-unmarked' }),
    ),
  );
  expect(held).toEqual(['all_lossy', 'all_fine', 'reader', 'other', 'late', 'guess', 'app']);
  expect(text).toMatch(/# Held: novelty .*\n {2}- step: all_lossy/);
  expect(text).toMatch(/# Held: Terraform keeps its whole block, because .*lossy.* is held\n {2}- step: all_fine/);
  expect(removed).toEqual(['google_folder.top']);

  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
  const written = JSON.stringify({ ...playbook, defaults: cloud.defaults });
  cloud.writeText('playbook.yaml', written);
  expectExit(await cloud.plan(), 0);
  await cloud.converge();
  expect(cloud.writes.map((request) => request.replace(/.*\//, '')).sort()).toEqual(['folders']);

  cloud.writeText('playbook.yaml', written.replaceAll('"dry_run":true,', ''));
  const released = await cloud.run(['plan', 'playbook.yaml']);
  expectExit(released, 3);
  expect(released.stderr).toContain('env has no "APP_PASSWORD"');
});

test('a value that a plan does not know holds the step', async () => {
  const unknown = { kms_key_name: ['local.key'] };
  expect((await translate(plan(resource('pubsub_topic.x', { project, name: 'x' }, { unknown })))).held).toEqual(['x']);
});

test('a loop gives each instance its own values and address', async () => {
  const labels = { note: '{{ kept }}' };
  const { playbook } = await translate(state(topic('one', { labels }), topic('two', { name: 'second' })));
  expect(playbook.workflow.map(({ step }) => step)).toEqual(['top', 'all']);
  const cloud = await openCloudInside({ seed: { projects: [{ projectId: project, parent: ORG }] } });
  cloud.writeText('playbook.yaml', JSON.stringify({ ...playbook, defaults: cloud.defaults }));
  const steps = (await cloud.plan()).plan.steps.filter(({ step }) => step === 'all');
  expect(steps.map((step) => [step['desc'], step.desired])).toEqual([
    ['google_pubsub_topic.all["one"]', { name: `${P}/topics/one`, labels }],
    ['google_pubsub_topic.all["two"]', { name: `${P}/topics/second` }],
  ]);
});

test('a raw state on stdin has modules, marks and deposed objects', async () => {
  const mark = [
    { type: 'get_attr', value: 'labels' },
    { type: 'index', value: { value: 'note', type: 'string' } },
  ];
  const block = (name: string, ...instances: object[]) => ({
    module: 'module.app["eu"]',
    mode: 'managed',
    type: 'google_pubsub_topic',
    name,
    instances: instances.map((one) => ({ attributes: { project, name }, ...one })),
  });
  const marked = { attributes: { project, name: 'marked', labels: { note: 'canary' } }, sensitive_attributes: [mark] };
  const resources = [block('plain', { index_key: 0 }), block('marked', marked), block('twice', {}, { deposed: '1' })];
  const ended = await infraInside(['import', '--from-terraform', '-'], {
    input: JSON.stringify({ version: 4, resources }),
  });
  expectExit(ended, 0);
  expect(ended.stdout).toContain('desc: module.app["eu"].google_pubsub_topic.plain[0]');
  expect(ended.stderr).toContain('3 steps for stdin.');
  expect(ended.stdout).not.toContain('canary');
  expect(ended.stdout.match(/from = .*/g)).toEqual(['from = module.app']);
});
