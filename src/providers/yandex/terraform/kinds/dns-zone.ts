import { listOf } from '../../../../core/values/value.ts';
import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_dns_zone',
  row: (zone) => {
    const [isPublic, network_ids] = [zone['public'] === true, listOf(zone['private_networks'])];
    return {
      public_visibility: isPublic ? {} : null,
      private_visibility: isPublic && network_ids.length === 0 ? null : { network_ids },
    };
  },
};
