import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  unasked: { artifactregistry: { defaults: { '.mode': 'STANDARD_REPOSITORY' } } },
  nameResult: { field: 'name' },
};
