import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  // A caller who may not act as a default account, or use its policy, gets a refusal that names that account too.
  callerDenial: /iam\.serviceAccounts\.(actAs|[gs]etIamPolicy)|serviceAccountUser/i,
  // Service accounts and roles exist while the API is off.
  hidesResources: () => true,
};
