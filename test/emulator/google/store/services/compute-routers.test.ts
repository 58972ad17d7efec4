import { expect, test } from 'vitest';
import { LINK, open, refused, STRICT } from '../support.ts';

test("a router's interface needs its tunnel, and a peer its interface", async () => {
  const { compute } = await open(STRICT);
  await compute('POST global/networks', { name: 'main', autoCreateSubnetworks: false });
  const create = (fields: object) =>
    compute('POST regions/europe-west1/routers', { name: 'r', network: `${LINK}/global/networks/main`, ...fields });
  const bgpPeers = [{ name: 'p', interfaceName: 'i' }];
  const linkedVpnTunnel = `${LINK}/regions/europe-west1/vpnTunnels/t`;
  expect(await create({ interfaces: [{ name: 'i', linkedVpnTunnel }] })).toEqual(refused('resource.interfaces'));
  expect(await create({ bgpPeers })).toEqual(refused('no such interface'));
  expect(await create({ bgpPeers, interfaces: [{ name: 'i' }] })).toMatchObject({ status: 'DONE' });
});
