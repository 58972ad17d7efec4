import { isDeepStrictEqual } from 'node:util';
import {
  isList,
  isObject,
  type Json,
  type JsonObject,
  nonEmpty,
  objectAt,
  objectsAt,
  ownEntry,
  stringAt,
  stringsAt,
} from '../../../json.ts';
import { ApiError } from '../../wire/errors.ts';
import { freeAddress } from '../addresses.ts';
import { merge, refusal, valueAt, withValue } from '../fields.ts';
import { answerWrite, linkTo } from '../operations.ts';
import {
  about,
  type Deployment,
  type Habits,
  type Host,
  idOf,
  isStrict,
  playsGoogle,
  type StoreRequest,
  stored,
  storedBelow,
} from '../request.ts';
import { checkGuard, list, read, save, saveNew, update } from '../resources.ts';
import { SERVER_CONFIG } from './catalogues.ts';
import { defaultZones, fullVersion, NODE_POOLS, removeGroups } from './container-pools.ts';

/** `desiredX` sets the field `x` of the cluster. */
const CLUSTER_FIELDS = `addonsConfig anonymousAuthenticationConfig authenticatorGroupsConfig binaryAuthorization
  compliancePostureConfig controlPlaneEgress controlPlaneEndpointsConfig costManagementConfig databaseEncryption
  enterpriseConfig fleet identityServiceConfig locations loggingConfig loggingService
  managedMachineLearningDiagnosticsConfig managedOpentelemetryConfig masterAuthorizedNetworksConfig meshCertificates
  monitoringConfig monitoringService nodeCreationConfig notificationConfig parentProductConfig podAutoscaling
  privateClusterConfig rbacBindingConfig releaseChannel resourceUsageExportConfig rollbackSafeUpgrade
  secretManagerConfig secretSyncConfig securityPostureConfig shieldedNodes userManagedKeysConfig
  verticalPodAutoscaling workloadIdentityConfig`;
/** `desiredX` sets `networkConfig.x`. */
const NETWORK_FIELDS = `ambientNetworkingConfig datapathProvider defaultEnablePrivateNodes defaultSnatStatus
  disableL4LbFirewallReconciliation dnsConfig enableCiliumClusterwideNetworkPolicy enableFqdnNetworkPolicy
  enableMultiNetworking gatewayApiConfig inTransitEncryptionConfig networkPerformanceConfig privateIpv6GoogleAccess
  serviceExternalIpsConfig`;

function desired(fields: string, prefix = ''): Record<string, string> {
  return Object.fromEntries(
    fields.split(/\s+/).map((field) => [`desired${field.charAt(0).toUpperCase()}${field.slice(1)}`, prefix + field]),
  );
}

const UPDATE_PATHS: Readonly<Record<string, string>> = {
  ...desired(CLUSTER_FIELDS),
  ...desired(NETWORK_FIELDS, 'networkConfig.'),
  ...desired('stackType autoIpamConfig networkTierConfig', 'ipAllocationPolicy.'),
  ...desired('containerdConfig gcfsConfig nodeKubeletConfig', 'nodePoolDefaults.nodeConfigDefaults.'),
  desiredAutopilotClusterPolicyConfig: 'autopilot.clusterPolicyConfig',
  desiredAutopilotWorkloadPolicyConfig: 'autopilot.workloadPolicyConfig',
  desiredClusterAutoscaling: 'autoscaling',
  desiredEnablePrivateEndpoint: 'privateClusterConfig.enablePrivateEndpoint',
  desiredIntraNodeVisibilityConfig: 'networkConfig.enableIntraNodeVisibility',
  desiredK8sBetaApis: 'enableK8sBetaApis',
  desiredL4ilbSubsettingConfig: 'networkConfig.enableL4ilbSubsetting',
  desiredMasterVersion: 'currentMasterVersion',
  desiredNodePoolAutoConfigKubeletConfig: 'nodePoolAutoConfig.nodeKubeletConfig',
  desiredNodePoolAutoConfigLinuxNodeConfig: 'nodePoolAutoConfig.linuxNodeConfig',
  desiredNodePoolAutoConfigNetworkTags: 'nodePoolAutoConfig.networkTags',
  desiredNodePoolAutoConfigResourceManagerTags: 'nodePoolAutoConfig.resourceManagerTags',
  desiredNodePoolLoggingConfig: 'nodePoolDefaults.nodeConfigDefaults.loggingConfig',
  desiredPrivilegedAdmissionConfig: 'autopilot.privilegedAdmissionConfig',
  gkeAutoUpgradeConfig: 'gkeAutoUpgradeConfig',
};
/** Sent as `{ enabled }`, and returned as a boolean. */
const SWITCHES = ['desiredIntraNodeVisibilityConfig', 'desiredL4ilbSubsettingConfig'];
/** Members that these leave out stay as they are. */
const PARTIAL = ['desiredAddonsConfig', 'desiredMonitoringConfig', 'desiredPrivateClusterConfig'];
const PUBLIC_ENDPOINT = 'controlPlaneEndpointsConfig.ipEndpointsConfig.enablePublicEndpoint';
/** GKE returns it also as `networkConfig.defaultEnablePrivateNodes`. */
const PRIVATE_NODES = 'privateClusterConfig.enablePrivateNodes';

/** Fields of a cluster that have no `desiredX` of their name. */
const NOT_UPDATED = `autopilot autoscaling clusterIpv4Cidr confidentialNodes defaultMaxPodsConstraint description
  enableK8sBetaApis enableKubernetesAlpha initialClusterVersion initialNodeCount ipAllocationPolicy legacyAbac
  maintenancePolicy masterAuth name network networkConfig networkPolicy nodeConfig nodePoolAutoConfig nodePoolDefaults
  nodePools resourceLabels subnetwork`.split(/\s+/);

/** GKE adds fields. Another `desiredX` sets the `x` that the cluster has, or one at its top, so that it can be rehearsed. */
function newerPath(cluster: JsonObject, field: string): string | undefined {
  const key = field.replace(/^desired([A-Z])/, (_, first: string) => first.toLowerCase());
  if (key === field || NOT_UPDATED.includes(key)) return undefined;
  const holders = ['networkConfig', 'ipAllocationPolicy', 'nodePoolDefaults.nodeConfigDefaults'];
  return holders.map((holder) => `${holder}.${key}`).find((path) => valueAt(cluster, path) !== undefined) ?? key;
}

/** An endpoint's switch that the request leaves out stays as it is. The authorised networks are replaced together. */
function withEndpoints(live: JsonObject, sent: JsonObject): JsonObject {
  const path = 'ipEndpointsConfig.authorizedNetworksConfig';
  const networks = valueAt(sent, path);
  return networks == null ? merge(live, sent) : withValue(merge(live, sent), path, networks);
}

function withDesired(cluster: JsonObject, field: string, sent: JsonObject): JsonObject {
  const path = ownEntry(UPDATE_PATHS, field) ?? newerPath(cluster, field);
  if (path === undefined) throw refusal(`Unknown name "${field}" at 'update': the emulator has no such field.`);
  if (field === 'desiredK8sBetaApis') {
    const enabledApis = [objectAt(cluster, path), objectAt(sent, field)].flatMap((apis) =>
      stringsAt(apis ?? {}, 'enabledApis'),
    );
    if (new Set(enabledApis).size < enabledApis.length) throw refusal('A beta API is enabled already.');
    return withValue(cluster, path, { enabledApis });
  }
  if (field === 'desiredDefaultEnablePrivateNodes')
    return withValue(withValue(cluster, path, sent[field]), PRIVATE_NODES, sent[field]);
  if (field === 'desiredEnablePrivateEndpoint' && valueAt(cluster, PUBLIC_ENDPOINT) !== undefined)
    return withValue(withValue(cluster, path, sent[field]), PUBLIC_ENDPOINT, sent[field] !== true);
  if (field === 'desiredControlPlaneEndpointsConfig')
    return withValue(cluster, path, withEndpoints(objectAt(cluster, path) ?? {}, objectAt(sent, field) ?? {}));
  if (PARTIAL.includes(field))
    return withValue(cluster, path, { ...objectAt(cluster, path), ...objectAt(sent, field) });
  return withValue(cluster, path, valueAt(sent, SWITCHES.includes(field) ? `${field}.enabled` : field));
}

const TELEMETRY_FORMS = [
  ['loggingService', 'loggingConfig.componentConfig'],
  ['monitoringService', 'monitoringConfig.componentConfig'],
];

/** A change of one form of a setting empties the other, which its default then fills to match. */
function withMatchingForms(cluster: JsonObject, live: JsonObject): JsonObject {
  const isSame = (path: string) => isDeepStrictEqual(valueAt(cluster, path), valueAt(live, path));
  return TELEMETRY_FORMS.filter((forms) => !forms.every(isSame))
    .flatMap((forms) => forms.filter((path) => isSame(path) && valueAt(live, path) !== undefined))
    .reduce((all, path) => withValue(all, path, undefined), cluster);
}

function poolIn(request: StoreRequest, id: Json | undefined): StoreRequest {
  return about(request, `${request.name}/nodePools/${id}`, { ...GKE, ...NODE_POOLS });
}

/** A cluster update that names a pool changes that pool. */
function updateNamedPool(sent: JsonObject, request: StoreRequest): JsonObject {
  const pool = poolIn(request, sent['desiredNodePoolId']);
  const live = isStrict(request) ? read(pool) : stored(pool);
  if (live === undefined) return {};
  return save(pool, {
    ...withValue(live, 'config.imageType', sent['desiredImageType'] ?? valueAt(live, 'config.imageType')),
    autoscaling: sent['desiredNodePoolAutoscaling'] ?? live['autoscaling'],
    version: sent['desiredNodeVersion'] ?? live['version'],
  });
}

function updateCluster(request: StoreRequest): Json {
  if (playsGoogle(request)) return update(request);
  const live = read(request);
  const sent = objectAt(request.body, 'update') ?? {};
  checkGuard('etag', sent, live);
  if (sent['desiredNodePoolId']) return answerWrite(request, 'u', () => updateNamedPool(sent, request));
  const fields = Object.keys(sent).filter((field) => field !== 'etag');
  const isServicePair = fields.sort().join() === 'desiredLoggingService,desiredMonitoringService';
  if (fields.length !== 1 && !isServicePair) throw refusal('Exactly one field must be given in a cluster update.');
  const updated = () => fields.reduce((cluster, field) => withDesired(cluster, field, sent), live);
  return answerWrite(request, 'u', () => save(request, withMatchingForms(updated(), live)));
}

function withPools(cluster: JsonObject, name: string, request: StoreRequest): JsonObject {
  const pools = storedBelow(request, `${name}/nodePools/`).map(([, pool]) => pool);
  return { ...cluster, nodePools: nonEmpty([...objectsAt(cluster, 'nodePools'), ...pools]) };
}

function listClusters(request: StoreRequest): Json {
  const page = list(request);
  if (!isObject(page)) return page;
  const nameOf = ({ location, name }: JsonObject) =>
    `projects/${idOf(request, 'projects')}/locations/${location}/clusters/${name}`;
  return {
    ...page,
    clusters: nonEmpty(objectsAt(page, 'clusters').map((one) => withPools(one, nameOf(one), request))),
  };
}

const MONITORING_SCOPE = 'https://www.googleapis.com/auth/monitoring.write';

/** GKE's response for a value that was sent, by path. */
const ANSWERS: Readonly<Record<string, (sent: Json) => Json>> = {
  'maintenancePolicy.window.dailyMaintenanceWindow.startTime': (time) => String(time).padStart(5, '0'),
  releaseChannel: (sent) => (isObject(sent) && sent['channel'] === 'UNSPECIFIED' ? {} : sent),
  'ipAllocationPolicy.clusterIpv4CidrBlock': (range) => String(range).replace(/^\//, '10.32.0.0/'),
  'ipAllocationPolicy.servicesIpv4CidrBlock': (range) => String(range).replace(/^\//, '10.96.0.0/'),
  'autoscaling.autoprovisioningNodePoolDefaults.oauthScopes': (scopes) =>
    isList(scopes) && !scopes.includes(MONITORING_SCOPE) ? [...scopes, MONITORING_SCOPE] : scopes,
};

function respelled(cluster: JsonObject): JsonObject {
  return Object.entries(ANSWERS).reduce((answer, [path, answerTo]) => {
    const sent = valueAt(answer, path);
    return sent == null ? answer : withValue(answer, path, answerTo(sent));
  }, cluster);
}

function withAutopilotSettings(cluster: JsonObject, request: StoreRequest): JsonObject {
  if (valueAt(cluster, 'autopilot.enabled') !== true) return cluster;
  const settings = {
    'shieldedNodes.enabled': true,
    'networkConfig.enableIntraNodeVisibility': true,
    'workloadIdentityConfig.workloadPool': `${idOf(request, 'projects')}.svc.id.goog`,
  };
  return Object.entries(settings).reduce(
    (all, [path, value]) => withValue(all, path, valueAt(all, path) ?? value),
    cluster,
  );
}

const DISK_DRIVER = 'addonsConfig.gcePersistentDiskCsiDriverConfig';

/** The pools of the create request become resources of their own. */
function createPools(cluster: JsonObject, request: StoreRequest): void {
  const { initialNodeCount, nodeConfig: config } = cluster;
  const implied = isStrict(request) && initialNodeCount ? [{ name: 'default-pool', initialNodeCount, config }] : [];
  for (const pool of nonEmpty(objectsAt(cluster, 'nodePools')) ?? implied) saveNew(poolIn(request, pool['name']), pool);
  // GKE ignores a create's wish to turn this driver off.
  const hasDriver = isStrict(request) && valueAt(cluster, DISK_DRIVER) !== undefined;
  save(request, { ...(hasDriver ? withValue(cluster, `${DISK_DRIVER}.enabled`, true) : cluster), nodePools: null });
}

const copies =
  (field: string) =>
  (live: JsonObject, { body }: StoreRequest) =>
    withMatchingForms({ ...live, [field]: body[field] }, live);

/** A cluster takes short names, and returns the full ones in `networkConfig`. */
function networkDefaults(cluster: JsonObject, request: StoreRequest): JsonObject {
  const region = idOf(request, 'locations').replace(/-[a-z]$/, '');
  const full = (collection: string, name: string) =>
    /projects\/.+/.exec(name)?.[0] ?? `projects/${idOf(request, 'projects')}/${collection}/${name}`;
  const network = full('global/networks', stringAt(cluster, 'network') || 'default');
  // An automatic subnet has the name of its network.
  const automatic = network.replace('global/networks', `regions/${region}/subnetworks`);
  const subnetwork = full(`regions/${region}/subnetworks`, stringAt(cluster, 'subnetwork') || automatic);
  const defaultEnablePrivateNodes = valueAt(cluster, PRIVATE_NODES);
  return { network, subnetwork, networkConfig: { network, subnetwork, defaultEnablePrivateNodes } };
}

/** If the operation fails, the cluster has the new settings, while its Secrets are as they were. */
function rewriteSecrets(_cluster: JsonObject, _before: JsonObject | undefined, request: StoreRequest): Deployment {
  const wanted = valueAt(request.body, 'update.desiredDatabaseEncryption');
  if (!isObject(wanted) || !request.lroErrorAfter) return {};
  const work = wanted['state'] === 'DECRYPTED' ? 'DECRYPTION' : 'ENCRYPTION';
  return { fields: { databaseEncryption: { ...wanted, currentState: `CURRENT_STATE_${work}_ERROR` } } };
}

/** GKE returns both forms of these settings, and takes only one. */
function checkCreate(_cluster: JsonObject, live: JsonObject | undefined, request: StoreRequest): void {
  if (live !== undefined || !isStrict(request) || playsGoogle(request)) return;
  const has = (...paths: string[]) =>
    paths.some((path) => valueAt(objectAt(request.body, 'cluster') ?? request.body, path) != null);
  if (has('loggingConfig', 'monitoringConfig') && has('loggingService', 'monitoringService'))
    throw refusal(
      'Cannot specify logging_config or monitoring_config together with logging_service or monitoring_service.',
    );
}

const CLUSTERS: Habits = {
  check: checkCreate,
  fixed: ['privateClusterConfig.masterIpv4CidrBlock'],
  defaults: (cluster, request) => ({
    status: 'RUNNING',
    selfLink: linkTo(request, request.name),
    location: idOf(request, 'locations'),
    locations: defaultZones(request),
    ...networkDefaults(cluster, request),
    endpoint: freeAddress(request, 'external'),
    currentMasterVersion: cluster['initialClusterVersion'],
    labelFingerprint: request.world.nextEtag(),
  }),
  rewrites: (cluster, request) => ({
    ...withAutopilotSettings(respelled(cluster), request),
    network: stringAt(cluster, 'network')?.split('/').at(-1),
    subnetwork: stringAt(cluster, 'subnetwork')?.split('/').at(-1),
    initialClusterVersion: fullVersion(cluster['initialClusterVersion']),
    currentMasterVersion: fullVersion(cluster['currentMasterVersion'] ?? cluster['initialClusterVersion']),
  }),
  afterCreate: createPools,
  deploy: rewriteSecrets,
  beforeDelete: (_, request) => {
    for (const [name, pool] of storedBelow(request, `${request.name}/nodePools/`))
      removeGroups(pool, about(request, name));
  },
  methods: {
    get: (request) => withPools(read(request), request.name, request),
    list: listClusters,
    update: updateCluster,
  },
  setters: {
    setAddons: (live, { body }) =>
      withDesired(live, 'desiredAddonsConfig', { desiredAddonsConfig: body['addonsConfig'] }),
    setLegacyAbac: (_, { body }) => ({ legacyAbac: { enabled: body['enabled'] } }),
    setLocations: (live, request) => {
      const [had, wanted] = [stringsAt(live, 'locations'), stringsAt(request.body, 'locations')];
      if (isStrict(request) && had.some((zone) => !wanted.includes(zone)) && wanted.some((zone) => !had.includes(zone)))
        throw refusal('Zones cannot be added and removed in the same request.');
      return { locations: wanted };
    },
    setLogging: copies('loggingService'),
    setMaintenancePolicy: copies('maintenancePolicy'),
    setMonitoring: copies('monitoringService'),
    setNetworkPolicy: copies('networkPolicy'),
    setResourceLabels: (live, { body, world }) => {
      checkGuard('labelFingerprint', body, live);
      return { resourceLabels: body['resourceLabels'], labelFingerprint: world.nextEtag() };
    },
    updateMaster: (_, { body }) => ({ currentMasterVersion: body['masterVersion'] }),
  },
};

/** GKE serves a zone under `zones` and `locations`. A saved state may have a cluster under `zones`. */
function mainPath(name: string, request: StoreRequest): string {
  const under = (word: string) => name.replace(/^(projects\/[^/]+)\/(?:zones|locations)\//, `$1/${word}/`);
  const olderCluster = stored(request, under('zones').split('/', 6).join('/'));
  return under(olderCluster === undefined ? 'locations' : 'zones');
}

/** The switches and numbers that have presence in GKE's protocol. */
const KEEPS_ZEROS = `allowExternalTraffic allowNetAdmin autoIpamConfig.enabled autopilotCompatibilityAuditingEnabled
  batchNodeCount batchPercentage cpuCfsQuota defaultEnablePrivateNodes disableL4LbFirewallReconciliation
  enableCertificates enableCiliumClusterwideNetworkPolicy enableFqdnNetworkPolicy
  enableInsecureBindingSystemAuthenticated enableInsecureBindingSystemUnauthenticated enableK8sCertsViaDns
  enableK8sTokensViaDns enableNestedVirtualization enablePtpKvmTimeSync enablePublicEndpoint enableRelay
  encryptionConfig.disabled flexStart gcpPublicCidrsAccessEnabled hugepageSize1g hugepageSize2m
  insecureKubeletReadonlyPortEnabled ipEndpointsConfig.enabled managedMachineLearningDiagnosticsConfig.enabled
  minNodeCpus networkConfig.enablePrivateNodes noStandardNodePools noSystemImpersonation noSystemMutation
  noUnsafeWebhooks privateEndpointEnforcementEnabled respectPdbDuringNodePoolDeletion rotationConfig.enabled
  secretManagerConfig.enabled secretSyncConfig.enabled shutdownGracePeriodCriticalPodsSeconds
  shutdownGracePeriodSeconds singleProcessOomKill swapConfig.enabled swapSizePercent`.split(/\s+/);

export const GKE: Host = {
  keepsZeros: KEEPS_ZEROS,
  mainPath,
  operations: 'cud',
  operationForm: 'status',
  names: 'short',
  guard: 'etag',
  lacksPatch: true,
  oneAtATime: {
    parent: /^.+?\/clusters\/[^/]+/,
    busy: () =>
      new ApiError(
        'FAILED_PRECONDITION',
        'Cluster is running incompatible operation. Please wait and try again once it is done.',
        [],
        'failedPrecondition',
      ),
  },
  collections: { clusters: CLUSTERS, nodePools: NODE_POOLS, serverConfig: SERVER_CONFIG },
};
