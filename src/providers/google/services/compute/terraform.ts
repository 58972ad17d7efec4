import { lastId } from '../../../../core/text/last-part.ts';
import { type JsonObject, omit } from '../../../../core/values/value.ts';
import { type Attribute, type Block, blocksOf, isEmpty, itemsOf } from '../../definition/terraform-attributes.ts';
import {
  addedToBy,
  keyedBy,
  named,
  type TerraformRules,
  type TypeRule,
  within,
  withoutUsual,
} from '../../definition/terraform-rules.ts';
import { IMPORTS } from './terraform-imports.ts';
import { JOININGS, PARENT_LISTS } from './terraform-lists.ts';
import { MACHINE, TEMPLATE, withDisksAsCreated, withoutEphemeralAddresses } from './terraform-machines.ts';
import { PROJECT_TYPES } from './terraform-projects.ts';

const ROUTER = 'projects/{project}/regions/{region}/routers/{router}';
const KEY = { kms_key_self_link: 'kmsKeyName' };

const WAF_EXCLUSIONS = Object.fromEntries(
  Object.entries({
    request_cookie: 'requestCookiesToExclude',
    request_header: 'requestHeadersToExclude',
    request_query_param: 'requestQueryParamsToExclude',
    request_uri: 'requestUrisToExclude',
  }).flatMap(([block, field]) => [
    [`exclusion.${block}`, field],
    [`${block}.operator`, 'op'],
    [`${block}.value`, 'val'],
  ]),
);

/** Compute types that have a `compute_region_` twin. */
const ALSO_REGIONAL: Readonly<Record<string, TypeRule>> = {
  autoscaler: {
    rename: { stabilization_period: 'stabilizationPeriodSec' },
    // An autoscaler is in the zone or region of its group.
    governs: ({ name, target }) => ({
      name: String(name).replace(/autoscalers\/[^/]+$/, `instanceGroupManagers/${lastId(String(target))}`),
      path: 'targetSize',
    }),
  },
  backend_service: {
    // Before provider 6, the block has no switch, and is stored only while IAP is on.
    reshape: { cdn_policy: withoutUnusedTtls, iap: (iap) => ({ enabled: true, ...iap }) },
  },
  disk: { rename: { ...KEY, size: 'sizeGb', image: 'sourceImage', snapshot: 'sourceSnapshot' } },
  health_check: { reshape: { '': withCheckType } },
  instance_group_manager: {
    rename: {
      distribution_policy_zones: 'distributionPolicy.zones',
      stateful_disk: 'statefulPolicy.preservedState.disks',
      stateful_internal_ip: 'statefulPolicy.preservedState.internalIPs',
      stateful_external_ip: 'statefulPolicy.preservedState.externalIPs',
      preserved_state: 'statefulPolicy.preservedState',
      delete_rule: 'autoDelete',
    },
    implied: ['update_policy.max_surge_fixed', 'update_policy.max_unavailable_fixed', 'version.target_size.fixed'],
    reshape: {
      '': (group) => ({
        ...group,
        preserved_state: [{}],
        stateful_disk: keyedBy('device_name', group['stateful_disk']),
        stateful_internal_ip: keyedBy('interface_name', group['stateful_internal_ip']),
        stateful_external_ip: keyedBy('interface_name', group['stateful_external_ip']),
        distribution_policy_zones: itemsOf(group['distribution_policy_zones']).map((zone) => ({ zone })),
      }),
      version: (version) => (isEmpty(version['target_size']) ? { ...version, target_size: [{}] } : version),
      target_size: (size) => (isEmpty(size['percent']) ? size : { ...size, fixed: null }),
      update_policy: (policy) => ({
        ...policy,
        ...(!isEmpty(policy['max_surge_percent']) && { max_surge_fixed: null }),
        ...(!isEmpty(policy['max_unavailable_percent']) && { max_unavailable_fixed: null }),
      }),
    },
  },
  target_https_proxy: { reshape: { '': withManagedCertificates } },
  target_tcp_proxy: { rename: { backend_service: 'service' } },
  security_policy: { rename: WAF_EXCLUSIONS, addedTo: addedToBy(/security_policy_rule$/, 'rules') },
};

const FIREWALL_POLICIES = {
  compute: 'locations/global',
  compute_network: 'projects/{project}/global',
  compute_region_network: 'projects/{project}/regions/{region}',
};

const BOOT_DISK = { block: 'boot_disk', kind: 'compute.disks', id: 'source' };
const POLICY_RULES = { block: 'rule', kind: 'compute.firewallPolicies.rules', id: 'priority' };

const EPHEMERAL: TypeRule = { ownInput: withoutEphemeralAddresses };

const PEERING_ROUTES = ['CustomRoutes', 'SubnetRoutesWithPublicIp'].flatMap((end) => [`import${end}`, `export${end}`]);

const MEANT_WHEN_ZERO =
  /(^|\.)(capacityScaler|minNumReplicas|targetSize|max(Surge|Unavailable)(\.fixed)?|cdnPolicy\.(default|client|max)Ttl)$/;

const LOGS_BY_BLOCK = {
  reshape: { log_config: (block: Block): Block => ({ enable: true, ...block }) },
  explained: { notes: ['In Terraform a log_config block turns logging on. Here, add logConfig.enable: true.'] },
};

const listsPolicy = (kind: string) =>
  `list the policy's selfLink under resourcePolicies in the google.compute.${kind}.ensure step`;

const listsEndpoint =
  'list each endpoint under networkEndpoints in the google.compute.networkEndpointGroups.ensure step';

const listsRule = 'list the rule under rules in the google.compute.securityPolicies.ensure step. An import does so';

export const terraform: TerraformRules = {
  // Cloud DNS takes only the URL of a network.
  links: { root: 'https://www.googleapis.com/compute/', version: 'v1', neededIn: 'networkUrl' },
  instead: {
    compute_disk_resource_policy_attachment: listsPolicy('disks'),
    compute_region_disk_resource_policy_attachment: listsPolicy('disks'),
    compute_resource_policy_attachment: listsPolicy('instances'),
    compute_instance_group_membership:
      'list the machine under instances in the google.compute.instanceGroups.ensure step',
    compute_network_endpoint: listsEndpoint,
    compute_network_endpoints: listsEndpoint,
    compute_global_network_endpoint: listsEndpoint,
    compute_region_network_endpoint: listsEndpoint,
    compute_security_policy_rule: listsRule,
    compute_region_security_policy_rule: listsRule,
    compute_attached_disk:
      "add the disk's selfLink as source under disks in the google.compute.instances.ensure step. An import does so",
  },
  inner: {
    compute_instance: BOOT_DISK,
    compute_instance_from_template: BOOT_DISK,
    compute_instance_from_machine_image: BOOT_DISK,
    compute_firewall_policy_with_rules: POLICY_RULES,
    compute_network_firewall_policy_with_rules: POLICY_RULES,
    compute_region_network_firewall_policy_with_rules: POLICY_RULES,
  },
  joinings: JOININGS,
  parentLists: PARENT_LISTS,
  types: {
    ...withRegionalTwins(ALSO_REGIONAL),
    ...Object.fromEntries(firewallPolicyTypes()),
    compute_network: {
      rename: {
        routing_mode: 'routingConfig.routingMode',
        bgp_best_path_selection_mode: 'routingConfig.bgpBestPathSelectionMode',
        bgp_always_compare_med: 'routingConfig.bgpAlwaysCompareMed',
        bgp_inter_region_cost: 'routingConfig.bgpInterRegionCost',
      },
    },
    compute_subnetwork: { ...LOGS_BY_BLOCK, computed: ['subnetwork_id'] },
    compute_firewall: {
      ...LOGS_BY_BLOCK,
      reshape: { ...LOGS_BY_BLOCK.reshape, '': withLogBlock },
      implied: ['enable_logging'],
    },
    compute_router_nat: named('compute.routers.nats', `${ROUTER}/nats/{name}`),
    compute_router_interface: named('compute.routers.interfaces', `${ROUTER}/interfaces/{name}`, {
      rename: { vpn_tunnel: 'linkedVpnTunnel', interconnect_attachment: 'linkedInterconnectAttachment' },
    }),
    compute_router_peer: named('compute.routers.bgpPeers', `${ROUTER}/bgpPeers/{name}`, {
      rename: { interface: 'interfaceName' },
      computed: ['management_type', 'is_advertised_route_priority_set', 'is_custom_learned_priority_set'],
      reshape: { '': withPeerSwitches },
    }),
    compute_network_peering: named('compute.networks.peerings', '{network}/peerings/{name}', {
      rename: { peer_network: 'network' },
    }),
    compute_firewall_policy: within('compute.firewallPolicies', 'locations/global', {
      options: { parentId: '{parent}' },
      computed: ['firewall_policy_id'],
      beforeId: 'locations/global/firewallPolicies/',
    }),
    compute_resource_policy: { reshape: { disk_consistency_group_policy: withoutUsual('enabled', true) } },
    compute_vpn_gateway: { kind: 'compute.targetVpnGateways' },
    compute_ha_vpn_gateway: { kind: 'compute.vpnGateways' },
    compute_managed_ssl_certificate: {
      kind: 'compute.sslCertificates',
      computed: ['certificate_id'],
      reshape: { '': (certificate) => ({ ...certificate, type: 'MANAGED' }) },
      explained: { notes: ['Add type: MANAGED, which Terraform sends unasked.'] },
    },
    compute_backend_bucket: { reshape: { cdn_policy: withoutUnusedTtls } },
    compute_vpn_tunnel: { reshape: { '': withInterfaces } },
    compute_image: { rename: KEY },
    compute_snapshot: { rename: KEY, computed: ['zone'] },
    compute_target_ssl_proxy: { rename: { backend_service: 'service' } },
    compute_node_group: { options: { initialNodeCount: '{initial_size}' } },
    compute_instance: MACHINE,
    compute_instance_from_template: MACHINE,
    compute_address: EPHEMERAL,
    compute_global_address: EPHEMERAL,
    compute_forwarding_rule: { ...EPHEMERAL, reshape: { '': withBareAddress('ip_address') } },
    compute_global_forwarding_rule: EPHEMERAL,
    compute_instance_template: TEMPLATE,
    compute_region_instance_template: TEMPLATE,
  },
  parts: {
    compute_attached_disk: { holder: 'compute_instance', fields: ['disks'] },
    compute_disk_resource_policy_attachment: {
      holder: 'compute_instance',
      fields: ['disks.initializeParams.resourcePolicies'],
    },
    compute_resource_policy_attachment: { holder: 'compute_instance', fields: ['resourcePolicies'] },
    compute_instance_group_membership: { holder: 'compute_instance_group', fields: ['instances'] },
    compute_router_nat_address: { holder: 'compute_router_nat', fields: ['natIps', 'drainNatIps'] },
    compute_network_peering_routes_config: {
      holder: 'compute_network_peering',
      fields: PEERING_ROUTES,
      holderId: 'projects/{project}/global/networks/{network}/peerings/{peering}',
    },
  },
  nameResult: { field: 'selfLink', kinds: /^compute\.\w+$/, isForOwnApi: true },
  ownParts: {
    'compute.forwardingRules': withBareAddress('IPAddress'),
    'compute.instances': withDisksAsCreated,
    'compute.routers': withoutKeysOfPeers,
  },
  writtenTypes: PROJECT_TYPES,
  meantWhenZero: (path) => MEANT_WHEN_ZERO.test(path),
  restricting: /^((source|target|destination)_(ranges|tags|secure_tags|service_accounts|resources)|allow|deny|match)$/,
  givenIds: /(?<=firewallPolicies\/)\d+\b/,
  nouns: {
    'compute.firewalls': 'firewall',
    'compute.instanceGroupManagers': 'instance group',
    'compute.routers.nats': 'nat',
  },
  imports: IMPORTS,
};

function withRegionalTwins(rules: Readonly<Record<string, TypeRule>>): Record<string, TypeRule> {
  const twins = Object.entries(rules).flatMap(([noun, rule]) => [
    [`compute_${noun}`, rule],
    [`compute_region_${noun}`, rule],
  ]);
  return Object.fromEntries(twins);
}

function* firewallPolicyTypes(): Generator<[string, TypeRule]> {
  for (const [prefix, parent] of Object.entries(FIREWALL_POLICIES)) {
    const [type, kind] = [`${prefix}_firewall_policy`, 'compute.firewallPolicies'];
    const policy = `${parent}/firewallPolicies/{firewall_policy}`;
    const computed = [`${type.replace('compute_', '')}_id`];
    yield [`${type}_rule`, named(`${kind}.rules`, `${policy}/rules/{priority}`)];
    yield [`${type}_association`, named(`${kind}.associations`, `${policy}/associations/{name}`)];
    if (prefix !== 'compute') yield [type, named(kind, `${parent}/firewallPolicies/{name}`, { computed })];
  }
}

/** Google returns a rule's IPv6 address as a block. Without the length, it equals the address that reserves it. */
function withBareAddress(key: string): <Rule extends Block>(rule: Rule) => Rule {
  return (rule) => (typeof rule[key] === 'string' ? { ...rule, [key]: rule[key].replace(/\/96$/, '') } : rule);
}

/** A router lists the MD5 keys of its peers, which are resources of their own. */
function withoutKeysOfPeers(router: JsonObject): JsonObject {
  return omit(router, ['md5AuthenticationKeys']);
}

/** The deprecated `enable_logging` stands for an empty `log_config`. */
function withLogBlock({ enable_logging: isLogged, ...firewall }: Block): Block {
  return isLogged === true && isEmpty(firewall['log_config']) ? { ...firewall, log_config: [{}] } : firewall;
}

/** The block that is there gives the type: `tcp_health_check`. */
function withCheckType(check: Block): Block {
  const key = Object.keys(check).find((one) => one.endsWith('_health_check') && blocksOf(check[one]).length > 0);
  return { ...check, type: key?.replace('_health_check', '').replace('_tls', '_with_tls').toUpperCase() ?? null };
}

/** Certificate Manager's certificates share the list with Compute's own. */
function withManagedCertificates({ certificate_manager_certificates: managed, ...proxy }: Block): Block {
  const withHost = (name: Attribute) =>
    typeof name === 'string' && name.startsWith('projects/') ? `//certificatemanager.googleapis.com/${name}` : name;
  return isEmpty(managed) ? proxy : { ...proxy, ssl_certificates: itemsOf(managed).map(withHost) };
}

/** Interfaces count from 0, and a tunnel has one only beside its gateway. */
function withInterfaces(tunnel: Block): Block {
  const gateways = ['vpn_gateway', 'peer_external_gateway'].filter((key) => !isEmpty(tunnel[key]));
  const firsts = gateways.map((key) => `${key}_interface`).filter((key) => tunnel[key] === 0);
  return { ...tunnel, ...Object.fromEntries(firsts.map((key) => [key, '0'])) };
}

/** Google takes `enable` as a string. A priority of 0 counts only if its flag is set. */
function withPeerSwitches(block: Block): Block {
  const { zero_advertised_route_priority: advertised, zero_custom_learned_route_priority: learned, ...peer } = block;
  return {
    ...peer,
    enable: typeof peer['enable'] === 'boolean' ? String(peer['enable']).toUpperCase() : (peer['enable'] ?? null),
    advertised_route_priority: advertised === true ? '0' : peer['advertised_route_priority'] || null,
    custom_learned_route_priority: learned === true ? '0' : peer['custom_learned_route_priority'] || null,
  };
}

/** Terraform's state has 0 for the TTLs that the cache mode forbids. */
function withoutUnusedTtls(policy: Block): Block {
  if (policy['cache_mode'] === 'USE_ORIGIN_HEADERS')
    return { ...policy, default_ttl: null, client_ttl: null, max_ttl: null };
  return policy['cache_mode'] === 'FORCE_CACHE_ALL' ? { ...policy, max_ttl: null } : policy;
}
