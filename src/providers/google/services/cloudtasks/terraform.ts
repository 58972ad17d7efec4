import { type TerraformRules, withoutUsual } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  types: {
    cloud_tasks_queue: { reshape: { '': withoutUsual('desired_state', 'RUNNING') } },
  },
  nameResult: { field: 'name' },
  sameAsNoValue: /=0$/,
};
