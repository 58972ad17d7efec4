// GKE returns many settings in an older and a newer form, and a create refuses the two together. An import keeps one.

import { valueAt, withValue } from '../../../../core/paths.ts';
import { type Json, type JsonObject, jsonEquals, objectOf, textAt } from '../../../../core/values/value.ts';
import { within, withoutIdleBlock, withoutPaths } from '../../generic/model/common-rules.ts';
import type { Reshape } from '../../generic/model/refine.ts';
import { projectOf } from '../../tables/names.ts';
import { IP_ENDPOINTS } from './fields.ts';

const RANGE_OF_GKE = /^gke-.+-(pods|services)-\w{8}$/;

/** Autopilot decides these itself. */
const OF_AUTOPILOT = [
  ...['initialNodeCount', 'defaultMaxPodsConstraint', 'networkPolicy', 'shieldedNodes'],
  ...['verticalPodAutoscaling', 'workloadIdentityConfig'],
  ...within('networkConfig', ['datapathProvider', 'enableIntraNodeVisibility']),
  ...within('addonsConfig', ['dnsCacheConfig', 'networkPolicyConfig', 'statefulHaConfig']),
  ...within('addonsConfig', [
    'gcePersistentDiskCsiDriverConfig',
    'gcpFilestoreCsiDriverConfig',
    'gcsFuseCsiDriverConfig',
  ]),
  ...within('autoscaling', ['enableNodeAutoprovisioning', 'resourceLimits', 'autoscalingProfile']),
  ...within('autoscaling.autoprovisioningNodePoolDefaults', ['imageType', 'management', 'upgradeSettings']),
];

/** These empty blocks are no defaults, so the step says what they mean. */
const MEANT_BY_EMPTY: Readonly<Record<string, Json>> = {
  'addonsConfig.networkPolicyConfig': { disabled: false },
  'loggingConfig.componentConfig': { enableComponents: [] },
  'monitoringConfig.componentConfig': { enableComponents: [] },
  releaseChannel: { channel: 'UNSPECIFIED' },
  shieldedNodes: { enabled: false },
  management: { autoRepair: false, autoUpgrade: false },
};

export const importedCluster: Reshape = (fields, { name, body }) => {
  const isAutopilot = valueAt(fields, 'autopilot.enabled') === true;
  const repeated = [...repeatedTelemetry(fields), ...repeatedRanges(fields), ...(isAutopilot ? OF_AUTOPILOT : [])];
  const cluster = ['masterAuthorizedNetworksConfig', `${IP_ENDPOINTS}.authorizedNetworksConfig`].reduce(
    (rest, block) => withoutIdleBlock(rest, block, 'enabled'),
    withoutPaths(fields, repeated),
  );
  return {
    ...spelledOut(cluster),
    ...sharedNetwork(name, body),
    // Each pool has a step of its own, also one that is named `default-pool`.
    ...(!isAutopilot && { '@options': { removeDefaultNodePool: true } }),
  };
};

export const importedPool: Reshape = (fields, { above: cluster }) => {
  const range = valueAt(fields, 'networkConfig.podRange');
  const isOfCluster =
    RANGE_OF_GKE.test(String(range)) || range === valueAt(cluster, 'ipAllocationPolicy.clusterSecondaryRangeName');
  // A pool gives addresses only for a range that it creates.
  const repeated = range === undefined ? [] : ['podIpv4CidrBlock', ...(isOfCluster ? ['podRange'] : [])];
  const pool = withoutPaths(fields, within('networkConfig', repeated));
  return spelledOut(withoutIdleBlock(pool, 'autoscaling', 'enabled'));
};

/** Neither service may stand beside either config. The services stay where only they say that something is off. */
function repeatedTelemetry(fields: JsonObject): readonly string[] {
  const sorts = ['logging', 'monitoring'];
  const isOnlyInService = (sort: string) =>
    !(`${sort}Config` in fields) && /^none$|\.com$/.test(textAt(fields, `${sort}Service`));
  const needsServices = sorts.some(isOnlyInService) || sorts.every((sort) => !(`${sort}Config` in fields));
  return sorts.map((sort) => (needsServices ? `${sort}Config` : `${sort}Service`));
}

/** A range of the subnet is given by its name, and one that GKE has made by its addresses. */
function repeatedRanges(fields: JsonObject): readonly string[] {
  return ['cluster', 'services'].flatMap((use) => {
    const [name, block] = [`${use}SecondaryRangeName`, `${use}Ipv4CidrBlock`];
    const range = textAt(objectOf(fields['ipAllocationPolicy']), name);
    return range === '' ? [] : `ipAllocationPolicy.${RANGE_OF_GKE.test(range) ? name : block}`;
  });
}

/** A cluster returns short names, which would miss a shared network in another project. */
function sharedNetwork(name: string, { networkConfig }: JsonObject): JsonObject {
  const { network, subnetwork } = objectOf(networkConfig);
  const host = projectOf(String(network));
  return network && subnetwork && host !== projectOf(name) ? { network, subnetwork } : {};
}

function spelledOut(fields: JsonObject): JsonObject {
  return Object.entries(MEANT_BY_EMPTY)
    .filter(([path]) => jsonEquals(valueAt(fields, path), {}))
    .reduce((all, [path, meant]) => withValue(all, path.split('.'), meant), fields);
}
