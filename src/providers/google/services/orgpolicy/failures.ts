import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  // Policies exist while the API is off.
  hidesResources: () => true,
};
