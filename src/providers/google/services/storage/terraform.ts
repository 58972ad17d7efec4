import { lastId } from '../../../../core/text/last-part.ts';
import { type Block, isEmpty } from '../../definition/terraform-attributes.ts';
import {
  named,
  type PolicyShare,
  type TerraformRules,
  type TypeRule,
  within,
} from '../../definition/terraform-rules.ts';

/** An entry repeats its bucket. */
const ACL: TypeRule = { reshape: { '': (entry, { bucket = null }) => ({ ...entry, bucket }) } };

/** A bucket's IAM policy shows the entries of its ACL as these roles. */
const LEGACY_ROLES: PolicyShare = {
  holder: 'storage_bucket',
  bindings: ['Reader', 'Writer', 'Owner'].map((role) => ({ role: `roles/storage.legacyBucket${role}` })),
  removes: 'nothing',
};

/** For a short import, which makes each bucket's name a variable. `before` matches the text before such a name. */
export const BUCKETS = {
  kind: 'storage.buckets',
  before: /(^b\/|\/_\/buckets\/|gs:\/\/|storage\.googleapis\.com\/)$/,
  after: /^\.storage\.googleapis\.com\b/,
};

export const terraform: TerraformRules = {
  types: {
    storage_bucket: named('storage.buckets', 'b/{name}', {
      options: { project: '{project}' },
      explained: { notes: ['There is no force_destroy: a delete empties only a bucket of an ephemeral stack.'] },
      prepare: withUniformAccess,
      computed: ['url', 'time_created', 'updated'],
      implied: ['lifecycle_rule.condition.send_age_if_zero'],
      rename: {
        uniform_bucket_level_access: 'iamConfiguration.uniformBucketLevelAccess.enabled',
        public_access_prevention: 'iamConfiguration.publicAccessPrevention',
        requester_pays: 'billing.requesterPays',
        lifecycle_rule: 'lifecycle.rule',
      },
      reshape: {
        condition: lifecycleCondition,
        // Only a separate method locks the policy, so the import reports the lock as left out.
        retention_policy: ({ is_locked: lock = null, ...policy }) => ({ ...policy, lock }),
        soft_delete_policy: (policy) => ({ retention_duration_seconds: policy['retention_duration_seconds'] ?? null }),
      },
    }),
    storage_bucket_object: named('storage.buckets.objects', 'b/{bucket}/o/{name}', {
      computed: ['detect_md5hash', 'source_md5hash'],
      ownInputs: ['content'],
    }),
    storage_notification: within('storage.buckets.notificationConfigs', 'b/{bucket}'),
    storage_bucket_access_control: named('storage.buckets.acl', 'b/{bucket}/acl/{entity}', ACL),
    storage_default_object_access_control: named(
      'storage.buckets.defaultObjectAcl',
      'b/{bucket}/defaultObjectAcl/{entity}',
      ACL,
    ),
    storage_object_access_control: named('storage.buckets.objects.acl', 'b/{bucket}/o/{object}/acl/{entity}', ACL),
    storage_hmac_key: { holdsSecret: true },
  },
  policyShares: {
    storage_bucket_acl: () => LEGACY_ROLES,
    storage_bucket_access_control: () => LEGACY_ROLES,
  },
  idAsName: (id) => id.replace(/^[^/]+\/notificationConfigs\/\d+$/, 'b/$&'),
  parts: {
    storage_default_object_acl: { holder: 'storage_bucket', fields: ['defaultObjectAcl'], holderId: 'b/{bucket}' },
  },
  nameResult: { field: 'name', kinds: /^storage\.buckets$/ },
  sameAsNoValue: 'all',
  meantWhenZero: (path) => /(^|\.)retentionDurationSeconds$/.test(path),
  namePrefix: { prefix: 'b/', leftOutIn: /bucket(Name)?$/i },
  nouns: { 'storage.buckets.objects': 'object' },
  imports: {
    // Without the project, the provider would record its own default project.
    'storage.buckets': ({ name, project }) => ({
      type: 'storage_bucket',
      id: [project, lastId(name)].filter(Boolean).join('/'),
    }),
  },
};

/** Older providers call it `bucket_policy_only`. */
function withUniformAccess({ bucket_policy_only: older, ...bucket }: Block): Block {
  return older ? { ...bucket, uniform_bucket_level_access: bucket['uniform_bucket_level_access'] ?? older } : bucket;
}

function lifecycleCondition({ with_state: state = null, no_age: _, ...rest }: Block): Block {
  let isLive = state === 'ANY' || state === '' ? null : state;
  if (typeof isLive === 'string') isLive = isLive === 'LIVE';
  // Google needs at least one condition.
  const hasOnlyAge = rest['age'] === 0 && isLive === null && Object.values(rest).every(isEmpty);
  return { ...rest, is_live: isLive, ...(hasOnlyAge ? { age: '0' } : {}) };
}
