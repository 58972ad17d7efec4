import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  runsAsAccount: true,
  runsNewCode: /\/(jobs|services|workerPools)\/[^/:]+$/,
  alsoEnables: ['artifactregistry', 'pubsub'],
  needsBilling: true,
};
