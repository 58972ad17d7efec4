import { type Block, isEmpty, itemsOf } from '../../definition/terraform-attributes.ts';
import { type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    memorystore_instance: {
      rename: { desired_psc_auto_connections: 'pscAutoConnections' },
      // The provider never sends this `false`.
      reshape: { '': (instance) => withEndpoints(withoutUsual('deletion_protection_enabled', false)(instance)) },
    },
  },
};

/** Terraform keeps the wanted endpoints apart from those that Google reports. */
function withEndpoints({ desired_auto_created_endpoints: wanted, ...instance }: Block): Block {
  const connections = itemsOf(wanted).map((connection) => ({ psc_auto_connection: connection }));
  return { ...instance, endpoints: isEmpty(wanted) ? null : [{ connections }] };
}
