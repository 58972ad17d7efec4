import { type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    cloud_tasks_queue: { reshape: { '': withoutUsual('desired_state', 'RUNNING') } },
  },
  nameResult: { field: 'name' },
  sameAsNoValue: /=0$/,
};
