import { expect, test } from 'vitest';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { ZONE } from '../support/steps.ts';

const subnet = (name: string, number: number, zone_id = ZONE, network_dependency = 'net'): Steps => ({
  [name]: ['vpc.subnet', { ...SUBNET, name, zone_id, network_dependency, ipv4_cidr: `10.${number}.0.0/24` }],
});
const SUBNETS: Steps = {
  ...NETWORK,
  other: ['vpc.network', { name: 'other' }],
  ...subnet('beside', 1),
  ...subnet('far', 2, 'ru-central1-b'),
  ...subnet('foreign', 3, 'ru-central1-b', 'other'),
};

function targetsIn(...subnets: readonly string[]): Steps {
  const targets = subnets.map((subnet_dependency, at) => ({ subnet_dependency, address: `10.0.0.${at + 5}` }));
  return { ...SUBNETS, group: ['loadbalancer.target_group', { name: 'web', targets }] };
}

test("a group's targets have one network, and one subnet in each zone", async () => {
  for (const cloud of [await openYcWithKnobs(), await openServices(targetsIn('sub'))]) {
    declareServices(cloud, targetsIn('sub', 'beside'));
    expect(await planned(cloud, 'group')).toMatch(/^blocked.*several subnets of ru-central1-a/s);
    declareServices(cloud, targetsIn('sub', 'foreign'));
    expect(await planned(cloud, 'group')).toMatch(/^blocked.*several networks/s);
    declareServices(cloud, targetsIn('sub', 'sub', 'far'));
    await settled(cloud);
  }
});

test('targets move to another subnet of their zone in two applies', async () => {
  const cloud = await openServices(targetsIn('sub', 'far'));
  declareServices(cloud, targetsIn('beside', 'far'));
  expect(await planned(cloud, 'group')).toMatch(/^blocked.*Take the old targets out/s);
  for (const subnets of [['far'], ['far', 'beside']]) {
    declareServices(cloud, targetsIn(...subnets));
    await settled(cloud);
  }
});
