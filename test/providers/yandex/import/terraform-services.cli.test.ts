import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import {
  CLOUD_ID,
  changes,
  EVERYTHING,
  openServices,
  openYcWithKnobs,
  specFor,
  theOne,
  writesOf,
} from '../../../support/yandex-services/steps.ts';

const zone = 'ru-central1-a';

/** The state that Terraform would have of `EVERYTHING`. Its attributes follow the provider's documents. */
function stateOf(cloud: YcCloud): string {
  const id = (words: string) => theOne(cloud, words).id;
  const { resources: basic, folders } = cloud.fake.state();
  const [network_id, subnet_id] = [basic.network, basic.subnet].map((all) => Object.keys(all)[0]);
  const [account, kms, secret, dns] = ['iam service-account', 'kms symmetric-key', 'lockbox secret', 'dns zone'].map(
    id,
  );
  const [cluster_id, k8s, container] = [
    'managed-postgresql cluster',
    'managed-kubernetes cluster',
    'serverless container',
  ].map(id);
  const [gateway, routes, targets] = ['vpc gateway', 'vpc route-table', 'load-balancer target-group'].map(id);
  const version = theOne(cloud, 'lockbox secret').parts['versions']?.find(({ id: one }) =>
    JSON.stringify(theOne(cloud, 'serverless container').parts).includes(String(one)),
  );
  const folder = Object.values(folders).find(({ name }) => name === 'staging');
  const inFolder = {
    vpc_network: { id: network_id, name: 'net' },
    vpc_gateway: { id: gateway, name: 'nat', shared_egress_gateway: [{}] },
    vpc_route_table: {
      id: routes,
      name: 'routes',
      network_id,
      static_route: [{ destination_prefix: '0.0.0.0/0', gateway_id: gateway, next_hop_address: '' }],
    },
    vpc_subnet: {
      id: subnet_id,
      name: 'sub',
      zone,
      network_id,
      v4_cidr_blocks: ['10.0.0.0/24'],
      route_table_id: routes,
    },
    iam_service_account: { id: account, name: 'app', description: 'Runs the shop' },
    resourcemanager_folder_iam_member: { id: 'a', role: 'editor', member: `serviceAccount:${account}` },
    kms_symmetric_key: {
      id: kms,
      name: 'main',
      default_algorithm: 'AES_256',
      rotation_period: '8760h0m0s',
      deletion_protection: true,
    },
    lockbox_secret: { id: secret, name: 'app', kms_key_id: kms, password_payload_specification: [] },
    dns_zone: { id: dns, name: 'inside', zone: 'shop.internal.', public: false, private_networks: [network_id] },
    mdb_postgresql_cluster: {
      ...{ id: cluster_id, name: 'pg', environment: 'PRODUCTION', network_id, host: [{ zone, subnet_id }] },
      config: [
        {
          version: '16',
          postgresql_config: {},
          resources: [{ resource_preset_id: 's3-c2-m8', disk_size: 10, disk_type_id: 'network-ssd' }],
        },
      ],
    },
    storage_bucket: {
      ...{
        id: 'acme.files',
        bucket: 'acme.files',
        acl: 'private',
        max_size: 5 * 2 ** 30,
        versioning: [{ enabled: true }],
      },
      server_side_encryption_configuration: [
        { rule: [{ apply_server_side_encryption_by_default: [{ kms_master_key_id: kms }] }] },
      ],
    },
    cloudregistry_registry: { id: id('cloud-registry v0 registry'), name: 'images', kind: 'DOCKER', type: 'LOCAL' },
    cm_certificate: {
      id: id('certificate-manager certificate'),
      name: 'tls',
      domains: ['shop.example.com', '*.shop.example.com'],
      managed: [{ challenge_type: 'DNS_CNAME' }],
    },
    serverless_container: {
      ...{
        id: container,
        name: 'app',
        memory: 128,
        cores: 1,
        concurrency: 0,
        execution_timeout: '3s',
        service_account_id: account,
      },
      image: [
        {
          url: 'cr.yandex/x/app:1',
          args: ['--port', '80'],
          environment: { DB_HOST: `c-${cluster_id}.rw.mdb.yandexcloud.net` },
        },
      ],
      secrets: [{ id: secret, version_id: version?.['id'], key: 'password', environment_variable: 'DB_PASSWORD' }],
    },
    function: {
      ...{
        id: id('serverless function'),
        name: 'job',
        runtime: 'nodejs22',
        entrypoint: 'index.handler',
        memory: 128,
        execution_timeout: '3',
      },
      package: [{ bucket_name: 'acme.files', object_name: 'job.zip', sha_256: 'a'.repeat(64) }],
    },
    logging_group: { id: id('logging group'), name: 'logs', retention_period: '48h0m0s' },
    function_trigger: {
      ...{ id: id('serverless trigger'), name: 'nightly', timer: [{ cron_expression: '0 3 ? * * *', payload: '' }] },
      function: [{ id: id('serverless function'), service_account_id: account, tag: '', retry_attempts: '' }],
    },
    api_gateway: {
      ...{ id: id('serverless api-gateway'), name: 'api', execution_timeout: '300', log_options: [] },
      spec: stringify(specFor('/jobs', id('serverless function'))),
    },
    kubernetes_cluster: {
      ...{ id: k8s, name: 'k8s', network_id, service_account_id: account, node_service_account_id: account },
      master: [
        {
          version: '1.31',
          zonal: [{ zone, subnet_id }],
          master_location: [],
          external_v4_endpoint: 'https://192.0.2.1',
        },
      ],
    },
    lb_target_group: { id: targets, name: 'web', target: [{ subnet_id, address: '10.0.0.5' }] },
    lb_network_load_balancer: {
      ...{ id: id('load-balancer network-load-balancer'), name: 'web', type: 'external' },
      listener: [
        { name: 'http', port: 80, target_port: 80, protocol: 'tcp', external_address_spec: [{ address: '192.0.2.2' }] },
      ],
      attached_target_group: [
        { target_group_id: targets, healthcheck: [{ tcp_options: [{ port: 80 }], http_options: [] }] },
      ],
    },
  };
  const elsewhere = {
    resourcemanager_folder: { id: folder?.id, name: 'staging', cloud_id: folder?.cloudId },
    lockbox_secret_version: {
      id: 'v',
      secret_id: secret,
      entries: [{ key: 'password', text_value: 'canary-password' }],
    },
    resourcemanager_cloud_iam_member: {
      id: 'g',
      cloud_id: CLOUD_ID,
      role: 'auditor',
      member: `serviceAccount:${account}`,
    },
    lockbox_secret_iam_binding: {
      id: 'b',
      secret_id: secret,
      role: 'lockbox.payloadViewer',
      members: [`serviceAccount:${account}`],
    },
    serverless_container_iam_binding: {
      id: 'c',
      container_id: container,
      role: 'serverless-containers.containerInvoker',
      members: ['system:allUsers'],
    },
    dns_recordset: { id: 'd', zone_id: dns, name: 'web', type: 'A', ttl: 600, data: ['10.0.0.5', '10.0.0.6'] },
    mdb_postgresql_user: {
      ...{ id: 'e', cluster_id, name: 'app', password: 'canary-password', conn_limit: 20, login: true },
      deletion_protection: 'false',
    },
    mdb_postgresql_database: {
      id: 'f',
      cluster_id,
      name: 'shop',
      owner: 'app',
      lc_type: 'en_US.UTF-8',
      deletion_protection: 'unspecified',
      extension: [{ name: 'uuid-ossp' }],
    },
    kubernetes_node_group: {
      ...{ id: id('managed-kubernetes node-group'), name: 'nodes', cluster_id: k8s },
      allocation_policy: [{ location: [{ zone }] }],
      scale_policy: [{ fixed_scale: [{ size: 1 }], auto_scale: [] }],
      instance_template: [
        {
          platform_id: 'standard-v3',
          resources: [{ cores: 2, memory: 4 }],
          boot_disk: [{ size: 96 }],
          network_interface: [{ subnet_ids: [subnet_id], nat: true }],
        },
      ],
    },
  };
  const resources = Object.entries({ ...inFolder, ...elsewhere }).map(([type, values]) => ({
    mode: 'managed',
    type: `yandex_${type}`,
    name: 'this',
    instances: [{ attributes: { ...(type in inFolder && { folder_id: FOLDER }), ...values } }],
  }));
  return JSON.stringify({ version: 4, resources });
}

test("a bucket's nested settings come over in the API's spelling", async () => {
  const attributes = {
    ...{ id: 'files', bucket: 'files', folder_id: FOLDER, policy: '{"Statement":[]}' },
    cors_rule: [{ allowed_methods: ['GET'], allowed_origins: ['*'], expose_headers: [], max_age_seconds: 0 }],
    website: [{ index_document: 'index.html', error_document: '', routing_rules: '' }],
    lifecycle_rule: [
      { id: 'old', enabled: true, prefix: 'logs/', expiration: [{ days: 7, date: '' }], transition: [] },
      { id: 'versions', enabled: false, noncurrent_version_transition: [{ days: 3, storage_class: 'STANDARD_IA' }] },
    ],
  };
  const cloud = await openYcWithKnobs();
  const resources = [{ mode: 'managed', type: 'yandex_storage_bucket', name: 'files', instances: [{ attributes }] }];
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, resources }));
  const { stdout } = await cloud.run(['import', '--from-terraform', 'terraform.tfstate', '--stack', 'shop']);
  expect(parse(stdout).workflow[0].input).toEqual({
    name: 'files',
    max_size_gib: 0,
    cors: [{ allowed_methods: ['GET'], allowed_origins: ['*'] }],
    lifecycle_rules: [
      { id: 'versions', enabled: false, noncurrent_transitions: [{ noncurrent_days: 3, storage_class: 'COLD' }] },
      { id: 'old', enabled: true, filter: { prefix: 'logs/' }, expiration: { days: 7 } },
    ],
    website_settings: { index: 'index.html' },
    policy: { Statement: [] },
  });
});

const TRIGGERED = {
  container: [{ id: 'bba1', path: '/in', service_account_id: 'aje1', retry_attempts: '2', retry_interval: '30' }],
  dlq: [{ queue_id: 'yrn:yc:ymq:ru-central1:b1g1:dead', service_account_id: 'aje1' }],
};
const WINDOW = { day: 'friday', start_time: '10:00:00.000000000', duration: '4h30m0s' };

test.each<[string, object, object]>([
  [
    'function_trigger',
    {
      ...TRIGGERED,
      object_storage: [{ bucket_id: 'files', create: true, delete: false, batch_cutoff: '5', batch_size: '' }],
    },
    {
      ...{ type: 'object_storage', bucket_id: 'files', events: ['create-object'], batch_cutoff_seconds: 5 },
      ...{ container_id: 'bba1', container_path: '/in', dead_letter_queue: TRIGGERED.dlq[0] },
      retry_settings: { retry_attempts: 2, interval_seconds: 30 },
    },
  ],
  [
    'function_trigger',
    { ...TRIGGERED, logging: [{ group_id: 'e231', levels: ['error'], resource_types: ['app'], batch_cutoff: '1' }] },
    { type: 'logging', log_group_id: 'e231', levels: ['ERROR'], resource_types: ['app'] },
  ],
  [
    'serverless_container',
    {
      memory: 128,
      execution_timeout: '3s',
      image: [{ url: 'cr.yandex/x/app:1' }],
      log_options: [{ log_group_id: 'e231', min_level: 'WARN' }],
    },
    { log_options: { log_group_id: 'e231', min_level: 'WARN' } },
  ],
  [
    'kubernetes_cluster',
    {
      ...{ network_id: 'enp1', service_account_id: 'aje1', node_service_account_id: 'aje1' },
      master: [
        {
          zonal: [{ zone, subnet_id: 'e9b1' }],
          maintenance_policy: [{ auto_upgrade: true, maintenance_window: [WINDOW] }],
          master_logging: [{ enabled: true, folder_id: FOLDER, log_group_id: '', audit_enabled: true }],
        },
      ],
    },
    {
      maintenance_policy: {
        auto_upgrade: true,
        maintenance_window: [{ day: 'friday', start_time: '10:00', duration: '4h30m' }],
      },
      master_logging: { enabled: true, audit_enabled: true },
    },
  ],
])('the nested blocks of a %s become inputs', async (type, values, input) => {
  const cloud = await openYcWithKnobs();
  const instances = [{ attributes: { id: 'abc1', name: 'one', folder_id: FOLDER, ...values } }];
  const resources = [{ mode: 'managed', type: `yandex_${type}`, name: 'one', instances }];
  cloud.writeText('terraform.tfstate', JSON.stringify({ version: 4, resources }));
  const { stdout } = await cloud.run(['import', '--from-terraform', 'terraform.tfstate', '--stack', 'shop']);
  expect(parse(stdout).workflow[0].input).toMatchObject(input);
});

test('the services come over from Terraform without a change, with and without --live', {
  timeout: 60_000,
}, async () => {
  const cloud = await openServices(EVERYTHING);
  cloud.writeText('terraform.tfstate', stateOf(cloud));
  // As Terraform would have left them: without infra's labels and log.
  cloud.writeText('.infra/eventlog.jsonl', '');
  cloud.fake.change(({ resources, services, folders }) => {
    const rows = Object.values(services).flatMap((table) => Object.values(table).map(({ row }) => row));
    for (const one of [...rows, ...[resources.network, resources.subnet, folders].flatMap((all) => Object.values(all))])
      Object.assign(one, 'tags' in one ? { tags: [] } : { labels: {} });
  });
  for (const flags of [[], ['--live', '--credential', 'sandbox']]) {
    const ended = await cloud.run([
      'import',
      '--from-terraform',
      'terraform.tfstate',
      '--stack',
      'shop',
      '--format',
      'json',
      ...flags,
    ]);
    expectExit(ended, 0);
    expect(ended.stdout).not.toContain('canary');
    const { playbook, resources, left_out } = JSON.parse(ended.stdout);
    expect([left_out, resources]).toMatchObject([
      [{ what: ['yandex_lockbox_secret_version.this'] }],
      { whole: 29, held: 0 },
    ]);
    expect(playbook).toContain('cluster_dependency');
    cloud.writeText('playbook.yaml', playbook);
    expect(Object.values(await changes(cloud)).filter((change) => change !== 'update')).toEqual([]);
    const { steps } = (await cloud.plan()).plan;
    expect(
      steps.flatMap(({ address, diff }) =>
        Object.keys(diff)
          .filter((key) => key !== 'labels')
          .map((key) => `${address} ${key}`),
      ),
    ).toEqual([]);
  }
  const shown = await cloud.run(['adopt', 'playbook.yaml', '--format', 'json']);
  const adopted = await cloud.run([
    'adopt',
    'playbook.yaml',
    '--format',
    'json',
    '--confirm',
    JSON.parse(shown.stdout).digest,
  ]);
  expect(JSON.parse(adopted.stdout).steps.map(({ outcome }: { outcome: string }) => outcome)).toEqual(
    Array(29).fill('adopted'),
  );
  expect(writesOf(cloud)).toEqual([]);
});
