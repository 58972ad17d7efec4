import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  permissionPrefix: 'billing',
  enabledIn: 'quota project',
  asksForQuotaProject: true,
};
