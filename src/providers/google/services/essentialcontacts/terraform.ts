import { type TerraformRules, within } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  types: {
    essential_contacts_contact: within('essentialcontacts.contacts', '{parent}'),
  },
};
