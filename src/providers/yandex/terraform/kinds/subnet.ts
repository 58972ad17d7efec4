import { blockOf, named, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_vpc_subnet',
  row: (subnet) => ({ dhcp_options: blockOf(subnet['dhcp_options']) }),
  converted: { ...named('route_table_id', 'dhcp_options'), further_ranges: 'v4_cidr_blocks' },
};
