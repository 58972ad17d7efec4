import type { ServicePolicies } from '../../definition/service-policies.ts';

export const policies: ServicePolicies = {
  defaults: { 'cloudkms.keyRings.cryptoKeys': { 'versionTemplate.protectionLevel': 'SOFTWARE' } },
};
