import { advice, onRealCloud } from '../../../../core/command-hints.ts';
import type { Occupant } from '../../../../core/steps/blocking-contents.ts';
import { objectsAt, valueAt } from '../../../../core/value-paths.ts';
import { type Json, type JsonObject, jsonEquals, objectOf, textAt } from '../../../../core/values/value.ts';
import {
  deletesData,
  keepsFor,
  opensToInternet,
  opensWith,
  protects,
  restricts,
  withDefault,
} from '../../../kit/dangers.ts';
import { defaultKey } from '../../../kit/edit-effects.ts';
import { NEVER, ZERO } from '../../definition/field-facts.ts';
import { type Completion, type ForeseenRefusal, ignoreCase, refine } from '../../generic/model/kind-rules.ts';
import { occupantNamed } from '../../generic/model/refused-delete.ts';
import type { Live } from '../../generic/model/requests.ts';
import { warningOf } from '../../generic/model/unsafe-defaults.ts';
import { LISTS_ACL } from './acl.ts';
import { withEmptying } from './bucket-emptying.ts';

export const PUBLIC_ACL = opensWith('authenticatedRead', 'publicRead', 'publicReadWrite');

/** The entries by which the predefined ACLs differ, apart from their owner's. */
const PREDEFINED_ENTRIES: Readonly<Record<string, readonly string[]>> = {
  private: [],
  projectPrivate: ['project-viewers READER'],
  authenticatedRead: ['allAuthenticatedUsers READER'],
  publicRead: ['allUsers READER'],
  publicReadWrite: ['allUsers WRITER'],
};

/** Whether the live `list` is a predefined ACL. Most reads lack the list, but uniform access turns all ACLs off. */
export function hasPredefinedAcl(list: string) {
  return (live: JsonObject, name: Json) => {
    const wanted = PREDEFINED_ENTRIES[String(name ?? 'projectPrivate')];
    const isOpen = (entry: string) => entry.startsWith('all');
    if (valueAt(live, 'iamConfiguration.uniformBucketLevelAccess.enabled') === true) return !wanted?.some(isOpen);
    const entries = objectsAt(live, list).map(({ entity, role }) => `${String(entity).replace(/-\d+$/, '')} ${role}`);
    const telling = entries.filter((entry) => isOpen(entry) || entry.startsWith('project-viewers'));
    return list in live && (name === null ? !entries.some(isOpen) : jsonEquals(telling, wanted));
  };
}

/** Google turns the retention of objects on by an option, and ignores the field. */
const withObjectRetention: Completion = (request, { objectRetention }) =>
  objectOf(objectRetention)['mode'] === 'Enabled'
    ? { ...request, query: { enableObjectRetention: 'true', ...request.query } }
    : request;

const STORAGE_CLASSES = [
  'STANDARD',
  'NEARLINE',
  'COLDLINE',
  'ARCHIVE',
  'RAPID',
  'MULTI_REGIONAL',
  'REGIONAL',
  'DURABLE_REDUCED_AVAILABILITY',
];

const NEEDS_LOCATION: ForeseenRefusal = {
  code: 'MISSING_KEY',
  detail: `A new bucket needs "location". Without it, Google keeps the data in the US, and no update can move it.`,
  hint: 'Write location: EU, location: US or a region in the input.',
};

const whyLocationIsNeeded = ({ location }: JsonObject) => (location ? null : NEEDS_LOCATION);

export const refinement = refine('storage.buckets', {
  summary: '{storageClass}, {location}',
  shortForm: { placeField: 'location' },
  example: {
    name: 'acme-audit',
    project: 'acme-logs',
    location: 'EU',
    iamConfiguration: { uniformBucketLevelAccess: { enabled: true } },
  },
  naming: { context: { project: 'projectNumber' } },
  input: { check: warningOf(whyLocationIsNeeded) },
  // A name that the project's list lacks may be another project's, so each new bucket is read before its create.
  create: {
    answersAsRead: true,
    refusal: (fields, name) => whyLockIsRefused(fields, {}, name) ?? whyLocationIsNeeded(fields),
  },
  update: { refusal: whyLockIsRefused },
  changes: {
    knownInDepth: true,
    changeable: ['iamConfiguration', 'acl', 'defaultObjectAcl'],
    fixed: ['location', 'hierarchicalNamespace', 'customPlacementConfig', 'objectRetention'],
    canUpdateTo: { retentionPolicy: respectsLock },
  },
  effects: [
    { sort: 'default', fields: ['storageClass', 'encryption'] },
    defaultKey('encryption.defaultKmsKeyName'),
    {
      sort: 'lasting default',
      fields: ['defaultEventBasedHold'],
      consequence: 'holds for new objects only: the existing ones keep their holds',
      hint: 'Release the hold of each object that may be deleted.',
    },
  ],
  compare: {
    // A condition that the step does not name changes which objects a rule deletes.
    exact: ['lifecycle.rule.condition'],
    keepFalse: ['lifecycle.rule.condition.isLive'],
    same: {
      location: ignoreCase,
      'customPlacementConfig.dataLocations': ignoreCase,
      // Google returns STANDARD while Autoclass is on, whatever was sent.
      storageClass: (_declared, _live, bucket) => objectOf(bucket['autoclass'])['enabled'] === true,
    },
  },
  lists: { keyed: { acl: 'entity', defaultObjectAcl: 'entity' } },
  requests: {
    accessOptions: {
      predefinedAcl: hasPredefinedAcl('acl'),
      predefinedDefaultObjectAcl: hasPredefinedAcl('defaultObjectAcl'),
    },
    additions: { enableObjectRetention: null },
    complete: { create: withObjectRetention },
    // Google returns ACLs only in the full projection, which needs a further permission.
    rewrite: (request, bucket) =>
      request.method === 'GET' && ('acl' in bucket || 'defaultObjectAcl' in bucket)
        ? { ...request, query: { projection: 'full', ...request.query } }
        : request,
  },
  dangers: {
    '@options.predefinedAcl': PUBLIC_ACL,
    '@options.predefinedDefaultObjectAcl': PUBLIC_ACL,
    'iamConfiguration.publicAccessPrevention': restricts('enforced'),
    'iamConfiguration.uniformBucketLevelAccess.enabled': protects(),
    'versioning.enabled': protects(),
    'softDeletePolicy.retentionDurationSeconds': [protects(), keepsFor],
    'retentionPolicy.retentionPeriod': [protects(), withDefault(0, keepsFor)],
    'encryption.defaultKmsKeyName': protects(),
    'logging.logBucket': protects(),
    'lifecycle.rule': deletesData((rule) => (objectOf(objectOf(rule)['action'])['type'] === 'Delete' ? [rule] : [])),
    'ipFilter.mode': restricts('Enabled'),
    defaultEventBasedHold: protects(),
    'ipFilter.publicNetworkSource.allowedIpCidrRanges': opensToInternet(),
  },
  traits: { ...LISTS_ACL, isOpenedByGrant: true },
  grants: { lists: ['acl', 'defaultObjectAcl'], member: ['entity', 'domain'] },
  deletion: {
    holdsData: true,
    storesFiles: true,
    refused: {
      contents: [{ kind: 'storage.buckets.objects', query: { versions: 'true' }, describe: objectIn }],
      isMereContainer: true,
      unlistedContents: (name) =>
        advice`Have somebody look into the bucket. If its objects can go, empty it first: ${removeAll(name)}`,
    },
  },
  lock: { per: 'b' },
  extend: withEmptying,
  replacement: { contents: ['o', 'managedFolders', 'notificationConfigs'] },
  order: {
    scheme: 'gs://',
    otherApis: () => ['storage-api.googleapis.com', 'storage-component.googleapis.com'],
    aliases: (desired) => {
      const bucket = textAt(desired, 'name').slice('b/'.length);
      return bucket === '' ? [] : [bucket, `gs://${bucket}`, `projects/_/buckets/${bucket}`];
    },
  },
  fields: {
    storageClass: { absent: 'STANDARD' },
    '**.storageClass **.matchesStorageClass': { limits: { values: STORAGE_CLASSES } },
    'lifecycle.rule.action.type': {
      limits: { values: ['Delete', 'SetStorageClass', 'AbortIncompleteMultipartUpload'] },
    },
    rpo: { absent: 'DEFAULT', limits: { values: ['DEFAULT', 'ASYNC_TURBO'] } },
    'versioning versioning.enabled hierarchicalNamespace hierarchicalNamespace.enabled': { absent: ZERO },
    'lifecycle softDeletePolicy defaultEventBasedHold retentionPolicy.retentionPeriod': { absent: ZERO },
    'iamConfiguration **.uniformBucketLevelAccess': { absent: ZERO },
    'iamConfiguration.publicAccessPrevention': {
      absent: 'inherited',
      limits: { values: ['inherited', 'enforced', 'unspecified'] },
    },
    'lifecycle.rule.condition.age': { absent: NEVER },
    'locationType owner iamConfiguration.bucketPolicyOnly **.lockedTime': { outputOnly: true },
    'autoclass.toggleTime autoclass.terminalStorageClassUpdateTime': { outputOnly: true },
  },
});

/** Only a method of its own locks a policy. Nobody can undo that, so `apply` never calls it. */
function whyLockIsRefused(next: JsonObject, live: JsonObject, name: string): ForeseenRefusal | null {
  const isLocked = (bucket: JsonObject) => objectOf(bucket['retentionPolicy'])['isLocked'] === true;
  if (!isLocked(next) || isLocked(live)) return null;
  const lock = onRealCloud(`gcloud storage buckets update ${name.replace('b/', 'gs://')} --lock-retention-period`);
  return {
    detail: "infra does not lock a retention policy, because a lock can't be undone.",
    hint: advice`Apply the step without isLocked, and declare that field after this command: ${lock}`,
  };
}

/** A locked retention policy can only get longer. */
function respectsLock(declared: Json, live: Json | undefined): boolean {
  const { isLocked, retentionPeriod } = objectOf(live);
  const wanted = { isLocked, retentionPeriod, ...objectOf(declared) };
  const isKept = declared !== null && wanted.isLocked === true;
  return isLocked !== true || (isKept && Number(wanted.retentionPeriod) >= Number(retentionPeriod));
}

/** A state of Terraform or its lock, or a segment of an event log. */
const RECORD = /\.(tfstate|tflock)$|(^|\/)log\/\d{12}\.jsonl$/;
const MOVE_RECORDS =
  'It holds a Terraform state or an event log. Keep the bucket, or first move those to another one, and point their users at it.';

/** Under versioning, a deleted object stays as a noncurrent version, so its step does not empty the bucket. */
function objectIn(bucket: Live, object: JsonObject): Occupant {
  const name = textAt(object, 'name');
  const isNoncurrent = object['timeDeleted'] !== undefined;
  const stays = isNoncurrent || objectOf(bucket.body['versioning'])['enabled'] === true;
  return {
    ...(stays ? { id: null, urn: null } : occupantNamed('storage.buckets.objects', `${bucket.name}/o/${name}`)),
    name: `${isNoncurrent ? 'a noncurrent version of the object' : 'the object'} ${name}`,
    relation: 'contents',
    remedy: advice`Empty the bucket first: ${removeAll(bucket.name)}`,
    ...(RECORD.test(name) && { remedy: MOVE_RECORDS, mustSurvive: true }),
  };
}

function removeAll(bucket: string) {
  return onRealCloud(`gcloud storage rm --all-versions '${bucket.replace('b/', 'gs://')}/**'`);
}
