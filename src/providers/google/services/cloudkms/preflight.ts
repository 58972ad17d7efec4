import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  enabledIn: 'both projects',
  billsResources: true,
  furtherReads: {
    'cloudkms.keyRings.cryptoKeys': ['cloudkms.cryptoKeyVersions.get', 'cloudkms.cryptoKeyVersions.list'],
  },
};
