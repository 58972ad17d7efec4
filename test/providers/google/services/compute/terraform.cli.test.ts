import { expect, test } from 'vitest';
import { liveSteps, project, resource, state, translate } from '../../../../support/scenes/terraform.ts';

const P = `projects/${project}`;
const region = 'europe-west1';
const ZONE = `${P}/zones/europe-west1-b`;
const ADDRESS = `${P}/regions/${region}/addresses`;

test("--live leaves a peer's MD5 key out of its router", async () => {
  const id = `${P}/regions/us-central1/routers/edge`;
  const router = resource('compute_router.edge', { id, project, region: 'us-central1', name: 'edge' });
  const [step] = await liveSteps([router], { name: 'edge', md5AuthenticationKeys: [{ name: 'k1' }] });
  expect(step?.tool['input']).toEqual({ name: id });
});

test.each(['compute_forwarding_rule', 'compute_global_forwarding_rule'])(
  'a %s is partial without its external address, and whole if the state reserves it',
  async (type) => {
    const [place, address] = [type.includes('global') ? {} : { region }, '203.0.113.7'];
    const id = `${P}/${type.includes('global') ? 'global' : `regions/${region}`}/forwardingRules/x`;
    const rule = resource(`${type}.x`, { id, project, ...place, name: 'x', ip_address: address });
    const { partial, text, removed } = await translate(state(rule));
    expect([partial, text]).toEqual([[rule.address], expect.stringContaining('# Left out: IPAddress')]);
    expect(removed).toContain(rule.address);
    const reserved = resource('compute_address.ip', { project, region, name: 'ip', address });
    expect((await translate(state(rule, reserved))).partial).toEqual([]);
  },
);
const withAddresses = (...addresses: string[]) =>
  resource('compute_instance.x', {
    id: `${ZONE}/instances/x`,
    network_interface: addresses.map((address) => ({ access_config: [{ nat_ip: address }] })),
  });

test.each([
  ['address', resource('compute_address.x', { id: `${ADDRESS}/x`, address: '203.0.113.7' })],
  ['address', resource('compute_global_address.x', { id: `${P}/global/addresses/x`, address: '203.0.113.7' })],
  ['networkInterfaces.accessConfigs.natIP', withAddresses('203.0.113.7')],
])('a resource without its external %s is partial', async (path, one) => {
  const { partial, text } = await translate(state(one));
  expect([partial, text]).toEqual([[one.address], expect.stringContaining(`# Left out: ${path}, `)]);
});

test('a reserved address does not hide the loss of another one', async () => {
  const reserved = resource('compute_address.ip', { project, region, name: 'ip', address: '203.0.113.7' });
  expect((await translate(state(reserved, withAddresses('203.0.113.7')))).partial).toEqual([]);
  expect((await translate(state(reserved, withAddresses('203.0.113.7', '203.0.113.8')))).partial).toEqual([
    'google_compute_instance.x',
  ]);
});
