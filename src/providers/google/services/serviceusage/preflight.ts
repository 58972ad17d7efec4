import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  enabledIn: 'quota project',
  doctorAsks: {
    project: ['serviceusage.services.list', 'serviceusage.services.enable'],
    quotaProject: ['serviceusage.services.use'],
  },
};
