import { type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: { workbench_instance: { reshape: { '': withoutUsual('desired_state', 'ACTIVE') } } },
};
