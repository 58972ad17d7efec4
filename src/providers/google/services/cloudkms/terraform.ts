import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  prefixes: ['kms'],
  unasked: { cloudkms: { chosen: 'nextRotationTime', defaults: { destroyScheduledDuration: '2592000s' } } },
  nameResult: { field: 'name' },
};
