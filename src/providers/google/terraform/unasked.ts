import { isJsonObject, type Json, type JsonObject, jsonEquals, objectOf } from '../../../core/values/value.ts';
import type { Collection } from '../generic/model/collections.ts';
import { Field } from '../generic/model/field.ts';
import { valueAt } from '../generic/model/requests.ts';
import { isAt, without, withoutReported } from '../inventory/reported.ts';
import { singular } from '../tables/names.ts';
import { folded } from './locate.ts';
import { traitsOf } from './traits.ts';

// Values that a user may set, and that Google answers even if nobody did.

/** A path also matches at the end of a longer one. With a leading dot it matches only at the top. */
interface Unasked {
  /** Google picks these, unless the create does. Separated by white space. */
  readonly chosen?: string;
  readonly defaults?: Readonly<Record<string, Json | RegExp>>;
}

const DEFAULT_ACCOUNT = /^\d+-compute@developer\.gserviceaccount\.com$/;
const MACHINE_DEFAULTS = {
  automaticRestart: true,
  onHostMaintenance: 'MIGRATE',
  provisioningModel: 'STANDARD',
  'disks.mode': 'READ_WRITE',
  'disks.type': 'PERSISTENT',
  'disks.interface': 'SCSI',
  deviceName: /^persistent-disk-\d+$/,
};

const EMPTY_IN_GKE =
  'legacyAbac networkConfig autopilot autoscaling binaryAuthorization window networkPolicy pubsub variantConfig masterAuth';

/** By service, and by kind. */
const UNASKED: Readonly<Record<string, Unasked>> = {
  artifactregistry: { defaults: { '.mode': 'STANDARD_REPOSITORY' } },
  bigquery: { defaults: { maxTimeTravelHours: '168' } },
  billingbudgets: { defaults: { creditTypesTreatment: 'INCLUDE_ALL_CREDITS' } },
  cloudfunctions: {
    chosen: 'eventTrigger.triggerRegion sourceUploadUrl storageSource.generation',
    defaults: { serviceAccountEmail: DEFAULT_ACCOUNT },
  },
  cloudkms: { defaults: { destroyScheduledDuration: '2592000s' } },
  cloudscheduler: { defaults: { '.state': 'ENABLED', 'headers.User-Agent': 'Google-Cloud-Scheduler' } },
  compute: {
    defaults: { networkTier: 'PREMIUM', stackType: 'IPV4_ONLY', logConfig: {}, iap: {} },
  },
  'compute.addresses': { chosen: '.address', defaults: { addressType: 'EXTERNAL' } },
  'compute.backendServices': {
    defaults: { '.port': 80, '.timeoutSec': 30, sessionAffinity: 'NONE', affinityCookieTtlSec: 0 },
  },
  'compute.disks': { defaults: { physicalBlockSizeBytes: '4096' } },
  'compute.firewalls': { defaults: { priority: 1000, direction: 'INGRESS' } },
  'compute.forwardingRules': { chosen: '.IPAddress' },
  'compute.healthChecks': {
    defaults: { checkIntervalSec: 5, timeoutSec: 5, healthyThreshold: 2, unhealthyThreshold: 2, proxyHeader: 'NONE' },
  },
  'compute.instances': {
    chosen: 'networkIP natIP',
    defaults: MACHINE_DEFAULTS,
  },
  'compute.instanceTemplates': { defaults: MACHINE_DEFAULTS },
  'compute.networks': {
    defaults: {
      routingMode: 'REGIONAL',
      bgpBestPathSelectionMode: 'LEGACY',
      networkFirewallPolicyEnforcementOrder: 'AFTER_CLASSIC_FIREWALL',
    },
  },
  'compute.routes': { defaults: { priority: 1000 } },
  'compute.subnetworks': { defaults: { purpose: 'PRIVATE', privateIpv6GoogleAccess: 'DISABLE_GOOGLE_ACCESS' } },
  container: {
    chosen: '.initialClusterVersion .version nodePools.version .clusterIpv4Cidr',
    defaults: {
      ...Object.fromEntries(EMPTY_IN_GKE.split(' ').map((path) => [path, {}])),
      'config.diskSizeGb': 100,
      'config.diskType': 'pd-balanced',
      imageType: 'COS_CONTAINERD',
      serviceAccount: 'default',
      management: { autoUpgrade: true, autoRepair: true },
      defaultMaxPodsConstraint: { maxPodsPerNode: '110' },
      clusterSecondaryRangeName: /^gke-.+-pods-\w{8}$/,
      servicesSecondaryRangeName: /^gke-.+-services-\w{8}$/,
      podRange: /^gke-.+-pods-\w{8}$/,
    },
  },
  dns: { defaults: { visibility: 'public', privateVisibilityConfig: {} } },
  monitoring: {
    defaults: { '.enabled': true },
  },
  pubsub: { defaults: { ackDeadlineSeconds: 10, pushConfig: {}, expirationPolicy: { ttl: '2678400s' } } },
  'pubsub.subscriptions': { defaults: { messageRetentionDuration: '604800s' } },
  redis: {
    chosen: 'locationId alternativeLocationId reservedIpRange',
    defaults: {
      connectMode: 'DIRECT_PEERING',
      transitEncryptionMode: 'DISABLED',
      readReplicasMode: 'READ_REPLICAS_DISABLED',
      persistenceConfig: { persistenceMode: 'DISABLED' },
    },
  },
  run: {
    chosen: '.client .clientVersion template.revision',
    defaults: {
      launchStage: 'GA',
      ingress: 'INGRESS_TRAFFIC_ALL',
      traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }],
      serviceAccount: DEFAULT_ACCOUNT,
      '.template.timeout': '300s',
      '.template.template.timeout': '600s',
      maxInstanceRequestConcurrency: 80,
      maxRetries: 3,
      taskCount: 1,
      'ports.name': 'http1',
      resources: { cpuIdle: true, limits: { cpu: '1000m', memory: '512Mi' } },
      startupProbe: { timeoutSeconds: 240, periodSeconds: 240, failureThreshold: 1, tcpSocket: { port: 8080 } },
    },
  },
  sqladmin: {
    chosen: 'locationPreference',
    defaults: {
      instanceType: 'CLOUD_SQL_INSTANCE',
      activationPolicy: 'ALWAYS',
      availabilityType: 'ZONAL',
      dataDiskType: 'PD_SSD',
      pricingPlan: 'PER_USE',
      replicationType: 'SYNCHRONOUS',
      storageAutoResize: true,
      storageAutoResizeLimit: '0',
      connectorEnforcement: 'NOT_REQUIRED',
      deletionProtectionEnabled: false,
      requireSsl: false,
      charset: 'UTF8',
      collation: 'en_US.UTF8',
    },
  },
  'storage.buckets': {
    defaults: {
      '.storageClass': 'STANDARD',
      rpo: 'DEFAULT',
      lifecycle: {},
      uniformBucketLevelAccess: {},
      hierarchicalNamespace: {},
      publicAccessPrevention: 'inherited',
      'softDeletePolicy.retentionDurationSeconds': '604800',
    },
  },
  'storage.buckets.objects': {
    chosen: '.storageClass',
  },
};

function rulesOf({ service, kind }: Collection) {
  const rows = [service, `${service}.${kind}`].flatMap((key) => UNASKED[key] ?? []);
  const chosen = rows.flatMap((row) => row.chosen?.split(/\s+/) ?? []);
  const defaults = rows.flatMap((row) => Object.entries(row.defaults ?? {}));
  const isDefault = (value: Json, field: Field) =>
    defaults.some(
      ([path, usual]) =>
        isAt(field, path) && (usual instanceof RegExp ? usual.test(String(value)) : jsonEquals(usual, value)),
    );
  return { isChosen: (field: Field) => chosen.some((path) => isAt(field, path)), isDefault };
}

export interface Declared {
  readonly fields: JsonObject;
  /** The paths that a create needs, and that are Google's afterwards. */
  readonly createOnly: readonly string[];
}

/** The part of a live resource that a person would declare. `reserved` has the IP addresses of other resources. */
export function declaredOfLive(live: JsonObject, collection: Collection, reserved: ReadonlySet<Json>): JsonObject {
  const { isChosen, isDefault } = rulesOf(collection);
  // People plan their internal addresses, but leave the range of a peering to Google.
  const isPlanned = (value: Json) =>
    collection.kind === 'addresses'
      ? live['addressType'] === 'INTERNAL' && live['purpose'] !== 'VPC_PEERING'
      : reserved.has(value);
  const isUnasked = (value: Json, field: Field) => isDefault(value, field) || (isChosen(field) && !isPlanned(value));
  return objectOf(without(live, new Field(collection), isUnasked));
}

/** The end of an attribute's or a field's path, in a form that both share. */
function plain(path: string): string {
  return path
    .split('.')
    .slice(-2)
    .map((key) => folded(singular(key)))
    .join('.');
}

/** Whether a live `false` has to be written, because a resource of this type would get another value without it. */
export function meansFalse(type: string): (field: Field) => boolean {
  const nested = [...traitsOf('sentWhenZero', type).keys()].filter((path) => path.includes('.'));
  const meant = new Set([...traitsOf('meantWhenZero', type).keys(), ...nested].map(plain));
  return (field) => meant.has(plain(field.path));
}

/** Drops the defaults that Google documents for a Terraform type. An object that has no other member keeps them: being there may be its meaning. */
export function withoutDocumentedDefaults(fields: JsonObject, type: string, collection: Collection): JsonObject {
  const defaults = new Map([...traitsOf('usual', type)].map(([path, usual]) => [plain(path), usual]));
  const isDefault = (value: Json, field: Field) => {
    // Without presence, Google reads no value as `false`, whatever its documents say.
    if (typeof value === 'object' || field.isRequired || (value === true && !field.hasPresence)) return false;
    const usual = defaults.get(plain(field.path));
    return typeof value === 'number' ? Number(usual) === value : usual === String(value);
  };
  const strip = (value: Json, field: Field): Json => {
    if (Array.isArray(value)) return value.map((item) => strip(item, field.item));
    if (!isJsonObject(value)) return value;
    const kept = Object.entries(value).filter(([key, member]) => !isDefault(member, field.at(key)));
    if (kept.length === 0 && field.path !== '') return value;
    return Object.fromEntries(kept.map(([key, member]) => [key, strip(member, field.at(key))]));
  };
  return objectOf(strip(fields, new Field(collection)));
}

/** The declared fields that Google may raise by itself, such as the size of a disk that grows. */
export function movedPaths(fields: JsonObject, live: JsonObject, { rules }: Collection): string[] {
  return Object.entries(rules.compare.movedByGoogle ?? {})
    .filter(([path, causeOf]) => valueAt(fields, path) !== undefined && causeOf(0, valueAt(live, path), live) !== null)
    .map(([path]) => path);
}

/** A state does not say who chose a value. One that Google may have chosen is kept for a create, and not enforced. */
export function declaredOfState(stored: JsonObject, collection: Collection): Declared {
  const { isChosen } = rulesOf(collection);
  const createOnly = new Set<string>();
  const isPublicAddress = collection.kind === 'addresses' && stored['addressType'] !== 'INTERNAL';
  const fields = without(withoutReported(stored, collection), new Field(collection), (_, field) => {
    if (isPublicAddress && isChosen(field)) return true;
    if (isChosen(field)) createOnly.add(field.path);
    return false;
  });
  return { fields: objectOf(fields), createOnly: [...createOnly] };
}
