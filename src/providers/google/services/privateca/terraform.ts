import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = { meantWhenZero: (path) => /(^|\.)caOptions\.isCa$/.test(path) };
