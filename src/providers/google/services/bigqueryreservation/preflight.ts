import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = { permissionPrefix: 'bigquery' };
