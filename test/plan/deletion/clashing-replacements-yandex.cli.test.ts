import { expect, test } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import type { YcCloud } from '../../support/cloud/yandex.ts';
import { declareServices, openServices, type Steps, SUBNET } from '../../support/yandex-services/steps.ts';

const [FIRST, SECOND, THIRD] = ['10.1.0.0/24', '10.2.0.0/24', '10.3.0.0/24'];

function subnets(ranges: Readonly<Record<string, string>>): Steps {
  const steps = Object.entries(ranges).map(([name, ipv4_cidr]) => [
    name,
    ['vpc.subnet', { ...SUBNET, name, ipv4_cidr }, { replace: true }],
  ]);
  return { net: ['vpc.network', { name: 'net' }], ...Object.fromEntries(steps) };
}

async function editedTo(ranges: Readonly<Record<string, string>>): Promise<YcCloud> {
  const cloud = await openServices(subnets({ app: FIRST, db: SECOND }));
  declareServices(cloud, subnets(ranges));
  return cloud;
}

const OVERLAP = {
  change: 'blocked',
  diagnostics: [{ code: 'CONFLICT', severity: 'error', detail: expect.stringContaining("can't overlap") }],
};

test('a replacement gets the range of an undeclared subnet only if that is pruned', async () => {
  const cloud = await editedTo({ app: SECOND });
  expect(stepAt((await cloud.plan('--no-prune')).plan, 'app')).toMatchObject(OVERLAP);
  await cloud.applied();
});

test("two replacements can't swap their ranges", async () => {
  const { plan } = await (await editedTo({ app: SECOND, db: FIRST })).plan();
  for (const address of ['app', 'db']) expect(stepAt(plan, address).change).toBe('blocked');
  expect(stepAt(plan, 'db')).toMatchObject(OVERLAP);
});

test('a replacement waits for the step that frees its range', async () => {
  const cloud = await editedTo({ app: SECOND, db: THIRD });
  expect(stepAt((await cloud.plan()).plan, 'app').depends_on).toContain('db');
  await cloud.applied();
});
