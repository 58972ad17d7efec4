import { expect, test } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { declareServices, only, openServices, type Steps, SUBNET } from '../../../support/yandex-services/steps.ts';
import { IMAGE, KEY, ZONE } from '../support/steps.ts';

const PARTS: Steps = {
  net: ['vpc.network', { name: 'net' }],
  sub: ['vpc.subnet', SUBNET],
  boot: ['compute.disk', { name: 'boot', zone_id: ZONE, size_gib: 10, image_id: IMAGE }],
};
const MACHINE = { name: 'web', zone_id: ZONE, cores: 2, memory_gib: 2, ssh_public_key: KEY };

test("a machine's create is blocked while somebody else's machine has its disk", async () => {
  const cloud = await openServices(PARTS);
  const { disk: disks, subnet: subnets } = cloud.fake.state().resources;
  const [disk, subnet] = [Object.keys(disks)[0], Object.keys(subnets)[0]];
  const parts = ['--use-boot-disk', `disk-id=${disk}`, '--network-interface', `subnet-id=${subnet}`];
  await cloud.yc('compute', 'instance', 'create', '--name', 'theirs', '--zone', ZONE, ...parts);
  declareServices(cloud, {
    ...PARTS,
    web: ['compute.instance', { ...MACHINE, boot_disk_dependency: 'boot', subnet_dependency: 'sub' }],
  });
  expect(stepAt((await cloud.plan()).plan, 'web')).toMatchObject({
    change: 'blocked',
    diagnostics: [
      {
        code: 'CONFLICT',
        detail: expect.stringContaining('The machine theirs'),
        hint: expect.stringContaining(`free the disk ${disk}`),
      },
    ],
  });
});

test("a subnet's create is blocked while somebody else's subnet has its range", async () => {
  const cloud = await openServices(only(PARTS, 'net'));
  const [network = ''] = Object.keys(cloud.fake.state().resources.network);
  const place = ['--zone', ZONE, '--network-id', network, '--range', SUBNET.ipv4_cidr];
  await cloud.yc('vpc', 'subnet', 'create', '--name', 'theirs', ...place);
  declareServices(cloud, only(PARTS, 'net', 'sub'));
  expect(stepAt((await cloud.plan()).plan, 'sub')).toMatchObject({
    change: 'blocked',
    diagnostics: [{ code: 'CONFLICT', detail: expect.stringMatching(/subnet theirs .* can't overlap/) }],
  });
});
