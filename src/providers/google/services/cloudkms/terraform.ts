import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  prefixes: ['kms'],
  unasked: { cloudkms: { defaults: { destroyScheduledDuration: '2592000s' } } },
  nameResult: { field: 'name' },
};
