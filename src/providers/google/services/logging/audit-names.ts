import { type AuditNames, BUILT_IN } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  madeBy: ({ name }) => (/\/_(Default|Required|AllLogs)$|\/(settings|cmekSettings)$/.test(name) ? BUILT_IN : null),
};
