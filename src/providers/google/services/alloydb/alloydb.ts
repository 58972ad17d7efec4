import { displayObject, type JsonObject, objectOf, textAt, type ValueObject } from '../../../../core/values/value.ts';
import { allowsEach } from '../../../kit/access-widening.ts';
import { keepsFor, opensToInternet, opensWith, protects, stopsAt } from '../../../kit/dangers.ts';
import { ALWAYS, given, pinned, VARIES } from '../../definition/field-facts.ts';
import { withFields } from '../../generic/model/common-rules.ts';
import { type Completion, type Derivation, type ForeseenRefusal, refine } from '../../generic/model/kind-rules.ts';
import { describeService, hostLabel } from '../../generic/model/service-rules.ts';
import { loginAccess } from '../../iam/member-access.ts';
import { parentNameOf } from '../../tables/names.ts';

export const service = describeService('alloydb', {
  product: 'AlloyDB',
  idForms: { 'clusters.instances': hostLabel(63), backups: hostLabel(63) },
  fields: { activationPolicy: { absent: 'ALWAYS' } },
});

/** A secondary cluster and its instance have creates of their own. */
function secondaryIf(isSecondary: (fields: JsonObject) => boolean): Completion {
  return (request, desired) =>
    isSecondary(desired) ? { ...request, path: `${request.path}:createsecondary` } : request;
}

const isSecondaryInstance = ({ instanceType }: JsonObject) => instanceType === 'SECONDARY';

const GOES_WITH_CLUSTER = {
  detail: 'Google deletes a secondary instance only together with its cluster.',
  hint: "Forget this step's resource, and apply options: { force: true } to the cluster's step.",
};

function doubtOfCluster({ initialUser }: JsonObject): ForeseenRefusal | null {
  if (initialUser == null || objectOf(initialUser)['password']) return null;
  return {
    detail: "The cluster's initial user signs in by password, and has none.",
    hint: 'Give initialUser a password.',
  };
}

const cluster = refine('alloydb.clusters', {
  summary: '{databaseVersion}',
  extend: () => ({
    notes:
      "A secondary cluster names its primary in `secondaryConfig.primaryClusterName`. The primary's step does not name its secondaries.",
  }),
  create: { doubt: doubtOfCluster },
  coversMethods: { createsecondary: 'google.alloydb.clusters' },
  requests: { complete: { create: secondaryIf(({ secondaryConfig }) => secondaryConfig != null) } },
  changes: {
    knownInDepth: true,
    fixed: ['encryptionConfig'],
    uncertain: ['databaseVersion', 'networkConfig', 'pscConfig'],
  },
  compare: { notReturned: ['displayName'] },
  effects: [
    { sort: 'irreversible', fields: ['databaseVersion'] },
    { sort: 'restart', fields: ['databaseVersion'], consequence: "stops the cluster's instances for the upgrade" },
  ],
  dangers: {
    'automatedBackupPolicy.enabled': protects(),
    'continuousBackupConfig.enabled': protects(),
    'continuousBackupConfig.recoveryWindowDays': keepsFor,
    'automatedBackupPolicy.quantityBasedRetention.count': keepsFor,
    'automatedBackupPolicy.timeBasedRetention.retentionPeriod': keepsFor,
    'automatedBackupPolicy.encryptionConfig.kmsKeyName': protects(),
    'continuousBackupConfig.encryptionConfig.kmsKeyName': protects(),
  },
  deletion: { holdsData: true, refused: { contents: ['instances'], option: 'force' } },
  // Google creates a secondary only once the primary has its instance.
  order: {
    uses: (desired) => [textAt(objectOf(displayObject(desired)['secondaryConfig']), 'primaryClusterName')],
    usedWithContents: true,
  },
  fields: {
    'continuousBackupConfig.enabled': { alwaysWritten: true },
    'continuousBackupConfig.recoveryWindowDays': { alwaysWritten: true },
    'automatedBackupPolicy.backupWindow': { alwaysWritten: true },
    'automatedBackupPolicy.location automatedBackupPolicy.weeklySchedule network': { created: VARIES },
    subscriptionType: { alwaysWritten: true },
  },
});

const PROCESSORS_IN_TYPE = /(?<=-)\d+(?=-|$)/;

/** Google returns the size in both forms, and refuses two that disagree. */
const MACHINE_SIZE: Readonly<Record<string, Derivation>> = {
  'machineConfig.cpuCount': {
    from: 'machineConfig.machineType',
    value: (type) => Number(PROCESSORS_IN_TYPE.exec(String(type))?.[0]) || undefined,
  },
  // Any other series is a person's choice.
  'machineConfig.machineType': {
    from: 'machineConfig.cpuCount',
    value: (count) => (Number(count) > 0 ? `n2-highmem-${count}` : undefined),
  },
};

/** No field of a read pool names the instance that it needs. So instances of these types get a name for it from their cluster. */
function mainInstanceFor(...types: readonly string[]) {
  return (desired: ValueObject) => {
    const cluster = parentNameOf(textAt(desired, 'name'));
    return cluster !== '' && types.includes(textAt(desired, 'instanceType')) ? [`main instance of ${cluster}`] : [];
  };
}

const instance = refine('alloydb.clusters.instances', {
  summary: '{instanceType}, {machineConfig.cpuCount} vCPUs',
  addresses: (live) => [textAt(live, 'ipAddress'), textAt(live, 'publicIpAddress')],
  coversMethods: { createsecondary: 'google.alloydb.clusters.instances' },
  requests: { complete: { create: secondaryIf(isSecondaryInstance) } },
  changes: { knownInDepth: true, fixed: ['instanceType', 'networkConfig.allocatedIpRangeOverride'] },
  update: { derived: MACHINE_SIZE },
  effects: [
    {
      sort: 'restart',
      fields: ['machineConfig', 'databaseFlags'],
      consequence: 'may restart the instance, and end its connections',
    },
  ],
  dangers: {
    activationPolicy: stopsAt('NEVER'),
    'networkConfig.enablePublicIp': opensWith(true),
    'networkConfig.authorizedExternalNetworks.cidrRange': opensToInternet(),
    'clientConnectionConfig.sslConfig.sslMode': protects('ENCRYPTED_ONLY'),
    'pscInstanceConfig.allowedConsumerProjects': allowsEach(),
    'clientConnectionConfig.requireConnectors': protects(),
  },
  deletion: { holdsData: true, refusal: (live) => (isSecondaryInstance(live) ? GOES_WITH_CLUSTER : null) },
  lock: { per: 'clusters' },
  order: { aliases: mainInstanceFor('PRIMARY', 'SECONDARY'), uses: mainInstanceFor('READ_POOL') },
  fields: {
    // Only the beta API shows whether a read pool has an autoscaler.
    'readPoolConfig.nodeCount': { moved: { by: 'autoscaler', onlyIn: ALWAYS } },
    availabilityType: pinned(given(({ holder }) => (holder['instanceType'] === 'PRIMARY' ? 'REGIONAL' : undefined))),
    'clientConnectionConfig.sslConfig': pinned({ sslMode: 'ENCRYPTED_ONLY' }),
    'observabilityConfig.trackWaitEvents': { alwaysWritten: true },
  },
});

function iamLogin({ name, userType }: JsonObject) {
  return userType === 'ALLOYDB_IAM_USER' ? [loginAccess(String(name))] : [];
}

function doubtOfUser(fields: JsonObject): ForeseenRefusal | null {
  if (fields['password'] || iamLogin(fields).length > 0) return null;
  return { detail: 'The new user signs in by password, and has none.', hint: 'Give the step a password.' };
}

/** Each cluster comes with the user `postgres`. A secondary only has a copy of its primary's. */
function defaultUserOf(name: string) {
  return name.endsWith('/users/postgres') ? (own: JsonObject) => 'name' in own && own['secondaryConfig'] == null : null;
}

export const refinement = [
  cluster,
  instance,
  refine('alloydb.backups', {
    requests: {
      additions: { type: null },
      complete: { create: withFields(() => ({ type: 'ON_DEMAND' })) },
    },
    deletion: { holdsData: true },
  }),
  refine('alloydb.clusters.users', {
    naming: { builtInWhere: defaultUserOf },
    create: { doubt: doubtOfUser },
    traits: { accessIn: iamLogin, canDeleteBuiltIn: true },
    order: { uses: (desired) => iamLogin(displayObject(desired)).map(({ member }) => member) },
    lock: { per: 'clusters', with: 'instances' },
    dangers: { databaseRoles: allowsEach() },
  }),
];
