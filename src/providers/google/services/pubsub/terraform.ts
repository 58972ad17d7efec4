import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  shortNames: [[/^pubsub.subscriptions:topic$/, 'topics']],
  nameResult: { field: 'name' },
};
