import type { Conventions } from '../../tables/conventions.ts';

export const conventions: Conventions = {
  reservedAddresses: ['compute.addresses', 'compute.globalAddresses'],
  selfLink: /^https:\/\/\w+\.googleapis\.com\/compute\/\w+\//,
  userFields: ['users', 'usedBy', 'subnetworks', 'peerings'],
  addressFields: ['IPAddress'],
};
