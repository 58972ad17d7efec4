import type { ServiceFailures } from '../../transport/failure-rule.ts';

export const failures: ServiceFailures = { agentAddress: /\b\d+@cloudbuild\./i };
