import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  methods: [[/^cloudscheduler\.jobs\.resume$/, 'cloudscheduler.jobs.enable']],
  runsAsAccount: true,
  runsNewCode: /\/jobs\/[^/:]+$/,
  needsBilling: true,
};
