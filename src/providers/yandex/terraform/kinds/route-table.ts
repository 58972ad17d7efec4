import { listOf } from '../../../../core/values/value.ts';
import type { TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_vpc_route_table',
  row: (table) => ({ static_routes: listOf(table['static_route']) }),
};
