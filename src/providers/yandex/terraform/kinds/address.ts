import { blockOf, type TerraformKind } from '../attributes.ts';

export const terraform: TerraformKind = {
  type: 'yandex_vpc_address',
  row: ({ external_ipv4_address: external }) => ({
    external_ipv4_address: blockOf(external),
    internal_ipv4_address: null,
    reserved: true,
  }),
  undeclarable: [
    'dns_record',
    'external_ipv4_address.0.ddos_protection_provider',
    'external_ipv4_address.0.outgoing_smtp_capability',
  ],
  converted: { dynamic: 'id' },
  unconverted: { dns_records: 'dns_record' },
};
