import { type TerraformRules, within } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    essential_contacts_contact: within('essentialcontacts.contacts', '{parent}'),
  },
};
