import { CONTAINERS, type TerraformRules, within } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    billing_budget: within('billingbudgets.budgets', CONTAINERS.billing_account, {
      reshape: { amount: (amount) => (amount['last_period_amount'] === true ? { last_period_amount: [{}] } : amount) },
    }),
  },
};
