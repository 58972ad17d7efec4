import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  shortNames: [[/^pubsub.subscriptions:topic$/, 'topics']],
  unasked: {
    pubsub: { defaults: { ackDeadlineSeconds: 10, pushConfig: {}, expirationPolicy: { ttl: '2678400s' } } },
    'pubsub.subscriptions': { defaults: { messageRetentionDuration: '604800s' } },
  },
  nameResult: { field: 'name' },
};
