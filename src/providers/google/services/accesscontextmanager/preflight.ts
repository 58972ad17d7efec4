import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  methods: [[/^accesscontextmanager\.accessPolicies\./, 'accesscontextmanager.policies.']],
  enabledIn: 'quota project',
  asksForQuotaProject: true,
};
