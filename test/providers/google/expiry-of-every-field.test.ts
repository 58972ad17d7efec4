// Finds, in the API tables, each field whose name speaks of an expiry, and has the catalogue judge edits of it.
import { expect, test } from 'vitest';
import type { Json } from '../../../src/core/values/value.ts';
import type { ApiKind } from '../../../src/providers/google/generic/model/collections.ts';
import { Field } from '../../../src/providers/google/generic/model/field.ts';
import { kindsOf } from './support/dangers.ts';
import { KINDS_OF_RULED_APIS, namesIn } from './support/ruled-apis.ts';

const EXPIRY =
  /(^|_)(ttl|time_to_live|expir|retention|retain|max_(\w+_)?age(_|$)|clean_?up|purge|lifecycle$|gc_rule|delete_(after|at_time|time|behavior)|to_keep|keep_forever|backup_limit)/;

/** The fields that need no danger, by reason: a kind, and the last two keys of each path. Judge a new one by Google's description. */
const HARMLESS: Readonly<Record<string, string>> = {
  'No update changes it, and a new resource has no data yet.': `
    aiplatform.reasoningEngines.a2aTasks: expireTime ttl
    aiplatform.reasoningEngines.sandboxEnvironments: expireTime ttl
    aiplatform.taskStores.a2aTaskRecords: ttl
    bigquery.jobs: copy.destinationExpirationTime destinationTableProperties.expirationTime
      timePartitioning.expirationMs
    bigtableadmin.instances.tables: gcRule.maxAge gcRule.maxNumVersions
    firestore.databases.changeStreams: retentionPeriod
    oracledatabase.autonomousDatabases: properties.backupRetentionPeriodDays`,
  'Google sets it.': `
    apigee.environments.queries: result.expires
    apigee.hostQueries: result.expires
    netapp.volumes: cacheParameters.peeringCommandExpiryTime
    pubsub.snapshots: expireTime
    storage.buckets: hardDeleteTime retentionPolicy.effectiveTime softDeleteTime
    storage.buckets.objects: hardDeleteTime retentionExpirationTime softDeleteTime`,
  'It forbids deletes for a time, and deletes nothing itself.': `
    backupdr.backupVaults: backupMinimumEnforcedRetentionDuration backupRetentionInheritance
    backupdr.backupVaults.dataSources.backups: enforcedRetentionEndTime
    compute.licenses: minimumRetention.nanos minimumRetention.seconds
    gkebackup.backupPlans: retentionPolicy.backupDeleteLockDays retentionPolicy.locked
    netapp.backupVaults: backupRetentionPolicy.backupMinimumEnforcedRetentionDays
      backupRetentionPolicy.dailyBackupImmutable backupRetentionPolicy.manualBackupImmutable
      backupRetentionPolicy.monthlyBackupImmutable backupRetentionPolicy.weeklyBackupImmutable
    storage.buckets: objectRetention.mode retentionPolicy.isLocked
    storage.buckets.objects: retention.mode retention.retainUntilTime
    storagebatchoperations.jobs: objectRetention.retainUntilTime objectRetention.retentionMode`,
  'It limits a cache, a cookie or a DNS answer.': `
    aiplatform.cacheConfig: retentionConfig.retentionType
    aiplatform.cachedContents: expireTime ttl
    appengine.apps: defaultCookieExpiration
    appengine.apps.modules.versions: defaultExpiration staticDirectory.expiration staticFiles.expiration
    appengine.apps.services.versions: defaultExpiration staticFiles.expiration
    compute.backendBuckets: cdnPolicy.clientTtl cdnPolicy.defaultTtl cdnPolicy.maxTtl
      cdnPolicy.signedUrlCacheMaxAgeSec negativeCachingPolicy.ttl
    compute.backendServices: affinityCookieTtlSec cdnPolicy.clientTtl cdnPolicy.defaultTtl cdnPolicy.maxTtl
      cdnPolicy.signedUrlCacheMaxAgeSec negativeCachingPolicy.ttl ttl.nanos ttl.seconds
    compute.urlMaps: clientTtl.nanos clientTtl.seconds corsPolicy.maxAge defaultTtl.nanos defaultTtl.seconds
      maxTtl.nanos maxTtl.seconds ttl.nanos ttl.seconds
    container.clusters: lruGen.minTtlMs
    container.clusters.nodePools: lruGen.minTtlMs
    dns.managedZones.changes: additions.ttl deletions.ttl
    dns.managedZones.rrsets: ttl
    dns.responsePolicies.rules: localDatas.ttl
    networkconnectivity.automatedDnsRecords: originalConfig.ttl
    networkconnectivity.serviceConnectionMaps: automatedDnsCreationSpec.ttl
    networkservices.grpcRoutes: statefulSessionAffinity.cookieTtl
    networkservices.httpRoutes: corsPolicy.maxAge statefulSessionAffinity.cookieTtl
    storage.buckets: cors.maxAgeSeconds
    storage.buckets.anywhereCaches: ttl
    storage.buckets.rapidCaches: ttl`,
  'It ends a login, a credential, a consent or an exception.': `
    accesscontextmanager.gcpUserAccessBindings: sessionSettings.useOidcMaxAge
    apigee.appgroups.apps: keyExpiresIn
    apigee.appgroups.apps.keys: expiresInSeconds
    apigee.developers.apps: keyExpiresIn
    apigee.developers.apps.keys: expiresAt expiresInSeconds
    apigee.environments.keystores.aliases: certInfo.expiryDate
    apigee.environments.securityActions: expireTime ttl
    appengine.applications.authorizedCertificates: expireTime
    appengine.apps.authorizedCertificates: expireTime
    cloudidentity.groups.memberships: expiryDetail.expireTime
    cloudkms.singleTenantHsmInstances.proposals: expireTime ttl
    compute.securityPolicies: autoDeployConfig.expirationSec thresholdConfigs.autoDeployExpirationSec
    connectors.connections.endUserAuthentications: oauthTokenData.expiry
    datamigration.connectionProfiles: authorizedNetworks.expireTime authorizedNetworks.ttl
    drive.files.permissions: expirationDate expirationTime
    edgecontainer.clusters: survivabilityConfig.offlineRebootTtl
    gkehub.features: diagnosticInterface.expirationTime
    gkehub.memberships.features: diagnosticInterface.expirationTime
    healthcare.datasets.consentStores: defaultConsentTtl
    healthcare.datasets.consentStores.consents: expireTime ttl
    iap.iapSettings: reauthSettings.maxAge
    iap.iap_web.iapSettings: reauthSettings.maxAge
    iap.iap_web.services.iapSettings: reauthSettings.maxAge
    iap.iap_web.services.versions.iapSettings: reauthSettings.maxAge
    migrationcenter.discoveryClients: expireTime ttl
    securitycenter.muteConfigs: expiryTime
    sqladmin.instances: authorizedNetworks.expirationTime serverCaCert.expirationTime
    sqladmin.instances.sslCerts: expirationTime
    sqladmin.instances.users: passwordPolicy.passwordExpirationDuration`,
  'It ends or stops a run, a schedule or a session, or clears away what one run has made.': `
    backupdr.restoreVerificationPlans: failureCleanupRule.cleanupDelay failureCleanupRule.skipCleanup
      successCleanupRule.cleanupDelay successCleanupRule.skipCleanup
    cloudbuild.builds: queueTtl
    cloudbuild.triggers: build.queueTtl
    compute.resourcePolicies: instanceSchedulePolicy.expirationTime
    dataplex.dataScans: oneTime.ttlAfterScanCompletion
    dataproc.batches: executionConfig.idleTtl executionConfig.ttl
    dataproc.clusters: lifecycleConfig.autoStopTtl lifecycleConfig.idleStopTtl
    dataproc.sessionTemplates: executionConfig.idleTtl executionConfig.ttl
    dataproc.sessions: executionConfig.idleTtl executionConfig.ttl
    dataproc.workflowTemplates: lifecycleConfig.autoDeleteTime lifecycleConfig.autoDeleteTtl
      lifecycleConfig.autoStopTtl lifecycleConfig.idleDeleteTtl lifecycleConfig.idleStopTtl
    dialogflow.conversationProfiles: automatedAgentConfig.sessionTtl
    storagetransfer.transferJobs: eventStream.eventStreamExpirationTime
    transcoder.jobs: ttlAfterCompletionDays`,
  'It ends a reservation of capacity.': `
    compute.commitments: deleteAfterDuration.nanos deleteAfterDuration.seconds reservations.deleteAtTime
    compute.futureReservations: autoCreatedReservationsDeleteTime
    compute.reservations: deleteAfterDuration.nanos deleteAfterDuration.seconds deleteAtTime`,
  'It only bounds or describes something else, and deletes nothing.': `
    aiplatform.cachedContents: parallelAiSearch.enableDataRetention parallelAiSearch.enableZeroDataRetention
    aiplatform.evaluationItems: parallelAiSearch.enableDataRetention parallelAiSearch.enableZeroDataRetention
    aiplatform.evaluationRuns: parallelAiSearch.enableDataRetention parallelAiSearch.enableZeroDataRetention
    aiplatform.evaluationSets: parallelAiSearch.enableDataRetention parallelAiSearch.enableZeroDataRetention
    apihub.apis.versions: jsonValues.values stringValues.values uriValues.values values.description
      values.displayName values.id values.immutable
    backupdr.backupPlans: maxCustomOnDemandRetentionDays
    binaryauthorization.platforms.policies: imageFreshnessCheck.maxUploadAgeDays
    cloudidentity.devices: chromeBrowserInfo.isChromeCleanupEnabled
    cloudtasks.queues: tombstoneTtl
    composer.environments: taskLogsRetentionConfig.storageMode
    containeranalysis.notes: expirationTime
    discoveryengine.userStores: enableExpiredLicenseAutoUpdate
    sqladmin.instances: backupRetentionSettings.retentionUnit`,
};

type Edit = readonly [before: Json, after: Json];

/** By type: edits that make data expire, or expire sooner. */
const SOONER: Partial<Record<Field['type'], readonly Edit[]>> = {
  integer: [[30, 7]],
  number: [[30, 7]],
  int64: [['30', '7']],
  duration: [['2592000s', '604800s']],
  text: [['2592000s', '604800s']],
  time: [['2031-01-01T00:00:00Z', '2030-01-01T00:00:00Z']],
};

/** The fields that one rule judges whole. */
const OWN_EDITS: Readonly<Record<string, Edit>> = {
  'artifactregistry.repositories cleanupPolicies': [{}, { old: { action: 'DELETE' } }],
  'firestore.databases.collectionGroups.fields ttlConfig': [null, {}],
  'storage.buckets lifecycle': [null, { rule: [{ action: { type: 'Delete' }, condition: { age: 7 } }] }],
};

interface Found {
  readonly kind: string;
  readonly name: string;
  readonly edits: readonly Edit[];
  /** The resource's fields, with this value in the field. */
  readonly place: (value: Json) => Json;
  readonly isOrdinal: boolean;
}

function editsOf({ type, values }: Field): readonly Edit[] {
  const choices = type === 'enum' ? values.filter(Boolean) : [true, false];
  return (
    SOONER[type] ??
    choices.flatMap((before) =>
      [null, ...choices].flatMap((after): Edit[] => [
        [before, after],
        [after, before],
      ]),
    )
  );
}

function fieldsIn(kind: string, field: Field, place: Found['place'], outerTypes: readonly string[]): readonly Found[] {
  const name = `${kind} ${field.path.split('.').slice(-2).join('.')}`;
  const own = OWN_EDITS[name];
  if (own !== undefined) return [{ kind, name, place, edits: [own], isOrdinal: true }];
  if (field.type === 'list') return fieldsIn(kind, field.item, (value) => place([value]), outerTypes);
  if (field.type !== 'object' && field.type !== 'map') {
    const isNamed = field.path.split('.').some((key) => EXPIRY.test(key.replace(/[A-Z]+/g, '_$&').toLowerCase()));
    return isNamed ? [{ kind, name, place, edits: editsOf(field), isOrdinal: field.type in SOONER }] : [];
  }
  if (field.type === 'object' && outerTypes.includes(field.typeName)) return [];
  return (field.type === 'map' ? ['*'] : field.writableKeys).flatMap((key) =>
    fieldsIn(kind, field.at(key), (value) => place({ [key]: value }), [...outerTypes, field.typeName]),
  );
}

function fieldsOf(api: ApiKind): readonly Found[] {
  return api.versions
    .flatMap((version) => api.collections(version))
    .filter(({ create, update, customUpdate }) => create ?? update ?? customUpdate)
    .flatMap((collection) => fieldsIn(api.name, Field.of(collection), (value) => value, []));
}

const FIELDS = KINDS_OF_RULED_APIS.flatMap(({ api }) => fieldsOf(api));

const dangersOf = ({ kind, place }: Found, [before, after]: Edit) =>
  kindsOf(kind, Object(place(before)), Object(place(after)));

/** A field that only delays or forbids deletes is a protection. */
const isFlagged = (field: Found) =>
  field.edits.some((edit) => dangersOf(field, edit).some((kind) => ['data-expiry', 'protection-off'].includes(kind)));

test('each field that speaks of an expiry has its danger, or a reason for having none', () => {
  const without = new Set(FIELDS.filter((field) => !isFlagged(field)).map(({ name }) => name));
  expect([...without].sort()).toEqual(
    Object.values(HARMLESS)
      .flatMap((text) => namesIn(text, ' '))
      .sort(),
  );
});

test('no later expiry is a danger', () => {
  const flagged = FIELDS.filter(({ isOrdinal }) => isOrdinal).filter((field) =>
    field.edits.some(([longer, shorter]) => dangersOf(field, [shorter, longer]).includes('data-expiry')),
  );
  expect(flagged.map(({ name }) => name)).toEqual([]);
});

/** Without a value, these keep nothing, or as much as Google chooses. */
const KEEP_LESS_IF_UNSET = `
  alloydb.clusters: quantityBasedRetention.count timeBasedRetention.retentionPeriod
  bigtableadmin.instances.tables: changeStreamConfig.retentionPeriod
  compute.snapshotRecycleBinPolicy: standardSnapshots.retentionDurationDays
  pubsub.topics: messageRetentionDuration
  sqladmin.instances: finalBackupConfig.retentionDays`;

test('a removed expiry is a danger only if less is kept without it', () => {
  const flagged = FIELDS.filter(({ isOrdinal }) => isOrdinal).filter((field) =>
    field.edits.some(([, shorter]) => dangersOf(field, [shorter, null]).includes('data-expiry')),
  );
  expect([...new Set(flagged.map(({ name }) => name))].sort()).toEqual(namesIn(KEEP_LESS_IF_UNSET, ' ').toSorted());
});

const OFFSET = { ttlConfig: { expirationOffset: '86400s' } };
const recycling = (retentionDurationDays: string) => ({
  rules: { default: { standardSnapshots: { retentionDurationDays } } },
});
const backingUp = (...days: number[]) => ({
  backupRules: days.map((backupRetentionDays, at) => ({ ruleId: `r${at}`, backupRetentionDays })),
});

test.each([
  ['aiplatform.featurestores', {}, { onlineStorageTtlDays: 30 }, true],
  ['aiplatform.featurestores', {}, { onlineStorageTtlDays: 4000 }, false],
  ['aiplatform.featurestores', { onlineStorageTtlDays: 5000 }, { onlineStorageTtlDays: 0 }, true],
  ['backupdr.backupPlans', backingUp(7, 90), backingUp(7, 30), true],
  ['compute.snapshotRecycleBinPolicy', recycling('3'), recycling('0'), true],
  ['firestore.databases.backupSchedules', {}, { retention: '86400s' }, false],
  ['firestore.databases.collectionGroups.fields', OFFSET, { ttlConfig: {} }, true],
  ['firestore.databases.collectionGroups.fields', { ttlConfig: { state: 'ACTIVE' } }, OFFSET, false],
  ['pubsub.subscriptions', {}, { retainAckedMessages: true }, false],
  ['redis.clusters', { automatedBackupConfig: { retention: '7776000s' } }, {}, true],
  ['spanner.instances', {}, { freeInstanceMetadata: { expireBehavior: 'REMOVE_AFTER_GRACE_PERIOD' } }, false],
])('%s from %j to %j makes data expire: %s', (kind, before, after, expires) => {
  expect(kindsOf(kind, before, after)).toEqual(expires ? ['data-expiry'] : []);
});
