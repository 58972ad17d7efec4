import { expect, it } from 'vitest';
import { merging } from '../../support/merging.ts';

it('clears the addresses and subnets of a NAT gateway that no longer lists any', async () => {
  const declared = { natIpAllocateOption: 'AUTO_ONLY', sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES' };
  const live = { natIps: ['a'], subnetworks: [{ name: 's' }] };
  expect((await merging('compute.routers.nats', declared, live)).next).toEqual(declared);
});
