import { type Json, objectOf, textAt } from '../../../../core/values/value.ts';
import { deletesData, opensWith, protects, restricts } from '../../../kit/dangers.ts';
import { ignoreCase, refine } from '../../generic/model/refine.ts';

export const PUBLIC_ACL = opensWith('publicRead', 'publicReadWrite', 'authenticatedRead');

export const refinement = refine('storage.buckets', {
  example: {
    name: 'acme-audit',
    project: 'acme-logs',
    location: 'EU',
    iamConfiguration: { uniformBucketLevelAccess: { enabled: true } },
  },
  naming: { templates: 'b/{name}', context: { project: 'projectNumber' } },
  changes: {
    knownInDepth: true,
    fixed: ['location', 'hierarchicalNamespace', 'customPlacementConfig', 'objectRetention'],
    canUpdateTo: { retentionPolicy: respectsLock },
  },
  compare: {
    // A condition that the step does not name changes which objects a rule deletes.
    exact: ['lifecycle.rule.condition'],
    keepFalse: ['lifecycle.rule.condition.isLive'],
    same: {
      location: ignoreCase,
      'customPlacementConfig.dataLocations': ignoreCase,
      // Google answers STANDARD while Autoclass is on, whatever was sent.
      storageClass: (_declared, _live, bucket) => objectOf(bucket['autoclass'])['enabled'] === true,
    },
  },
  lists: { keyed: { acl: 'entity', defaultObjectAcl: 'entity' } },
  requests: {
    // Google answers ACLs only in the full projection, which needs a further permission.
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
    'softDeletePolicy.retentionDurationSeconds': protects(),
    'retentionPolicy.retentionPeriod': protects(),
    'encryption.defaultKmsKeyName': protects(),
    'logging.logBucket': protects(),
    'lifecycle.rule': deletesData((rule) => (objectOf(objectOf(rule)['action'])['type'] === 'Delete' ? [rule] : [])),
  },
  grants: { lists: ['acl', 'defaultObjectAcl'], member: ['entity', 'domain'] },
  order: {
    scheme: 'gs://',
    aliases: (desired) => {
      const bucket = textAt(desired, 'name').slice('b/'.length);
      return bucket === '' ? [] : [bucket, `gs://${bucket}`, `projects/_/buckets/${bucket}`];
    },
  },
});

/** A locked retention policy can only get longer. */
function respectsLock(declared: Json, live: Json | undefined): boolean {
  const { isLocked, retentionPeriod } = objectOf(live);
  const wanted = { isLocked, retentionPeriod, ...objectOf(declared) };
  const isKept = declared !== null && wanted.isLocked === true;
  return isLocked !== true || (isKept && Number(wanted.retentionPeriod) >= Number(retentionPeriod));
}
