import { type AuditNames, OF_FUNCTIONS, OF_PARENT } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  madeBy: ({ name }) => {
    if (name.endsWith('/repositories/gcf-artifacts')) return OF_FUNCTIONS;
    return /\/repositories\/[^/]+\/(dockerImages|\w*[pP]ackages|mavenArtifacts)\//.test(name) ? OF_PARENT : null;
  },
};
