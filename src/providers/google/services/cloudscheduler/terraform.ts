import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    cloud_scheduler_job: {
      reshape: { '': ({ paused, ...job }) => ({ ...job, state: paused === true ? 'PAUSED' : null }) },
      alsoCompared: ({ paused, state }) => (paused === false || state === 'ENABLED' ? { state: 'ENABLED' } : {}),
    },
  },
  defaults: { cloudscheduler: { values: { timeZone: 'Etc/UTC', 'httpTarget.httpMethod': 'POST' } } },
  unasked: { cloudscheduler: { defaults: { '.state': 'ENABLED', 'headers.User-Agent': 'Google-Cloud-Scheduler' } } },
};
