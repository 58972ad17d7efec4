import { expect, test } from 'vitest';
import { openAny, P, refused } from '../support.ts';

const network = 'projects/555000111222/global/networks/main';

async function connected() {
  const api = await openAny();
  const compute = api('compute', `compute/v1/${P}/global`);
  const peering = api('servicenetworking', 'v1/services/servicenetworking.googleapis.com');
  await compute('POST networks', { name: 'main', autoCreateSubnetworks: false });
  for (const name of ['a', 'b'])
    await compute('POST addresses', {
      name,
      purpose: 'VPC_PEERING',
      addressType: 'INTERNAL',
      prefixLength: 20,
      network: `${P}/global/networks/main`,
    });
  await peering('POST connections', { network, reservedPeeringRanges: ['a', 'b'] });
  return { api, compute, peering };
}

test("a connection is found by the project's number, and is a peering of its network", async () => {
  const { compute, peering } = await connected();
  expect((await peering(`GET connections?network=${network}`)).connections).toMatchObject([
    { reservedPeeringRanges: ['a', 'b'] },
  ]);
  expect(await peering(`GET connections?network=${P}/global/networks/main`)).toEqual(refused("project's number"));
  expect((await compute('GET networks/main')).peerings).toMatchObject([{ name: 'servicenetworking-googleapis-com' }]);
});

test('a range must be allocated, and leaves only by force', async () => {
  const { peering } = await connected();
  const update = (range: string, query = '') =>
    peering(`PATCH connections/-${query}`, { network, reservedPeeringRanges: [range] });
  expect(await update('c')).toEqual(refused("'c' not found"));
  expect(await update('a')).toEqual(refused('force'));
  expect((await update('a', '?force=true')).response).toMatchObject({ reservedPeeringRanges: ['a'] });
});

test('a connection can be deleted only once no instance uses it', async () => {
  const { api, peering } = await connected();
  const redis = api('redis', `v1/${P}/locations/europe-west1`);
  const remove = () => peering('POST connections/servicenetworking-googleapis-com', { consumerNetwork: network });
  await redis('POST instances?instanceId=c', {
    tier: 'BASIC',
    memorySizeGb: 1,
    connectMode: 'PRIVATE_SERVICE_ACCESS',
    authorizedNetwork: `${P}/global/networks/main`,
  });
  expect(await remove()).toEqual(refused('still using'));
  await redis('DELETE instances/c');
  await remove();
  expect(await peering(`GET connections?network=${network}`)).toEqual({});
});
