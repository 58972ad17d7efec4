import { type JsonObject, listOf, objectOf, textAt } from '../../../../core/values/value.ts';
import { objectsIn } from '../../../kit/terraform/json.ts';
import { oneDocument } from '../../yc/response-schemas.ts';
import { blockOf, hasValue, named, type TerraformKind } from '../attributes.ts';
import { aclRowsOf, BUCKET_BINDING_TYPE, BUCKET_GRANT_TYPE, withSeparateGrants } from '../bucket-grants.ts';

export const terraform: TerraformKind = {
  type: 'yandex_storage_bucket',
  row: (bucket) => ({
    name: textAt(bucket, 'bucket'),
    tags: Object.entries(objectOf(bucket['tags'])).map(([key, value]) => ({ key, value })),
    // Terraform can't tell a suspended versioning from none, so a step declares neither.
    versioning: blockOf(bucket['versioning'])['enabled'] === true ? 'VERSIONING_ENABLED' : 'VERSIONING_',
    anonymous_access_flags: blockOf(bucket['anonymous_access_flags']),
    encryption: {
      rules: objectsIn(blockOf(bucket['server_side_encryption_configuration'])['rule']).map((rule) =>
        blockOf(rule['apply_server_side_encryption_by_default']),
      ),
    },
    // No step declares an ACL of an unknown form.
    acl: { grants: aclRowsOf(bucket) ?? [{ grant_type: 'unknown', permission: 'unknown' }] },
    cors: listOf(bucket['cors_rule']),
    lifecycle_rules: objectsIn(bucket['lifecycle_rule']).map(lifecycleRow),
    website_settings: websiteRow(blockOf(bucket['website'])),
    policy: objectOf(oneDocument(textAt(bucket, 'policy'))),
  }),
  undeclarable: [
    ...['acl', 'grant', 'logging', 'website.0.routing_rules', 'website.0.redirect_all_requests_to', 'https'],
    ...['object_lock_configuration', 'disabled_statickey_auth'],
  ],
  usual: { acl: 'private' },
  withParts: withSeparateGrants,
  converted: {
    ...named('acl', 'default_storage_class', 'policy', 'versioning', 'disabled_statickey_auth'),
    public_read: 'anonymous_access_flags.0.read',
    public_list: 'anonymous_access_flags.0.list',
    public_config_read: 'anonymous_access_flags.0.config_read',
    labels: 'tags',
    grants: 'grant',
  },
  unconverted: { access_logs: 'logging', object_lock: 'object_lock_configuration' },
  unset: { versioning: ['disabled', 'suspended'] },
  unsure: (bucket) => [
    aclRowsOf(bucket) === null && 'acl',
    ['routing_rules', 'redirect_all_requests_to'].some((key) => hasValue(bucket, `website.0.${key}`)) &&
      'website_settings',
    /"(date|tags?|newer_noncurrent_versions)":("\d|\[?\{"|[1-9])/.test(
      JSON.stringify(bucket['lifecycle_rule'] ?? []),
    ) && 'lifecycle_rules',
  ],
  unread: {
    tags: ['labels'],
    acl: ['acl'],
    'grant.id': ['grants.service_account_id'],
    'grant.permissions': ['grants.access'],
    'grant.uri': ['acl'],
  },
  unsupported: {
    'a certificate': /^(https|tls|ssl|certificate)(_\w+)?$/,
    'access logs': /^logging$/,
    'object lock': /^object_lock/,
  },
  parts: { [BUCKET_GRANT_TYPE]: { note: "Write the grants into their bucket's step. No step gives FULL_CONTROL." } },
  instead: {
    [BUCKET_BINDING_TYPE]:
      "yc can't bind a role on a bucket. In the bucket's own step, write grants: [{ service_account_id: <id>, access: read }], or access: write. For any other role, keep the binding in Terraform, and write no grants.",
  },
};

function websiteRow({ index_document: index = null, error_document: error = null, routing_rules: rules }: JsonObject) {
  return rules ? null : { index, error };
}

function lifecycleRow(rule: JsonObject): JsonObject {
  const { id = null, enabled = null, prefix, abort_incomplete_multipart_upload_days: abortDays = null } = rule;
  const { and, ...conditions } = blockOf(rule['filter']);
  const ofVersions = ({ days = null, ...rest }: JsonObject) => ({ ...rest, noncurrent_days: days });
  return {
    id,
    enabled,
    filter: { ...conditions, ...(prefix ? { prefix } : {}), and_operator: blockOf(and) },
    expiration: blockOf(rule['expiration']),
    transitions: listOf(rule['transition']),
    noncurrent_expiration: ofVersions(blockOf(rule['noncurrent_version_expiration'])),
    noncurrent_transitions: objectsIn(rule['noncurrent_version_transition']).map(ofVersions),
    abort_incomplete_multipart_upload: { days_after_expiration: abortDays },
  };
}
