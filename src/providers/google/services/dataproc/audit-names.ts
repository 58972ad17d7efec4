import { type AuditNames, OF_PARENT } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  hasMade: ({ labels }) => ('goog-dataproc-cluster-name' in labels ? OF_PARENT : null),
};
