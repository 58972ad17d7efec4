import {
  at,
  byHand,
  DESCRIPTION,
  fixed,
  type Kind,
  labels,
  mutable,
  type Names,
  PAYMENTS,
  type Traits,
  usually,
  variable,
} from './kind.ts';

export const FOLDER_ID = 'b1gexamplefolder0001';
export const SECOND_FOLDER_ID = 'b1gexamplefolder0002';

export const CLOUD_ID = 'b1gfakecloud00000001';

const ISSUER = 'https://ci.example.com';
const GIB = 2 ** 30;
const zone_id = 'ru-central1-a';
const SSH_KEYS = ['x', 'y'].map((letter) => {
  const key = Buffer.concat([Buffer.from('\0\0\0\x0bssh-ed25519\0\0\0\x20'), Buffer.alloc(32, letter)]);
  return `ssh-ed25519 ${key.toString('base64')}`;
});
const COMMON = [DESCRIPTION, ...labels()];
const DATA = { holdsData: true } as const;
const CHILD = { loop: 'Yandex: child', mutableFields: [] } as const;

const gib = (size: number) => size * GIB;
const inNetwork = (names: Names) => ({ name: names.name, network_dependency: names.step('vpc') });
const host = (names: Names) => ({ zone_id, subnet_dependency: names.step('segment') });
const inCluster = (names: Names) => ({ name: names.name, cluster_dependency: names.step('pg') });
const storedKey = (names: Names) => ({
  service_account_dependency: names.step('robot'),
  lockbox_dependency: names.step('lockbox'),
});
const secretReader = (names: Names) => ({
  name: names.name,
  image: 'cr.yandex/x/app:1',
  service_account_dependency: names.step('robot'),
  lockbox_variables: [
    {
      environment_variable: 'PASSWORD',
      id: `{{ steps.${names.step('entry')}.resource.lockbox_id }}`,
      version_id: `{{ steps.${names.step('entry')}.resource.version_id }}`,
      key: names.of('entry'),
    },
  ],
});
const onlyName = ({ name }: Names) => ({ name });

/** An account's id has twenty characters. */
export const subjectNamed = (name: string) => `userAccount:aje${name.padStart(17, '0')}`;

function yandex(id: string, type: string, input: Kind['input'], traits: Traits = {}): Kind {
  return {
    id,
    action: `yandex.${type}.ensure`,
    type,
    loop: 'Yandex: update',
    input,
    needs: [],
    mutableFields: COMMON,
    ...traits,
  };
}

export const YANDEX_KINDS: readonly Kind[] = [
  yandex('vpc', 'vpc.network', onlyName),
  yandex(
    'segment',
    'vpc.subnet',
    (names) => ({ ...inNetwork(names), zone_id, ipv4_cidr: `10.${names.number}.0.0/24` }),
    {
      needs: ['vpc'],
    },
  ),
  yandex(
    'ports',
    'vpc.security_group',
    (names) => ({
      ...inNetwork(names),
      rules: [{ direction: 'ingress', protocol: 'tcp', port: 22, cidr: '10.0.0.0/8' }],
    }),
    {
      needs: ['vpc'],
      mutableFields: [
        ...COMMON,
        at('rules.0.v4Cidrs', mutable('rules.0.cidr', '10.0.0.0/8', '192.0.2.0/24', '0.0.0.0/0'), (cidr) => [cidr]),
      ],
    },
  ),
  yandex('ip', 'vpc.address', ({ name }) => ({ name, zone_id }), {
    mutableFields: [...COMMON, at('zoneId', fixed('zone_id', zone_id, 'ru-central1-b'))],
  }),
  yandex('latevpc', 'vpc.network', ({ name }) => ({ name, labels: { team: 'first' } }), {
    needs: ['robot'],
    lateResult: 'id',
    mutableFields: [DESCRIPTION, mutable('labels.team', 'first', 'second')],
  }),
  yandex('gateway', 'vpc.gateway', onlyName),
  yandex(
    'routes',
    'vpc.route_table',
    (names) => ({
      ...inNetwork(names),
      static_routes: [
        { destination_prefix: '0.0.0.0/0', gateway_dependency: names.step('gateway') },
        { destination_prefix: '10.100.0.0/16', next_hop_address: '10.0.0.9' },
      ],
    }),
    {
      needs: ['vpc', 'gateway'],
      mutableFields: [...COMMON, mutable('static_routes.1.destination_prefix', '10.100.0.0/16', '10.200.0.0/16')],
    },
  ),
  yandex('volume', 'compute.disk', ({ name }) => ({ name, zone_id, size_gib: 10, blank: true }), {
    holdsData: true,
    showsState: true,
    mutableFields: [...COMMON, at('typeId', usually('network-hdd', fixed('type', 'network-ssd', 'network-hdd')))],
  }),
  yandex('boot', 'compute.disk', ({ name }) => ({ name, zone_id, size_gib: 10, image_id: 'fd8example0000000000' }), {
    holdsData: true,
  }),
  yandex(
    'vm',
    'compute.instance',
    (names) => ({
      name: names.name,
      ...host(names),
      cores: 2,
      memory_gib: 4,
      boot_disk_dependency: names.step('boot'),
      ssh_public_key: SSH_KEYS[0],
    }),
    {
      needs: ['segment', 'boot'],
      keys: { allow_restart: true },
      mutableFields: [
        ...COMMON,
        mutable('cores', 2, 4),
        at('memory', mutable('memory_gib', 4, 8, 16), gib),
        at('bootDisk.autoDelete', byHand('auto_deleted_disks', true, false)),
      ],
      unseen: ['input.ssh_public_key', ...SSH_KEYS],
    },
  ),
  yandex('robot', 'iam.service_account', onlyName),
  yandex('grant', 'iam.grant', ({ name }) => ({ role: 'viewer', subject: subjectNamed(name), folder_id: FOLDER_ID }), {
    ...CHILD,
    type: 'grant',
  }),
  yandex(
    'opener',
    'iam.grant',
    (names) => ({
      role: 'lockbox.payloadViewer',
      service_account_dependency: names.step('robot'),
      lockbox_dependency: names.step('lockbox'),
    }),
    { ...CHILD, type: 'grant', needs: ['robot', 'lockbox'], namedAfter: 'robot', isSole: true },
  ),
  yandex(
    'statickey',
    'iam.access_key',
    (names) => ({ ...storedKey(names), id_entry: `key_id_${names.number}`, value_entry: `secret_${names.number}` }),
    { ...CHILD, needs: ['robot', 'lockbox'], namedAfter: 'robot', rotates: true },
  ),
  yandex('signingkey', 'iam.authorized_key', (names) => ({ ...storedKey(names), json_entry: `file_${names.number}` }), {
    ...CHILD,
    needs: ['robot', 'lockbox'],
    namedAfter: 'robot',
    rotates: true,
  }),
  yandex(
    'overseer',
    'iam.grant',
    ({ name }) => ({ role: 'auditor', subject: subjectNamed(name), cloud_id: CLOUD_ID }),
    {
      ...CHILD,
      type: 'grant',
    },
  ),
  yandex(
    'issuer',
    'iam.federation',
    ({ name }) => ({ name, issuer: ISSUER, jwks_url: `${ISSUER}/jwks`, audiences: ['shop'] }),
    {
      mutableFields: [...COMMON, mutable('jwks_url', `${ISSUER}/jwks`, `${ISSUER}/keys`)],
    },
  ),
  yandex(
    'signin',
    'iam.federated_credential',
    (names) => ({
      service_account_dependency: names.step('robot'),
      federation_dependency: names.step('issuer'),
      external_subject_id: names.name,
    }),
    { ...CHILD, needs: ['robot', 'issuer'] },
  ),
  yandex('loggroup', 'logging.group', onlyName, {
    ...DATA,
    mutableFields: [
      ...COMMON,
      at('retention_period', mutable('retention_period_hours', 24, 48), (hours: number) => `${hours * 3600}s`),
    ],
  }),
  yandex('kms', 'kms.key', onlyName, {
    ...DATA,
    mutableFields: [
      ...COMMON,
      at('rotation_period', mutable('rotation_period_hours', 24, 48), (hours: number) => `${hours * 3600}s`),
    ],
  }),
  yandex('lockbox', 'lockbox.secret', onlyName, DATA),
  yandex(
    'entry',
    'lockbox.version',
    (names) => ({ lockbox_dependency: names.step('lockbox'), key: names.name, generate: {} }),
    {
      ...CHILD,
      needs: ['lockbox'],
      rotates: true,
    },
  ),
  yandex('domain', 'dns.zone', ({ name }) => ({ name, zone: `${name}.example`, visibility: 'public' })),
  yandex(
    'rrset',
    'dns.record_set',
    (names) => ({
      dns_zone_dependency: names.step('domain'),
      name: `${names.name}.${names.of('domain')}.example`,
      type: 'A',
      data: ['192.0.2.1'],
    }),
    {
      ...CHILD,
      needs: ['domain'],
      mutableFields: [mutable('data', ['192.0.2.1'], ['192.0.2.2', '192.0.2.3'], ['192.0.2.4'])],
    },
  ),
  yandex(
    'pg',
    'postgresql.cluster',
    (names) => ({
      ...inNetwork(names),
      hosts: [host(names)],
      version: 16,
      resource_preset_id: 's3-c2-m8',
      disk_size_gib: 10,
    }),
    {
      ...DATA,
      needs: ['vpc', 'segment'],
      mutableFields: [
        ...COMMON,
        at('config.resources.resource_preset_id', mutable('resource_preset_id', 's3-c2-m8', 's3-c4-m16', 's3-c8-m32')),
        at('config.backup_retain_period_days', usually(7, mutable('backup_retain_period_days', 7, 14, 21))),
      ],
    },
  ),
  yandex('pguser', 'postgresql.user', (names) => ({ ...inCluster(names), password: '{{ env.SIMULATED_SECRET }}' }), {
    ...CHILD,
    needs: ['pg'],
    mutableFields: [mutable('conn_limit', 20, 30, 40), { ...mutable('login', true, false), unlessSet: true }],
  }),
  yandex('pgdb', 'postgresql.database', (names) => ({ ...inCluster(names), owner: names.of('pguser') }), {
    ...CHILD,
    ...DATA,
    lacksMark: true,
    needs: ['pg', 'pguser'],
    mutableFields: [usually('C', fixed('lc_collate', 'C', 'en_US.UTF-8'))],
  }),
  yandex('store', 'storage.bucket', onlyName, {
    ...DATA,
    mutableFields: [
      usually('STANDARD', mutable('default_storage_class', 'STANDARD', 'COLD')),
      at('max_size', mutable('max_size_gib', 5, 6, 7), gib),
    ],
  }),
  yandex('registry', 'cloudregistry.registry', ({ name }) => ({ name, registry_kind: 'docker' }), DATA),
  yandex('cert', 'certificatemanager.certificate', ({ name }) => ({ name, domains: ['acme.example'] }), {
    mutableFields: [...COMMON, fixed('domains', ['acme.example'], ['shop.acme.example'])],
  }),
  yandex('container', 'serverless.container', secretReader, {
    needs: ['robot', 'lockbox', 'entry', 'opener'],
    mutableFields: [
      ...COMMON,
      at('deployed.image.image_url', mutable('image', 'cr.yandex/x/app:1', 'cr.yandex/x/app:2', 'cr.yandex/x/app:3')),
      at('deployed.concurrency', mutable('concurrency', 2, 3)),
    ],
  }),
  yandex(
    'lambda',
    'serverless.function',
    ({ name }) => ({
      name,
      runtime: 'nodejs22',
      entrypoint: 'index.a',
      package_bucket_name: 'code',
      package_object_name: 'job.zip',
      package_sha256: 'a'.repeat(64),
      environment: { PAYMENTS },
    }),
    {
      mutableFields: [
        ...COMMON,
        at('deployed.entrypoint', mutable('entrypoint', 'index.a', 'index.b', 'index.c')),
        at('deployed.environment.PAYMENTS', variable('environment.PAYMENTS')),
      ],
    },
  ),
  yandex(
    'timer',
    'serverless.trigger',
    (names) => ({
      name: names.name,
      type: 'timer',
      cron_expression: '0 1 ? * *',
      function_dependency: names.step('lambda'),
      service_account_dependency: names.step('robot'),
    }),
    {
      needs: ['lambda', 'robot'],
      mutableFields: [
        ...COMMON,
        at('rule.timer.cron_expression', mutable('cron_expression', '0 1 ? * *', '0 2 ? * *', '0 3 ? * *')),
      ],
    },
  ),
  yandex(
    'frontdoor',
    'serverless.api_gateway',
    ({ name }) => ({ name, spec: { openapi: '3.0.0', info: { title: 'first', version: '1' }, paths: {} } }),
    {
      mutableFields: [
        ...COMMON,
        { ...at('deployed.info.title', mutable('spec.info.title', 'first', 'second', 'third')), isInDocument: true },
        at('execution_timeout', mutable('execution_timeout_seconds', 30, 60), (seconds: number) => `${seconds}s`),
      ],
    },
  ),
  yandex(
    'kube',
    'kubernetes.cluster',
    (names) => ({
      ...inNetwork(names),
      master_locations: [host(names)],
      service_account_dependency: names.step('robot'),
      node_service_account_dependency: names.step('robot'),
    }),
    { ...DATA, needs: ['vpc', 'segment', 'robot', 'admin'], folder: FOLDER_ID },
  ),
  yandex(
    'admin',
    'iam.grant',
    (names) => ({ role: 'editor', service_account_dependency: names.step('robot'), folder_id: FOLDER_ID }),
    {
      ...CHILD,
      type: 'grant',
      needs: ['robot'],
      namedAfter: 'robot',
    },
  ),
  yandex(
    'nodes',
    'kubernetes.node_group',
    (names) => ({
      name: names.name,
      cluster_dependency: names.step('kube'),
      ...host(names),
      cores: 2,
      memory_gib: 4,
      fixed_size: 1,
    }),
    {
      needs: ['segment', 'kube'],
      folder: FOLDER_ID,
      mutableFields: [...COMMON, at('scale_policy.fixed_scale.size', mutable('fixed_size', 1, 2, 3))],
    },
  ),
  yandex('targets', 'loadbalancer.target_group', onlyName),
  yandex(
    'balancer',
    'loadbalancer.network_balancer',
    (names) => ({
      name: names.name,
      type: 'external',
      listeners: [{ name: 'http', port: 80 }],
      target_groups: [{ target_group_dependency: names.step('targets'), health_check_port: 80 }],
    }),
    { needs: ['targets'] },
  ),
  yandex('snapshots', 'compute.snapshot_schedule', ({ name }) => ({ name, cron_expression: '@daily' })),
  yandex('ydb', 'ydb.database', onlyName, {
    ...DATA,
    mutableFields: [...COMMON, at('serverless_database.storage_size_limit', mutable('storage_size_gib', 10, 20), gib)],
  }),
  yandex('yfolder', 'resourcemanager.folder', onlyName, DATA),
];
