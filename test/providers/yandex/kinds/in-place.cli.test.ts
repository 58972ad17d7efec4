// Each field of each kind that is planned in place is changed by itself, and converges on the default fake.
// To the log of the round before, each of those changes is one by hand, which drift must find.

import { expect, test } from 'vitest';
import { sha256Hex } from '../../../../src/core/values/value.ts';
import { ALL_KINDS } from '../../../../src/providers/yandex/actions.ts';
import { fieldKey } from '../../../../src/providers/yandex/define-kind.ts';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER, YcCloud } from '../../../support/cloud/yandex.ts';
import { MACHINE as SMALL_MACHINE } from '../../../support/scenes/yandex.ts';
import { LOG, unnoticed, unwatchedIfUndeclared } from '../../../support/yandex-services/by-hand.ts';
import { issue } from '../../../support/yandex-services/certificates.ts';
import { EVENTS, QUEUE } from '../../../support/yandex-services/events.ts';
import {
  changes,
  declareServices,
  EVERYTHING,
  edited,
  MACHINE,
  only,
  openYcWithKnobs,
  type Steps,
} from '../../../support/yandex-services/steps.ts';
import { isUpdatable } from '../support/fields.ts';
import { KEY } from '../support/steps.ts';

const idOf = (step: string) => `{{ steps.${step}.resource.id }}`;
const rules = (port: number) => [{ direction: 'ingress', protocol: 'tcp', port, cidr: '10.0.0.0/8' }];
const ROBOT = { service_account_dependency: 'robot' };
const VARIABLE = { environment_variable: 'A', id: idOf('spare'), key: 'a' };
const COMPOSE = 'services: { app: { image: app } }';
const CERTIFICATES = { '0a01': issue('0a01'), '0a02': issue('0a02') };
const pemOf = (serial: string) => ({ serial, chain_file: `${serial}.crt`, key_file: `${serial}.key` });

const { reader, auditor, public: _, text, ...ONE_OF_EACH } = EVERYTHING;

const STEPS: Steps = edited(
  {
    ...edited(ONE_OF_EACH, { bucket: { grants: undefined } }),
    dumps: ['storage.bucket', { name: 'acme-dumps', grants: [{ ...ROBOT, access: 'read' }] }],
    ...only(EVENTS, 'uploads', 'jobs', 'errors'),
    ...only(MACHINE, 'other', 'group', 'address', 'boot', 'data', 'machine'),
    system: ['compute.disk', { ...MACHINE['boot']?.[1], name: 'system' }],
    host: [
      'compute.instance',
      { ...SMALL_MACHINE, name: 'host', boot_disk_dependency: 'system', address_dependency: 'address' },
      { allow_restart: true },
    ],
    fixed: ['vpc.address', { ...MACHINE['address']?.[1], name: 'fixed' }],
    lan: ['vpc.network', { name: 'lan' }],
    admins: ['vpc.security_group', { name: 'admins', network_dependency: 'net', rules: rules(22) }],
    robot: ['iam.service_account', { name: 'robot' }],
    robots: ['iam.grant', { role: 'admin', ...ROBOT, folder_id: FOLDER }],
    spare: ['lockbox.secret', { name: 'spare' }],
    entry: ['lockbox.version', { lockbox_dependency: 'spare', key: 'a', data: '{{ env.FIRST }}' }],
    entries: ['lockbox.version', { lockbox_dependency: 'spare', entries: [{ key: 'b', generate: {} }] }],
    generated: ['lockbox.version', { lockbox_dependency: 'spare', key: 'c', generate: {} }],
    audit: ['logging.group', { name: 'audit' }],
    imported: ['certificatemanager.certificate', { name: 'imported', ...pemOf('0a01') }],
    worker: ['serverless.container', { name: 'worker', image: 'cr.yandex/x/app:1' }],
    task: ['serverless.function', { ...EVERYTHING['function']?.[1], name: 'task', package_bucket_name: 'code' }],
    pool: ['kubernetes.node_group', { ...EVERYTHING['nodes']?.[1], name: 'pool', fixed_size: undefined }],
    replica: ['postgresql.cluster', { ...EVERYTHING['pg']?.[1], name: 'replica' }],
  },
  {
    container: { environment: {}, lockbox_variables: [], ...ROBOT },
    function: { package_bucket_name: 'code' },
    owner: { password: '{{ env.FIRST }}' },
    machine: { platform_id: 'standard-v3', core_fraction: 100, secondary_disks: [] },
    pool: { auto_scale: { min: 1, max: 2, initial: 1 } },
  },
);

/** An edit for each of the inputs. */
const each = (inputs: object) => Object.entries(inputs).map(([key, value]) => ({ [key]: value }));
const PROTECTION = [{ deletion_protection: true }, { deletion_protection: false }];
const GROUPS = [
  { security_group_dependency: 'group' },
  { security_group_dependency: undefined, security_group_ids: [idOf('group'), idOf('admins')] },
];
const RUNTIME = each({
  ...{ memory_mib: 4096, execution_timeout_seconds: 30, concurrency: 2, ...ROBOT, network_dependency: 'net' },
  ...{ environment: { HOSTS: 'a,b' }, log_options: { min_level: 'WARN' } },
  lockbox_variables: [{ ...VARIABLE, key: 'b', version_id: '{{ steps.entries.resource.version_id }}' }],
});

/** The edits of each step, in order. A kind with many fields has several steps, so that there are fewer runs. */
const EDITS: Readonly<Record<string, readonly object[]>> = {
  sub: each({
    route_table_dependency: 'other',
    dhcp_options: { domain_name: 'shop.internal', domain_name_servers: ['10.0.0.3', '10.0.0.2'] },
  }),
  routes: [{ static_routes: [] }],
  group: [{ rules: rules(80) }],
  address: PROTECTION,
  github: [{ jwks_url: 'https://ci.example.com/keys', audiences: ['a,b'], disabled: true }, { disabled: false }],
  boot: [{ size_gib: 30 }],
  machine: each({
    ...{ memory_gib: 8, cores: 4, core_fraction: 50, platform_id: 'standard-v2', preemptible: false, ...ROBOT },
    secondary_disks: [{ disk_dependency: 'data', device_name: 'data' }],
    nat: false,
  }),
  host: [
    ...GROUPS,
    ...each({ os_login: true, serial_port: true, metadata_options: { gce_http_token: false } }),
    { docker_compose_file: 'compose.yml', docker_compose_sha256: sha256Hex(COMPOSE) },
    { address_dependency: 'fixed' },
    { platform_id: 'standard-v3-t4', core_fraction: 100, gpus: 1, cores: 4, memory_gib: 16 },
  ],
  kms: each({ default_algorithm: 'aes-128', rotation_period_hours: 24, deletion_protection: false }),
  secret: PROTECTION,
  entry: [{ data: '{{ env.SECOND }}', revision: 2 }, { key: 'renamed' }],
  entries: [{ entries: [{ key: 'b', generate: { length: 40 } }] }],
  generated: each({ generate: { length: 40 }, revision: 2 }),
  key: each({ revision: 2, id_entry: 'id', value_entry: 'value', lockbox_dependency: 'spare' }),
  signer: each({
    ...{ revision: 2, key_algorithm: 'RSA_4096' },
    ...{ json_entry: 'json', pem_entry: 'pem', lockbox_dependency: 'spare' },
  }),
  logs: each({ retention_period_hours: 96, data_stream: '/ru-central1/b1g1/etn1/logs' }),
  zone: [
    { network_dependency: 'lan' },
    { network_dependency: undefined, network_ids: [idOf('net'), idOf('lan')] },
    ...PROTECTION,
  ],
  web: [{ data: ['10.0.0.6', '10.0.0.7'] }],
  pg: [
    ...each({ version: 17, resource_preset_id: 's3-c4-m16', disk_size_gib: 20, disk_type_id: 'network-hdd' }),
    ...each({ backup_retain_period_days: 14, postgresql_config: { max_connections: 200 } }),
    ...GROUPS,
  ],
  replica: [
    ...each({ serverless_access: true, datalens_access: true, datatransfer_access: true, websql_access: true }),
    ...each({ yandexquery_access: true, backup_window_start: '0:30', maintenance_window: { day: 'SAT', hour: 3 } }),
    ...each({ performance_diagnostics: { sessions_sampling_interval: 30 }, pooling_mode: 'transaction' }),
    ...each({ pool_discard: false, deletion_protection: true }),
  ],
  owner: [{ password: '{{ env.SECOND }}', revision: 2 }, { conn_limit: 30 }],
  analyst: each({ permissions: [], grants: [], login: false }),
  db: each({ extensions: [], owner: 'analyst' }),
  bucket: each({
    ...{ default_storage_class: 'COLD', max_size_gib: 6, acl: 'public-read', versioning: 'suspended' },
    ...{ public_read: true, public_list: true, public_config_read: true, website_settings: { index: 'index.html' } },
    cors: [{ allowed_methods: ['GET'], allowed_origins: ['*'] }],
    lifecycle_rules: [{ id: 'old', expiration: { days: 7 } }],
    policy: { Statement: [{ Effect: 'Allow', Principal: '*', Action: 's3:GetObject' }] },
  }).concat({ kms_key_dependency: undefined, kms_key_id: '' }),
  dumps: each({ grants: [{ ...ROBOT, access: 'write' }] }),
  tls: PROTECTION,
  imported: [pemOf('0a02')],
  container: each({ image: 'cr.yandex/x/app:2', core_fraction: 50, min_instances: 1, command: ['sh'], args: [] }),
  worker: [...RUNTIME, { cores: 2 }],
  function: each({
    ...{ runtime: 'python312', entrypoint: 'main.run', tags: ['stable'] },
    ...{ package_bucket_name: 'other', package_object_name: 'other.zip', package_sha256: 'b'.repeat(64) },
  }),
  task: RUNTIME,
  nightly: each({
    ...{ cron_expression: '0 4 ? * MON', payload: 'a, "b"', function_dependency: 'task', function_tag: 'stable' },
    ...{ ...ROBOT, retry_settings: { retry_attempts: 2 } },
    dead_letter_queue: { queue_id: `${QUEUE}-dead`, service_account_id: idOf('robot') },
  }),
  uploads: each({
    ...{ bucket_id: 'other.files', events: ['delete-object'], prefix: '', suffix: '.jpg' },
    ...{ container_dependency: 'worker', container_path: '/other' },
  }),
  jobs: each({
    ...{ queue_id: `${QUEUE}-2`, queue_service_account_dependency: 'robot' },
    ...{ batch_size: 10, batch_cutoff_seconds: 20 },
  }),
  errors: each({
    ...{ log_group_dependency: 'audit', levels: ['WARN'] },
    ...{ resource_types: ['serverless.function'], resource_ids: ['app'], stream_names: ['out'] },
  }),
  api: each({
    spec: { openapi: '3.0.0', info: { title: 'Other', version: '2' }, paths: {} },
    ...{ variables: { stage: 'prod' }, execution_timeout_seconds: 30, network_dependency: 'net' },
    log_options: { min_level: 'ERROR' },
    domains: [{ domain: 'shop.example.com', certificate_dependency: 'imported' }],
  }),
  k8s: [
    ...each({ version: '1.32', ...ROBOT, node_service_account_dependency: 'robot' }),
    ...each({ maintenance_policy: { auto_upgrade: false }, master_logging: { audit_enabled: true } }),
    ...GROUPS,
  ],
  nodes: each({
    ...{ memory_gib: 8, cores: 4, core_fraction: 50, platform_id: 'standard-v2', preemptible: true },
    ...{ disk_size_gib: 64, disk_type_id: 'network-ssd', fixed_size: 2, container_runtime: 'docker' },
  }).concat(
    { node_taints: ['a=b:NoSchedule', 'c=:NoExecute'] },
    { node_taints: [] },
    { nat: false },
    { security_group_dependency: 'admins' },
  ),
  pool: [
    ...each({ auto_scale: { min: 0, max: 3, initial: 1 }, version: '1.33', deploy_policy: { max_expansion: 1 } }),
    ...each({ maintenance_policy: { auto_repair: false }, node_name: 'pool-{instance.index}' }),
    { network_acceleration_type: 'software-accelerated' },
    ...[{ 'example.com/role': 'db', tier: 1 }, { tier: 2 }, {}].map((labels) => ({ node_labels: labels })),
    { ssh_username: 'ann', ssh_public_key: KEY },
    { ssh_username: 'bob' },
  ],
  snapshots: [
    ...each({ cron_expression: '@weekly', snapshot_count: 3, disks: [{ disk_dependency: 'data' }] }),
    ...each({ snapshot_description: 'Weekly', snapshot_labels: { team: 'shop' } }),
    { snapshot_count: undefined, retention_period_hours: 48 },
  ],
  ydb: [...each({ storage_size_gib: 20, throttling_rcu: 5, provisioned_rcu: 2 }), ...PROTECTION],
  targets: [{ targets: [{ subnet_dependency: 'sub', address: '10.0.0.6' }] }],
  balancer: [
    { target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, healthy_threshold: 3 }] },
    ...PROTECTION,
  ],
};

const IN_PLACE = ALL_KINDS.flatMap(({ kind, fields }) =>
  fields.filter(isUpdatable).map((field) => `${kind}.${fieldKey(field)}`),
);

/** The first step of each kind with labels also gets the edits that all those kinds have. */
function editsOf(name: string): readonly object[] {
  const [action = '', input = {}] = STEPS[name] ?? [];
  const first = Object.keys(STEPS).find((other) => STEPS[other]?.[0] === action);
  const kind = ALL_KINDS.find((one) => [one.kind, `${one.service}_${one.kind}`].includes(action.replace('.', '_')));
  const common = { name: `${Object(input).name}-new`, description: 'New', labels: { tier: 'new' } };
  const own = Object.entries(common).filter(([key]) => name === first && IN_PLACE.includes(`${kind?.kind}.${key}`));
  return [...(EDITS[name] ?? []), ...each(Object.fromEntries(own))];
}

/** The keys that a diff may have without an edit: those that follow from other fields. */
const DERIVED = /^(labels|secret_sources|is_stored|older)$/;
/** No diff shows a secret. A new revision sends it. */
const SECRETS = ['data', 'password'];

function expectKept(ended: Awaited<ReturnType<YcCloud['apply']>>): void {
  expectExit(ended, 0);
  expect(ended.stdout.match(/a read shows another value[^.]*/g)).toBeNull();
}

test('each field that is planned in place converges, and is watched by drift', { timeout: 600_000 }, async () => {
  const { folder, tools, executable, fake, runs } = await openYcWithKnobs({ operationPolls: 0 });
  const cloud = new YcCloud(folder, tools, executable, fake, (argv, options) =>
    runs(argv, { ...options, env: { ...options?.env, FIRST: 'first-example', SECOND: 'second-example' } }),
  );
  cloud.writeText('.config/infra/config.yaml', 'expose_env: [FIRST, SECOND]\n');
  for (const [serial, { chain, key }] of Object.entries(CERTIFICATES)) {
    cloud.writeText(`${serial}.crt`, chain);
    cloud.writeText(`${serial}.key`, key);
  }
  cloud.writeText('compose.yml', COMPOSE);
  let steps = STEPS;
  declareServices(cloud, steps);
  expectKept(await cloud.converge());

  const converged = new Set<string>();
  for (let round = 0; Object.keys(STEPS).some((name) => round < editsOf(name).length); round += 1) {
    // The fake serialises its state after each command, and finished operations would be most of it.
    cloud.fake.change((state) => Object.assign(state, { operations: {} }));
    const edits = Object.fromEntries(Object.keys(STEPS).map((name) => [name, editsOf(name)[round] ?? {}]));
    steps = edited(steps, edits);
    declareServices(cloud, steps);
    const { plan } = await cloud.plan();
    for (const { address, change, kind, diff } of plan.steps) {
      const keys = Object.keys(edits[address] ?? {}).map((key) => key.replace(/_dependency$/, '_id'));
      // A difference that is left from the round before shows here.
      const left = Object.keys(diff).filter((key) => !keys.includes(key) && !DERIVED.test(key));
      expect.soft({ round, address, change, left }).toEqual({
        round,
        address,
        change: keys.length > 0 ? 'update' : 'none',
        left: [],
      });
      for (const key of keys.filter((one) => one in diff || SECRETS.includes(one))) converged.add(`${kind}.${key}`);
    }
    cloud.writeText('before.jsonl', cloud.readText(LOG));
    const stateBefore = structuredClone(cloud.fake.state());
    expectKept(await cloud.apply(plan.digest));
    // An edit that adds an input is undeclared to the old log. Its reversal is declared to the new one.
    expect.soft(await unnoticed(cloud, plan, 'before.jsonl')).toEqual([]);
    const stateAfter = structuredClone(cloud.fake.state());
    cloud.fake.change((state) => Object.assign(state, stateBefore));
    expect.soft(await unnoticed(cloud, plan, LOG)).toEqual([]);
    cloud.fake.change((state) => Object.assign(state, stateAfter));
    expect.soft(plan.steps.flatMap(unwatchedIfUndeclared)).toEqual([]);
  }
  expect(await changes(cloud)).toEqual({});
  expect(IN_PLACE.filter((field) => !converged.has(field))).toEqual([]);
});
