import type { TerraformRules } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  unasked: {
    redis: {
      chosen: 'locationId alternativeLocationId reservedIpRange',
      defaults: {
        connectMode: 'DIRECT_PEERING',
        transitEncryptionMode: 'DISABLED',
        readReplicasMode: 'READ_REPLICAS_DISABLED',
        persistenceConfig: { persistenceMode: 'DISABLED' },
      },
    },
  },
};
