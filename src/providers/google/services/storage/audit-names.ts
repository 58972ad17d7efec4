import { valueAt } from '../../../../core/value-paths.ts';
import { listOf, objectOf } from '../../../../core/values/value.ts';
import type { AuditEntry, AuditNames } from '../../definition/audit-names.ts';
import { grantOfAcl, withPredefined } from './acl.ts';

/** The create is logged under the project, and only its response names the key. */
function newHmacKey({ method, project, payload }: AuditEntry): string | undefined {
  const id = method === 'storage.hmacKeys.create' && valueAt(payload, 'response.metadata.accessId');
  return id ? `projects/${project}/hmacKeys/${id}` : undefined;
}

function bucketOrObject({ name }: AuditEntry): string {
  return name.replace(/^projects\/_\/buckets\//, 'b/').replace(/^(b\/[^/]+)\/objects\//, '$1/o/');
}

export const auditNames: AuditNames = {
  namesIn: (entry) => [newHmacKey(entry) ?? bucketOrObject(entry)],
  logsIds: /^(?!projects\/[^/]+\/hmacKeys\/)/,
  // Only the form of a key's create is known.
  untraced: /\/hmacKeys\//,
  rolesInFields: /^roles\/storage\.legacy/,
  nameOfAsset: ({ name, type }) => (type.endsWith('/Bucket') ? `b/${name}` : name),
  contents: ['storage.buckets.objects'],
  grantsOfFields: (fields) =>
    listOf(withPredefined(fields, 'acl', objectOf(fields['@options'])['predefinedAcl'])['acl']).map(grantOfAcl),
};
