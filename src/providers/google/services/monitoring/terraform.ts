import type { TerraformRules } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  types: {
    monitoring_dashboard: { body: 'dashboard_json' },
  },
  unasked: {
    monitoring: {
      defaults: { '.enabled': true },
    },
  },
  sameAsNoValue: 'all',
};
