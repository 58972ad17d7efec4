import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  shortNames: [
    [/^pubsublite.*:topic$/, '{scope}/topics'],
    [/^pubsublite.*throughputReservation$/, '{region}/reservations'],
  ],
};
