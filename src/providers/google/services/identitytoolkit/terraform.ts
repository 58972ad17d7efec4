import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = { prefixes: ['identity_platform'] };
