import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  roles: {
    'billing.accounts.get': 'roles/billing.viewer',
    'billing.resourceAssociations.create': 'roles/billing.user',
    'billing.resourceAssociations.list': 'roles/billing.viewer',
    'billing.accounts.getIamPolicy': 'roles/billing.viewer',
    'billing.accounts.setIamPolicy': 'roles/billing.admin',
  },
};
