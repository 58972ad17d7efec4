import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  shortNames: [
    [/^pubsublite.*:topic$/, '{scope}/topics'],
    [/^pubsublite.*throughputReservation$/, '{region}/reservations'],
  ],
};
