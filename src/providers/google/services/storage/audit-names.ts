import { listOf } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';
import { grantOfAcl } from './acl.ts';

export const auditNames: AuditNames = {
  namesIn: ({ name }) => [name.replace(/^projects\/_\/buckets\//, 'b/').replace(/^(b\/[^/]+)\/objects\//, '$1/o/')],
  logsIds: /./,
  rolesInFields: /^roles\/storage\.legacy/,
  nameOfAsset: ({ name, type }) => (type.endsWith('/Bucket') ? `b/${name}` : name),
  contents: ['storage.buckets.objects'],
  grantsOfFields: ({ acl }) => listOf(acl).map(grantOfAcl),
};
