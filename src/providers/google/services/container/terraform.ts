import { type JsonObject, objectOf, omit } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { type LiveRead, named, type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

const CLUSTERS = 'projects/{project}/locations/{location}/clusters';

const NODES = {
  node_config: 'config',
  taint: 'taints',
  guest_accelerator: 'accelerators',
  'guest_accelerator.count': 'acceleratorCount',
  'guest_accelerator.type': 'acceleratorType',
  node_locations: 'locations',
  max_pods_per_node: 'maxPodsConstraint.maxPodsPerNode',
  logging_variant: 'loggingConfig.variantConfig.variant',
};

const EMPTY_IN_GKE =
  'legacyAbac networkConfig autopilot autoscaling binaryAuthorization window networkPolicy pubsub variantConfig masterAuth';

export const terraform: TerraformRules = {
  types: {
    container_cluster: named('container.clusters', `${CLUSTERS}/{name}`, {
      needsLive: true,
      explained: {
        keys: { 'cluster_autoscaling.enabled': 'input.autoscaling.enableNodeAutoprovisioning' },
        notes: [
          'masterAuthorizedNetworksConfig needs enabled: true, which Terraform adds by itself.',
          'For remove_default_node_pool, add a google.container.clusters.nodePools.delete step for default-pool.',
          'The pool is not there when the cluster is planned, so the second apply deletes it.',
        ],
      },
    }),
    container_node_pool: named('container.clusters.nodePools', `${CLUSTERS}/{cluster}/nodePools/{name}`, {
      rename: NODES,
      explained: { notes: ['autoscaling needs enabled: true, which Terraform adds by itself.'] },
      reshape: {
        '': ({ node_count: count, ...pool }) => ({
          ...pool,
          initial_node_count: count ?? pool['initial_node_count'] ?? null,
        }),
        node_config: withoutUsual('logging_variant', 'DEFAULT'),
        autoscaling: (limits) => ({ enabled: true, ...limits }),
      },
    }),
  },
  instead: {
    container_engine_versions:
      "no step reads GKE's versions. Declare a prefix such as 1.34, or take a version from GKE's release notes",
  },
  unasked: {
    container: {
      chosen: '.initialClusterVersion .version nodePools.version .clusterIpv4Cidr',
      defaults: {
        ...Object.fromEntries(EMPTY_IN_GKE.split(' ').map((path) => [path, {}])),
        'config.diskSizeGb': 100,
        'config.diskType': 'pd-balanced',
        imageType: 'COS_CONTAINERD',
        serviceAccount: 'default',
        management: { autoUpgrade: true, autoRepair: true },
        defaultMaxPodsConstraint: { maxPodsPerNode: '110' },
        clusterSecondaryRangeName: /^gke-.+-pods-\w{8}$/,
        servicesSecondaryRangeName: /^gke-.+-services-\w{8}$/,
        podRange: /^gke-.+-pods-\w{8}$/,
      },
    },
  },
  ownParts: { 'container.clusters': ownCluster },
  sameAsNoValue: /=0$|\.(flexStart|singleProcessOomKill|respectPdb\w+)=false$/,
  meantWhenZero: (path) => /(^|\.)max(Surge|Unavailable)$/.test(path),
};

/** A cluster shows the node pools that other resources of the state, or Google, have made. */
function ownCluster(imported: JsonObject, { name, body, declared }: LiveRead): JsonObject {
  const fields: JsonObject = { ...imported, ...fullNetworkNames(body) };
  const isAutopilot = objectOf(fields['autopilot'])['enabled'] === true;
  const nodePools = objectsIn(fields['nodePools'])
    .filter((pool) => !isAutopilot && objectOf(pool['autoscaling'])['autoprovisioned'] !== true)
    .filter((pool) => !declared.has(`${name}/nodePools/${pool['name']}`));
  const cluster = omit(fields, ['nodePools', 'nodeConfig']);
  return nodePools.length === 0 ? cluster : { ...omit(cluster, ['initialNodeCount']), nodePools };
}

/** A cluster answers short names, which would miss a shared network in another project. */
function fullNetworkNames({ networkConfig }: JsonObject): JsonObject {
  const { network, subnetwork } = objectOf(networkConfig);
  return network && subnetwork ? { network, subnetwork } : {};
}
