import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  // Version 1 of the API has namespaces, and the region elsewhere.
  namesIn: ({ name, project, labels, payload }) => {
    const region = textAt(labels, 'location') || textAt(objectOf(payload['request']), 'region');
    return [name.replace(/^namespaces\/[^/]+/, `projects/${project}/locations/${region}`)];
  },
  logsIds: /./,
};
