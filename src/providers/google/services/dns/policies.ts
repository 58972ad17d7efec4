import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = { defaults: { 'dns.managedZones': { visibility: 'public' } } };
