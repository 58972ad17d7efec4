import { valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, textAt } from '../../../../core/values/value.ts';
import type { EditEffect, UpdateSides } from '../../../kit/edit-effects.ts';
import { within } from '../../generic/model/common-rules.ts';

const NEW_NODES: EditEffect = {
  sort: 'rollout',
  fields: [
    'version',
    'networkConfig.networkPerformanceConfig',
    'config.storagePools',
    ...within('config', ['machineType', 'diskSizeGb', 'diskType', 'bootDisk', 'imageType']),
    ...within('config', ['kubeletConfig', 'linuxNodeConfig', 'containerdConfig', 'workloadMetadataConfig']),
    ...within('config', ['gcfsConfig', 'gvnic', 'fastSocket', 'confidentialNodes', 'loggingConfig', 'resourceLabels']),
  ],
  consequence: 'replaces every node of the pool, and evicts its pods',
  hint: "The pool's upgradeSettings limit how many nodes are down at once.",
};

export const POOL_EFFECTS: readonly EditEffect[] = [
  NEW_NODES,
  // GKE lists this change neither among those that replace nodes, nor among those that don't.
  { ...NEW_NODES, fields: ['config.accelerators'], consequence: "may replace the pool's nodes, and evict their pods" },
];

const API_DOWN = "takes this zonal cluster's Kubernetes API down for some minutes. Its pods keep running";
const IN_MAINTENANCE_WINDOW =
  "replaces the cluster's nodes. If it has a maintenance window, GKE may wait for that, and apply does not";
const CONTROL_PLANE_LOGS = ['APISERVER', 'SCHEDULER', 'CONTROLLER_MANAGER'];

function changesControlPlaneLogs({ before, after }: UpdateSides): boolean {
  const logsOf = (cluster: JsonObject) => listOf(valueAt(cluster, 'loggingConfig.componentConfig.enableComponents'));
  return CONTROL_PLANE_LOGS.some((log) => logsOf(before).includes(log) !== logsOf(after).includes(log));
}

const isZonal = (cluster: JsonObject) => /\d-[a-z]\/clusters\//.test(textAt(cluster, 'selfLink'));
const isStandard = (cluster: JsonObject) => valueAt(cluster, 'autopilot.enabled') !== true;
const minorOf = (version: Json) => /^\d+\.\d+/.exec(String(version))?.[0];

export const CLUSTER_EFFECTS: readonly EditEffect[] = [
  ...POOL_EFFECTS.map((effect) => ({ ...effect, fields: within('nodePools', effect.fields) })),
  {
    sort: 'irreversible',
    fields: ['initialClusterVersion'],
    consequence: "upgrades the control plane to another minor version, which can't be undone",
    holdsFor: ({ desired, actual }) => minorOf(desired) !== minorOf(actual),
  },
  { sort: 'irreversible', fields: ['networkConfig.enableL4ilbSubsetting', 'enableK8sBetaApis'] },
  {
    sort: 'restart',
    fields: ['initialClusterVersion', 'autopilot.workloadPolicyConfig.autopilotCompatibilityAuditingEnabled'],
    consequence: API_DOWN,
    holdsFor: (_, { before }) => isZonal(before),
  },
  {
    sort: 'restart',
    fields: ['loggingConfig'],
    consequence: API_DOWN,
    holdsFor: (_, cluster) => isZonal(cluster.before) && changesControlPlaneLogs(cluster),
  },
  {
    sort: 'rollout',
    fields: ['nodePoolAutoConfig.nodeKubeletConfig'],
    consequence: "replaces the cluster's nodes, and evicts their pods",
    holdsFor: (_, { before }) => !isStandard(before),
  },
  {
    sort: 'rollout',
    fields: [
      'networkPolicy',
      'shieldedNodes',
      'networkConfig.enableIntraNodeVisibility',
      'addonsConfig.dnsCacheConfig',
      'nodePoolDefaults.nodeConfigDefaults.gcfsConfig',
      'nodePoolDefaults.nodeConfigDefaults.containerdConfig',
    ],
    consequence: IN_MAINTENANCE_WINDOW,
  },
  {
    sort: 'rollout',
    fields: ['networkConfig.datapathProvider'],
    consequence: IN_MAINTENANCE_WINDOW,
    holdsFor: ({ desired }) => desired === 'ADVANCED_DATAPATH',
  },
  {
    sort: 'rollout',
    fields: ['networkConfig.inTransitEncryptionConfig'],
    consequence: "may restart the cluster's nodes",
    holdsFor: ({ desired }) => desired === 'IN_TRANSIT_ENCRYPTION_INTER_NODE_TRANSPARENT',
  },
  {
    sort: 'rollout',
    fields: ['networkConfig.enableFqdnNetworkPolicy'],
    consequence: "restarts the cluster's nodes within some hours, and apply does not wait for that",
    holdsFor: ({ desired }, { before }) => desired === true && !isStandard(before),
  },
  {
    sort: 'new parts',
    fields: ['networkConfig.dnsConfig.clusterDns'],
    consequence: 'does not reach the existing node pools by itself',
    hint: 'Upgrade or replace each pool.',
    holdsFor: ({ desired, actual }, { before }) => [desired, actual].includes('CLOUD_DNS') && isStandard(before),
  },
  {
    sort: 'new parts',
    fields: ['nodePoolDefaults.nodeConfigDefaults.loggingConfig'],
    consequence: 'does not reach the existing node pools by itself',
    hint: 'Declare config.loggingConfig in each pool.',
    holdsFor: (_, { before }) => isStandard(before),
  },
  {
    sort: 'new parts',
    fields: ['workloadIdentityConfig'],
    consequence: 'does not reach the existing node pools by itself',
    hint: 'Declare config.workloadMetadataConfig.mode: GKE_METADATA in each pool.',
    holdsFor: ({ actual }, { before }) => actual === null && isStandard(before),
  },
  {
    sort: 'new parts',
    fields: within('networkConfig', ['enableFqdnNetworkPolicy', 'enableCiliumClusterwideNetworkPolicy']),
    consequence: 'does not reach the existing nodes until their network agents restart',
    hint: 'Restart the DaemonSet anetd in the namespace kube-system.',
    holdsFor: ({ desired }, { before }) => desired === true && isStandard(before),
  },
];
