import { type AuditNames, OF_FUNCTIONS } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  hasMade: ({ labels }) => (labels['goog-managed-by'] === 'cloudfunctions' ? OF_FUNCTIONS : null),
};
