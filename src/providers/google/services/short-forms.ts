// What the API tables don't say about short forms: where a `location` is no region, where labels go, and which fields
// take a short name. A field for which Google itself accepts an id is not here, so it is sent as it is written.

import type { ValueObject } from '../../../core/values/value.ts';
import type { ShortFormRules } from '../generic/model/refine.ts';
import type { ShortForms } from '../generic/model/rule-book.ts';

type References = NonNullable<ShortFormRules['references']>;

const below = (prefixes: string | readonly string[], references: References): References =>
  Object.fromEntries(
    [prefixes]
      .flat()
      .flatMap((prefix) => Object.entries(references).map(([path, kinds]) => [`${prefix}.${path}`, kinds])),
  );

const NETWORK = 'compute.networks';
const SUBNET = 'compute.subnetworks';
const ADDRESS = 'compute.addresses';
const TOPIC = 'pubsub.topics';
const BACKEND_SERVICE = 'compute.backendServices';
const BACKENDS = [BACKEND_SERVICE, 'compute.backendBuckets'];
const DISK_TYPE = 'zones/{zone}/diskTypes/{name} regions/{region}/diskTypes/{name}';
const IN_NETWORK = { network: NETWORK, subnetwork: SUBNET };
/** A machine takes this one network by its bare name. */
const DEFAULT_NETWORK = { network: ['default'] };
const TLS = { sslCertificates: 'compute.sslCertificates', sslPolicy: 'compute.sslPolicies' };
const NAT = {
  natIps: ADDRESS,
  drainNatIps: ADDRESS,
  'subnetworks.name': SUBNET,
  ...below('rules.action', { sourceNatActiveIps: ADDRESS, sourceNatDrainIps: ADDRESS }),
};
const ROUTE_ACTION = {
  'requestMirrorPolicy.backendService': BACKEND_SERVICE,
  'weightedBackendServices.backendService': BACKEND_SERVICE,
};
const DEFAULT_ROUTE = { defaultService: BACKENDS, ...below('defaultRouteAction', ROUTE_ACTION) };
const PROXIES = ['Http', 'Https', 'Ssl', 'Tcp', 'Grpc'].map((protocol) => `compute.target${protocol}Proxies`);

/** The labels that each type of notification channel has. They are its address and credentials. */
const CHANNEL_LABELS: Readonly<Record<string, readonly string[]>> = {
  campfire: ['auth_token', 'room', 'subdomain'],
  email: ['email_address'],
  google_chat: ['space'],
  hipchat: ['auth_token', 'room'],
  pagerduty: ['service_key'],
  pubsub: ['topic'],
  slack: ['auth_token', 'channel_name', 'team'],
  sms: ['number'],
  webhook_basicauth: ['password', 'url', 'username'],
  webhook_tokenauth: ['url'],
};

/** Of a type that we don't know, any label may have a meaning. */
const channelLabelTest = ({ type }: ValueObject) => {
  const keys = Object.hasOwn(CHANNEL_LABELS, String(type)) ? CHANNEL_LABELS[String(type)] : undefined;
  return (key: string) => keys?.includes(key) ?? true;
};

/** Google makes these two in `global`, unless the organisation has chosen a default location. */
const locationOfLogBucket = (id: unknown) => (id === '_Default' || id === '_Required' ? 'global' : undefined);

const GLOBAL: ShortFormRules = { location: 'global' };
const ZONAL: ShortFormRules = { location: 'zone' };

/** By kind. The `location` of a service, or of a kind, also holds for the kinds inside it. */
const BY_KIND: ShortForms = {
  'alloydb.clusters': { references: { network: NETWORK, 'networkConfig.network': NETWORK } },
  apikeys: GLOBAL,
  'artifactregistry.repositories': {
    references: { 'virtualRepositoryConfig.upstreamPolicies.repository': 'artifactregistry.repositories' },
  },
  'bigquery.datasets': { placeField: 'location' },
  'billingbudgets.budgets': { references: { 'notificationsRule.pubsubTopic': TOPIC } },
  certificatemanager: GLOBAL,
  'cloudfunctions.functions': {
    references: {
      'buildConfig.dockerRepository': 'artifactregistry.repositories',
      'buildConfig.serviceAccount': 'iam.serviceAccounts',
      'buildConfig.workerPool': 'cloudbuild.workerPools',
      'eventTrigger.pubsubTopic': TOPIC,
    },
  },
  'cloudidentity.groups': { labelTest: () => (key) => key.includes('/') },
  cloudquotas: GLOBAL,
  'cloudscheduler.jobs': { references: { 'pubsubTarget.topicName': TOPIC } },
  'composer.environments': { references: below('config.nodeConfig', IN_NETWORK) },
  'compute.addresses': { references: IN_NETWORK },
  'compute.autoscalers': { references: { target: 'compute.instanceGroupManagers' } },
  'compute.backendServices': {
    references: {
      network: NETWORK,
      healthChecks: 'compute.healthChecks',
      'backends.group': ['compute.instanceGroups', 'compute.networkEndpointGroups'],
    },
  },
  'compute.disks': {
    references: {
      type: DISK_TYPE,
      replicaZones: 'projects/{project}/zones/{name}',
      sourceDisk: 'compute.disks',
      resourcePolicies: 'compute.resourcePolicies',
    },
  },
  'compute.firewalls': { references: { network: NETWORK } },
  'compute.forwardingRules': {
    references: {
      ...IN_NETWORK,
      backendService: BACKEND_SERVICE,
      target: [...PROXIES, 'compute.targetPools', 'compute.targetInstances', 'compute.targetVpnGateways'],
    },
    // Bundles of Google's APIs, for Private Service Connect.
    sentAsWritten: { target: ['all-apis', 'vpc-sc'] },
  },
  'compute.instanceGroupManagers': {
    references: {
      instanceTemplate: 'compute.instanceTemplates',
      'versions.instanceTemplate': 'compute.instanceTemplates',
      'autoHealingPolicies.healthCheck': 'compute.healthChecks',
      targetPools: 'compute.targetPools',
    },
  },
  'compute.instanceGroups': { references: { instances: 'compute.instances' } },
  'compute.instances': {
    references: {
      machineType: 'zones/{zone}/machineTypes/{name}',
      'guestAccelerators.acceleratorType': 'zones/{zone}/acceleratorTypes/{name}',
      'disks.source': 'compute.disks',
      'disks.initializeParams.diskType': DISK_TYPE,
      resourcePolicies: 'compute.resourcePolicies',
      ...below('networkInterfaces', IN_NETWORK),
    },
    sentAsWritten: DEFAULT_NETWORK,
  },
  'compute.instanceTemplates': {
    references: below('properties.networkInterfaces', IN_NETWORK),
    sentAsWritten: DEFAULT_NETWORK,
  },
  'compute.networkEndpointGroups': { references: IN_NETWORK },
  'compute.networks.peerings': { references: { network: NETWORK } },
  'compute.routers': {
    references: {
      network: NETWORK,
      'interfaces.subnetwork': SUBNET,
      'interfaces.linkedVpnTunnel': 'compute.vpnTunnels',
      ...below('nats', NAT),
    },
  },
  'compute.routers.nats': { references: NAT },
  'compute.routes': {
    references: { network: NETWORK, nextHopInstance: 'compute.instances', nextHopVpnTunnel: 'compute.vpnTunnels' },
  },
  'compute.subnetworks': { references: { network: NETWORK } },
  'compute.targetHttpProxies': { references: { urlMap: 'compute.urlMaps' } },
  'compute.targetHttpsProxies': { references: { urlMap: 'compute.urlMaps', ...TLS } },
  'compute.targetSslProxies': { references: { service: BACKEND_SERVICE, ...TLS } },
  'compute.targetTcpProxies': { references: { service: BACKEND_SERVICE } },
  'compute.urlMaps': {
    references: {
      ...DEFAULT_ROUTE,
      ...below('pathMatchers', DEFAULT_ROUTE),
      ...below(['pathMatchers.pathRules', 'pathMatchers.routeRules'], {
        service: BACKENDS,
        ...below('routeAction', ROUTE_ACTION),
      }),
      'tests.service': BACKENDS,
    },
  },
  'compute.vpnTunnels': {
    references: {
      router: 'compute.routers',
      vpnGateway: 'compute.vpnGateways',
      peerGcpGateway: 'compute.vpnGateways',
      targetVpnGateway: 'compute.targetVpnGateways',
      peerExternalGateway: 'compute.externalVpnGateways',
    },
  },
  'dns.managedZones': {
    references: {
      'privateVisibilityConfig.networks.networkUrl': NETWORK,
      'peeringConfig.targetNetwork.networkUrl': NETWORK,
    },
    // Cloud DNS takes a network only by its link.
    referenceBase: 'https://www.googleapis.com/compute/v1/',
  },
  'eventarc.triggers': {
    references: {
      'transport.pubsub.topic': TOPIC,
      'destination.workflow': 'workflows.workflows',
      'destination.cloudFunction': 'cloudfunctions.functions',
    },
  },
  'file.instances': {
    ...ZONAL,
    locationOf: ({ tier }) => (tier === 'REGIONAL' || tier === 'ENTERPRISE' ? 'region' : undefined),
  },
  gkehub: GLOBAL,
  iam: GLOBAL,
  ids: ZONAL,
  'logging.buckets': { locationOf: ({ name }) => locationOfLogBucket(name) },
  'logging.buckets.links': { locationOf: ({ bucket }) => locationOfLogBucket(bucket) },
  'logging.buckets.views': { locationOf: ({ bucket }) => locationOfLogBucket(bucket) },
  'logging.logScopes': GLOBAL,
  lustre: ZONAL,
  'monitoring.metricDescriptors': { labelTest: () => () => false },
  'monitoring.notificationChannels': { labelTest: channelLabelTest },
  'networksecurity.firewallEndpointAssociations': ZONAL,
  'networksecurity.firewallEndpoints': ZONAL,
  'networksecurity.securityProfileGroups': GLOBAL,
  'networksecurity.securityProfiles': GLOBAL,
  'networkservices.endpointPolicies': GLOBAL,
  'networkservices.grpcRoutes': GLOBAL,
  'networkservices.httpRoutes': GLOBAL,
  'networkservices.meshes': GLOBAL,
  'networkservices.tcpRoutes': GLOBAL,
  'networkservices.tlsRoutes': GLOBAL,
  'notebooks.instances': ZONAL,
  'osconfig.osPolicyAssignments': ZONAL,
  parallelstore: ZONAL,
  parametermanager: GLOBAL,
  privilegedaccessmanager: GLOBAL,
  'pubsub.subscriptions': { references: { topic: TOPIC, 'deadLetterPolicy.deadLetterTopic': TOPIC } },
  'pubsub.topics': { references: { 'schemaSettings.schema': 'pubsub.schemas' } },
  'secretmanager.secrets': { references: { 'topics.name': TOPIC } },
  'spanner.instances': { references: { config: 'spanner.instanceConfigs' } },
  'sqladmin.instances': {
    placeField: 'region',
    labels: 'settings.userLabels',
    references: { 'settings.ipConfiguration.privateNetwork': NETWORK },
  },
  'storage.buckets': { placeField: 'location' },
  tpu: ZONAL,
  'vmwareengine.privateClouds': ZONAL,
};

/** The kinds that took a short `name` up to 0.8.0. This list never grows. */
const SHORT_IN_RELEASES = [
  'accesscontextmanager.accessPolicies.accessLevels',
  'accesscontextmanager.accessPolicies.servicePerimeters',
  'artifactregistry.repositories',
  'cloudkms.keyRings',
  'cloudkms.keyRings.cryptoKeys',
  'compute.addresses',
  'compute.disks',
  'compute.firewallPolicies',
  'compute.firewallPolicies.associations',
  'compute.firewalls',
  'compute.forwardingRules',
  'compute.networks',
  'compute.networks.peerings',
  'compute.routers',
  'compute.routers.bgpPeers',
  'compute.routers.interfaces',
  'compute.routers.nats',
  'compute.routes',
  'compute.subnetworks',
  'dns.managedZones',
  'dns.managedZones.rrsets',
  'iam.roles',
  'iam.workloadIdentityPools',
  'iam.workloadIdentityPools.providers',
  'logging.buckets',
  'logging.sinks',
  'orgpolicy.customConstraints',
  'pubsub.subscriptions',
  'pubsub.topics',
  'secretmanager.secrets',
];

export const shortForms: ShortForms = {
  ...BY_KIND,
  ...Object.fromEntries(SHORT_IN_RELEASES.map((kind) => [kind, { ...BY_KIND[kind], wasShort: true }])),
};
