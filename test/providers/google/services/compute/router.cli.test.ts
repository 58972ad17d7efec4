import { expect, it } from 'vitest';
import { type Cloud, expectExit, ORG, openCloudInside, stepAt } from '../../../../support/cloud/google.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { applySteps, destroyAll, PROJECT } from '../../../../support/cloud/resources.ts';

const ROUTER = `${PROJECT}/regions/europe-west1/routers/edge`;
const TUNNEL = `${PROJECT}/regions/europe-west1/vpnTunnels/office`;
const INTERFACE = { name: 'office', ipRange: '169.254.7.1/30', linkedVpnTunnel: TUNNEL };
const PEER = { name: 'office', interfaceName: 'office', peerAsn: 64601 };

const network = google('net', 'compute.networks.ensure', { project: 'acme-logs', name: 'hub' });
const router = (lists = {}) =>
  google('router', 'compute.routers.ensure', { name: ROUTER, network: 'hub', bgp: { asn: 64600 }, ...lists });
const tunnel = google('tunnel', 'compute.vpnTunnels.ensure', { name: TUNNEL, router: ROUTER, peerIp: '203.0.113.9' });
const link = google('link', 'compute.routers.interfaces.ensure', { router: ROUTER, ...INTERFACE });
const peer = (fields = {}) => google('peer', 'compute.routers.bgpPeers.ensure', { router: ROUTER, ...PEER, ...fields });

const openStrict = () =>
  openCloudInside({ knobs: { strictWorkloads: true }, seed: { projects: [{ projectId: 'acme-logs', parent: ORG }] } });
const live = ({ state }: Cloud) => state.resources[`//compute/${ROUTER}`];

it('builds a VPN with BGP in one run, changes a peer, and destroys it in one run', async () => {
  const cloud = await openStrict();
  const { writes } = await applySteps(cloud, [peer(), link, tunnel, router(), network]);
  const order = writes.map(({ path, body }) =>
    path.endsWith('/edge') ? Object.keys(Object(body))[0] : path.split('/').at(-1),
  );
  expect(order).toEqual(['networks', 'routers', 'vpnTunnels', 'interfaces', 'bgpPeers']);
  await applySteps(cloud, [peer({ advertisedRoutePriority: 50 }), link, tunnel, router(), network]);
  expect(live(cloud)).toMatchObject({ bgpPeers: [{ advertisedRoutePriority: 50 }], interfaces: [{ name: 'office' }] });
  expectExit(await cloud.run(['drift', 'playbook.yaml', '--strict']), 0);
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.state.resources).toEqual({});
});

const inline = (more = {}) => router({ interfaces: [INTERFACE], bgpPeers: [PEER], ...more });

async function openWithInlineLink(): Promise<Cloud> {
  const cloud = await openStrict();
  await applySteps(cloud, [network, router(), tunnel]);
  await applySteps(cloud, [network, inline(), tunnel]);
  return cloud;
}

it.each([
  ['new', [network]],
  ['existing', [network, router()]],
])('blocks a router (%s) whose own step links to a new tunnel', async (_, applied) => {
  const cloud = await openStrict();
  await applySteps(cloud, applied);
  cloud.declare([network, inline(), tunnel]);
  const { plan } = await cloud.plan();
  expect(plan.steps.map(({ change }) => change)).toEqual(['none', 'blocked', 'blocked']);
  expect(stepAt(plan, 'router').diagnostics).toMatchObject([
    { detail: expect.stringContaining(TUNNEL), hint: expect.stringContaining('routers.interfaces.ensure') },
  ]);
});

it('lets an existing router link to a new tunnel that it waits for', async () => {
  const cloud = await openStrict();
  await applySteps(cloud, [network, router()]);
  const interfaces = [{ ...INTERFACE, linkedVpnTunnel: '{{ steps.tunnel.resource.selfLink }}' }];
  await applySteps(cloud, [network, tunnel, router({ interfaces })]);
});

it('makes a tunnel again that was deleted out of band, beside an edit of its router, and destroys both', async () => {
  const cloud = await openWithInlineLink();
  await cloud.outOfBand('DELETE', `/compute/v1/${TUNNEL}`, undefined, 'compute');
  const { plan } = await applySteps(cloud, [network, inline({ interfaces: [INTERFACE, { name: 'spare' }] }), tunnel]);
  expect(plan.steps.map(({ change }) => change)).toEqual(['none', 'update', 'create']);
  expectExit(await destroyAll(cloud), 0);
  expect(cloud.state.resources).toEqual({});
});

it.each([[{}], [{ interfaces: [], bgpPeers: [] }]])(
  'hands elements over to steps of their own, from %j',
  async (rest) => {
    const cloud = await openWithInlineLink();
    cloud.declare([network, router(rest), tunnel, link, peer()]);
    cloud.resetRequests();
    for (const _ of [1, 2]) await cloud.applied('--prune');
    expect(cloud.writes).toEqual([]);
    expectExit(await destroyAll(cloud, '--include-found'), 0);
    expect(cloud.state.resources).toEqual({});
  },
);

it('creates no peer with an MD5 key, and deletes one together with its key', async () => {
  const cloud = await openStrict();
  const md5AuthenticationKeyName = 'office-key';
  await applySteps(cloud, [network, router(), tunnel, link]);
  cloud.declare([network, router(), tunnel, link, peer({ md5AuthenticationKeyName })]);
  expect(stepAt((await cloud.plan()).plan, 'peer').change).toBe('blocked');
  const lists = { bgpPeers: [{ ...PEER, md5AuthenticationKeyName }], md5AuthenticationKeys: [{ name: 'office-key' }] };
  await cloud.outOfBand('PATCH', `/compute/v1/${ROUTER}`, lists, 'compute');
  const { writes } = await applySteps(cloud, [
    network,
    router(),
    tunnel,
    link,
    google('peer', 'compute.routers.bgpPeers.delete', { router: ROUTER, name: 'office' }),
  ]);
  expect(writes.map(({ body }) => body)).toEqual([{ bgpPeers: [], md5AuthenticationKeys: [] }]);
});
