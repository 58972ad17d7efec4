// The parts of an import of GKE that depend on more than the resource's own fields.

import { valueAt } from '../../../../core/value-paths.ts';
import { type JsonObject, objectOf } from '../../../../core/values/value.ts';
import { within, withoutIdleBlock, withoutPaths } from '../../generic/model/common-rules.ts';
import type { Reshape } from '../../generic/model/kind-rules.ts';
import { projectOf } from '../../tables/names.ts';
import { IP_ENDPOINTS, isAutopilot, RANGE_OF_GKE } from './fields.ts';

export const importedCluster: Reshape = (fields, { name, body }) => {
  const cluster = ['masterAuthorizedNetworksConfig', `${IP_ENDPOINTS}.authorizedNetworksConfig`].reduce(
    (rest, block) => withoutIdleBlock(rest, block, 'enabled'),
    fields,
  );
  return {
    ...cluster,
    ...sharedNetwork(name, body),
    // Each pool has a step of its own, also one that is named `default-pool`.
    ...(!isAutopilot(fields) && { '@options': { removeDefaultNodePool: true } }),
  };
};

export const importedPool: Reshape = (fields, { above: cluster }) => {
  const range = valueAt(fields, 'networkConfig.podRange');
  const isOfCluster =
    RANGE_OF_GKE.test(String(range)) || range === valueAt(cluster, 'ipAllocationPolicy.clusterSecondaryRangeName');
  // A pool gives addresses only for a range that it creates.
  const repeated = range === undefined ? [] : ['podIpv4CidrBlock', ...(isOfCluster ? ['podRange'] : [])];
  const pool = withoutPaths(fields, within('networkConfig', repeated));
  return withoutIdleBlock(pool, 'autoscaling', 'enabled');
};

/** A cluster returns short names, which would miss a shared network in another project. */
function sharedNetwork(name: string, { networkConfig }: JsonObject): JsonObject {
  const { network, subnetwork } = objectOf(networkConfig);
  const host = projectOf(String(network));
  return network && subnetwork && host !== projectOf(name) ? { network, subnetwork } : {};
}
