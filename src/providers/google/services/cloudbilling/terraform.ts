import { textAt } from '../../../../core/values/value.ts';
import { answered, gone } from '../../definition/terraform-live-reads.ts';
import { plainSteps, type TerraformRules } from '../../definition/terraform-rules.ts';
import { idOf } from '../../names.ts';
import type { Reads } from '../../read-kit/cached-reads.ts';

export const terraform: TerraformRules = {
  writtenTypes: {
    billing_project_info: {
      steps: plainSteps({
        action: 'cloudbilling.projects.link',
        input: { project_id: '{project}', billing_account: '{billing_account}' },
      }),
      refresh: async (stored, reads) => ({
        billing_account: (await billingAccount(stored.need('project'), reads)) || gone(),
      }),
    },
  },
  nouns: { 'cloudbilling.projects': 'billing' },
};

export async function billingAccount(project: string, reads: Reads): Promise<string> {
  return idOf(textAt(answered(await reads.billingInfo(project)), 'billingAccountName'));
}
