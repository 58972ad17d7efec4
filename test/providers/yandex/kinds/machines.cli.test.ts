import { expect, test } from 'vitest';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import {
  declareServices,
  edited,
  MACHINE,
  only,
  openServices,
  openYcWithKnobs,
  type Steps,
  SUBNET,
  settled,
} from '../../../support/yandex-services/steps.ts';
import { ZONE } from '../support/steps.ts';

test.each([
  ['a key', {}],
  ['user data', { ssh_public_key: undefined, ssh_public_keys: [Object(MACHINE['machine']?.[1]).ssh_public_key] }],
])('a machine with %s gets more disks than its create takes', async (_, login) => {
  const names = ['one', 'two', 'three', 'four'];
  const disks = names.map((name) => [name, ['compute.disk', { name, zone_id: ZONE, blank: true, size_gib: 10 }]]);
  const secondary_disks = names.map((name) => ({ disk_dependency: name, device_name: name }));
  const steps = { ...NETWORK, ...Object.fromEntries(disks), ...only(MACHINE, 'account', 'boot', 'machine') };
  const cloud = await openYcWithKnobs();
  declareServices(cloud, edited(steps, { machine: { secondary_disks, ...login } }));
  await settled(cloud);
  expect(Object.values(cloud.fake.state().resources.instance)[0]?.secondaryDisks).toHaveLength(4);
});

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
