import type { AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = { logsIds: /./ };
