import { KEY } from '../../providers/yandex/support/steps.ts';
import { EVERYTHING, edited, only, type Steps, SUBNET } from './steps.ts';

const idsOf = (...steps: readonly string[]) => steps.map((step) => `{{ steps.${step}.resource.id }}`);
const RULES = [{ direction: 'ingress', protocol: 'tcp', port: 6432, cidr: '10.0.0.0/8' }];
const group = (name: string) => ['vpc.security_group', { name, network_dependency: 'net', rules: RULES }] as const;

/** The nested settings, and the lists of ids. */
export const SETTINGS: Steps = edited(
  {
    ...only(EVERYTHING, 'net'),
    other: ['vpc.network', { name: 'other' }],
    sub: ['vpc.subnet', SUBNET],
    apps: group('apps'),
    admins: group('admins'),
    ...only(EVERYTHING, 'account', 'zone', 'pg', 'bucket'),
  },
  {
    account: { expires_at: '2040-01-01T03:00:00+03:00' },
    zone: { network_dependency: undefined, network_ids: idsOf('net', 'other') },
    pg: {
      security_group_ids: idsOf('apps', 'admins'),
      postgresql_config: { max_connections: 100, log_checkpoints: false, random_page_cost: 1.5, search_path: 'a,b' },
    },
    bucket: {
      kms_key_dependency: undefined,
      grants: undefined,
      acl: 'authenticated-read',
      cors: [{ allowed_methods: ['put', 'GET'], allowed_origins: ['https://*.example.com'], max_age_seconds: 60 }],
      lifecycle_rules: [
        { id: 'logs', filter: { prefix: 'logs/' }, transitions: [{ days: 7, storage_class: 'cold' }] },
        { id: 'old', enabled: false, noncurrent_expiration: { noncurrent_days: 30 } },
      ],
      website_settings: { index: 'index.html' },
      policy: { Statement: [{ Effect: 'Allow', Principal: { CanonicalUser: idsOf('account') }, Action: '*' }] },
    },
  },
);

export const SETTINGS_EDITS = {
  zone: { network_ids: [] },
  pg: { security_group_ids: idsOf('apps'), postgresql_config: { max_connections: 200, log_checkpoints: false } },
  bucket: { acl: 'private', cors: [], lifecycle_rules: [], website_settings: {} },
};

const check = (options: object) => [{ target_group_dependency: 'targets', health_check_port: 80, ...options }];

/** Further settings that are common in public repositories. */
export const COMMON: Steps = edited(
  {
    ...only(EVERYTHING, 'net'),
    sub: ['vpc.subnet', { ...SUBNET, dhcp_options: { domain_name: 'shop.internal', ntp_servers: ['10.0.0.9'] } }],
    ip: ['vpc.address', { name: 'web', zone_id: SUBNET.zone_id }],
    firewall: ['vpc.security_group', { ...group('web')[1], rules: [{ ...RULES[0], description: 'Apps, and admins' }] }],
    restored: [
      'compute.disk',
      {
        name: 'restored',
        zone_id: SUBNET.zone_id,
        size_gib: 20,
        snapshot_id: 'fd8snapshot000000001',
        block_size_kib: 8,
      },
      { protect: false },
    ],
    ...only(EVERYTHING, 'account', 'editor', 'pg', 'function', 'k8s', 'nodes', 'targets', 'balancer'),
  },
  {
    pg: {
      ...{ datalens_access: true, backup_window_start: '3:30', maintenance_window: { day: 'sat', hour: 3 } },
      ...{ performance_diagnostics: {}, pooling_mode: 'transaction', pool_discard: true },
    },
    function: { package_bucket_name: 'code', tags: ['stable', 'blue'] },
    k8s: { network_policy_provider: 'CALICO', node_ipv4_cidr_mask_size: 25 },
    nodes: {
      ...{ node_labels: { 'example.com/role': 'db' }, node_taints: ['dedicated=db:NoSchedule'] },
      ...{ allowed_unsafe_sysctls: ['net.core.somaxconn', 'kernel.msg*'], node_name: 'db-{instance.short_id}' },
      ...{ network_acceleration_type: 'software_accelerated', ssh_username: 'ann', ssh_public_key: KEY },
    },
    balancer: {
      listeners: [
        { name: 'http', port: 80, address: '{{ steps.ip.resource.public_addresses[0] }}' },
        { name: 'admin', port: 81 },
      ],
      target_groups: check({ health_check_interval_seconds: 5, unhealthy_threshold: 3 }),
    },
  },
);

export const COMMON_EDITS = {
  sub: { dhcp_options: { domain_name: 'shop.internal', ntp_servers: ['10.0.0.9'], domain_name_servers: ['10.0.0.2'] } },
  pg: { datalens_access: false, maintenance_window: {}, performance_diagnostics: { enabled: false } },
  function: { tags: [] },
  nodes: { node_labels: { tier: 'db' }, ssh_username: 'bob' },
  balancer: { target_groups: check({ health_check_interval_seconds: 2, health_check_timeout_seconds: 1 }) },
};
