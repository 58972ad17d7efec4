import type { AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  // A metric's id may have slashes, which a list, a step and a state leave plain.
  nameOfAsset: ({ name }) => name.replaceAll('%2F', '/'),
};
