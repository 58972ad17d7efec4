// The limits on what one request to a cluster may do.

import { valueAt, withValue } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import type { CallsFor, MethodCall } from '../../generic/model/calls.ts';
import type { Completion, ForeseenRefusal } from '../../generic/model/kind-rules.ts';

const DISK_DRIVER = 'addonsConfig.gcePersistentDiskCsiDriverConfig';

/** GKE turns the driver for persistent disks off only in an update. */
export function setAfterClusterCreate(fields: JsonObject): readonly string[] {
  return valueAt(fields, `${DISK_DRIVER}.enabled`) === false ? [DISK_DRIVER] : [];
}

export const completeCluster: Completion = (request, desired) =>
  withFirstPool(withDiskDriver(request, desired), desired);

/** GKE creates no cluster without a pool, even if the next request deletes that pool. */
const withFirstPool: Completion = (request, desired) => {
  const hasPool = ['initialNodeCount', 'nodePools'].some((key) => key in desired);
  if (hasPool || valueAt(desired, '@options.removeDefaultNodePool') !== true) return request;
  return { ...request, body: withValue(objectOf(request.body), ['cluster', 'initialNodeCount'], 1) };
};

const withDiskDriver: Completion = (request, desired) =>
  setAfterClusterCreate(desired).length === 0
    ? request
    : { ...request, body: withValue(objectOf(request.body), `cluster.${DISK_DRIVER}.enabled`.split('.'), true) };

export function whyOwnZoneIsMissing({ locations }: JsonObject, name: string): ForeseenRefusal | null {
  const zone = /\/(?:locations|zones)\/([a-z]+-[a-z]+\d+-[a-z])\//.exec(name)?.[1];
  const zones = listOf(locations);
  const areAllKnown = zones.every((one) => /^[a-z\d-]+$/.test(String(one)));
  if (zone === undefined || zones.length === 0 || !areAllKnown || zones.includes(zone)) return null;
  return {
    detail:
      "The locations of a zonal cluster must include its own zone. Terraform's node_locations leaves that zone out.",
    hint: `Add ${zone} to locations.`,
  };
}

const ADDITIVE_SCOPE = 'networkConfig.dnsConfig.additiveVpcScopeDnsDomain';

export function whyDnsScopeStays(next: JsonObject, live: JsonObject): ForeseenRefusal | null {
  const [wanted, had] = [next, live].map((cluster) => valueAt(cluster, ADDITIVE_SCOPE) || '');
  if (valueAt(live, 'autopilot.enabled') !== true || wanted === had) return null;
  return {
    detail: `${ADDITIVE_SCOPE} can't be changed in place in an Autopilot cluster.`,
    hint: 'Keep the live value, or declare a new cluster.',
  };
}

/** Without private nodes or a range for its control plane, a cluster takes the older field only in an update. */
export function whyEndpointIsRefused(fields: JsonObject): ForeseenRefusal | null {
  const { enablePrivateEndpoint, enablePrivateNodes, masterIpv4CidrBlock } = objectOf(fields['privateClusterConfig']);
  const hasOtherWay = enablePrivateNodes || masterIpv4CidrBlock || fields['controlPlaneEndpointsConfig'];
  if (enablePrivateEndpoint !== true || hasOtherWay) return null;
  return {
    detail: 'GKE creates no cluster with privateClusterConfig.enablePrivateEndpoint alone.',
    hint: 'Declare controlPlaneEndpointsConfig.ipEndpointsConfig.enablePublicEndpoint: false in its place.',
  };
}

function clusterUpdate(updateOf: (after: JsonObject, live: JsonObject) => JsonObject): MethodCall {
  return {
    method: { verb: 'PUT', operation: true },
    content: (after, live) => ({ body: { update: updateOf(after, live) } }),
  };
}

const without = (list: Json | undefined, others: Json | undefined) =>
  listOf(list).filter((one) => !listOf(others).includes(one));

/** One request can't both add and remove zones. The new ones come first, so that the cluster is never short of nodes. */
export const locationCalls: CallsFor = (edit) => {
  const [had, wanted] = [edit.before['locations'], edit.after(edit.before)['locations']];
  const setTo = (locations: Json): MethodCall => ({ method: 'setLocations', content: () => ({ body: { locations } }) });
  const [added, removed] = [without(wanted, had), without(had, wanted)];
  const both = added.length > 0 && removed.length > 0 ? [setTo([...listOf(had), ...added])] : [];
  return [...both, setTo(listOf(wanted))];
};

/** GKE refuses a change of one of the two services that does not name the other. */
export const serviceCalls: CallsFor = () => [
  clusterUpdate((after, live) => ({
    desiredLoggingService: textAt({ ...live, ...after }, 'loggingService') || 'none',
    desiredMonitoringService: textAt({ ...live, ...after }, 'monitoringService') || 'none',
  })),
];

const BETA_APIS = 'enableK8sBetaApis.enabledApis';

/** GKE refuses to enable an API twice, and disables none. */
export const betaApiCalls: CallsFor = (edit) => {
  const [had, wanted] = [edit.before, edit.after(edit.before)].map((cluster) => valueAt(cluster, BETA_APIS));
  if (without(had, wanted).length > 0) return null;
  return [clusterUpdate(() => ({ desiredK8sBetaApis: { enabledApis: without(wanted, had) } }))];
};
