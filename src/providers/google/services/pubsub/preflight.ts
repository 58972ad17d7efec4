import type { PreflightRules } from '../../definition/preflight-rules.ts';

export const preflight: PreflightRules = {
  alsoNeeded: {
    'pubsub.subscriptions': [{ permission: 'pubsub.topics.attachSubscription', on: ['create'], field: 'topic' }],
  },
  runsAsAccount: true,
};
