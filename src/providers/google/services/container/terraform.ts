import { type JsonObject, objectOf, omit } from '../../../../core/values/value.ts';
import type { Instance } from '../../../kit/terraform/document.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import {
  type Attribute,
  type Block,
  blockOf,
  blocksOf,
  isEmpty,
  itemsOf,
  mapBlocks,
  Withheld,
} from '../../definition/terraform-attributes.ts';
import { keyedBy, type LiveRead, named, type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';
import { isZone } from '../../tables/names.ts';
import { IP_ENDPOINTS } from './fields.ts';
import { isManagedPool } from './managed-pools.ts';
import { POOL_LIST } from './terraform-lists.ts';

const CLUSTERS = 'projects/{project}/locations/{location}/clusters';

const NODE_NAMES = {
  node_config: 'config',
  taint: 'taints',
  guest_accelerator: 'accelerators',
  'guest_accelerator.count': 'acceleratorCount',
  'guest_accelerator.type': 'acceleratorType',
  node_locations: 'locations',
  max_pods_per_node: 'maxPodsConstraint.maxPodsPerNode',
  'additional_pod_network_configs.max_pods_per_node': 'maxPodsPerNode.maxPodsPerNode',
  logging_variant: 'loggingConfig.variantConfig.variant',
  hugepages_config: 'hugepages',
  resource_manager_tags: 'resourceManagerTags.tags',
  'pod_cidr_overprovision_config.disabled': 'disable',
};

const CLUSTER_NAMES = {
  ...NODE_NAMES,
  first_node_config: 'nodeConfig',
  ip_endpoints: IP_ENDPOINTS,
  master_authorized_networks_config: 'authorizedNetworksConfig',
  private_nodes: 'networkConfig.defaultEnablePrivateNodes',
  autopilot_cluster_policy_config: 'autopilot.clusterPolicyConfig',
  cluster_autoscaling: 'autoscaling',
  'cluster_autoscaling.enabled': 'enableNodeAutoprovisioning',
  auto_provisioning_defaults: 'autoprovisioningNodePoolDefaults',
  default_compute_class_enabled: 'defaultComputeClassConfig.enabled',
  disk_size: 'diskSizeGb',
  default_snat_status: 'networkConfig.defaultSnatStatus',
  dns_config: 'networkConfig.dnsConfig',
  gateway_api_config: 'networkConfig.gatewayApiConfig',
  cluster_bandwidth: 'networkConfig.networkPerformanceConfig',
  service_external_ips_config: 'networkConfig.serviceExternalIpsConfig',
  managed_prometheus: 'managedPrometheusConfig',
  daily_maintenance_window: 'window.dailyMaintenanceWindow',
  recurring_window: 'window.recurringWindow',
  'recurring_window.start_time': 'window.startTime',
  'recurring_window.end_time': 'window.endTime',
  maintenance_exclusion: 'window.maintenanceExclusions',
  exclusion_options: 'maintenanceExclusionOptions',
};

const NODE_SHAPES = {
  node_config: ownNodeConfig,
  first_node_config: ownNodeConfig,
  kubelet_config: withPortSwitch,
  autoscaling: (limits: Block): Block => ({ enabled: true, ...limits }),
};

export const terraform: TerraformRules = {
  inner: { container_cluster: { block: 'node_pool', kind: 'container.clusters.nodePools', id: 'name' } },
  parentLists: [POOL_LIST],
  types: {
    container_cluster: named('container.clusters', `${CLUSTERS}/{name}`, {
      rename: CLUSTER_NAMES,
      prepare: withAuthorizationBlock,
      assumed: { 'ipAllocationPolicy.useRoutes': true, [`${IP_ENDPOINTS}.enablePublicEndpoint`]: true },
      // The provider reads these from `networkConfig`, and from a pool's instance groups.
      unread: ['network', 'subnetwork', 'nodePools.initialNodeCount'],
      reshape: {
        ...NODE_SHAPES,
        '': (cluster, stored) => withEndpoints(withNetworking(withNodes(withoutFillers(cluster, stored), stored))),
        node_pool: withCount,
        network_config: withoutInheritedAccess,
        node_config_defaults: withoutFilledPort,
        node_kubelet_config: withPortSwitch,
        master_authorized_networks_config: (networks) => ({ ...networks, enabled: true }),
        authenticator_groups_config: (groups) => ({ ...groups, enabled: !isEmpty(groups['security_group']) }),
        maintenance_policy: (policy) => ({
          ...policy,
          maintenance_exclusion: keyedBy('exclusion_name', policy['maintenance_exclusion']),
        }),
      },
      implied: [
        'node_config',
        'node_version',
        'cluster_ipv4_cidr',
        'node_pool.initial_node_count',
        'node_pool.name_prefix',
      ],
      ownInput: withOwnPools,
      explained: {
        keys: {
          node_config: 'input.nodeConfig',
          'cluster_autoscaling.enabled': 'input.autoscaling.enableNodeAutoprovisioning',
        },
        notes: ['masterAuthorizedNetworksConfig needs enabled: true, which Terraform adds by itself.'],
      },
    }),
    container_node_pool: named('container.clusters.nodePools', `${CLUSTERS}/{cluster}/nodePools/{name}`, {
      rename: NODE_NAMES,
      prepare: inItsCluster,
      unread: ['initialNodeCount'],
      explained: { notes: ['autoscaling needs enabled: true, which Terraform adds by itself.'] },
      reshape: { ...NODE_SHAPES, '': withCount },
      implied: ['initial_node_count'],
    }),
  },
  instead: {
    container_engine_versions:
      "no step reads GKE's versions. Declare a prefix such as 1.34, or take a version from GKE's release notes",
  },
  ownParts: { 'container.clusters': ownCluster },
  sameAsNoValue:
    /=0$|\.(flexStart|singleProcessOomKill|respectPdb\w+|disableL4Lb\w+|enable(Cilium\w+|Fqdn)NetworkPolicy)=false$/,
  meantWhenZero: (path) => /(^|\.)max(Surge|Unavailable)$/.test(path),
};

function ownNodeConfig({ effective_taints: _taints, ...config }: Block): Block {
  return withoutUsual('logging_variant', 'DEFAULT')(config);
}

/** Provider 4 has a switch for what later ones have in a block. */
function withAuthorizationBlock({ enable_binary_authorization: enabled, ...cluster }: Block): Block {
  const mode = blockOf(cluster['binary_authorization'])?.['evaluation_mode'];
  return enabled && isEmpty(mode) ? { ...cluster, binary_authorization: [{ enabled }] } : cluster;
}

function withCount({ node_count: count, name_prefix: _prefix, ...pool }: Block): Block {
  return { ...pool, initial_node_count: count ?? pool['initial_node_count'] ?? null };
}

/** In a cluster without private nodes, a pool's `false` is the same as no value. */
function withoutInheritedAccess(network: Block, cluster: Block): Block {
  const isPrivate = blockOf(cluster['private_cluster_config'])?.['enable_private_nodes'] === true;
  return isPrivate ? network : withoutUsual('enable_private_nodes', false)(network);
}

function inItsCluster(pool: Block, instances: readonly Instance[]): Block {
  const cluster = instances.find(({ values }) => String(pool['id']).startsWith(`${values['id']}/nodePools/`));
  if (cluster === undefined) return pool;
  const networks = mapBlocks(pool['network_config'], (network) => withoutInheritedAccess(network, cluster.values));
  return { ...pool, network_config: networks };
}

const PORT_SWITCH = 'insecure_kubelet_readonly_port_enabled';

/** Terraform holds this boolean as `TRUE` or `FALSE`. */
function withPortSwitch(config: Block): Block {
  const value = config[PORT_SWITCH] ?? null;
  return { ...config, [PORT_SWITCH]: typeof value === 'string' ? value.toLowerCase() : value };
}

/** The provider stores `FALSE` for a cluster that has no such default, too. Only a plan shows that somebody wrote it. */
function withoutFilledPort(defaults: Block, { id }: Block): Block {
  return withPortSwitch(isEmpty(id) ? defaults : withoutUsual(PORT_SWITCH, 'FALSE')(defaults));
}

/** Once a cluster exists, its `node_config` only mirrors a pool. A zonal cluster's `node_locations` lack its own zone. */
function withNodes({ node_config: config = null, node_version: _version, ...cluster }: Block, stored: Block): Block {
  const { location = null, id } = stored;
  const zones = itemsOf(cluster['node_locations']);
  const lacksZone = zones.length > 0 && isZone(String(location)) && !zones.includes(location);
  return {
    ...cluster,
    node_pool: mapBlocks(cluster['node_pool'], (pool) => withClusterTaints(pool, config)),
    ...(lacksZone && { node_locations: [location, ...zones] }),
    first_node_config:
      isEmpty(id) || (isEmpty(cluster['node_pool']) && cluster['enable_autopilot'] !== true) ? config : null,
  };
}

/** Only the cluster's `node_config` says which taints of the default pool are declared. The pool has their values. */
function withClusterTaints(pool: Block, clusterConfig: Attribute): Block {
  const keys = blocksOf(blockOf(clusterConfig)?.['taint']).map(({ key }) => key);
  if (pool['name'] !== 'default-pool' || keys.length === 0) return pool;
  const withTaints = (config: Block) => ({
    ...config,
    taint: blocksOf(config['effective_taints']).filter(({ key }) => keys.includes(key)),
  });
  return { ...pool, node_config: mapBlocks(pool['node_config'], withTaints) };
}

/**
 * Terraform's provider invents values for the fields that a response lacks. `ROUTES` could also be the user's
 * choice, but only in a cluster whose networking GKE has set up, as the range of its Pods shows.
 */
function withoutFillers(cluster: Block, { id }: Block): Block {
  const isOff = (key: string) => blockOf(cluster[key])?.['enabled'] === false;
  const isBare = !isEmpty(id) && isEmpty(cluster['cluster_ipv4_cidr']);
  const fillers = [
    ...['secret_manager_config', 'secret_sync_config'].filter(isOff),
    ...(isBare && cluster['networking_mode'] === 'ROUTES' ? ['networking_mode'] : []),
  ];
  return omit(cluster, fillers);
}

function withNetworking(given: Block): Block {
  const { networking_mode: mode = null, network_performance_config: bandwidth = null, ...rest } = given;
  const cluster: Block = { ...rest, cluster_bandwidth: bandwidth };
  const policy = blockOf(cluster['ip_allocation_policy']);
  if (!isEmpty(mode) && mode !== 'ROUTES' && mode !== 'VPC_NATIVE')
    return { ...cluster, unknown_networking_mode: mode };
  if (mode === 'ROUTES') return { ...cluster, ip_allocation_policy: { ...policy, use_routes: true } };
  if (policy === undefined) return cluster;
  return { ...cluster, cluster_ipv4_cidr: null, ip_allocation_policy: { ...policy, use_ip_aliases: true } };
}

/** Google has moved most of `private_cluster_config`, and the provider sends the new fields. */
function withEndpoints({ master_authorized_networks_config: networks = null, ...cluster }: Block): Block {
  if (cluster['private_cluster_config'] instanceof Withheld) return { ...cluster, master_networks: networks };
  const {
    enable_private_endpoint: isPrivate,
    enable_private_nodes: hasPrivateNodes = null,
    master_global_access_config: access,
    private_endpoint_subnetwork: subnetwork = null,
    ...rest
  } = blockOf(cluster['private_cluster_config']) ?? {};
  const hasIpEndpoints =
    blockOf(blockOf(cluster['control_plane_endpoints_config'])?.['ip_endpoints_config'])?.['enabled'] !== false;
  const endpoints = {
    enable_public_endpoint: isPrivate instanceof Withheld ? isPrivate : String(isPrivate !== true),
    global_access: blockOf(access)?.['enabled'] ?? null,
    private_endpoint_subnetwork: subnetwork,
    master_authorized_networks_config: isEmpty(networks) ? null : networks,
    authorized_networks_config: isEmpty(networks) ? [{}] : null,
  };
  return {
    ...cluster,
    private_cluster_config: isEmpty(rest['master_ipv4_cidr_block']) ? null : rest,
    private_nodes: hasPrivateNodes || null,
    ip_endpoints: hasIpEndpoints ? endpoints : null,
  };
}

/** A cluster's state also has the pools of other resources, and of node auto-provisioning. */
function withOwnPools(input: JsonObject, instances: readonly Instance[]): JsonObject {
  const isOwn = ({ name }: JsonObject) =>
    !String(name).startsWith('nap-') &&
    !instances.some(({ values }) => values['id'] === `${input['name']}/nodePools/${name}`);
  const nodePools = objectOf(input['autopilot'])['enabled'] === true ? [] : objectsIn(input['nodePools']).filter(isOwn);
  return nodePools.length === 0 ? omit(input, ['nodePools']) : { ...omit(input, ['initialNodeCount']), nodePools };
}

/** A cluster shows the node pools that other resources of the state, or Google, have made. */
function ownCluster(imported: JsonObject, { name, body, declared }: LiveRead): JsonObject {
  const fields: JsonObject = { ...imported, ...fullNetworkNames(body) };
  const nodePools = objectsIn(fields['nodePools'])
    .filter((pool) => !isManagedPool(pool, fields))
    .filter((pool) => !declared.has(`${name}/nodePools/${pool['name']}`));
  const cluster = omit(fields, ['nodePools', 'nodeConfig']);
  return nodePools.length === 0 ? cluster : { ...omit(cluster, ['initialNodeCount']), nodePools };
}

/** A cluster returns short names, which would miss a shared network in another project. */
function fullNetworkNames({ networkConfig }: JsonObject): JsonObject {
  const { network, subnetwork } = objectOf(networkConfig);
  return network && subnetwork ? { network, subnetwork } : {};
}
