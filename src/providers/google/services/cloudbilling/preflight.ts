import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  permissionPrefix: 'billing',
  collections: { 'billing.billingAccounts': 'billing.accounts' },
  enabledIn: 'quota project',
};
