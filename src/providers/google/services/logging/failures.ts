import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  // Sinks and log buckets exist while the API is off.
  hidesResources: () => true,
};
