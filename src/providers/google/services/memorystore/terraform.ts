import { type Block, isEmpty, itemsOf, mapBlocks } from '../../definition/terraform-attributes.ts';
import { type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    memorystore_instance: {
      rename: { desired_psc_auto_connections: 'pscAutoConnections' },
      // The provider never sends this `false`.
      reshape: {
        '': (instance) => withBackupMode(withEndpoints(withoutUsual('deletion_protection_enabled', false)(instance))),
      },
    },
  },
  parts: {
    memorystore_instance_desired_user_created_endpoints: {
      holder: 'memorystore_instance',
      fields: ['endpoints'],
      holderId: 'projects/{project}/locations/{region}/instances/{name}',
    },
  },
};

/** In Terraform, the presence of the block turns the backups on. */
function withBackupMode({ automated_backup_config: backups, ...instance }: Block): Block {
  const given = mapBlocks(backups, (config) => ({ ...config, automated_backup_mode: 'ENABLED' }));
  return { ...instance, automated_backup_config: given.length > 0 ? given : { automated_backup_mode: 'DISABLED' } };
}

/** Terraform keeps the wanted endpoints apart from those that Google reports. */
function withEndpoints({ desired_auto_created_endpoints: wanted, ...instance }: Block): Block {
  const connections = itemsOf(wanted).map((connection) => ({ psc_auto_connection: connection }));
  return { ...instance, endpoints: isEmpty(wanted) ? null : [{ connections }] };
}
