import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    cloud_tasks_queue: {
      reshape: { '': ({ desired_state: state, ...queue }) => ({ ...queue, state: state === 'PAUSED' ? state : null }) },
    },
  },
  nameResult: { field: 'name' },
  sameAsNoValue: /=0$/,
};
