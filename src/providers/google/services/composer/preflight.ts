import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  runsAsAccount: true,
  alsoEnables: ['artifactregistry', 'compute', 'container', 'pubsub'],
  needsBilling: true,
};
