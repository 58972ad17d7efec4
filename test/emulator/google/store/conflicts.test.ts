import { expect, test } from 'vitest';
import { LINK, open, refused, STRICT } from './support.ts';

const DONE = { status: 'DONE' };
const link = (network: string) => `${LINK}/global/networks/${network}`;

async function withNetworks(options: Parameters<typeof open>[0]) {
  const { compute } = await open(options);
  for (const name of ['main', 'other']) await compute('POST global/networks', { name, autoCreateSubnetworks: false });
  return compute;
}

test.each([
  ['overlaps one in another region', STRICT, 'main', '10.0.255.0/24', refused("subnetworks/a'")],
  ['only touches another', STRICT, 'main', '10.1.0.0/24', DONE],
  ['overlaps one of another network', STRICT, 'other', '10.0.0.0/16', DONE],
  ['overlaps another, without strictWorkloads', {}, 'main', '10.0.0.0/16', DONE],
])('the response to a subnet that %s', async (_, options, network, ipCidrRange, response) => {
  const compute = await withNetworks(options);
  await compute('POST regions/europe-west1/subnetworks', {
    name: 'a',
    network: link('main'),
    ipCidrRange: '10.0.0.0/16',
  });
  expect(
    await compute('POST regions/us-east1/subnetworks', { name: 'b', network: link(network), ipCidrRange }),
  ).toMatchObject(response);
});

test('the ranges of one subnet conflict with each other too', async () => {
  const compute = await withNetworks(STRICT);
  const subnet = {
    name: 'a',
    network: link('main'),
    ipCidrRange: '10.0.0.0/16',
    secondaryIpRanges: [{ rangeName: 'pods', ipCidrRange: '10.0.1.0/24' }],
  };
  expect(await compute('POST regions/europe-west1/subnetworks', subnet)).toEqual(refused('Invalid IP CIDR range'));
});

test("a NAT for all ranges is its network's only one in the region", async () => {
  const compute = await withNetworks(STRICT);
  const nats = [
    { name: 'n', natIpAllocateOption: 'AUTO_ONLY', sourceSubnetworkIpRangesToNat: 'ALL_SUBNETWORKS_ALL_IP_RANGES' },
  ];
  const router = (name: string, region: string) =>
    compute(`POST regions/${region}/routers`, { name, network: link('main'), nats });
  expect([await router('a', 'us-east1'), await router('b', 'us-east1'), await router('c', 'us-west1')]).toMatchObject([
    DONE,
    refused('the only one'),
    DONE,
  ]);
});
