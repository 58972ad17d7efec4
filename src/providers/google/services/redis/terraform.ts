import { type TerraformRules, withoutUsual } from '../../definition/terraform-rules.ts';

export const terraform: TerraformRules = {
  types: {
    // The provider never sends this `false`.
    redis_cluster: { reshape: { '': withoutUsual('deletion_protection_enabled', false) } },
  },
  parts: {
    redis_cluster_user_created_connections: {
      holder: 'redis_cluster',
      fields: ['clusterEndpoints'],
      holderId: 'projects/{project}/locations/{region}/clusters/{name}',
    },
  },
  nouns: { 'redis.instances': 'redis' },
};
