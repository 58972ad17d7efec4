import { expect, it } from 'vitest';
import { PROJECT } from '../../../../support/cloud/resources.ts';
import { openWorkload } from '../../../../support/cloud/workloads.ts';
import { ensure, openDraft } from '../../../../support/scenes/drafts.ts';
import { statusOf } from '../../support/edits.ts';
import { replicas } from '../support/inputs.ts';

const HERE = 'locations/us-east1';

it("sends a network's link as the path that Redis takes, and then plans no change", async () => {
  const cache = 'name: cache, tier: BASIC, memorySizeGb: 1, authorizedNetwork: "{{ steps.network.resource.selfLink }}"';
  const cloud = await openDraft([
    ensure('network', 'compute.networks', 'name: main, autoCreateSubnetworks: false'),
    ensure('cache', 'redis.instances', cache),
  ]);
  await cloud.applied();
  expect((await cloud.plan('--detailed-exitcode')).code).toBe(0);
});

it("warns of Redis's connections for fewer replicas, but not for the first or for more", async () => {
  const { plan, apply } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 5,
  });
  const count = (replicaCount: number) => ({ ...replicas('ENABLED'), replicaCount });
  expect((await plan(count(2))).dangers).toEqual(['irreversible']);
  await apply(count(2));
  expect((await plan(count(1))).dangers).toEqual(['stopped-workload']);
  expect((await plan(count(3))).dangers).toEqual([]);
});

it("enables Redis's read replicas in an update of their own, before it counts them", async () => {
  const { apply } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 5,
  });
  const enabling = { ...replicas('ENABLED'), secondaryIpRange: 'auto' };
  const others = { replicaCount: 2, displayName: 'Sessions' };
  expect((await apply({ ...enabling, ...others })).bodies).toMatchObject([enabling, others]);
});

it('blocks read replicas until Redis has grown to the size that they need', async () => {
  const { plan } = await openWorkload('redis.instances', `${HERE}/instances/main`, {
    tier: 'STANDARD_HA',
    memorySizeGb: 1,
  });
  const { change, diagnostics } = await plan({ memorySizeGb: 5, ...replicas('ENABLED') });
  expect([change, diagnostics[0]?.hint]).toEqual(['blocked', expect.stringContaining('memorySizeGb')]);
});

it("plans no downgrade after Redis's maintenance, which Google would refuse", async () => {
  const [name, ours] = [`${HERE}/instances/cache`, { maintenanceVersion: '20240411_00_00' }];
  const { cloud, plan } = await openWorkload('redis.instances', name, { tier: 'BASIC', memorySizeGb: 1, ...ours });
  expect(
    await statusOf(cloud, 'PATCH', 'redis', `v1/${PROJECT}/${name}`, { maintenanceVersion: '20250701_00_01' }),
  ).toBe(200);
  expect(await plan({})).toMatchObject({ change: 'none', diagnostics: [{ code: 'FIELD_MOVED' }] });
  expect(await statusOf(cloud, 'PATCH', 'redis', `v1/${PROJECT}/${name}`, ours)).toBe(400);
});

it.each(['ENABLED', 'DISABLED'] as const)(
  'creates Redis with a second range that Google ignores: replicas %s',
  async (mode) => {
    const input = { tier: 'STANDARD_HA', memorySizeGb: 5, ...replicas(mode), secondaryIpRange: 'auto' };
    const { plan, apply } = await openWorkload('redis.instances', `${HERE}/instances/main`, input);
    expect(await plan({})).toMatchObject({ change: 'none' });
    const { queries } = await apply({ ...replicas('ENABLED'), displayName: 'Sessions' });
    expect(JSON.stringify(queries).includes('secondaryIpRange')).toBe(mode === 'DISABLED');
  },
);
