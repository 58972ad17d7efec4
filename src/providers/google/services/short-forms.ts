// The facts about short forms that the API tables lack: where a `location` is no region, and where labels go.

import type { ValueObject } from '../../../core/values/value.ts';
import type { ShortFormRules } from '../generic/model/kind-rules.ts';
import type { ShortForms } from '../generic/model/rule-book.ts';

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
const ANY_PLACE: ShortFormRules = { mayBeZonal: true };

/** By kind. The `location` of a service, or of a kind, also holds for the kinds inside it. */
const BY_KIND: ShortForms = {
  apikeys: GLOBAL,
  'bigquery.datasets': { placeField: 'location' },
  certificatemanager: GLOBAL,
  'cloudidentity.groups': { labelTest: () => (key) => key.includes('/') },
  cloudquotas: GLOBAL,
  container: ANY_PLACE,
  file: ANY_PLACE,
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
  netapp: ANY_PLACE,
  'networksecurity.firewallEndpointAssociations': ZONAL,
  'networksecurity.firewallEndpoints': ZONAL,
  'networksecurity.interceptDeployments': ANY_PLACE,
  'networksecurity.mirroringDeployments': ANY_PLACE,
  'networksecurity.securityProfileGroups': GLOBAL,
  'networksecurity.securityProfiles': GLOBAL,
  'networkservices.endpointPolicies': GLOBAL,
  'networkservices.grpcRoutes': GLOBAL,
  'networkservices.httpRoutes': GLOBAL,
  'networkservices.meshes': GLOBAL,
  'networkservices.tcpRoutes': GLOBAL,
  'networkservices.tlsRoutes': GLOBAL,
  'notebooks.instances': ZONAL,
  oracledatabase: ANY_PLACE,
  'osconfig.osPolicyAssignments': ZONAL,
  parallelstore: ZONAL,
  parametermanager: GLOBAL,
  privilegedaccessmanager: GLOBAL,
  pubsublite: ANY_PLACE,
  'sqladmin.instances': {
    placeField: 'region',
    labels: 'settings.userLabels',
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
