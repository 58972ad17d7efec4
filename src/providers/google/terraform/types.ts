import { type Attribute, type Block, blocksOf, isEmpty, whole } from './attributes.ts';
import { named, type TypeRule, within } from './type-rule.ts';
import { WORKLOAD_TYPES } from './workload-types.ts';

/** By the word that types use for them: `google_logging_folder_sink`. */
export const CONTAINERS = {
  organization: 'organizations/{org_id|organization}',
  folder: 'folders/{folder}',
  project: 'projects/{project}',
  billing_account: 'billingAccounts/{billing_account_id|billing_account}',
};

/** Type prefixes that are not the name of their API. */
export const SERVICES: Readonly<Record<string, string>> = {
  bigtable: 'bigtableadmin',
  cloud_run: 'run',
  cloudfunctions2: 'cloudfunctions',
  filestore: 'file',
  kms: 'cloudkms',
  sql: 'sqladmin',
  tags: 'cloudresourcemanager',
  vertex_ai: 'aiplatform',
};

/** Google makes their keys, and shows them once. */
export const HOLDS_SECRET = /^service_account_key$|^sql_ssl_cert$|_hmac_key$/;

const ACCESS = 'accesscontextmanager.accessPolicies';
const POOL = 'projects/{project}/locations/global/workloadIdentityPools/{workload_identity_pool_id}';
const ROLE = { rename: { permissions: 'includedPermissions' }, computed: ['deleted'] };
const FIREWALL_POLICIES = {
  compute: 'locations/global',
  compute_network: 'projects/{project}/global',
  compute_region_network: 'projects/{project}/regions/{region}',
};
const TAG_BINDING = within('cloudresourcemanager.tagBindings', '{parent}', {
  computed: ['location'],
  reshape: {
    '': ({ tag_value: value = null, ...rest }) => ({
      ...rest,
      [typeof value === 'string' && value.split('/').length > 2 ? 'tag_value_namespaced_name' : 'tag_value']: value,
    }),
  },
});

const SINGLE_TYPES: Readonly<Record<string, TypeRule>> = {
  service_account: named(
    'iam.serviceAccounts',
    'projects/{project}/serviceAccounts/{account_id}@{project}.iam.gserviceaccount.com',
    { computed: ['member', 'email'] },
  ),
  organization_iam_custom_role: named('iam.roles', 'organizations/{org_id}/roles/{role_id}', ROLE),
  project_iam_custom_role: named('iam.roles', 'projects/{project}/roles/{role_id}', ROLE),
  iam_workload_identity_pool: named('iam.workloadIdentityPools', POOL),
  iam_workload_identity_pool_provider: named(
    'iam.workloadIdentityPools.providers',
    `${POOL}/providers/{workload_identity_pool_provider_id}`,
  ),
  org_policy_policy: named('orgpolicy.policies', '{parent}/policies/{name}', { reshape: { rules: policyRule } }),
  org_policy_custom_constraint: named('orgpolicy.customConstraints', '{parent}/customConstraints/{name}'),
  tags_tag_key: within('cloudresourcemanager.tagKeys', '{parent}'),
  tags_tag_value: within('cloudresourcemanager.tagValues', 'tagKeys/{parent}'),
  tags_tag_binding: TAG_BINDING,
  tags_location_tag_binding: TAG_BINDING,
  resource_manager_lien: within('cloudresourcemanager.liens', 'projects/{parent}'),
  essential_contacts_contact: within('essentialcontacts.contacts', '{parent}'),
  billing_budget: within('billingbudgets.budgets', CONTAINERS.billing_account, {
    reshape: { amount: (amount) => (amount['last_period_amount'] === true ? { last_period_amount: [{}] } : amount) },
  }),
  storage_bucket: named('storage.buckets', 'b/{name}', {
    options: { project: '{project}' },
    computed: ['url', 'time_created', 'updated'],
    rename: {
      uniform_bucket_level_access: 'iamConfiguration.uniformBucketLevelAccess.enabled',
      public_access_prevention: 'iamConfiguration.publicAccessPrevention',
      requester_pays: 'billing.requesterPays',
      lifecycle_rule: 'lifecycle.rule',
    },
    reshape: {
      condition: lifecycleCondition,
      // Only a method of its own locks the policy, so the lock counts as lost.
      retention_policy: ({ is_locked: lock = null, ...policy }) => ({ ...policy, lock }),
      soft_delete_policy: (policy) => ({ retention_duration_seconds: policy['retention_duration_seconds'] ?? null }),
    },
  }),
  compute_network: {
    rename: {
      routing_mode: 'routingConfig.routingMode',
      bgp_best_path_selection_mode: 'routingConfig.bgpBestPathSelectionMode',
      bgp_always_compare_med: 'routingConfig.bgpAlwaysCompareMed',
      bgp_inter_region_cost: 'routingConfig.bgpInterRegionCost',
    },
  },
  compute_subnetwork: { reshape: { log_config: enabled }, computed: ['subnetwork_id'] },
  compute_firewall: {
    reshape: { log_config: enabled },
    computed: ['enable_logging'],
  },
  compute_router_nat: named('compute.routers.nats', 'projects/{project}/regions/{region}/routers/{router}/nats/{name}'),
  compute_network_peering: named('compute.networks.peerings', '{network}/peerings/{name}', {
    rename: { peer_network: 'network' },
  }),
  compute_firewall_policy: within('compute.firewallPolicies', 'locations/global', {
    options: { parentId: '{parent}' },
    computed: ['firewall_policy_id'],
  }),
  access_context_manager_access_policy: within(ACCESS, '{parent}'),
  access_context_manager_access_level: named(`${ACCESS}.accessLevels`, '{parent}/accessLevels/{name}'),
  access_context_manager_service_perimeter: named(`${ACCESS}.servicePerimeters`, '{parent}/servicePerimeters/{name}', {
    addedTo: { by: /_service_perimeter_\w+/, paths: ['status', 'spec'] },
  }),
  secret_manager_secret: named('secretmanager.secrets', 'projects/{project}/secrets/{secret_id}', {
    reshape: { replication: (block) => (block['automatic'] === true ? { auto: [{}] } : block) },
  }),
  dns_managed_zone: named('dns.managedZones', 'projects/{project}/managedZones/{name}', {
    computed: ['managed_zone_id', 'name_servers'],
  }),
  dns_record_set: named(
    'dns.managedZones.rrsets',
    'projects/{project}/managedZones/{managed_zone}/rrsets/{name}/{type}',
    { rename: { wrr: 'wrr.items', geo: 'geo.items', enable_geo_fencing: 'geo.enableFencing' } },
  ),
};

/** Keyed by Terraform's type without its `google_` prefix. */
export const TYPES: ReadonlyMap<string, TypeRule> = new Map(allTypes());

function* allTypes(): Generator<[string, TypeRule]> {
  yield* Object.entries({ ...SINGLE_TYPES, ...WORKLOAD_TYPES });
  for (const [word, parent] of Object.entries(CONTAINERS)) {
    const bucket = named('logging.buckets', `${parent}/locations/{location}/buckets/{bucket_id}`);
    const policy = named('orgpolicy.policies', `${parent}/policies/{constraint}`, { reshape: { '': legacyPolicy } });
    yield [`logging_${word}_sink`, named('logging.sinks', `${parent}/sinks/{name}`)];
    yield [`logging_${word}_exclusion`, named('logging.exclusions', `${parent}/exclusions/{name}`)];
    yield [`logging_${word}_bucket_config`, { ...bucket, rename: { enable_analytics: 'analyticsEnabled' } }];
    yield [`${word === 'organization' ? '' : `${word}_`}organization_policy`, { ...policy, computed: ['version'] }];
  }
  for (const [prefix, parent] of Object.entries(FIREWALL_POLICIES)) {
    const [type, kind] = [`${prefix}_firewall_policy`, 'compute.firewallPolicies'];
    const policy = `${parent}/firewallPolicies/{firewall_policy}`;
    const computed = [`${type.replace('compute_', '')}_id`];
    yield [`${type}_rule`, named(`${kind}.rules`, `${policy}/rules/{priority}`)];
    yield [`${type}_association`, named(`${kind}.associations`, `${policy}/associations/{name}`)];
    if (prefix !== 'compute') yield [type, named(kind, `${parent}/firewallPolicies/{name}`, { computed })];
  }
}

/** Terraform turns logging on by the presence of the block. */
function enabled(block: Block): Block {
  return { enable: true, ...block };
}

/** Terraform has "TRUE", "FALSE" and "" for these flags. Only `enforce` means something when it is false. */
function policyRule(rule: Block): Block {
  const flag = (value: Attribute = null) => (value === 'FALSE' ? null : value);
  return { ...rule, allow_all: flag(rule['allow_all']), deny_all: flag(rule['deny_all']) };
}

function lifecycleCondition({ with_state: state = null, no_age: _, ...rest }: Block): Block {
  let isLive = state === 'ANY' || state === '' ? null : state;
  if (typeof isLive === 'string') isLive = isLive === 'LIVE';
  // Google needs at least one condition.
  const hasOnlyAge = rest['age'] === 0 && isLive === null && Object.values(rest).every(isEmpty);
  return { ...rest, is_live: isLive, ...(hasOnlyAge ? { age: '0' } : {}) };
}

/** Both of Google's policy APIs act on the same policies. */
function legacyPolicy({ boolean_policy = null, list_policy = null, restore_policy = null, ...rest }: Block): Block {
  whole([boolean_policy, list_policy, restore_policy], 'the policy');
  const [flag] = blocksOf(boolean_policy);
  if (flag !== undefined) return { ...rest, spec: { rules: [{ enforce: flag['enforced'] === true }] } };
  if (!isEmpty(restore_policy)) return { ...rest, spec: { reset: true } };
  const { allow, deny, ...spec } = blocksOf(list_policy)[0] ?? {};
  const rulesOf = (list: Attribute | undefined, all: string, some: string): Block[] =>
    blocksOf(list).map((one) =>
      one['all'] === true ? { [all]: true } : { values: { [some]: one['values'] ?? null } },
    );
  const rules = [...rulesOf(allow, 'allow_all', 'allowed_values'), ...rulesOf(deny, 'deny_all', 'denied_values')];
  const { suggested_value = null, inherit_from_parent = null } = spec;
  return { ...rest, suggested_value, spec: { inherit_from_parent, rules } };
}
