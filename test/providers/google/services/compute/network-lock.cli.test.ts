import { expect, test } from 'vitest';
import { lockedNetworks } from '../../../../../src/providers/google/services/compute/network-lock.ts';
import { google } from '../../../../support/cloud/playbooks.ts';
import { openRealisticCloud } from '../../../../support/cloud/realistic.ts';
import { PROJECT, SEED } from '../../../../support/scenes/team-project.ts';

const path = (name: string) => `projects/${PROJECT}/global/networks/${name}`;
const networks = [...'abc'].map((name) =>
  google(name, 'compute.networks.ensure', { name: path(name), autoCreateSubnetworks: false }),
);
const route = (name: string, network: string) =>
  google(name, 'compute.routes.ensure', {
    project: PROJECT,
    name,
    network,
    destRange: '10.9.0.0/24',
    nextHopGateway: 'default-internet-gateway',
  });
const peering = google('peer', 'compute.networks.peerings.ensure', {
  from: path('a'),
  name: 'to-b',
  network: path('b'),
});
/** In a project that is named by its number, it could be any network. */
const NUMBER = '123456789012';
const BY_NUMBER = `projects/${NUMBER}/global/networks/b`;

test.each([
  ['routes of two networks', [route('one', 'a'), route('two', '{{ steps.b.resource.selfLink }}')], true],
  ['routes of one network', [route('one', 'a'), route('two', '{{ steps.a.resource.selfLink }}')], false],
  ['a route of an unknown network, and then another', [route('one', BY_NUMBER), route('two', 'a')], false],
  ['a route, and then one of an unknown network', [route('one', 'a'), route('two', BY_NUMBER)], false],
  ['a peering and a route of its own network', [peering, route('one', 'a')], false],
  ['a peering and a route of its peer', [peering, route('one', 'b')], false],
  ['a peering and a route of a third network', [peering, route('one', 'c')], true],
])('%s', async (_, steps, overlaps) => {
  const seed = { ...SEED, projects: SEED.projects.map((project) => ({ ...project, number: NUMBER })) };
  const cloud = await openRealisticCloud({ knobs: { realistic: false }, seed, latencyMs: 100 });
  cloud.declare(networks);
  await cloud.applied();
  cloud.declare([...networks, ...steps]);
  await cloud.applied();
  const rows = cloud.readText('.infra/eventlog.jsonl').match(/(?<="type":"provider\.)(intent|outcome)/g);
  expect(rows?.slice(-4).join(' ')).toBe(overlaps ? 'intent intent outcome outcome' : 'intent outcome intent outcome');
});

test.each([
  [
    'a delete takes the live network',
    {},
    { network: `https://www.googleapis.com/compute/v1/${path('a')}` },
    [path('a')],
  ],
  ['a replacement takes both', { network: path('b') }, { network: path('a') }, [path('a'), path('b')]],
  ['a peering with an unknown peer takes all', { name: `${path('a')}/peerings/p` }, {}, null],
  ["a project's number takes all", { network: 'projects/123/global/networks/a' }, {}, null],
])('%s', (_, desired, live, locked) => {
  expect(lockedNetworks(desired, live)).toEqual(locked);
});
