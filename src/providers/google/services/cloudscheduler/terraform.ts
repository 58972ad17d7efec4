import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    cloud_scheduler_job: {
      reshape: { '': ({ paused, ...job }) => ({ ...job, state: paused === true ? 'PAUSED' : null }) },
      alsoCompared: ({ paused, state }) => (paused === false || state === 'ENABLED' ? { state: 'ENABLED' } : {}),
    },
  },
};
