import { type JsonObject, objectOf, textAt } from '../../../../core/values/value.ts';
import { keepsFor, protects, withDefault } from '../../../kit/dangers.ts';
import { given, PICKED, pinned, VARIES, ZERO } from '../../definition/field-facts.ts';
import { allocatedRange, EFFECTIVE_MAINTENANCE, isUpgrade, MAINTENANCE } from '../../generic/model/common-rules.ts';
import { type Completion, type ForeseenRefusal, refine, type Same } from '../../generic/model/kind-rules.ts';
import { primaryFirst } from '../../generic/model/replication-order.ts';
import { describeService, hostLabel, PAGE_SIZE } from '../../generic/model/service-rules.ts';
import { projectOf } from '../../tables/names.ts';
import { SAVED_COPY } from '../saved-copies.ts';

export const service = describeService('redis', {
  product: 'Memorystore for Redis',
  idForms: { instances: hostLabel(40), clusters: hostLabel(63) },
  stableResults: { host: [], port: [] },
  wholeLists: { version: 'v1', page: PAGE_SIZE, kinds: ['instances'] },
  fields: {
    transitEncryptionMode: { absent: 'DISABLED' },
    persistenceConfig: { absent: { persistenceMode: 'DISABLED' } },
    'locationId alternativeLocationId reservedIpRange': { created: PICKED },
    maintenanceVersion: { moved: MAINTENANCE },
    availableMaintenanceVersions: { outputOnly: true },
  },
});

const WITH_REPLICAS = 'READ_REPLICAS_ENABLED';
const BACKUPS = 'automatedBackupConfig';

/** Google goes by the mode: a schedule alone starts no backups, and a cleared object ends none. */
const withBackupMode: Completion = (request) => {
  const body = objectOf(request.body);
  const isWritten = BACKUPS in body || String(request.query?.['updateMask']).split(',').includes(BACKUPS);
  if (!isWritten) return request;
  const backups = objectOf(body[BACKUPS]);
  const automatedBackupMode = 'fixedFrequencySchedule' in backups ? 'ENABLED' : 'DISABLED';
  return { ...request, body: { ...body, [BACKUPS]: { automatedBackupMode, ...backups } } };
};

/** Only the update that turns read replicas on takes a second range. An instance that was created with them has none. */
const sameSecondRange: Same = (declared, live, instance, step) => {
  const enablesReplicas = step['readReplicasMode'] === WITH_REPLICAS && instance['readReplicasMode'] !== WITH_REPLICAS;
  return live == null ? !enablesReplicas : allocatedRange(declared, live, instance, step);
};

const LEAST_GB_FOR_REPLICAS = 5;

function whyReplicasAreRefused(next: JsonObject, live: JsonObject): ForeseenRefusal | null {
  const enablesReplicas = next['readReplicasMode'] === WITH_REPLICAS && live['readReplicasMode'] !== WITH_REPLICAS;
  const isTooSmall = Number(live['memorySizeGb']) < LEAST_GB_FOR_REPLICAS;
  if (!enablesReplicas || !isTooSmall) return null;
  return {
    detail: `Google enables read replicas only on an instance that already has ${LEAST_GB_FOR_REPLICAS} GB or more.`,
    hint: 'Apply a larger memorySizeGb first, and then readReplicasMode.',
  };
}

function replicasOfNew({ tier, readReplicasMode }: JsonObject): number | null {
  if (tier !== 'STANDARD_HA') return null;
  return readReplicasMode === 'READ_REPLICAS_ENABLED' ? 2 : 1;
}

export const refinement = [
  refine('redis.instances', {
    summary: '{memorySizeGb} GB {tier}, {redisVersion}',
    addresses: (live) => [textAt(live, 'host'), textAt(live, 'readEndpoint')],
    // A new instance gets the current version, and an older one may have been retired.
    create: { setsLater: () => ['maintenanceVersion'] },
    changes: {
      knownInDepth: true,
      fixed: [
        'tier',
        'authorizedNetwork',
        'connectMode',
        'locationId',
        'alternativeLocationId',
        'transitEncryptionMode',
        'customerManagedKey',
        'reservedIpRange',
      ],
      canUpdateTo: {
        redisVersion: isUpgrade,
        readReplicasMode: (declared, live) => declared === WITH_REPLICAS || live !== WITH_REPLICAS,
      },
    },
    compare: {
      // Google returns the block that it took from the range.
      serverRewritten: ['reservedIpRange'],
      keptByPrune: { readReplicasMode: true },
      same: { reservedIpRange: (declared, live) => declared === live, secondaryIpRange: sameSecondRange },
    },
    update: { ownUpdates: [['readReplicasMode', 'secondaryIpRange']], refusal: whyReplicasAreRefused },
    health: {
      // Redis has no state FAILED. An instance under repair may be unusable.
      failure: ({ state }) => (state === 'REPAIRING' ? 'state is REPAIRING' : null),
    },
    effects: [
      { sort: 'irreversible', fields: ['redisVersion'] },
      { sort: 'irreversible', fields: ['readReplicasMode'], holdsFor: ({ desired }) => desired === WITH_REPLICAS },
      {
        sort: 'restart',
        fields: ['redisVersion', 'memorySizeGb', 'maintenanceVersion'],
        consequence: "ends the instance's connections",
      },
      {
        sort: 'restart',
        fields: ['replicaCount'],
        consequence: 'ends the connections to the replicas that it removes',
        holdsFor: ({ desired, actual }) => Number(desired) < Number(actual),
      },
    ],
    dangers: { authEnabled: protects(), 'persistenceConfig.persistenceMode': protects('RDB') },
    deletion: { holdsData: true },
    fields: {
      authorizedNetwork: pinned(
        given(({ resource }) => `projects/${projectOf(textAt(resource, 'name'))}/global/networks/default`),
      ),
      replicaCount: pinned(given(({ holder }) => replicasOfNew(holder))),
      'redisVersion maintenanceVersion': { created: VARIES },
    },
  }),
  refine('redis.clusters', {
    ...primaryFirst({
      kind: 'redis.clusters',
      path: ['crossClusterReplicationConfig', 'secondaryClusters', 'cluster'],
    }),
    compare: EFFECTIVE_MAINTENANCE,
    requests: {
      additions: { [BACKUPS]: null },
      complete: { create: withBackupMode, update: withBackupMode },
    },
    dangers: { 'automatedBackupConfig.retention': withDefault('3024000s', keepsFor) },
    deletion: { holdsData: true, guard: 'deletionProtectionEnabled' },
    import: { keeps: ['crossClusterReplicationConfig'] },
    fields: {
      zoneDistributionConfig: { absent: ZERO },
      authorizationMode: { absent: 'AUTH_MODE_DISABLED' },
      transitEncryptionMode: { absent: 'TRANSIT_ENCRYPTION_MODE_DISABLED' },
      'automatedBackupConfig.automatedBackupMode': { absent: 'DISABLED' },
      maintenanceVersion: { outputOnly: true },
    },
  }),
  refine('redis.clusters.tokenAuthUsers', { deletion: { refused: { contents: ['authTokens'], option: 'force' } } }),
  refine('redis.backupCollections.backups', SAVED_COPY),
];
