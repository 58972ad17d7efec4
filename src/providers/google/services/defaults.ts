// The table of defaults, for baselines, Terraform's states and imports. It has those that Google's prose or recorded
// responses show, and overrules the generated tables/documented-defaults.json.
import { type DefaultsByKind, NEVER } from '../definition/default-values.ts';
import { DEFAULT_ACCOUNT } from '../definition/field-facts.ts';
import { COMPUTE_DEFAULTS } from './compute/defaults.ts';
import { CONTAINER_DEFAULTS } from './container/defaults.ts';
import { RUN_DEFAULTS } from './run/defaults.ts';
import { SQL_DEFAULTS } from './sqladmin/defaults.ts';

export const defaults: DefaultsByKind = {
  ...COMPUTE_DEFAULTS,
  ...CONTAINER_DEFAULTS,
  ...RUN_DEFAULTS,
  ...SQL_DEFAULTS,
  alloydb: { values: { activationPolicy: 'ALWAYS' } },
  analyticshub: { zeros: 'defaultExchangeConfig' },
  appengine: { values: { servingStatus: 'SERVING' } },
  artifactregistry: { zeros: 'dockerConfig mavenConfig', values: { '.mode': 'STANDARD_REPOSITORY' } },
  bigquery: {
    zeros: 'policyTags isCaseInsensitive',
    values: { maxTimeTravelHours: '168', storageBillingModel: 'LOGICAL', 'fields.mode': 'NULLABLE' },
    ofCreate: { 'fields.mode': NEVER },
  },
  billingbudgets: {
    values: { spendBasis: 'CURRENT_SPEND', calendarPeriod: 'MONTH', creditTypesTreatment: 'INCLUDE_ALL_CREDITS' },
  },
  cloudfunctions: {
    zeros: 'minInstanceCount minInstances automaticUpdatePolicy',
    values: { serviceAccountEmail: DEFAULT_ACCOUNT },
  },
  cloudkms: {
    zeros: 'rotationPeriod',
    values: {
      versionTemplate: { algorithm: 'GOOGLE_SYMMETRIC_ENCRYPTION', protectionLevel: 'SOFTWARE' },
      destroyScheduledDuration: '2592000s',
    },
  },
  cloudscheduler: {
    zeros: 'retryCount',
    values: {
      '.state': 'ENABLED',
      timeZone: 'Etc/UTC',
      'headers.User-Agent': /^(Google-Cloud-Scheduler$|AppEngine-Google;)/,
      'headers.Content-Type': 'application/octet-stream',
    },
  },
  cloudtasks: { zeros: 'samplingRatio', values: { '.state': 'RUNNING' } },
  datastream: { zeros: 'bigqueryDestinationConfig.merge' },
  discoveryengine: { zeros: 'defaultParsingConfig.digitalParsingConfig' },
  dns: { zeros: 'privateVisibilityConfig', values: { visibility: 'public' } },
  firestore: { values: { ttlConfig: NEVER } },
  gkemulticloud: { values: { cpuCfsQuota: true, cpuManagerPolicy: 'none' } },
  'iam.serviceAccounts': {
    ofCreate: { accountId: (id, { resource }) => String(resource['name']).includes(`/${id}@`) },
  },
  memorystore: { values: { 'zoneDistributionConfig.mode': 'MULTI_ZONE' } },
  monitoring: { values: { '.enabled': true } },
  'monitoring.uptimeCheckConfigs': {
    values: {
      period: '60s',
      checkerType: 'STATIC_IP_CHECKERS',
      requestMethod: 'GET',
      'contentMatchers.matcher': 'CONTAINS_STRING',
    },
  },
  'privateca.caPools.certificateAuthorities': { ofCreate: { '.state': 'STAGED' } },
  'pubsub.subscriptions': {
    zeros: 'pushConfig pubsubWrapper textConfig',
    values: {
      ackDeadlineSeconds: 10,
      messageRetentionDuration: '604800s',
      expirationPolicy: NEVER,
      retryPolicy: NEVER,
    },
    // A policy without a `ttl` never expires.
    ofCreate: { expirationPolicy: { ttl: '2678400s' } },
  },
  'pubsub.topics': { zeros: '.messageRetentionDuration' },
  redis: {
    values: {
      connectMode: 'DIRECT_PEERING',
      transitEncryptionMode: 'DISABLED',
      readReplicasMode: 'READ_REPLICAS_DISABLED',
      persistenceConfig: { persistenceMode: 'DISABLED' },
    },
  },
  'redis.clusters': {
    zeros: 'zoneDistributionConfig',
    values: {
      authorizationMode: 'AUTH_MODE_DISABLED',
      transitEncryptionMode: 'TRANSIT_ENCRYPTION_MODE_DISABLED',
      automatedBackupMode: 'DISABLED',
    },
  },
  'storage.buckets': {
    zeros: `versioning versioning.enabled hierarchicalNamespace hierarchicalNamespace.enabled iamConfiguration lifecycle
      uniformBucketLevelAccess uniformBucketLevelAccess.enabled softDeletePolicy defaultEventBasedHold retentionPeriod`,
    values: {
      '.storageClass': 'STANDARD',
      rpo: 'DEFAULT',
      publicAccessPrevention: 'inherited',
      'condition.age': NEVER,
    },
    ofCreate: { 'softDeletePolicy.retentionDurationSeconds': '604800' },
  },
  transcoder: { values: { segmentDuration: /^6(\.0)?s$/ } },
  vpcaccess: { ofCreate: { maxThroughput: 300 } },
};
