import { expect, test } from 'vitest';
import { expectExit } from '../../../support/cloud/google.ts';
import { FOLDER } from '../../../support/cloud/yandex.ts';
import { driftOfLog } from '../../../support/yandex-services/documented.ts';
import {
  changes,
  declareServices,
  edited,
  openServices,
  type Steps,
  SUBNET,
} from '../../../support/yandex-services/steps.ts';

const STEPS: Steps = { net: ['vpc.network', { name: 'net' }], sub: ['vpc.subnet', SUBNET] };
const SECOND = '10.0.9.0/24';

async function withSecondRange() {
  const cloud = await openServices(STEPS);
  cloud.fake.change(({ resources }) => {
    for (const subnet of Object.values(resources.subnet))
      Object.assign(subnet, { v4CidrBlocks: [...subnet.v4CidrBlocks, SECOND] });
  });
  return cloud;
}

test('a second range is drift that can be accepted, and an update keeps it', async () => {
  const cloud = await withSecondRange();
  expect(await driftOfLog(cloud)).toMatchObject({ code: 2, stdout: expect.stringContaining(SECOND) });
  expect(await changes(cloud)).toEqual({});
  await cloud.confirm('adopt playbook.yaml');
  expectExit(await driftOfLog(cloud), 0);

  declareServices(cloud, edited(STEPS, { sub: { description: 'Full' } }));
  await cloud.applied();
  expect(Object.values(cloud.fake.state().resources.subnet)).toMatchObject([
    { description: 'Full', v4CidrBlocks: [SUBNET.ipv4_cidr, SECOND] },
  ]);
});

test('the plan of a replacement names the second range, which is lost', async () => {
  const cloud = await withSecondRange();
  expect((await cloud.run(['plan', 'playbook.yaml', '--replace', 'sub'])).stdout).toContain('further_ranges');
});

test('a subnet with two ranges is imported with its first', async () => {
  const cloud = await withSecondRange();
  const { stdout } = await cloud.run([
    'import',
    '--no-short',
    '--provider',
    'yandex',
    '--folder',
    FOLDER,
    '--credential',
    'sandbox',
  ]);
  expect(stdout).toContain(`ipv4_cidr: ${SUBNET.ipv4_cidr}`);
  cloud.writeText('playbook.yaml', stdout);
  expect(await changes(cloud)).toEqual({});
});
