import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  alsoNeeded: {
    'run.services': [
      { permission: 'run.services.setIamPolicy', on: ['create', 'update'], ifSwitched: 'invokerIamDisabled' },
    ],
  },
  runsAsAccount: true,
  runsNewCode: /\/(jobs|services|workerPools)\/[^/:]+$/,
  alsoEnables: ['artifactregistry', 'pubsub'],
  needsBilling: true,
  furtherReads: { 'run.jobs': ['run.executions.get'] },
};
