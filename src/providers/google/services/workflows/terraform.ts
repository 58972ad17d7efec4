import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = { nameResult: { field: 'name' } };
