import { EVERYTHING, edited, only, type Steps, SUBNET } from './support.ts';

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
