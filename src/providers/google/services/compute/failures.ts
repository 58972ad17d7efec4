import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = {
  agentAddress: /\b\d+(-compute)?@developer\./i,
  ownDenial: /Required ['"]compute\./,
};
