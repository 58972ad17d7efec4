import { type TerraformRules, withoutUsual } from '../../terraform/type-rule.ts';

export const terraform: TerraformRules = {
  prefixes: ['filestore'],
  types: {
    filestore_instance: { computed: ['zone'], reshape: { '': withoutUsual('desired_replica_state', 'READY') } },
  },
};
