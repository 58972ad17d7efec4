import { objectOf, textAt } from '../../../../core/values/value.ts';
import type { AuditNames } from '../../definition/audit-names.ts';

export const auditNames: AuditNames = {
  // A new subscription may be logged under its topic, which does not change.
  namesIn: ({ method, name, payload }) => {
    const isUnderTopic = method.endsWith('.CreateSubscription') && name.includes('/topics/');
    return [isUnderTopic ? textAt(objectOf(payload['request']), 'name') : name];
  },
  logsIds: /\/topics\//,
};
