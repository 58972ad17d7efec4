import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    monitoring_dashboard: { body: 'dashboard_json' },
    monitoring_uptime_check_config: {
      explained: { notes: ["Its uptime_check_id is resource.name | split('/') | last."] },
    },
  },
  unasked: {
    monitoring: {
      defaults: { '.enabled': true },
    },
  },
  sameAsNoValue: 'all',
};
