import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = { collections: { 'logging.metrics': 'logging.logMetrics' }, isAlwaysOn: true };
