import { listOf } from '../../../../core/values/value.ts';
import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_lb_target_group',
  row: (group) => ({ targets: listOf(group['target']) }),
};
