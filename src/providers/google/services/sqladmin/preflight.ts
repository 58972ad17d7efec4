import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  permissionPrefix: 'cloudsql',
  enabledIn: "caller's project",
  billsResources: true,
  furtherReads: { 'sqladmin.instances': ['cloudsql.backupRuns.get'] },
};
