// The fields that name other resources. Short names, the order of steps, the import from Terraform, `explain` and the
// plan's checks of names all read this table. Make a row `completed` only if Google surely refuses a bare id there.

import type { Reference, References, ReferenceTable } from '../generic/model/references.ts';
import { lastId, projectOf } from '../tables/names.ts';

const completed = (...to: string[]): Reference => ({ to, bareId: 'completed' });
const refused = (kind: string, form: string): Reference => ({ to: [kind], bareId: 'refused', instead: () => form });
/** `collection` is where in the project Google looks for a bare id. Without it, only full names are followed. */
const sent = (kind: string, collection?: string): Reference => ({
  to: [kind],
  bareId: 'sent',
  ...(collection && { meaning: `projects/{project}/${collection}/{name}` }),
});
const local = (reference: Reference): Reference => ({ ...reference, isLocal: true });
const completedByTerraform = (reference: Reference): Reference => ({
  ...reference,
  inTerraform: reference.to[0] ?? null,
});
const unclearInTerraform = (reference: Reference): Reference => ({ ...reference, inTerraform: null });

const below = (prefixes: string | readonly string[], rows: References): References =>
  Object.fromEntries(
    [prefixes].flat().flatMap((prefix) => Object.entries(rows).map(([path, one]) => [`${prefix}.${path}`, one])),
  );

const NETWORK = completed('compute.networks');
const NETWORK_ID = sent('compute.networks', 'global/networks');
const NETWORK_LINK = { ...NETWORK, base: 'https://www.googleapis.com/compute/v1/' };
const SUBNET = local(completed('compute.subnetworks'));
const SUBNET_ID = { ...sent('compute.subnetworks', 'regions/{region}/subnetworks'), followsNetwork: true };
const IN_NETWORK = { network: NETWORK, subnetwork: SUBNET };
const IN_NETWORK_BY_ID = { network: NETWORK_ID, subnetwork: SUBNET_ID };
const IN_NETWORK_AS_WRITTEN = { network: sent('compute.networks'), subnetwork: sent('compute.subnetworks') };
const NETWORK_ATTACHMENT = sent('compute.networkAttachments');
const ADDRESS = local(completed('compute.addresses'));
const RANGE_ID = { ...sent('compute.addresses', 'global/addresses'), followsNetwork: true };
const CONNECTOR_ID = sent('vpcaccess.connectors', 'locations/{region}/connectors');

const ACCOUNT = sent('iam.serviceAccounts');
const EMAIL = { ...refused('iam.serviceAccounts', '"{{ steps.<account>.resource.email }}"'), takes: /@|^default$/ };
const KEY = refused(
  'cloudkms.keyRings.cryptoKeys',
  'projects/<project>/locations/<location>/keyRings/<key ring>/cryptoKeys/<key>',
);
const ENCRYPTED = { kmsKeyName: KEY };
const SECRET_ID = sent('secretmanager.secrets', 'secrets');
const TOPIC = completed('pubsub.topics');
const BUCKET_ID = { ...sent('storage.buckets'), meaning: 'b/{name}' };
const OBJECT = { bucket: BUCKET_ID, object: { ...sent('storage.buckets.objects'), meaning: 'b/{bucket}/o/{name}' } };
const DATASET_ID = sent('bigquery.datasets', 'datasets');
const TABLE = { datasetId: DATASET_ID, tableId: sent('bigquery.datasets.tables', 'datasets/{datasetId}/tables') };
const SQL_INSTANCE_ID = sent('sqladmin.instances', 'instances');
const RUN_SERVICE_ID = sent('run.services', 'locations/{region}/services');
const FUNCTION_ID = sent('cloudfunctions.functions', 'locations/{region}/functions');
const CLUSTER_ID = sent('container.clusters', 'locations/{zone}/clusters');
const CHANNEL = refused('monitoring.notificationChannels', '"{{ steps.<channel>.resource.name }}"');
const ACCESS_LEVEL = refused(
  'accesscontextmanager.accessPolicies.accessLevels',
  'accessPolicies/<policy>/accessLevels/<level>',
);

/** Terraform asks Google whether `debian-cloud/debian-12` is an image or a family. */
function imagePaths(written: string): string {
  const [id, project = '<project>'] = written
    .replace(/(^|\/)family\//, '$1')
    .split('/')
    .reverse();
  return `projects/${project}/global/images/family/${id}, or without "family/" for one image`;
}

const IMAGE: Reference = { to: ['compute.images'], bareId: 'refused', instead: imagePaths, inTerraform: null };
const ZONE = completed('projects/{project}/zones/{name}');
/** Google takes `zones/<zone>` too, which this leaves as it is. */
const PARTIAL_ZONE = completed('zones/{name}');
const DISK_TYPE = completed('zones/{zone}/diskTypes/{name} regions/{region}/diskTypes/{name}');
const SNAPSHOT = { ...completed('compute.snapshots'), inTerraform: 'global/snapshots/{name}' };
const DISK_SOURCES = { sourceImage: IMAGE, sourceSnapshot: SNAPSHOT };
const DISK_AS_WRITTEN = unclearInTerraform(sent('compute.disks'));
const RESOURCE_POLICY = completed('compute.resourcePolicies');
const MACHINE = unclearInTerraform(completed('compute.instances'));
const MACHINE_ID = unclearInTerraform(sent('compute.instances', 'zones/{zone}/instances'));
const MACHINE_AS_WRITTEN = unclearInTerraform(sent('compute.instances'));
const TEMPLATE = unclearInTerraform(completed('compute.instanceTemplates'));
const OF_MACHINE_AND_TEMPLATE = {
  ...below('disks.initializeParams', DISK_SOURCES),
  ...below('disks.diskEncryptionKey', ENCRYPTED),
  ...below('networkInterfaces', {
    network: { ...NETWORK, keywords: ['default'] },
    subnetwork: SUBNET,
    networkAttachment: NETWORK_ATTACHMENT,
    networkIP: local(sent('compute.addresses')),
    'accessConfigs.natIP': local(refused('compute.addresses', '"{{ steps.<address>.resource.address }}"')),
  }),
  'serviceAccounts.email': EMAIL,
};

const HEALTH_CHECK = unclearInTerraform(completed('compute.healthChecks'));
const SECURITY_POLICY = completed('compute.securityPolicies');
const BACKEND_SERVICE = completed('compute.backendServices');
const BACKEND = completedByTerraform(completed('compute.backendServices', 'compute.backendBuckets'));
const ERROR_PAGES = { errorService: completed('compute.backendBuckets') };
const URL_MAP = completed('compute.urlMaps');
const TLS = {
  sslCertificates: completed('compute.sslCertificates'),
  sslPolicy: completed('compute.sslPolicies'),
  certificateMap: refused(
    'certificatemanager.certificateMaps',
    '//certificatemanager.googleapis.com/projects/<project>/locations/global/certificateMaps/<map>',
  ),
};
const ROUTE_ACTION = below(['requestMirrorPolicy', 'weightedBackendServices'], { backendService: BACKEND_SERVICE });
const DEFAULT_ROUTE = {
  defaultService: BACKEND,
  ...below('defaultRouteAction', ROUTE_ACTION),
  ...below('defaultCustomErrorResponsePolicy', ERROR_PAGES),
};
const PROXIES = ['Http', 'Https', 'Ssl', 'Tcp', 'Grpc'].map((protocol) => `compute.target${protocol}Proxies`);

const ROUTER = completed('compute.routers');
const NAT = {
  natIps: ADDRESS,
  drainNatIps: ADDRESS,
  ...below(['subnetworks', 'nat64Subnetworks'], { name: SUBNET }),
  ...below('rules.action', {
    sourceNatActiveIps: ADDRESS,
    sourceNatDrainIps: ADDRESS,
    sourceNatActiveRanges: SUBNET,
    sourceNatDrainRanges: SUBNET,
  }),
};
const ROUTER_INTERFACE = {
  subnetwork: SUBNET,
  linkedVpnTunnel: completed('compute.vpnTunnels'),
  linkedInterconnectAttachment: completed('compute.interconnectAttachments'),
};
const POLICY_RULE = {
  targetResources: refused('compute.networks', '"{{ steps.<network>.resource.selfLink }}"'),
  targetServiceAccounts: EMAIL,
};
const ROUTING_POLICY = below(
  [
    'routingPolicy.geo.items.healthCheckedTargets',
    'routingPolicy.wrr.items.healthCheckedTargets',
    'routingPolicy.primaryBackup.backupGeoTargets.items.healthCheckedTargets',
    'routingPolicy.primaryBackup.primaryTargets',
  ],
  { 'internalLoadBalancers.networkUrl': NETWORK_LINK },
);

const NODES = { serviceAccount: ACCOUNT, bootDiskKmsKey: KEY };
const REVISION = {
  serviceAccount: ACCOUNT,
  encryptionKey: KEY,
  'containers.env.valueSource.secretKeyRef.secret': SECRET_ID,
  'volumes.secret.secret': SECRET_ID,
  'volumes.gcs.bucket': BUCKET_ID,
  'volumes.cloudSqlInstance.instances': sent('sqladmin.instances'),
  'vpcAccess.connector': CONNECTOR_ID,
  ...below('vpcAccess.networkInterfaces', IN_NETWORK_BY_ID),
};
const FUNCTION_RUNTIME = {
  serviceAccountEmail: EMAIL,
  vpcConnector: CONNECTOR_ID,
  ...below(['secretEnvironmentVariables', 'secretVolumes'], { secret: SECRET_ID }),
};
const AUTHORIZED_NETWORK = { authorizedNetwork: completedByTerraform(NETWORK_ID) };
const DATAPROC_NETWORK = {
  networkUri: completedByTerraform(NETWORK_ID),
  subnetworkUri: completedByTerraform(SUBNET_ID),
};
const DATAPROC_SERVERLESS = below('environmentConfig.executionConfig', DATAPROC_NETWORK);
const DATAPROC_CLUSTER = below('config.gceClusterConfig', {
  ...DATAPROC_NETWORK,
  zoneUri: completedByTerraform({ ...ZONE, bareId: 'sent' }),
});

const byKind: ReferenceTable['byKind'] = {
  'accesscontextmanager.accessPolicies.accessLevels': { 'basic.conditions.requiredAccessLevels': ACCESS_LEVEL },
  'accesscontextmanager.accessPolicies.servicePerimeters': below(['spec', 'status'], { accessLevels: ACCESS_LEVEL }),
  'alloydb.clusters': {
    network: NETWORK,
    ...below('networkConfig', { network: NETWORK, allocatedIpRange: RANGE_ID }),
    ...below(
      ['encryptionConfig', 'automatedBackupPolicy.encryptionConfig', 'continuousBackupConfig.encryptionConfig'],
      ENCRYPTED,
    ),
    'secondaryConfig.primaryClusterName': refused(
      'alloydb.clusters',
      'projects/<project>/locations/<region>/clusters/<cluster>',
    ),
  },
  'alloydb.clusters.instances': below('pscInstanceConfig', {
    'pscAutoConnections.consumerNetwork': sent('compute.networks'),
    'pscInterfaceConfigs.networkAttachmentResource': NETWORK_ATTACHMENT,
  }),
  'apigee.organizations': { authorizedNetwork: unclearInTerraform(sent('compute.networks')) },
  'artifactregistry.repositories': {
    ...ENCRYPTED,
    'virtualRepositoryConfig.upstreamPolicies.repository': completed('artifactregistry.repositories'),
  },
  'bigquery.datasets': {
    ...below('defaultEncryptionConfiguration', ENCRYPTED),
    ...below('access.view', TABLE),
    ...below(['access.dataset.dataset', 'access.routine'], { datasetId: DATASET_ID }),
  },
  'bigquery.datasets.tables': {
    ...below('encryptionConfiguration', ENCRYPTED),
    ...below('tableConstraints.foreignKeys.referencedTable', TABLE),
  },
  'bigtableadmin.instances': {
    'clusters.*.location': completedByTerraform(sent('projects/{project}/locations/{name}')),
  },
  'billingbudgets.budgets': below('notificationsRule', { pubsubTopic: TOPIC, monitoringNotificationChannels: CHANNEL }),
  'cloudfunctions.functions': {
    ...ENCRYPTED,
    ...FUNCTION_RUNTIME,
    ...below('buildConfig', {
      dockerRepository: completed('artifactregistry.repositories'),
      serviceAccount: completed('iam.serviceAccounts'),
      workerPool: completed('cloudbuild.workerPools'),
      ...below('source.storageSource', OBJECT),
    }),
    ...below('eventTrigger', {
      pubsubTopic: TOPIC,
      serviceAccountEmail: EMAIL,
      resource: { to: ['pubsub.topics', 'storage.buckets'], bareId: 'sent', inTerraform: null },
    }),
    ...below('serviceConfig', { ...FUNCTION_RUNTIME, ...below('directVpcNetworkInterface', IN_NETWORK_BY_ID) }),
  },
  'cloudscheduler.jobs': {
    'pubsubTarget.topicName': TOPIC,
    ...below(['httpTarget.oauthToken', 'httpTarget.oidcToken'], { serviceAccountEmail: EMAIL }),
  },
  'composer.environments': {
    ...below('config.nodeConfig', {
      ...IN_NETWORK,
      serviceAccount: ACCOUNT,
      composerNetworkAttachment: NETWORK_ATTACHMENT,
    }),
    ...below('config.encryptionConfig', ENCRYPTED),
    'storageConfig.bucket': BUCKET_ID,
  },
  'compute.addresses': IN_NETWORK,
  'compute.autoscalers': { target: local(completed('compute.instanceGroupManagers')) },
  'compute.backendBuckets': { bucketName: BUCKET_ID, edgeSecurityPolicy: SECURITY_POLICY },
  'compute.backendServices': {
    network: NETWORK,
    healthChecks: HEALTH_CHECK,
    'backends.group': completed('compute.instanceGroups', 'compute.networkEndpointGroups'),
    'haPolicy.leader.networkEndpoint.instance': MACHINE_AS_WRITTEN,
    securityPolicy: SECURITY_POLICY,
    edgeSecurityPolicy: SECURITY_POLICY,
  },
  'compute.dhcpOptionsConfigs': { 'associations.*.network': completedByTerraform(NETWORK_ID) },
  'compute.disks': {
    type: DISK_TYPE,
    replicaZones: ZONE,
    sourceDisk: unclearInTerraform(completed('compute.disks')),
    resourcePolicies: RESOURCE_POLICY,
    ...DISK_SOURCES,
    ...below('diskEncryptionKey', ENCRYPTED),
    'asyncPrimaryDisk.disk': refused('compute.disks', 'projects/<project>/zones/<zone>/disks/<disk>'),
    sourceInstantSnapshot: completed('compute.instantSnapshots'),
    storagePool: completed('compute.storagePools'),
  },
  'compute.firewallPolicies': below('rules', POLICY_RULE),
  'compute.firewallPolicies.associations': { attachmentTarget: sent('compute.networks') },
  'compute.firewallPolicies.rules': POLICY_RULE,
  'compute.firewalls': { network: NETWORK, sourceServiceAccounts: EMAIL, targetServiceAccounts: EMAIL },
  'compute.forwardingRules': {
    ...IN_NETWORK,
    IPAddress: local(sent('compute.addresses', '{place}/addresses')),
    backendService: BACKEND_SERVICE,
    target: {
      ...completed(...PROXIES, 'compute.targetPools', 'compute.targetInstances', 'compute.targetVpnGateways'),
      // Bundles of Google's APIs, for Private Service Connect.
      keywords: ['all-apis', 'vpc-sc'],
    },
  },
  'compute.healthCheckServices': { healthChecks: HEALTH_CHECK },
  'compute.images': { ...DISK_SOURCES, sourceDisk: DISK_AS_WRITTEN },
  'compute.instanceGroupManagers': {
    instanceTemplate: TEMPLATE,
    'versions.instanceTemplate': TEMPLATE,
    'autoHealingPolicies.healthCheck': HEALTH_CHECK,
    targetPools: completed('compute.targetPools'),
    'distributionPolicy.zones.zone': PARTIAL_ZONE,
    'instanceFlexibilityPolicy.instanceSelections.*.disks.initializeParams.sourceImage': IMAGE,
  },
  'compute.instanceGroups': {
    instances: local(MACHINE),
    network: completedByTerraform(refused('compute.networks', 'projects/<project>/global/networks/<network>')),
  },
  'compute.instances': {
    machineType: completed('zones/{zone}/machineTypes/{name}'),
    'guestAccelerators.acceleratorType': completed('zones/{zone}/acceleratorTypes/{name}'),
    'disks.source': local(completed('compute.disks')),
    ...below('disks.initializeParams', {
      diskType: DISK_TYPE,
      resourcePolicies: RESOURCE_POLICY,
      replicaZones: PARTIAL_ZONE,
    }),
    resourcePolicies: RESOURCE_POLICY,
    sourceMachineImage: completed('compute.machineImages'),
    ...OF_MACHINE_AND_TEMPLATE,
  },
  // A template has no zone, so it takes the ids of types, disks and policies.
  'compute.instanceTemplates': below('properties', {
    ...OF_MACHINE_AND_TEMPLATE,
    'disks.source': sent('compute.disks'),
  }),
  'compute.instantSnapshots': { sourceDisk: DISK_AS_WRITTEN },
  'compute.interconnectAttachments': { router: ROUTER, 'l2Forwarding.network': NETWORK },
  'compute.machineImages': { 'sourceDiskEncryptionKeys.sourceDisk': DISK_AS_WRITTEN },
  'compute.networkEdgeSecurityServices': { securityPolicy: SECURITY_POLICY },
  'compute.networkEndpointGroups': {
    ...IN_NETWORK,
    'cloudRun.service': RUN_SERVICE_ID,
    'cloudFunction.function': FUNCTION_ID,
    'networkEndpoints.instance': MACHINE_ID,
  },
  'compute.networks.peerings': { network: NETWORK },
  'compute.nodeGroups': { nodeTemplate: completed('compute.nodeTemplates') },
  'compute.routers': { network: NETWORK, ...below('interfaces', ROUTER_INTERFACE), ...below('nats', NAT) },
  'compute.routers.bgpPeers': { routerApplianceInstance: sent('compute.instances') },
  'compute.routers.interfaces': ROUTER_INTERFACE,
  'compute.routers.nats': NAT,
  'compute.routes': {
    network: NETWORK,
    nextHopInstance: MACHINE,
    nextHopVpnTunnel: unclearInTerraform(completed('compute.vpnTunnels')),
    nextHopGateway: completed('global/gateways/{name}'),
    nextHopIlb: refused('compute.forwardingRules', 'regions/<region>/forwardingRules/<rule>, or an IP address'),
  },
  'compute.serviceAttachments': { natSubnets: SUBNET, 'consumerAcceptLists.networkUrl': NETWORK_LINK },
  'compute.snapshots': { sourceDisk: DISK_AS_WRITTEN },
  'compute.subnetworks': { network: NETWORK },
  'compute.targetGrpcProxies': { urlMap: URL_MAP },
  'compute.targetHttpProxies': { urlMap: URL_MAP },
  'compute.targetHttpsProxies': { urlMap: URL_MAP, ...TLS },
  'compute.targetInstances': { instance: MACHINE, network: NETWORK },
  'compute.targetPools': {
    healthChecks: completed('compute.httpHealthChecks'),
    instances: MACHINE_AS_WRITTEN,
    securityPolicy: SECURITY_POLICY,
  },
  'compute.targetSslProxies': { service: BACKEND_SERVICE, ...TLS },
  'compute.targetTcpProxies': { service: BACKEND_SERVICE },
  'compute.targetVpnGateways': { network: NETWORK },
  'compute.urlMaps': {
    ...DEFAULT_ROUTE,
    ...below('pathMatchers', DEFAULT_ROUTE),
    ...below(['pathMatchers.pathRules', 'pathMatchers.routeRules'], {
      service: BACKEND,
      ...below('routeAction', ROUTE_ACTION),
      ...below('customErrorResponsePolicy', ERROR_PAGES),
    }),
    'tests.service': BACKEND,
  },
  'compute.vpnGateways': { network: NETWORK },
  'compute.vpnTunnels': {
    router: ROUTER,
    vpnGateway: completed('compute.vpnGateways'),
    peerGcpGateway: completed('compute.vpnGateways'),
    targetVpnGateway: completed('compute.targetVpnGateways'),
    peerExternalGateway: completed('compute.externalVpnGateways'),
  },
  'container.clusters': {
    network: NETWORK_ID,
    subnetwork: local(SUBNET_ID),
    ...below(['nodeConfig', 'nodePools.config', 'autoscaling.autoprovisioningNodePoolDefaults'], NODES),
    'databaseEncryption.keyName': KEY,
    'notificationConfig.pubsub.topic': TOPIC,
    'resourceUsageExportConfig.bigqueryDestination.datasetId': DATASET_ID,
  },
  'container.clusters.nodePools': {
    ...below('config', NODES),
    ...below('networkConfig.additionalNodeNetworkConfigs', IN_NETWORK_AS_WRITTEN),
  },
  'datamigration.connectionProfiles': { 'cloudsql.settings.ipConfig.privateNetwork': completedByTerraform(NETWORK_ID) },
  'dataproc.batches': DATAPROC_SERVERLESS,
  'dataproc.clusters': DATAPROC_CLUSTER,
  'dataproc.sessions': DATAPROC_SERVERLESS,
  'dataproc.sessionTemplates': DATAPROC_SERVERLESS,
  'dataproc.workflowTemplates': below('placement.managedCluster', DATAPROC_CLUSTER),
  'dns.managedZones': {
    ...below(['privateVisibilityConfig.networks', 'peeringConfig.targetNetwork'], { networkUrl: NETWORK_LINK }),
    'privateVisibilityConfig.gkeClusters.gkeClusterName': refused(
      'container.clusters',
      'projects/<project>/locations/<location>/clusters/<cluster>',
    ),
  },
  'dns.managedZones.rrsets': ROUTING_POLICY,
  'dns.policies': { 'networks.networkUrl': NETWORK_LINK },
  'dns.responsePolicies': { 'networks.networkUrl': NETWORK_LINK },
  'dns.responsePolicies.rules': below('localData.localDatas', ROUTING_POLICY),
  'eventarc.triggers': {
    serviceAccount: ACCOUNT,
    channel: sent('eventarc.channels'),
    'transport.pubsub.topic': TOPIC,
    ...below('destination', {
      workflow: completed('workflows.workflows'),
      cloudFunction: completed('cloudfunctions.functions'),
      'cloudRun.service': RUN_SERVICE_ID,
      'gke.cluster': CLUSTER_ID,
      'networkConfig.networkAttachment': NETWORK_ATTACHMENT,
    }),
  },
  'file.instances': {
    ...ENCRYPTED,
    ...below('networks', { network: NETWORK_ID, reservedIpRange: RANGE_ID }),
    'fileShares.sourceBackup': refused('file.backups', 'projects/<project>/locations/<region>/backups/<backup>'),
  },
  'firestore.databases': below('cmekConfig', ENCRYPTED),
  'logging.buckets': below('cmekSettings', ENCRYPTED),
  'logging.sinks': {
    destination: {
      to: ['storage.buckets', 'bigquery.datasets', 'pubsub.topics', 'logging.buckets'],
      bareId: 'refused',
      takes: /\.googleapis\.com\//,
      instead: () =>
        "the API's host first: storage.googleapis.com/<bucket>, or pubsub.googleapis.com/projects/<project>/topics/<topic>",
    },
  },
  'managedidentities.peerings': AUTHORIZED_NETWORK,
  'memcache.instances': AUTHORIZED_NETWORK,
  'monitoring.alertPolicies': {
    notificationChannels: CHANNEL,
    'alertStrategy.notificationChannelStrategy.notificationChannelNames': CHANNEL,
  },
  'monitoring.uptimeCheckConfigs': { 'syntheticMonitor.cloudFunctionV2.name': sent('cloudfunctions.functions') },
  'pubsub.subscriptions': {
    topic: TOPIC,
    'deadLetterPolicy.deadLetterTopic': TOPIC,
    'bigqueryConfig.table': sent('bigquery.datasets.tables'),
    'cloudStorageConfig.bucket': BUCKET_ID,
    ...below(['bigqueryConfig', 'cloudStorageConfig', 'pushConfig.oidcToken'], { serviceAccountEmail: EMAIL }),
  },
  'pubsub.topics': {
    ...ENCRYPTED,
    'schemaSettings.schema': completed('pubsub.schemas'),
    'ingestionDataSourceSettings.cloudStorage.bucket': BUCKET_ID,
  },
  'pubsublite.admin.subscriptions': { topic: completedByTerraform(sent('projects/{project}/{place}/topics/{name}')) },
  'pubsublite.admin.topics': {
    'reservationConfig.throughputReservation': completedByTerraform(sent('pubsublite.admin.reservations')),
  },
  'redis.instances': { ...AUTHORIZED_NETWORK, reservedIpRange: RANGE_ID, customerManagedKey: KEY },
  'run.jobs': below('template.template', REVISION),
  'run.services': below('template', REVISION),
  'secretmanager.secrets': {
    'topics.name': TOPIC,
    'customerManagedEncryption.kmsKeyName': KEY,
    ...below(['replication.automatic', 'replication.userManaged.replicas'], {
      'customerManagedEncryption.kmsKeyName': KEY,
    }),
  },
  // This hand-written kind completes its network itself.
  'servicenetworking.services.connections': { network: NETWORK_ID, reservedPeeringRanges: RANGE_ID },
  'spanner.instances': { config: completed('projects/{project}/instanceConfigs/{name}') },
  'spanner.instances.databases': below('encryptionConfig', { ...ENCRYPTED, kmsKeyNames: KEY }),
  'sqladmin.instances': {
    masterInstanceName: SQL_INSTANCE_ID,
    ...below('diskEncryptionConfiguration', ENCRYPTED),
    ...below('settings.ipConfiguration', { privateNetwork: NETWORK, allocatedIpRange: RANGE_ID }),
  },
  'storage.buckets': {
    'encryption.defaultKmsKeyName': KEY,
    'logging.logBucket': BUCKET_ID,
    'ipFilter.vpcNetworkSources.network': sent('compute.networks'),
  },
  'vpcaccess.connectors': { network: NETWORK_ID, 'subnet.name': SUBNET_ID },
};

const byFieldName: ReferenceTable['byFieldName'] = [
  [/\.(network|authorizedNetwork|privateNetwork)$/, NETWORK_ID],
  [/\.(subnetwork|subnet\.name)$/, SUBNET_ID],
  [/\.(allocatedIpRange|reservedIpRange)$/, RANGE_ID],
  [/\.(vpcAccess\.connector|vpcConnector)$/, CONNECTOR_ID],
  [/\.(datasetId|destinationDatasetId)$/, DATASET_ID],
  [/\.(topic|topicName|pubsubTopic)$/, sent('pubsub.topics', 'topics')],
  [/\.cloudRun\.service$/, RUN_SERVICE_ID],
  [/\.gke\.cluster$/, CLUSTER_ID],
  [/\.masterInstanceName$/, SQL_INSTANCE_ID],
  [/\.secret$/, SECRET_ID],
];

export const references: ReferenceTable = { byKind, byFieldName };

/** Default accounts and service agents are Google's own, and appear when they are first needed. */
const OWN_ACCOUNT = /^(?!service-(?:org-|folder-)?\d+@)[a-z][\w-]*@(?!gcp-sa-)([\w-]+)\.iam\.gserviceaccount\.com$/;

/** The relative names behind an account's address and a sink's bucket, which are no paths. Null for other values. */
export function unusualNames(value: string, reference: Reference, own: string): readonly string[] | null {
  if (reference.to.includes('iam.serviceAccounts')) {
    const isId = /^[\w-]+$/.test(value) && value !== 'default';
    const address = isId ? `${value}@${projectOf(own)}.iam.gserviceaccount.com` : lastId(value);
    const [email, project] = OWN_ACCOUNT.exec(address) ?? [];
    return email === undefined ? [] : [`projects/${project}/serviceAccounts/${email}`];
  }
  const bucket = /^storage\.googleapis\.com\/(.+)/.exec(value)?.[1];
  return bucket === undefined ? null : [`b/${bucket}`];
}
