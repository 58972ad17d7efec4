import { type Json, type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { projectOf, relativeName } from '../../tables/names.ts';

// The kinds that Google refuses to delete while they have contents or users. The facts are from the descriptions of
// the delete methods and their options. A test checks the names against the API tables. Folders and projects have
// checks of their own, in `services/`.

/** A collection of contents. */
export interface Contents {
  readonly kind: string;
  /** Follows the resource's name in the list's parent. */
  readonly below?: string;
  /** Default: every item is. */
  readonly isInTheWay?: (item: JsonObject, outer: JsonObject) => boolean;
  /** The list has only names, so each item is read. */
  readonly listsNamesOnly?: true;
  readonly remedy?: string;
}

/** A list in the live resource. */
export interface OwnList {
  readonly field: string;
  /** The relative name of what an element stands for. Default: the element is a link. */
  readonly nameOf?: (element: Json, outer: string) => string;
  /** Default: every element is. */
  readonly isInTheWay?: (element: JsonObject) => boolean;
  readonly remedy?: string;
}

export interface RefusedDelete {
  /** A word stands for the collection of that name below the kind. */
  readonly contents?: readonly (string | Contents)[];
  /** The kinds that can use it, which are looked for in its project. */
  readonly users?: readonly string[];
  readonly listsUsers?: OwnList;
  /** The remedy for users that no read shows before Google refuses. `{name}` stands for the resource's name. */
  readonly unlistedUsers?: string;
  /** The option with which Google deletes it all the same. */
  readonly option?: string;
  /** It has no data but its contents, so an empty one loses nothing. */
  readonly isMereContainer?: boolean;
}

/** By kind: the collections that have to be empty unless the delete has `force`. */
const UNLESS_FORCED: Readonly<Record<string, readonly string[]>> = {
  'agentregistry.skills': ['revisions'],
  'aiplatform.agents': ['tasks'],
  'aiplatform.featureGroups': ['features'],
  'aiplatform.featureOnlineStores': ['featureViews'],
  'aiplatform.featurestores': ['entityTypes'],
  'aiplatform.featurestores.entityTypes': ['features'],
  'aiplatform.ragCorpora': ['ragFiles'],
  'aiplatform.reasoningEngines': ['memories', 'sessions'],
  'alloydb.clusters': ['instances'],
  'apigeeregistry.apis': ['artifacts', 'deployments', 'versions'],
  'apigeeregistry.apis.deployments': ['artifacts'],
  'apigeeregistry.apis.versions': ['artifacts', 'specs'],
  'apigeeregistry.apis.versions.specs': ['artifacts'],
  'apihub.apis': ['versions'],
  'apihub.apis.versions': ['specs'],
  'backupdr.backupVaults': ['dataSources'],
  'backupdr.restoreTemplates': ['executions'],
  'clouddeploy.deliveryPipelines': ['automations', 'releases'],
  'config.deploymentGroups': ['revisions'],
  'config.deployments': ['revisions'],
  'connectors.connections': ['endUserAuthentications', 'eventSubscriptions'],
  'connectors.customConnectors': ['customConnectorVersions'],
  'dataform.repositories': [
    'compilationResults',
    'releaseConfigs',
    'workflowConfigs',
    'workflowInvocations',
    'workspaces',
  ],
  'datafusion.instances': ['dnsPeerings'],
  'dataplex.dataScans': ['jobs'],
  'datastream.privateConnections': ['routes'],
  'documentai.schemas': ['schemaVersions'],
  'file.instances': ['snapshots'],
  'file.volumePools': ['volumes'],
  'firebaseapphosting.backends': ['builds', 'rollouts'],
  'firebasedataconnect.services': ['connectors', 'schemas'],
  'gkebackup.backupChannels': ['backupPlanBindings'],
  'gkebackup.backupPlans.backups': ['volumeBackups'],
  'gkebackup.restorePlans': ['restores'],
  'gkebackup.restorePlans.restores': ['volumeRestores'],
  'gkehub.memberships': ['bindings', 'rbacrolebindings'],
  'gkeonprem.bareMetalClusters': ['bareMetalNodePools'],
  'gkeonprem.vmwareClusters': ['vmwareNodePools'],
  'looker.instances': ['backups'],
  'migrationcenter.importJobs': ['importDataFiles'],
  'migrationcenter.reportConfigs': ['reports'],
  'netapp.volumes': ['snapshots'],
  'networkmanagement.networkMonitoringProviders': ['monitoringPoints', 'networkPaths', 'webPaths'],
  'redis.clusters.tokenAuthUsers': ['authTokens'],
  'storagebatchoperations.jobs': ['bucketOperations'],
  'workloadmanager.deployments': ['actuations'],
  'workloadmanager.evaluations': ['executions'],
  'workstations.workstationClusters': ['workstationConfigs'],
  'workstations.workstationClusters.workstationConfigs': ['workstations'],
};

/** By Compute's collection: those whose resources can use one of its. */
const COMPUTE_USERS: Readonly<Record<string, readonly string[]>> = {
  backendBuckets: ['urlMaps'],
  backendServices: ['forwardingRules', 'targetSslProxies', 'targetTcpProxies', 'urlMaps'],
  healthChecks: ['backendServices', 'instanceGroupManagers'],
  instanceGroupManagers: ['autoscalers', 'backendServices'],
  instanceGroups: ['backendServices'],
  instanceTemplates: ['instanceGroupManagers'],
  networkEndpointGroups: ['backendServices'],
  networks: [
    'addresses',
    'backendServices',
    'firewalls',
    'forwardingRules',
    'instances',
    'networkEndpointGroups',
    'routers',
    'routes',
    'subnetworks',
    'targetVpnGateways',
    'vpnGateways',
  ],
  resourcePolicies: ['disks', 'instances'],
  routers: ['vpnTunnels'],
  securityPolicies: ['backendBuckets', 'backendServices'],
  sslCertificates: ['targetHttpsProxies', 'targetSslProxies'],
  sslPolicies: ['targetHttpsProxies', 'targetSslProxies'],
  subnetworks: ['addresses', 'forwardingRules', 'instances', 'networkEndpointGroups', 'serviceAttachments'],
  targetHttpProxies: ['forwardingRules'],
  targetHttpsProxies: ['forwardingRules'],
  targetPools: ['forwardingRules'],
  targetSslProxies: ['forwardingRules'],
  targetTcpProxies: ['forwardingRules'],
  urlMaps: ['targetHttpProxies', 'targetHttpsProxies'],
  vpnGateways: ['vpnTunnels'],
};

const computeUsersOf = (word: string) => (COMPUTE_USERS[word] ?? []).map((one) => `compute.${one}`);

const BOUND_NETWORKS: OwnList = {
  field: 'networks',
  nameOf: (network) => relativeName(textAt(objectOf(network), 'networkUrl')),
  remedy: 'Apply networks: [] to its step first.',
};

const PRIVATE_SERVICES = 'servicenetworking-googleapis-com';

const PEERINGS: OwnList = {
  field: 'peerings',
  nameOf: (peering, network) => {
    const name = textAt(objectOf(peering), 'name');
    return name === PRIVATE_SERVICES
      ? `${network}/connections/${name.replaceAll('-', '.')}`
      : `${network}/peerings/${name}`;
  },
  // Google peers a network with a tenant project for an instance, and removes that peering with the instance.
  isInTheWay: ({ name, network }) =>
    name === PRIVATE_SERVICES || !/^(redis|filestore)-peer-|-tp\/global\//.test(`${name} ${network}`),
  remedy: 'Delete its peerings and its private services connection first.',
};

const protectedIn = (kind: string, what: string): Contents => ({
  kind,
  listsNamesOnly: true,
  isInTheWay: ({ deletionProtection }) => deletionProtection === true,
  remedy: `Turn deletionProtection off for those ${what} first.`,
});

export const REFUSED_DELETES: Readonly<Record<string, RefusedDelete>> = {
  ...Object.fromEntries(Object.entries(UNLESS_FORCED).map(([kind, contents]) => [kind, { contents, option: 'force' }])),
  ...Object.fromEntries(Object.keys(COMPUTE_USERS).map((word) => [`compute.${word}`, { users: computeUsersOf(word) }])),
  'bigquery.datasets': { contents: ['tables', 'models', 'routines'], option: 'deleteContents', isMereContainer: true },
  'bigqueryreservation.reservations': { contents: ['assignments'] },
  'bigtableadmin.instances': {
    contents: [
      { kind: 'bigtableadmin.instances.clusters.backups', below: '/clusters/-' },
      protectedIn('bigtableadmin.instances.tables', 'tables'),
    ],
  },
  'bigtableadmin.instances.clusters': { contents: ['backups'] },
  'bigtableadmin.instances.tables': {
    contents: [protectedIn('bigtableadmin.instances.tables.authorizedViews', 'views')],
  },
  'cloudkms.keyRings': { contents: ['cryptoKeys'] },
  'cloudkms.keyRings.cryptoKeys': { contents: ['cryptoKeyVersions'] },
  'cloudresourcemanager.tagKeys': { contents: [{ kind: 'cloudresourcemanager.tagValues' }] },
  'cloudresourcemanager.tagValues': {
    contents: ['tagHolds'],
    // Bindings are listed only by the resource that they are on.
    unlistedUsers:
      "Delete its tag bindings first; a deleted resource keeps them until it is purged. Find them with: gcloud asset search-all-resources --scope=organizations/ID --query='tagValueIds:{name}'",
  },
  'compute.addresses': { listsUsers: { field: 'users' } },
  'compute.disks': { listsUsers: { field: 'users', remedy: 'Detach the disk first.' } },
  'compute.firewallPolicies': {
    listsUsers: {
      field: 'associations',
      nameOf: (association, policy) => `${policy}/associations/${textAt(objectOf(association), 'name')}`,
      remedy: 'Remove those associations first.',
    },
  },
  'compute.networks': { users: computeUsersOf('networks'), listsUsers: PEERINGS },
  'dataplex.dataProducts': { contents: ['dataAssets'] },
  'dataplex.glossaries': { contents: ['categories', 'terms'] },
  'dns.managedZones': {
    contents: [
      {
        kind: 'dns.managedZones.rrsets',
        isInTheWay: ({ type, name }, zone) => type !== 'SOA' && !(type === 'NS' && name === zone['dnsName']),
        remedy: "Delete those records first. The zone's own SOA and NS records may stay.",
      },
    ],
  },
  'dns.policies': { listsUsers: BOUND_NETWORKS },
  'dns.responsePolicies': { contents: ['rules'], listsUsers: BOUND_NETWORKS },
  'gkebackup.backupPlans': { contents: ['backups'] },
  'monitoring.notificationChannels': { users: ['monitoring.alertPolicies'], option: 'force' },
  'netapp.backupVaults': { contents: ['backups'] },
  'spanner.instanceConfigs': { users: ['spanner.instances'] },
  'spanner.instances': {
    contents: [
      'backups',
      {
        kind: 'spanner.instances.databases',
        isInTheWay: ({ enableDropProtection }) => enableDropProtection === true,
        remedy: 'Turn enableDropProtection off for those databases first.',
      },
    ],
  },
  'sqladmin.instances': {
    listsUsers: {
      field: 'replicaNames',
      // A replica may have its project before a colon.
      nameOf: (replica, primary) => {
        const [, project = projectOf(primary), id] = /^(?:(.+):)?(.*)$/.exec(String(replica)) ?? [];
        return `projects/${project}/instances/${id}`;
      },
      remedy: 'Delete or promote its replicas first.',
    },
  },
  'storage.buckets': { contents: ['objects'], isMereContainer: true },
};

export function isForced({ option = '' }: RefusedDelete, options: JsonObject): boolean {
  return options[option] === true || options[option] === 'true';
}
