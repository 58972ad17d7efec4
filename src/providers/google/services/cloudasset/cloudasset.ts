import type { Asset } from '../../definition/audit-names.ts';
import { nameSegments } from '../../names.ts';
import { type ListAnswer, NOT_EMPTY, type Reads } from '../../read-kit/cached-reads.ts';
import { watchedDefault } from '../changed-defaults.ts';

export const SEARCH_NEEDS = 'cloudasset.googleapis.com in the quota project, and roles/cloudasset.viewer on the scope';

/** The pages of Cloud Asset Inventory's search of a scope. A failure is the last item. */
export function assetPages(scope: string, reads: Reads): AsyncGenerator<ListAnswer> {
  const path = `v1/${nameSegments(scope)}:searchAllResources`;
  const request = { service: 'cloudasset.googleapis.com', method: 'GET', path, query: { pageSize: '500' } } as const;
  return reads.pages(request, 'results', { name: NOT_EMPTY, assetType: NOT_EMPTY });
}

const BY_SERVICE: Readonly<Record<string, string>> = {
  alloydb: 'clusters clusters.instances',
  artifactregistry: 'repositories',
  bigquery: 'datasets datasets.routines datasets.tables',
  cloudfunctions: 'functions',
  cloudkms: 'keyRings keyRings.cryptoKeys',
  cloudresourcemanager: 'liens tagKeys tagValues',
  cloudtasks: 'queues',
  composer: 'environments',
  compute: `addresses autoscalers backendBuckets backendServices disks externalVpnGateways firewallPolicies firewalls
    forwardingRules healthChecks images instanceGroupManagers instanceGroups instanceTemplates instances
    networkEndpointGroups networks resourcePolicies routers routes securityPolicies snapshots sslCertificates sslPolicies
    subnetworks targetHttpProxies targetHttpsProxies targetPools targetSslProxies targetTcpProxies urlMaps vpnGateways
    vpnTunnels`,
  container: 'clusters clusters.nodePools',
  dns: 'managedZones managedZones.rrsets policies',
  essentialcontacts: 'contacts',
  eventarc: 'triggers',
  file: 'instances',
  firestore: 'databases',
  iam: 'roles serviceAccounts workloadIdentityPools workloadIdentityPools.providers',
  logging: 'buckets metrics sinks',
  monitoring: 'alertPolicies dashboards notificationChannels uptimeCheckConfigs',
  orgpolicy: 'customConstraints policies',
  pubsub: 'schemas subscriptions topics',
  redis: 'instances',
  run: 'jobs services',
  secretmanager: 'secrets secrets.versions',
  servicenetworking: 'services.connections',
  spanner: 'instances instances.databases',
  sqladmin: 'instances',
  storage: 'buckets',
  vpcaccess: 'connectors',
};

/**
 * The kinds that Cloud Asset Inventory's search is known to cover, by their names in an inventory. A report names any
 * other kind that infra knows in depth as not searched.
 */
export const SEARCHED_KINDS: readonly string[] = [
  ...['folder', 'project', 'billing_link', 'service'],
  ...Object.entries(BY_SERVICE).flatMap(([service, kinds]) => kinds.split(/\s+/).map((kind) => `${service}.${kind}`)),
];

/** Matches the kinds that no folder or project can hold. */
export const OF_ORGANIZATION = /^(accesscontextmanager|cloudidentity)\./;

/** Matches the kinds that the search indexes late: IAM's after up to seven days, and the others every seven hours. */
export const INDEXED_LATE = /^(iam|sqladmin|logging|cloudfunctions|workflows)\./;

/** The search does not show the settings of Google's defaults, so the kinds of those that it has found are listed. */
export function kindsOfDefaults(found: readonly Asset[]): readonly string[] {
  return found.flatMap((asset) => watchedDefault(asset)?.kind ?? []);
}

/** These kinds give access, and so are always listed, although infra knows them only as a part or not in depth. */
export const ALWAYS_LISTED: readonly string[] = [
  'apikeys.keys',
  'iam.serviceAccounts.keys',
  'storage.hmacKeys',
  'compute.networks.peerings',
];

/** By kind, all that its resources can use. Any other kind may use anything. */
export const USED_KINDS: Readonly<Record<string, readonly string[]>> = {
  'bigquery.datasets.tables': [
    ...['bigquery.datasets', 'bigquery.datasets.routines', 'bigquery.datasets.tables'],
    ...['bigqueryconnection.connections', 'bigtableadmin.instances', 'bigtableadmin.instances.tables'],
    ...['cloudkms.keyRings', 'cloudkms.keyRings.cryptoKeys', 'storage.buckets'],
    ...['datacatalog.taxonomies', 'datacatalog.taxonomies.policyTags'],
  ],
  'storage.hmacKeys': ['iam.serviceAccounts'],
};

/** The same beside the search, which finds the firewall rules itself. Their list then only serves the default rules. */
export const USED_KINDS_BESIDE_SEARCH: typeof USED_KINDS = {
  ...USED_KINDS,
  'compute.firewalls': ['compute.networks', 'iam.serviceAccounts'],
};

/** Matches the kinds, and their APIs, that a project may have while the API is off there. The console makes them so. */
export const MADE_WITHOUT_API =
  /^(apikeys|cloudresourcemanager|essentialcontacts|iam|logging|orgpolicy|sqladmin|storage)\./;

/** Those of them that hold data, and cost money. */
export const STORES_WITHOUT_API: readonly string[] = ['sqladmin.instances', 'storage.buckets'];
