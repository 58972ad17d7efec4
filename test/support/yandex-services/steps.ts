import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { FakeYcKnobs } from '../../../src/emulator/yc/options.ts';
import type { Stored } from '../../../src/emulator/yc/world/state.ts';
import type { CommandRunner, Program } from '../../../src/providers/command-runner.ts';
import type { Timing } from '../../../src/providers/google/transport/timing.ts';
import { IMAGE, KEY, ZONE } from '../../providers/yandex/support/steps.ts';
import { expectExit } from '../cloud/google.ts';
import { FOLDER, openYcCloudInside, YcCloud } from '../cloud/yandex.ts';
import { infraInside } from '../program/cli-host.ts';
import { ROOT } from '../program/cli-process.ts';
import { runnerInside } from '../yc-inside.ts';

export const SERVICE = readFileSync(join(ROOT, 'fixtures/playbooks/yandex-service/playbook.yaml'), 'utf8');

export function openYcWithKnobs(knobs: FakeYcKnobs = {}): Promise<YcCloud> {
  return openYcCloudInside({ knobs });
}

type Run = CommandRunner['run'];

/** The same cloud, with every command passing through `around`. */
export function intercepted(
  { folder, tools, executable, fake }: YcCloud,
  around: (run: Run) => Run,
  timing?: Timing,
): YcCloud {
  const runnerOf = (program: Program) => ({ run: around(runnerInside(program).run) });
  return new YcCloud(folder, tools, executable, fake, (argv, options) =>
    infraInside(argv, { ...options, runnerOf, timing }),
  );
}

/** Steps by name: the kind, the input, and further keys of the step. */
export type Steps = Readonly<Record<string, readonly [kind: string, input: object, keys?: object]>>;

export function declareServices(cloud: YcCloud, steps: Steps, top: object = {}): void {
  const defaults = {
    provider: 'yandex',
    stack: 'shop',
    reconcile: 'enforce',
    auth: { type: 'yc_profile' },
    settings: { folder_id: FOLDER },
    identity: { project: 'acme', owner: 'platform' },
  };
  const workflow = Object.entries(steps).map(([step, [kind, input, keys]]) => ({
    step,
    action: `yandex.${kind}.ensure`,
    input,
    ...keys,
  }));
  cloud.writeText(
    'playbook.yaml',
    JSON.stringify({ apiVersion: 'infra/v1', metadata: { name: 'shop' }, defaults, workflow, ...top }, null, 1),
  );
}

/** The steps with some inputs changed. An undefined value removes an input. */
export function edited(steps: Steps, inputs: Readonly<Record<string, object>>): Steps {
  return Object.fromEntries(
    Object.entries(steps).map(([name, [kind, input, keys = {}]]) => [
      name,
      [kind, { ...input, ...inputs[name] }, keys],
    ]),
  );
}

export function only(steps: Steps, ...names: readonly string[]): Steps {
  return Object.fromEntries(Object.entries(steps).filter(([name]) => names.includes(name)));
}

/** The steps that a plan would change, with their changes. */
export async function changes(cloud: YcCloud, ...flags: readonly string[]): Promise<Record<string, string>> {
  const { plan } = await cloud.plan(...flags);
  return Object.fromEntries(
    plan.steps.filter(({ change }) => change !== 'none').map(({ address, change }) => [address, change]),
  );
}

/** Applies, and checks that neither a plan nor drift finds anything afterwards. */
export async function settled(cloud: YcCloud, ...flags: readonly string[]): Promise<void> {
  await cloud.applied(...flags);
  expect(await changes(cloud)).toEqual({});
  expectExit(await cloud.run(['drift', '--credential', 'sandbox']), 0);
}

/** Applies, and checks that only drift finds something afterwards: a setting that somebody has changed by hand. */
export async function appliedBesideDrift(cloud: YcCloud): Promise<void> {
  await cloud.applied();
  expect(await changes(cloud)).toEqual({});
  expectExit(await cloud.run(['drift', '--credential', 'sandbox']), 2);
}

export async function openServices(steps: Steps, knobs: FakeYcKnobs = {}): Promise<YcCloud> {
  const cloud = await openYcWithKnobs(knobs);
  declareServices(cloud, steps);
  await cloud.applied();
  cloud.fake.clearCommands();
  return cloud;
}

export async function destroy(cloud: YcCloud, ...flags: readonly string[]) {
  const argv = ['destroy', 'playbook.yaml', '--format', 'json', ...flags];
  const planned = await cloud.run(argv);
  const { digest } = JSON.parse(planned.stdout);
  return digest ? await cloud.run([...argv, '--confirm', digest]) : planned;
}

/** Without those that the cloud has made by itself. */
export function stored(cloud: YcCloud, words: string): readonly Stored[] {
  return Object.values(cloud.fake.state().services[words] ?? {}).filter(({ madeFor }) => madeFor === undefined);
}

export function theOne(cloud: YcCloud, words: string): Stored {
  const [one, ...more] = stored(cloud, words);
  if (one === undefined || more.length > 0) throw new Error(`there is not exactly one ${words}`);
  return one;
}

/** How many there are of each kind, part and grant. */
export function census(cloud: YcCloud): Readonly<Record<string, number>> {
  const { services, grants } = cloud.fake.state();
  const counts: Record<string, number> = { ...cloud.counts, grants: Object.values(grants).flat().length };
  for (const words of Object.keys(services))
    for (const { parts } of stored(cloud, words)) {
      counts[words] = (counts[words] ?? 0) + 1;
      for (const [part, rows] of Object.entries(parts))
        counts[`${words}: ${part}`] = (counts[`${words}: ${part}`] ?? 0) + rows.length;
    }
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
}

export function writesOf(cloud: YcCloud): readonly string[] {
  return cloud.commands.filter((words) => words !== '' && !/ (list|get|whoami)\b/.test(words));
}

export const CLOUD_ID = 'b1gfakecloud00000001';

/** An API gateway's specification with one route. */
export function specFor(route: string, functionId = '{{ steps.function.resource.id }}') {
  const integration = { type: 'cloud_functions', function_id: functionId };
  return {
    openapi: '3.0.0',
    info: { title: 'Shop', version: '1.0.0', description: '' },
    paths: { [route]: { get: { 'x-yc-apigateway-integration': integration } } },
  };
}

const RELEASED = { protect: false };
export const SUBNET = { name: 'sub', zone_id: ZONE, ipv4_cidr: '10.0.0.0/24', network_dependency: 'net' };
const HOST = { zone_id: ZONE, subnet_dependency: 'sub' };
const PASSWORD_ENTRY = {
  environment_variable: 'DB_PASSWORD',
  id: '{{ steps.secret.resource.id }}',
  version_id: '{{ steps.password.resource.version_id }}',
  key: 'password',
};

/** Every kind beyond the basic ones. */
export const EVERYTHING: Steps = {
  net: ['vpc.network', { name: 'net', labels: { team: 'shop' } }],
  gateway: ['vpc.gateway', { name: 'nat' }],
  routes: [
    'vpc.route_table',
    {
      name: 'routes',
      network_dependency: 'net',
      static_routes: [{ destination_prefix: '0.0.0.0/0', gateway_dependency: 'gateway' }],
    },
  ],
  sub: ['vpc.subnet', { ...SUBNET, route_table_dependency: 'routes' }],
  account: ['iam.service_account', { name: 'app', description: 'Runs the shop' }],
  editor: ['iam.grant', { role: 'editor', service_account_dependency: 'account', folder_id: FOLDER }],
  kms: [
    'kms.key',
    { name: 'main', default_algorithm: 'aes-256', rotation_period_hours: 8760, deletion_protection: true },
    RELEASED,
  ],
  secret: ['lockbox.secret', { name: 'app', kms_key_dependency: 'kms' }, RELEASED],
  password: ['lockbox.version', { lockbox_dependency: 'secret', key: 'password', generate: {} }],
  reader: [
    'iam.grant',
    { role: 'lockbox.payloadViewer', service_account_dependency: 'account', lockbox_dependency: 'secret' },
  ],
  key: ['iam.access_key', { service_account_dependency: 'account', lockbox_dependency: 'secret' }],
  signer: ['iam.authorized_key', { service_account_dependency: 'account', lockbox_dependency: 'secret' }],
  github: [
    'iam.federation',
    {
      name: 'github',
      issuer: 'https://ci.example.com',
      jwks_url: 'https://ci.example.com/jwks',
      audiences: ['shop', 'blog'],
    },
  ],
  pipeline: [
    'iam.federated_credential',
    {
      service_account_dependency: 'account',
      federation_dependency: 'github',
      external_subject_id: 'repo:acme@1/shop@2:environment:prod',
    },
  ],
  auditor: ['iam.grant', { role: 'auditor', service_account_dependency: 'account', cloud_id: CLOUD_ID }],
  logs: ['logging.group', { name: 'logs', retention_period_hours: 48 }, RELEASED],
  zone: ['dns.zone', { name: 'inside', zone: 'shop.internal', visibility: 'private', network_dependency: 'net' }],
  web: [
    'dns.record_set',
    { dns_zone_dependency: 'zone', name: 'web.shop.internal', type: 'A', data: ['10.0.0.6', '10.0.0.5'] },
  ],
  text: [
    'dns.record_set',
    { dns_zone_dependency: 'zone', name: 'shop.internal', type: 'TXT', data: [`v=DKIM1; p=${'k'.repeat(300)}`] },
  ],
  pg: [
    'postgresql.cluster',
    {
      name: 'pg',
      network_dependency: 'net',
      hosts: [HOST],
      version: 16,
      resource_preset_id: 's3-c2-m8',
      disk_size_gib: 10,
    },
    RELEASED,
  ],
  owner: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'app', password: '{{ steps.password.value }}', conn_limit: 20 },
  ],
  db: [
    'postgresql.database',
    { cluster_dependency: 'pg', name: 'shop', owner: 'app', extensions: ['uuid-ossp'], lc_ctype: 'en_US.UTF-8' },
    RELEASED,
  ],
  analyst: [
    'postgresql.user',
    { cluster_dependency: 'pg', name: 'analyst', permissions: ['shop'], grants: ['mdb_monitor'] },
  ],
  bucket: [
    'storage.bucket',
    {
      name: 'acme.files',
      versioning: 'enabled',
      kms_key_dependency: 'kms',
      max_size_gib: 5,
      grants: [{ service_account_id: 'ajereader00000000001', access: 'read' }],
    },
    RELEASED,
  ],
  registry: ['cloudregistry.registry', { name: 'images', registry_kind: 'docker' }, RELEASED],
  tls: ['certificatemanager.certificate', { name: 'tls', domains: ['shop.example.com', '*.shop.example.com'] }],
  container: [
    'serverless.container',
    {
      name: 'app',
      image: 'cr.yandex/x/app:1',
      service_account_dependency: 'account',
      args: ['--port', '80'],
      environment: { DB_HOST: '{{ steps.pg.resource.host }}' },
      lockbox_variables: [PASSWORD_ENTRY],
    },
  ],
  public: [
    'iam.grant',
    { role: 'serverless-containers.containerInvoker', subject: 'system:allUsers', container_dependency: 'container' },
  ],
  function: [
    'serverless.function',
    {
      name: 'job',
      runtime: 'nodejs22',
      entrypoint: 'index.handler',
      package_bucket_name: '{{ steps.bucket.resource.name }}',
      package_object_name: 'job.zip',
      package_sha256: 'a'.repeat(64),
    },
  ],
  nightly: [
    'serverless.trigger',
    {
      name: 'nightly',
      type: 'timer',
      cron_expression: '0 3 ? * * *',
      function_dependency: 'function',
      service_account_dependency: 'account',
    },
  ],
  api: ['serverless.api_gateway', { name: 'api', spec: specFor('/jobs') }],
  folder: ['resourcemanager.folder', { name: 'staging' }, RELEASED],
  k8s: [
    'kubernetes.cluster',
    {
      name: 'k8s',
      network_dependency: 'net',
      master_locations: [HOST],
      version: '1.31',
      public_ip: true,
      service_account_dependency: 'account',
      node_service_account_dependency: 'account',
    },
    RELEASED,
  ],
  nodes: [
    'kubernetes.node_group',
    { name: 'nodes', cluster_dependency: 'k8s', ...HOST, cores: 2, memory_gib: 4, fixed_size: 1, nat: true },
  ],
  snapshots: ['compute.snapshot_schedule', { name: 'backups', cron_expression: '0 2 ? * *', snapshot_count: 7 }],
  ydb: ['ydb.database', { name: 'orders', storage_size_gib: 10, throttling_rcu: 50 }, RELEASED],
  targets: ['loadbalancer.target_group', { name: 'web', targets: [{ subnet_dependency: 'sub', address: '10.0.0.5' }] }],
  balancer: [
    'loadbalancer.network_balancer',
    {
      name: 'web',
      type: 'external',
      listeners: [{ name: 'http', port: 80 }],
      target_groups: [{ target_group_dependency: 'targets', health_check_port: 80 }],
    },
  ],
};

/** A change in place for each kind that has one. */
export const EDITS = {
  net: { labels: { tier: 'prod' } },
  github: { jwks_url: 'https://ci.example.com/keys', audiences: ['shop', 'a,b'], disabled: true },
  gateway: { name: 'egress' },
  routes: { static_routes: [{ destination_prefix: '10.8.0.0/16', next_hop_address: '10.0.0.9' }] },
  account: { description: 'Serves the shop', labels: { team: 'shop' } },
  kms: { deletion_protection: false, rotation_period_hours: 24 },
  secret: { description: 'Of the shop', labels: { team: 'shop' } },
  password: { revision: 2 },
  key: { revision: 2 },
  signer: { key_algorithm: 'RSA_4096' },
  logs: { retention_period_hours: 96 },
  zone: { description: 'Inside' },
  web: { data: ['10.0.0.6', '10.0.0.7'] },
  text: { data: ['v=spf1 "quoted" -all'] },
  pg: { disk_size_gib: 20, version: 17, serverless_access: true },
  owner: { conn_limit: 30 },
  db: { extensions: [] },
  analyst: { permissions: [], login: false },
  bucket: {
    grants: [{ service_account_id: 'ajereader00000000001', access: 'write' }],
    public_read: true,
    kms_key_dependency: undefined,
    kms_key_id: '',
    labels: { team: 'shop' },
  },
  registry: { description: 'Images' },
  tls: { name: 'shop' },
  container: { image: 'cr.yandex/x/app:2', args: undefined },
  function: { package_sha256: 'b'.repeat(64), memory_mib: 256 },
  nightly: { cron_expression: '0 4 ? * MON', labels: { team: 'shop' } },
  api: { spec: specFor('/tasks') },
  folder: { description: 'Staging' },
  k8s: { version: '1.32' },
  nodes: { fixed_size: 2, preemptible: true },
  snapshots: { cron_expression: '@weekly', snapshot_labels: { team: 'shop' } },
  ydb: { storage_size_gib: 20 },
  targets: { targets: [{ subnet_dependency: 'sub', address: '10.0.0.6' }] },
  balancer: {
    target_groups: [{ target_group_dependency: 'targets', health_check_port: 80, health_check_path: '/healthz' }],
  },
};

/** The basic kinds, with the inputs that name other services or need a restart. */
export const MACHINE: Steps = {
  ...only(EVERYTHING, 'net', 'gateway', 'routes', 'sub', 'account'),
  other: ['vpc.route_table', { name: 'other', network_dependency: 'net' }],
  group: [
    'vpc.security_group',
    {
      name: 'group',
      network_dependency: 'net',
      rules: [{ direction: 'ingress', protocol: 'any', port: 53, cidr: '10.0.0.0/8' }],
    },
  ],
  address: ['vpc.address', { name: 'spare', zone_id: ZONE, description: 'Spare', labels: { team: 'shop' } }],
  boot: ['compute.disk', { name: 'boot', zone_id: ZONE, image_id: IMAGE, size_gib: 20 }, { protect: false }],
  data: [
    'compute.disk',
    { name: 'data', zone_id: ZONE, blank: true, size_gib: 1860, type: 'network-ssd-io-m3', description: 'Data' },
    { protect: false },
  ],
  logs: ['compute.disk', { name: 'logs', zone_id: ZONE, blank: true, size_gib: 10 }, { protect: false }],
  machine: [
    'compute.instance',
    {
      ...{
        name: 'machine',
        zone_id: ZONE,
        cores: 2,
        memory_gib: 2,
        hostname: 'web.shop.internal',
        ssh_public_key: KEY,
      },
      ...{
        boot_disk_dependency: 'boot',
        subnet_dependency: 'sub',
        nat: true,
        ipv4_address: '10.0.0.5',
        preemptible: true,
      },
      service_account_dependency: 'account',
      secondary_disks: [{ disk_dependency: 'data', device_name: 'data' }],
    },
    { allow_restart: true },
  ],
};

export const MACHINE_EDITS = {
  sub: { route_table_dependency: 'other' },
  group: { rules: [{ direction: 'egress', protocol: 'any', cidr: '0.0.0.0/0' }] },
  address: { labels: undefined },
  machine: {
    cores: 4,
    memory_gib: 8,
    preemptible: false,
    description: 'Web',
    secondary_disks: [{ disk_dependency: 'logs', device_name: 'logs' }],
  },
};
