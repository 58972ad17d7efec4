import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  collections: { 'monitoring.serviceLevelObjectives': 'monitoring.slos' },
};
