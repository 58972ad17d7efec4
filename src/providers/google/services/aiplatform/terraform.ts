import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = { prefixes: ['vertex_ai'] };
