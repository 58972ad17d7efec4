// The fields that name other resources. Short names, the order of steps, the import from Terraform, `explain` and the
// plan's checks of names all read this table. Make a row `completed` only if Google surely refuses a bare id there.
// A kind's rows are a function, so that a run makes only those of the kinds that it uses.

import { IP_ADDRESS, type Reference, type References, type ReferenceTable } from '../generic/model/references.ts';
import {
  accountName,
  bucketName,
  customRoleName,
  destinationName,
  memberName,
  withoutVersion,
} from './referred-names.ts';

const completed = (...to: string[]): Reference => ({ to, bareId: 'completed' });
const refused = (kind: string, form: string): Reference => ({ to: [kind], bareId: 'refused', instead: () => form });
const fullOnly = (...to: string[]): Reference => ({ to, bareId: 'refused' });
/** `collection` is where in the project Google looks for a bare id. Without it, only full names are followed. */
const sent = (kind: string, collection?: string): Reference => ({
  to: [kind],
  bareId: 'sent',
  ...(collection && { meaning: `projects/{project}/${collection}/{name}` }),
});
const local = (reference: Reference): Reference => ({ ...reference, isLocal: true });
const localOrGlobal = (reference: Reference): Reference => ({ ...local(reference), mayBeGlobal: () => true });
const localIfRegional = (reference: Reference): Reference => ({ ...local(reference), spansRegions: () => true });
const alsoTo = (reference: Reference, ...collections: string[]): Reference => ({ ...reference, alsoTo: collections });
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
const IN_NETWORK_BY_ID = { network: NETWORK_ID, subnetwork: local(SUBNET_ID) };
const IN_NETWORK_AS_WRITTEN = { network: sent('compute.networks'), subnetwork: sent('compute.subnetworks') };
const NETWORK_ATTACHMENT = sent('compute.networkAttachments');
const ADDRESS = local(completed('compute.addresses'));
const RANGE_ID = { ...sent('compute.addresses', 'global/addresses'), followsNetwork: true };
const CONNECTOR_ID = local(sent('vpcaccess.connectors', 'locations/{region}/connectors'));

const ACCOUNT = { ...sent('iam.serviceAccounts'), nameIn: accountName };
const ACCOUNT_NAME = { ...completed('iam.serviceAccounts'), nameIn: accountName };
const EMAIL = {
  ...refused('iam.serviceAccounts', '"{{ steps.<account>.resource.email }}"'),
  takes: /@|^default$/,
  nameIn: accountName,
};
const MEMBER = { ...ACCOUNT, nameIn: memberName, takesOthers: true };
const ROLE = { ...sent('iam.roles'), nameIn: customRoleName, takesOthers: true };
const KEY_FORM = 'projects/<project>/locations/<location>/keyRings/<key ring>/cryptoKeys/<key>';
const KEY = { ...refused('cloudkms.keyRings.cryptoKeys', KEY_FORM), nameIn: withoutVersion };
const KEY_VERSION = { ...KEY, instead: () => `${KEY_FORM}/cryptoKeyVersions/<version>` };
const SECRET_VERSION = {
  ...refused('secretmanager.secrets', 'projects/<project>/secrets/<secret>/versions/<version>'),
  nameIn: withoutVersion,
};
const CA_POOL = fullOnly('privateca.caPools');
const BUCKET_URL = { ...sent('storage.buckets'), nameIn: bucketName, takesOthers: true };
const CONNECTION = sent('bigqueryconnection.connections');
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

const perimeterSources = () => ({
  identities: MEMBER,
  ...below('sources', {
    accessLevel: { ...ACCESS_LEVEL, keywords: ['*'] },
    'pscEndpoint.forwardingRule': sent('compute.forwardingRules'),
  }),
});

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
const SOURCE_DISK = unclearInTerraform(refused('compute.disks', 'projects/<project>/zones/<zone>/disks/<disk>'));
const RESOURCE_POLICY = local(completed('compute.resourcePolicies'));
const MACHINE = unclearInTerraform(completed('compute.instances'));
const MACHINE_ID = unclearInTerraform(sent('compute.instances', 'zones/{zone}/instances'));
const MACHINE_AS_WRITTEN = unclearInTerraform(sent('compute.instances'));
const TEMPLATE = localOrGlobal(unclearInTerraform(completed('compute.instanceTemplates')));
const IP_COLLECTION = fullOnly('compute.publicDelegatedPrefixes', 'networkconnectivity.internalRanges');
const encryptionKeys = (...fields: string[]) => below(fields, { ...ENCRYPTED, kmsKeyServiceAccount: ACCOUNT });
const attachedDisk = () => ({
  ...encryptionKeys('diskEncryptionKey'),
  ...below('initializeParams', {
    ...DISK_SOURCES,
    ...encryptionKeys('sourceImageEncryptionKey', 'sourceSnapshotEncryptionKey'),
    storagePool: sent('compute.storagePools'),
    licenses: sent('compute.licenses'),
  }),
});
/** A template has no zone, so it takes the ids of types, disks and policies. */
const diskOfTemplate = () => ({
  ...attachedDisk(),
  source: sent('compute.disks'),
  'initializeParams.resourcePolicies': sent('compute.resourcePolicies'),
});
const ofMachineAndTemplate = () => ({
  ...below('networkInterfaces', {
    network: { ...NETWORK, keywords: ['default'] },
    subnetwork: SUBNET,
    networkAttachment: NETWORK_ATTACHMENT,
    networkIP: localIfRegional(sent('compute.addresses')),
    ...below(['accessConfigs', 'ipv6AccessConfigs'], {
      ipCollection: IP_COLLECTION,
      securityPolicy: fullOnly('compute.securityPolicies'),
    }),
    'accessConfigs.natIP': localIfRegional({
      ...refused('compute.addresses', '"{{ steps.<address>.resource.address }}"'),
      takes: IP_ADDRESS,
    }),
  }),
  'serviceAccounts.email': EMAIL,
});

const HEALTH_CHECK = localOrGlobal(
  unclearInTerraform(alsoTo(completed('compute.healthChecks'), 'httpHealthChecks', 'httpsHealthChecks')),
);
const SECURITY_POLICY = local(completed('compute.securityPolicies'));
const BACKEND_SERVICE = local(completed('compute.backendServices'));
const BACKEND = local(completedByTerraform(completed('compute.backendServices', 'compute.backendBuckets')));
const ERROR_PAGES = { errorService: completed('compute.backendBuckets') };
const URL_MAP = local(completed('compute.urlMaps'));
const tls = () => ({
  sslCertificates: local(alsoTo(completed('compute.sslCertificates'), 'certificates')),
  sslPolicy: local(completed('compute.sslPolicies')),
  certificateMap: refused(
    'certificatemanager.certificateMaps',
    '//certificatemanager.googleapis.com/projects/<project>/locations/global/certificateMaps/<map>',
  ),
});
const routeAction = () =>
  below(['requestMirrorPolicy', 'weightedBackendServices'], { backendService: BACKEND_SERVICE });
const defaultRoute = () => ({
  defaultService: BACKEND,
  ...below('defaultRouteAction', routeAction()),
  ...below('defaultCustomErrorResponsePolicy', ERROR_PAGES),
});
/** A cross-region internal balancer has an address in a subnet of each region. */
const RULE_ADDRESS: Reference = {
  ...local(sent('compute.addresses')),
  spansRegions: ({ loadBalancingScheme }) => !/^(EXTERNAL|$)/.test(String(loadBalancingScheme ?? '')),
};
const proxies = () => ['Http', 'Https', 'Ssl', 'Tcp', 'Grpc'].map((protocol) => `compute.target${protocol}Proxies`);

const rangeSources = () => ({
  ipCollection: IP_COLLECTION,
  reservedInternalRange: refused(
    'networkconnectivity.internalRanges',
    'networkconnectivity.googleapis.com/projects/<project>/locations/global/internalRanges/<range>',
  ),
});
const ROUTER = local(completed('compute.routers'));
const nat = () => ({
  natIps: ADDRESS,
  drainNatIps: ADDRESS,
  ...below(['subnetworks', 'nat64Subnetworks'], { name: SUBNET }),
  ...below('rules.action', {
    sourceNatActiveIps: ADDRESS,
    sourceNatDrainIps: ADDRESS,
    sourceNatActiveRanges: SUBNET,
    sourceNatDrainRanges: SUBNET,
  }),
});
const routerInterface = () => ({
  subnetwork: SUBNET,
  linkedVpnTunnel: completed('compute.vpnTunnels'),
  linkedInterconnectAttachment: completed('compute.interconnectAttachments'),
});
const policyRule = () => ({
  targetResources: refused('compute.networks', '"{{ steps.<network>.resource.selfLink }}"'),
  targetServiceAccounts: EMAIL,
});
const routingPolicy = () =>
  below(
    [
      'routingPolicy.geo.items.healthCheckedTargets',
      'routingPolicy.wrr.items.healthCheckedTargets',
      'routingPolicy.primaryBackup.backupGeoTargets.items.healthCheckedTargets',
      'routingPolicy.primaryBackup.primaryTargets',
    ],
    { 'internalLoadBalancers.networkUrl': NETWORK_LINK },
  );

const NODES = { serviceAccount: ACCOUNT, bootDiskKmsKey: KEY };
const containerd = () =>
  below('containerdConfig', {
    'privateRegistryAccessConfig.certificateAuthorityDomainConfig.gcpSecretManagerCertificateConfig.secretUri':
      SECRET_VERSION,
    ...below(
      'registryHosts.hosts',
      below(['ca', 'client.cert', 'client.key'], { gcpSecretManagerSecretUri: SECRET_VERSION }),
    ),
  });
const nodeConfig = () => ({
  ...NODES,
  ...containerd(),
  ...below('linuxNodeConfig.customNodeInit.initScript', {
    gcpSecretManagerSecretUri: SECRET_VERSION,
    gcsUri: BUCKET_URL,
  }),
  'secondaryBootDisks.diskImage': sent('compute.images'),
  nodeGroup: sent('compute.nodeGroups'),
  storagePools: sent('compute.storagePools'),
});
const nodePool = () => ({
  ...below('config', nodeConfig()),
  ...below(['networkConfig', 'networkConfig.additionalNodeNetworkConfigs'], IN_NETWORK_AS_WRITTEN),
  ...below('networkConfig.additionalPodNetworkConfigs', {
    subnetwork: sent('compute.subnetworks'),
    networkAttachment: NETWORK_ATTACHMENT,
  }),
  'placementPolicy.policyName': sent('compute.resourcePolicies', 'regions/{region}/resourcePolicies'),
});
const inference = () =>
  below('messageTransforms.aiInference', {
    endpoint: alsoTo(fullOnly('aiplatform.endpoints'), 'models'),
    serviceAccountEmail: EMAIL,
  });
const revision = () => ({
  serviceAccount: ACCOUNT,
  encryptionKey: KEY,
  ...below(['containers.env', 'containers.buildConfig.environmentVariables', 'sandboxes.templates.env'], {
    'valueSource.secretKeyRef.secret': SECRET_ID,
  }),
  ...below('containers.buildConfig', {
    serviceAccount: ACCOUNT,
    'workerConfiguration.cloudBuildWorkerConfiguration.workerPool': sent('cloudbuild.workerPools'),
  }),
  ...below('containers.sourceCode.cloudStorageSource', OBJECT),
  'volumes.secret.secret': SECRET_ID,
  'volumes.gcs.bucket': BUCKET_ID,
  'volumes.cloudSqlInstance.instances': {
    ...refused('sqladmin.instances', '"{{ steps.<instance>.resource.connectionName }}"'),
    takes: /:/,
  },
  'vpcAccess.connector': CONNECTOR_ID,
  ...below('vpcAccess.networkInterfaces', IN_NETWORK_BY_ID),
});
const functionRuntime = () => ({
  serviceAccountEmail: EMAIL,
  vpcConnector: CONNECTOR_ID,
  ...below(['secretEnvironmentVariables', 'secretVolumes'], { secret: SECRET_ID }),
});
const authorizedNetwork = () => ({ authorizedNetwork: { ...completedByTerraform(NETWORK_ID), takesNoLink: true } });
const dataprocNetwork = () => ({
  networkUri: completedByTerraform(NETWORK_ID),
  subnetworkUri: completedByTerraform(SUBNET_ID),
});
const dataprocServerless = () => below('environmentConfig.executionConfig', dataprocNetwork());
const dataprocCluster = () =>
  below('config.gceClusterConfig', {
    ...dataprocNetwork(),
    zoneUri: completedByTerraform({ ...ZONE, bareId: 'sent' }),
  });

const byKind: ReferenceTable['byKind'] = {
  'accesscontextmanager.accessPolicies.accessLevels': () => ({
    'basic.conditions.requiredAccessLevels': ACCESS_LEVEL,
    ...below('basic.conditions', {
      members: MEMBER,
      'vpcNetworkSources.vpcSubnetwork.network': refused(
        'compute.networks',
        '//compute.googleapis.com/projects/<project>/global/networks/<network>',
      ),
    }),
  }),
  'accesscontextmanager.accessPolicies.servicePerimeters': () =>
    below(['spec', 'status'], {
      accessLevels: ACCESS_LEVEL,
      ...below(['egressPolicies.egressFrom', 'ingressPolicies.ingressFrom'], perimeterSources()),
    }),
  'accesscontextmanager.accessPolicies.servicePerimeters.egressPolicies': () => below('egressFrom', perimeterSources()),
  'accesscontextmanager.accessPolicies.servicePerimeters.ingressPolicies': () =>
    below('ingressFrom', perimeterSources()),
  'alloydb.clusters': () => ({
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
  }),
  'alloydb.clusters.instances': () => ({
    ...below('pscInstanceConfig', {
      'pscAutoConnections.consumerNetwork': sent('compute.networks'),
      'pscInterfaceConfigs.networkAttachmentResource': NETWORK_ATTACHMENT,
    }),
    'networkConfig.allocatedIpRangeOverride': sent('compute.addresses'),
  }),
  'apigee.organizations': () => ({ authorizedNetwork: unclearInTerraform(sent('compute.networks')) }),
  'artifactregistry.repositories': () => ({
    ...ENCRYPTED,
    'virtualRepositoryConfig.upstreamPolicies.repository': completed('artifactregistry.repositories'),
    'remoteRepositoryConfig.upstreamCredentials.usernamePasswordCredentials.passwordSecretVersion': SECRET_VERSION,
    'remoteRepositoryConfig.commonRepository.uri': { ...sent('artifactregistry.repositories'), takesOthers: true },
  }),
  auditConfigs: () => ({ 'auditLogConfigs.exemptedMembers': MEMBER }),
  'bigquery.datasets': () => ({
    ...below('defaultEncryptionConfiguration', ENCRYPTED),
    ...below('access.view', TABLE),
    ...below(['access.dataset.dataset', 'access.routine', 'linkedDatasetSource.sourceDataset'], {
      datasetId: DATASET_ID,
    }),
    ...below('access', {
      userByEmail: MEMBER,
      iamMember: MEMBER,
      role: ROLE,
      'routine.routineId': sent('bigquery.datasets.routines', 'datasets/{datasetId}/routines'),
    }),
    'externalDatasetReference.connection': CONNECTION,
    'externalCatalogDatasetOptions.defaultStorageLocationUri': BUCKET_URL,
    'replicas.replicaOptions.defaultKmsKeyName': KEY,
  }),
  'bigquery.datasets.authorizations': () => ({
    reader: { to: ['bigquery.datasets', 'bigquery.datasets.tables', 'bigquery.datasets.routines'], bareId: 'sent' },
  }),
  'bigquery.datasets.tables': () => ({
    ...below('encryptionConfiguration', ENCRYPTED),
    ...below('tableConstraints.foreignKeys.referencedTable', TABLE),
    ...below('tableReplicationInfo.sourceTable', TABLE),
    ...below('biglakeConfiguration', { connectionId: CONNECTION, storageUri: BUCKET_URL }),
    ...below('externalCatalogTableOptions', { connectionId: CONNECTION, 'storageDescriptor.locationUri': BUCKET_URL }),
    ...below('externalDataConfiguration', {
      connectionId: CONNECTION,
      sourceUris: BUCKET_URL,
      referenceFileSchemaUri: BUCKET_URL,
      'hivePartitioningOptions.sourceUriPrefix': BUCKET_URL,
    }),
    ...below(['schema.fields', 'externalDataConfiguration.schema.fields'], {
      'policyTags.names': fullOnly('datacatalog.taxonomies.policyTags'),
      ...below(['dataPolicies', 'dataPolicyList.dataPolicies'], { name: sent('bigquerydatapolicy.dataPolicies') }),
    }),
    'view.userDefinedFunctionResources.resourceUri': BUCKET_URL,
  }),
  'bigtableadmin.instances': () => ({
    'clusters.*.location': completedByTerraform(sent('projects/{project}/locations/{name}')),
  }),
  'billingbudgets.budgets': () =>
    below('notificationsRule', { pubsubTopic: TOPIC, monitoringNotificationChannels: CHANNEL }),
  binding: () => ({ member: MEMBER, role: ROLE }),
  'cloudbuild.triggers': () => ({ serviceAccount: ACCOUNT_NAME }),
  'cloudfunctions.functions': () => ({
    ...ENCRYPTED,
    ...functionRuntime(),
    ...below('buildConfig', {
      dockerRepository: completed('artifactregistry.repositories'),
      serviceAccount: ACCOUNT_NAME,
      workerPool: completed('cloudbuild.workerPools'),
      ...below('source.storageSource', OBJECT),
    }),
    ...below('eventTrigger', {
      pubsubTopic: TOPIC,
      serviceAccountEmail: EMAIL,
      resource: {
        to: ['pubsub.topics', 'storage.buckets'],
        bareId: 'sent',
        inTerraform: null,
        alsoTo: ['databases', 'instances'],
      },
    }),
    ...below('serviceConfig', { ...functionRuntime(), ...below('directVpcNetworkInterface', IN_NETWORK_BY_ID) }),
    'eventTrigger.channel': sent('eventarc.channels'),
    buildServiceAccount: ACCOUNT,
    buildWorkerPool: fullOnly('cloudbuild.workerPools'),
    dockerRepository: fullOnly('artifactregistry.repositories'),
    network: NETWORK_ID,
    sourceArchiveUrl: BUCKET_URL,
  }),
  'cloudidentity.groups.memberships': () => ({ 'preferredMemberKey.id': MEMBER }),
  'cloudkms.keyRings.cryptoKeys': () => ({
    cryptoKeyBackend: alsoTo(fullOnly('cloudkms.ekmConnections'), 'singleTenantHsmInstances'),
  }),
  'cloudresourcemanager.tagBindings': () => ({
    tagValue: {
      ...sent('cloudresourcemanager.tagValues'),
      nameIn: (value) => /^tagValues\/\d+$/.exec(value)?.[0] ?? null,
    },
  }),
  'cloudscheduler.jobs': () => ({
    'pubsubTarget.topicName': TOPIC,
    ...below(['httpTarget.oauthToken', 'httpTarget.oidcToken'], { serviceAccountEmail: EMAIL }),
  }),
  'composer.environments': () => ({
    ...below('config.nodeConfig', {
      ...IN_NETWORK,
      serviceAccount: ACCOUNT,
      composerNetworkAttachment: NETWORK_ATTACHMENT,
    }),
    ...below('config.encryptionConfig', ENCRYPTED),
    'storageConfig.bucket': BUCKET_ID,
    'config.privateEnvironmentConfig.cloudComposerConnectionSubnetwork': sent('compute.subnetworks'),
    'config.recoveryConfig.scheduledSnapshotsConfig.snapshotLocation': BUCKET_URL,
    'config.softwareConfig.airflowRbacConfig.bindings.members': MEMBER,
  }),
  'compute.addresses': () => ({
    network: NETWORK,
    subnetwork: SUBNET,
    ipCollection: IP_COLLECTION,
    networkAttachment: NETWORK_ATTACHMENT,
  }),
  'compute.autoscalers': () => ({ target: local(completed('compute.instanceGroupManagers')) }),
  'compute.backendBuckets': () => ({ bucketName: BUCKET_ID, edgeSecurityPolicy: SECURITY_POLICY }),
  'compute.backendServices': () => ({
    network: NETWORK,
    healthChecks: HEALTH_CHECK,
    'backends.group': localIfRegional(completed('compute.instanceGroups', 'compute.networkEndpointGroups')),
    'haPolicy.leader.networkEndpoint.instance': MACHINE_AS_WRITTEN,
    securityPolicy: SECURITY_POLICY,
    edgeSecurityPolicy: SECURITY_POLICY,
    'haPolicy.leader.backendGroup': fullOnly('compute.networkEndpointGroups'),
    'securitySettings.clientTlsPolicy': fullOnly('networksecurity.clientTlsPolicies'),
    'tlsSettings.authenticationConfig': fullOnly('networksecurity.backendAuthenticationConfigs'),
    serviceBindings: fullOnly('networkservices.serviceBindings'),
    serviceLbPolicy: fullOnly('networkservices.serviceLbPolicies'),
  }),
  'compute.dhcpOptionsConfigs': () => ({ 'associations.*.network': completedByTerraform(NETWORK_ID) }),
  'compute.disks': () => ({
    type: DISK_TYPE,
    replicaZones: ZONE,
    sourceDisk: unclearInTerraform(completed('compute.disks')),
    resourcePolicies: RESOURCE_POLICY,
    ...DISK_SOURCES,
    ...encryptionKeys(
      'diskEncryptionKey',
      'sourceImageEncryptionKey',
      'sourceMachineImageEncryptionKey',
      'sourceSnapshotEncryptionKey',
    ),
    'asyncPrimaryDisk.disk': refused('compute.disks', 'projects/<project>/zones/<zone>/disks/<disk>'),
    sourceInstantSnapshot: completed('compute.instantSnapshots'),
    storagePool: completed('compute.storagePools'),
    sourceMachineImage: completed('compute.machineImages'),
    sourceStorageObject: BUCKET_URL,
    licenses: sent('compute.licenses'),
  }),
  'compute.firewallPolicies': () => below('rules', policyRule()),
  'compute.firewallPolicies.associations': () => ({
    attachmentTarget: {
      ...refused('compute.networks', '"{{ steps.<network>.resource.selfLink }}", folders/<id> or organizations/<id>'),
      takes: /\//,
    },
  }),
  'compute.firewallPolicies.rules': policyRule,
  'compute.firewalls': () => ({ network: NETWORK, sourceServiceAccounts: EMAIL, targetServiceAccounts: EMAIL }),
  'compute.forwardingRules': () => ({
    ...IN_NETWORK,
    IPAddress: { ...RULE_ADDRESS, meaning: 'projects/{project}/{place}/addresses/{name}' },
    backendService: BACKEND_SERVICE,
    target: {
      ...completed(...proxies(), 'compute.targetPools', 'compute.targetInstances', 'compute.targetVpnGateways'),
      isLocal: true,
      // A classic balancer in the standard tier has a regional rule and a global proxy.
      mayBeGlobal: ({ loadBalancingScheme }) => !/_MANAGED$|^INTERNAL/.test(String(loadBalancingScheme)),
      alsoTo: ['serviceAttachments'],
      // Bundles of Google's APIs, for Private Service Connect.
      keywords: ['all-apis', 'vpc-sc'],
    },
    IPAddresses: RULE_ADDRESS,
    ipCollection: IP_COLLECTION,
  }),
  'compute.healthCheckServices': () => ({ healthChecks: HEALTH_CHECK }),
  'compute.images': () => ({ ...DISK_SOURCES, sourceDisk: SOURCE_DISK }),
  'compute.instanceGroupManagers': () => ({
    instanceTemplate: TEMPLATE,
    'versions.instanceTemplate': TEMPLATE,
    'autoHealingPolicies.healthCheck': HEALTH_CHECK,
    targetPools: local(completed('compute.targetPools')),
    'distributionPolicy.zones.zone': PARTIAL_ZONE,
    ...below('instanceFlexibilityPolicy.instanceSelections.*.disks', diskOfTemplate()),
    'resourcePolicies.workloadPolicy': RESOURCE_POLICY,
  }),
  'compute.instanceGroups': () => ({
    instances: local(MACHINE),
    network: completedByTerraform(refused('compute.networks', 'projects/<project>/global/networks/<network>')),
  }),
  'compute.instances': () => ({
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
    ...ofMachineAndTemplate(),
    ...below('disks', attachedDisk()),
    ...encryptionKeys('instanceEncryptionKey', 'sourceMachineImageEncryptionKey'),
  }),
  'compute.instanceTemplates': () => ({
    ...below('properties', {
      ...ofMachineAndTemplate(),
      ...below('disks', diskOfTemplate()),
      resourcePolicies: sent('compute.resourcePolicies'),
    }),
    sourceInstance: fullOnly('compute.instances'),
    'sourceInstanceParams.diskConfigs.customImage': sent('compute.images'),
  }),
  'compute.instantSnapshots': () => ({ sourceDisk: SOURCE_DISK }),
  'compute.interconnectAttachments': () => ({ router: ROUTER, 'l2Forwarding.network': NETWORK }),
  'compute.machineImages': () => ({ 'sourceDiskEncryptionKeys.sourceDisk': SOURCE_DISK }),
  'compute.networkEdgeSecurityServices': () => ({ securityPolicy: SECURITY_POLICY }),
  'compute.networkEndpointGroups': () => ({
    network: NETWORK,
    subnetwork: SUBNET,
    'cloudRun.service': local(RUN_SERVICE_ID),
    'cloudFunction.function': local(FUNCTION_ID),
    'networkEndpoints.instance': MACHINE_ID,
    pscTargetService: { ...sent('compute.serviceAttachments'), takesOthers: true },
  }),
  'compute.networks': () => ({ networkProfile: completed('projects/{project}/global/networkProfiles/{name}') }),
  'compute.networks.peerings': () => ({ network: NETWORK }),
  'compute.nodeGroups': () => ({ nodeTemplate: completed('compute.nodeTemplates') }),
  'compute.routers': () => ({
    network: NETWORK,
    ...below('interfaces', routerInterface()),
    ...below('nats', nat()),
    'bgpPeers.routerApplianceInstance': sent('compute.instances'),
    nccGateway: fullOnly('networkconnectivity.spokes'),
  }),
  'compute.routers.bgpPeers': () => ({ routerApplianceInstance: sent('compute.instances') }),
  'compute.routers.interfaces': routerInterface,
  'compute.routers.nats': nat,
  'compute.routes': () => ({
    network: NETWORK,
    nextHopInstance: MACHINE,
    nextHopVpnTunnel: unclearInTerraform(completed('compute.vpnTunnels')),
    nextHopGateway: completed('global/gateways/{name}'),
    nextHopIlb: {
      ...refused('compute.forwardingRules', 'regions/<region>/forwardingRules/<rule>, or an IP address'),
      takes: /[/.:]/,
    },
    nextHopNetwork: NETWORK,
  }),
  'compute.serviceAttachments': () => ({ natSubnets: SUBNET, 'consumerAcceptLists.networkUrl': NETWORK_LINK }),
  'compute.snapshots': () => ({ sourceDisk: SOURCE_DISK }),
  'compute.subnetworks': () => ({
    network: NETWORK,
    ...rangeSources(),
    ...below('secondaryIpRanges', rangeSources()),
  }),
  'compute.targetGrpcProxies': () => ({ urlMap: URL_MAP }),
  'compute.targetHttpProxies': () => ({ urlMap: URL_MAP }),
  'compute.targetHttpsProxies': () => ({
    urlMap: URL_MAP,
    ...tls(),
    authorizationPolicy: fullOnly('networksecurity.authorizationPolicies'),
    serverTlsPolicy: fullOnly('networksecurity.serverTlsPolicies'),
  }),
  'compute.targetInstances': () => ({ instance: local(MACHINE), network: NETWORK }),
  'compute.targetPools': () => ({
    healthChecks: completed('compute.httpHealthChecks'),
    instances: MACHINE_AS_WRITTEN,
    securityPolicy: SECURITY_POLICY,
  }),
  'compute.targetSslProxies': () => ({ service: BACKEND_SERVICE, ...tls() }),
  'compute.targetTcpProxies': () => ({ service: BACKEND_SERVICE }),
  'compute.targetVpnGateways': () => ({ network: NETWORK }),
  'compute.urlMaps': () => ({
    ...defaultRoute(),
    ...below('pathMatchers', defaultRoute()),
    ...below(['pathMatchers.pathRules', 'pathMatchers.routeRules'], {
      service: BACKEND,
      ...below('routeAction', routeAction()),
      ...below('customErrorResponsePolicy', ERROR_PAGES),
    }),
    'tests.service': BACKEND,
  }),
  'compute.vpnGateways': () => ({ network: NETWORK }),
  'compute.vpnTunnels': () => ({
    router: ROUTER,
    vpnGateway: local(completed('compute.vpnGateways')),
    peerGcpGateway: completed('compute.vpnGateways'),
    targetVpnGateway: local(completed('compute.targetVpnGateways')),
    peerExternalGateway: completed('compute.externalVpnGateways'),
  }),
  'container.clusters': () => ({
    network: NETWORK_ID,
    subnetwork: local(SUBNET_ID),
    ...below('nodeConfig', nodeConfig()),
    ...below('nodePools', nodePool()),
    ...below('nodePoolDefaults.nodeConfigDefaults', containerd()),
    ...below('autoscaling.autoprovisioningNodePoolDefaults', NODES),
    'databaseEncryption.keyName': KEY,
    'notificationConfig.pubsub.topic': TOPIC,
    'resourceUsageExportConfig.bigqueryDestination.datasetId': DATASET_ID,
    ...below(['privateClusterConfig', 'controlPlaneEndpointsConfig.ipEndpointsConfig'], {
      privateEndpointSubnetwork: local(SUBNET_ID),
    }),
    'autoscaling.autoprovisioningRestrictionConfig.authorizedServiceAccounts': MEMBER,
    ...below('addonsConfig.wizSensorConfig', {
      apiKeySecretUri: SECRET_VERSION,
      proxySecretUri: SECRET_VERSION,
      registrySecretUri: SECRET_VERSION,
    }),
    ...below('userManagedKeysConfig', {
      aggregationCa: CA_POOL,
      clusterCa: CA_POOL,
      etcdApiCa: CA_POOL,
      etcdPeerCa: CA_POOL,
      controlPlaneDiskEncryptionKey: KEY,
      gkeopsEtcdBackupEncryptionKey: KEY,
      serviceAccountSigningKeys: KEY_VERSION,
      serviceAccountVerificationKeys: KEY_VERSION,
    }),
  }),
  'container.clusters.nodePools': nodePool,
  'datamigration.connectionProfiles': () => ({
    'cloudsql.settings.ipConfig.privateNetwork': completedByTerraform(NETWORK_ID),
  }),
  'dataproc.batches': dataprocServerless,
  'dataproc.clusters': dataprocCluster,
  'dataproc.sessions': dataprocServerless,
  'dataproc.sessionTemplates': dataprocServerless,
  'dataproc.workflowTemplates': () => below('placement.managedCluster', dataprocCluster()),
  'dns.managedZones': () => ({
    ...below(['privateVisibilityConfig.networks', 'peeringConfig.targetNetwork'], { networkUrl: NETWORK_LINK }),
    'privateVisibilityConfig.gkeClusters.gkeClusterName': refused(
      'container.clusters',
      'projects/<project>/locations/<location>/clusters/<cluster>',
    ),
    'serviceDirectoryConfig.namespace.namespaceUrl': refused(
      'servicedirectory.namespaces',
      'https://servicedirectory.googleapis.com/v1/projects/<project>/locations/<region>/namespaces/<namespace>',
    ),
  }),
  'dns.managedZones.rrsets': () => ({
    ...routingPolicy(),
    'routingPolicy.healthCheck': refused('compute.healthChecks', '"{{ steps.<health check>.resource.selfLink }}"'),
  }),
  'dns.policies': () => ({ 'networks.networkUrl': NETWORK_LINK }),
  'dns.responsePolicies': () => ({ 'networks.networkUrl': NETWORK_LINK }),
  'dns.responsePolicies.rules': () => below('localData.localDatas', routingPolicy()),
  'eventarc.triggers': () => ({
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
  }),
  'file.instances': () => ({
    ...ENCRYPTED,
    ...below('networks', { network: NETWORK_ID, reservedIpRange: RANGE_ID }),
    'fileShares.sourceBackup': refused('file.backups', 'projects/<project>/locations/<region>/backups/<backup>'),
    'fileShares.nfsExportOptions.network': sent('compute.networks'),
    'fileShares.sourceBackupdrBackup': fullOnly('backupdr.backupVaults.dataSources.backups'),
    'replication.replicas.peerInstance': fullOnly('file.instances'),
  }),
  'firestore.databases': () => below('cmekConfig', ENCRYPTED),
  'iam.workloadIdentityPools': () => ({ 'inlineCertificateIssuanceConfig.caPools.*': CA_POOL }),
  'iam.workloadIdentityPools.providers': () => ({ actorProviders: sent('iam.workloadIdentityPools.providers') }),
  'logging.buckets': () => below('cmekSettings', ENCRYPTED),
  'logging.sinks': () => ({
    destination: {
      to: ['storage.buckets', 'bigquery.datasets', 'pubsub.topics', 'logging.buckets'],
      bareId: 'refused',
      nameIn: destinationName,
      takes: /\.googleapis\.com\//,
      instead: () =>
        "the API's host first: storage.googleapis.com/<bucket>, or pubsub.googleapis.com/projects/<project>/topics/<topic>",
    },
  }),
  'managedidentities.peerings': authorizedNetwork,
  'memcache.instances': authorizedNetwork,
  'monitoring.alertPolicies': () => ({
    notificationChannels: CHANNEL,
    'alertStrategy.notificationChannelStrategy.notificationChannelNames': CHANNEL,
  }),
  'monitoring.uptimeCheckConfigs': () => ({
    'syntheticMonitor.cloudFunctionV2.name': fullOnly('cloudfunctions.functions'),
    'resourceGroup.groupId': sent('monitoring.groups', 'groups'),
    'internalCheckers.network': sent('compute.networks'),
  }),
  'pubsub.subscriptions': () => ({
    topic: TOPIC,
    'deadLetterPolicy.deadLetterTopic': TOPIC,
    'bigqueryConfig.table': {
      ...refused('bigquery.datasets.tables', '<project>.<dataset>.<table>'),
      takes: /[.:].+\.|\/tables\//,
    },
    'cloudStorageConfig.bucket': BUCKET_ID,
    ...below(['bigqueryConfig', 'bigtableConfig', 'cloudStorageConfig', 'pushConfig.oidcToken'], {
      serviceAccountEmail: EMAIL,
    }),
    'bigtableConfig.table': fullOnly('bigtableadmin.instances.tables'),
    ...inference(),
  }),
  'pubsub.topics': () => ({
    ...ENCRYPTED,
    'schemaSettings.schema': completed('pubsub.schemas'),
    'ingestionDataSourceSettings.cloudStorage.bucket': BUCKET_ID,
    ...below(
      'ingestionDataSourceSettings',
      below(['awsKinesis', 'awsMsk', 'azureEventHubs', 'confluentCloud'], { gcpServiceAccount: EMAIL }),
    ),
    ...inference(),
  }),
  'pubsublite.admin.subscriptions': () => ({
    topic: completedByTerraform(sent('projects/{project}/{place}/topics/{name}')),
  }),
  'pubsublite.admin.topics': () => ({
    'reservationConfig.throughputReservation': completedByTerraform(sent('pubsublite.admin.reservations')),
  }),
  'redis.instances': () => ({
    ...authorizedNetwork(),
    reservedIpRange: RANGE_ID,
    customerManagedKey: KEY,
    secondaryIpRange: { ...RANGE_ID, keywords: ['auto'] },
  }),
  'run.jobs': () => below('template.template', revision()),
  'run.services': () => ({
    ...below('template', revision()),
    ...below('buildConfig', {
      serviceAccount: ACCOUNT,
      workerPool: fullOnly('cloudbuild.workerPools'),
      sourceLocation: BUCKET_URL,
    }),
    'template.serviceMesh.mesh': fullOnly('networkservices.meshes'),
    ...below('spec.template.spec', {
      serviceAccountName: ACCOUNT,
      // A bare name may be an alias from an annotation.
      'volumes.secret.secretName': sent('secretmanager.secrets'),
      ...below(['containers', 'sandboxes.templates'], {
        'env.valueFrom.secretKeyRef.name': sent('secretmanager.secrets'),
      }),
    }),
  }),
  'secretmanager.secrets': () => ({
    'topics.name': TOPIC,
    'customerManagedEncryption.kmsKeyName': KEY,
    ...below(['replication.automatic', 'replication.userManaged.replicas'], {
      'customerManagedEncryption.kmsKeyName': KEY,
    }),
  }),
  'servicenetworking.services.connections': () => ({ network: NETWORK_ID, reservedPeeringRanges: RANGE_ID }),
  'spanner.instances': () => ({ config: completed('projects/{project}/instanceConfigs/{name}') }),
  'spanner.instances.databases': () => below('encryptionConfig', { ...ENCRYPTED, kmsKeyNames: KEY }),
  'sqladmin.instances': () => ({
    masterInstanceName: SQL_INSTANCE_ID,
    ...below('diskEncryptionConfiguration', ENCRYPTED),
    ...below('settings.ipConfiguration', {
      privateNetwork: NETWORK,
      allocatedIpRange: RANGE_ID,
      serverCaPool: CA_POOL,
      'pscConfig.networkAttachmentUri': NETWORK_ATTACHMENT,
      'pscConfig.pscAutoConnections.consumerNetwork': fullOnly('compute.networks'),
    }),
    'settings.activeDirectoryConfig.adminCredentialSecretName': sent('secretmanager.secrets'),
    'settings.sqlServerAuditConfig.bucket': BUCKET_URL,
    ...below(['onPremisesConfiguration', 'replicaConfiguration.mysqlReplicaConfiguration'], {
      dumpFilePath: BUCKET_URL,
    }),
    'onPremisesConfiguration.sourceInstance.name': sent('sqladmin.instances'),
    'replicationCluster.failoverDrReplicaName': sent('sqladmin.instances'),
  }),
  'storage.buckets': () => ({
    'encryption.defaultKmsKeyName': KEY,
    'logging.logBucket': BUCKET_ID,
    'ipFilter.vpcNetworkSources.network': fullOnly('compute.networks'),
  }),
  'storage.buckets.notificationConfigs': () => ({
    topic: refused('pubsub.topics', '//pubsub.googleapis.com/projects/<project>/topics/<topic>'),
  }),
  'vpcaccess.connectors': () => ({ network: NETWORK_ID, 'subnet.name': local(SUBNET_ID) }),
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
