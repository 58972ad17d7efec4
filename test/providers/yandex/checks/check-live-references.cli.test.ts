// A step that names its neighbours by literal ids is held against the live resources.
import { expect, test } from 'vitest';
import { OTHER_FOLDER, type YcCloud } from '../../../support/cloud/yandex.ts';
import { NETWORK, planned } from '../../../support/yandex-services/documented.ts';
import { declareServices, openServices, type Steps, SUBNET, settled } from '../../../support/yandex-services/steps.ts';
import { IMAGE, KEY } from '../support/steps.ts';

const [ZONE, FAR_ZONE] = [SUBNET.zone_id, 'ru-central1-d'];
const RULES = [{ direction: 'egress', protocol: 'any', cidr: '0.0.0.0/0' }];
const THERE = { settings: { folder_id: OTHER_FOLDER } };

const BASE: Steps = {
  ...NETWORK,
  moved: ['vpc.subnet', { ...SUBNET, name: 'moved', zone_id: FAR_ZONE, ipv4_cidr: '10.9.0.0/24' }, THERE],
  other: ['vpc.network', { name: 'other' }],
  far: ['vpc.security_group', { name: 'far', network_dependency: 'other', rules: RULES }],
  boot: ['compute.disk', { name: 'boot', zone_id: ZONE, size_gib: 10, image_id: IMAGE }],
  data: ['compute.disk', { name: 'data', zone_id: FAR_ZONE, size_gib: 10, blank: true }],
};

function idOf(cloud: YcCloud, name: string): string {
  const all = Object.values(cloud.fake.state().resources).flatMap((table) => Object.values(table));
  return all.find((one) => one.name === name)?.id ?? '';
}

const machine = (input: object): Steps => ({
  it: [
    'compute.instance',
    { name: 'it', zone_id: ZONE, cores: 2, memory_gib: 2, ssh_public_key: KEY, boot_disk_dependency: 'boot', ...input },
  ],
});
const cluster = (input: object): Steps => ({
  it: ['postgresql.cluster', { name: 'it', version: 17, resource_preset_id: 's3-c2-m8', disk_size_gib: 20, ...input }],
});

test('a create is blocked if a neighbour lies in another zone, network or range', async () => {
  const cloud = await openServices(BASE, { operationPolls: 0 });
  const [net, sub, moved, far, data] = ['net', 'sub', 'moved', 'far', 'data'].map((name) => idOf(cloud, name));
  for (const [steps, says] of [
    [machine({ subnet_id: moved }), `the subnet ${moved} is in ${FAR_ZONE}`],
    [machine({ subnet_id: sub, ipv4_address: '10.1.0.5' }), 'is not in 10.0.0.0/24'],
    [machine({ subnet_id: sub, secondary_disks: [{ disk_id: data, device_name: 'data' }] }), `disk ${data} is in`],
    [machine({ subnet_dependency: 'sub', security_group_id: far }), `but the security group ${far} is in`],
    [cluster({ network_id: net, hosts: [{ zone_id: ZONE, subnet_id: moved }] }), `is in ${FAR_ZONE}`],
    [cluster({ network_dependency: 'other', hosts: [{ zone_id: ZONE, subnet_id: sub }] }), `${sub} is in ${net}`],
    [cluster({ network_id: net, hosts: [{ zone_id: ZONE, subnet_id: sub }], security_group_ids: [far] }), `${far} is`],
  ] as const) {
    declareServices(cloud, { ...BASE, ...steps });
    expect(await planned(cloud, 'it')).toMatch(new RegExp(`^blocked\nCONFLICT: .*${says}`));
  }
});

test('neighbours that fit are used, and a later misfit blocks the update and the replacement', async () => {
  const cloud = await openServices(BASE, { operationPolls: 0 });
  const fitting = { subnet_id: idOf(cloud, 'sub'), ipv4_address: '10.0.0.5' };
  declareServices(cloud, { ...BASE, ...machine(fitting) });
  await settled(cloud);
  declareServices(cloud, { ...BASE, ...machine({ subnet_id: idOf(cloud, 'moved') }) });
  expect(await planned(cloud, 'it')).toMatch(/^blocked.*is in ru-central1-d/s);
  expect(await planned(cloud, 'it', '--replace', 'it')).toMatch(/^blocked.*is in ru-central1-d/s);
});

test("an id outside the stack's folders is passed on unread", async () => {
  const cloud = await openServices(BASE, { operationPolls: 0 });
  const steps: Steps = {
    boot: ['compute.disk', { ...BASE['boot']?.[1], name: 'own' }],
    ...machine({ subnet_id: idOf(cloud, 'moved') }),
  };
  declareServices(cloud, steps);
  cloud.writeText('playbook.yaml', cloud.readText('playbook.yaml').replaceAll('"shop"', '"blog"'));
  cloud.fake.clearCommands();
  expect(await planned(cloud, 'it')).toBe('create');
  expect(JSON.stringify(cloud.fake.commands())).not.toContain(OTHER_FOLDER);
});

test("a range that overlaps another stack's subnet blocks a subnet, and warns a cluster", async () => {
  const cloud = await openServices(NETWORK, { operationPolls: 0 });
  const plannedAs = (kind: string, input: object) => {
    declareServices(cloud, { it: [kind, { name: 'it', network_id: idOf(cloud, 'net'), ...input }, { stack: 'blog' }] });
    return planned(cloud, 'it', '--no-prune');
  };
  const ofCluster = (range: string) =>
    plannedAs('kubernetes.cluster', {
      master_locations: [{ zone_id: ZONE, subnet_id: idOf(cloud, 'sub') }],
      ...{ service_account_id: 'ajeone', node_service_account_id: 'ajeone', cluster_ipv4_range: range },
    });
  expect(await plannedAs('vpc.subnet', { zone_id: ZONE, ipv4_cidr: '10.0.0.128/25' })).toMatch(/^blocked.*in the way/s);
  expect(await ofCluster('10.0.0.0/16')).toMatch(/^create\n.*overlaps 10.0.0.0\/24 of the subnet sub/s);
  expect(await ofCluster('10.1.0.0/16')).not.toContain('overlaps');
});
