import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = { meantWhenZero: (path) => /(^|\.)caOptions\.isCa$/.test(path) };
