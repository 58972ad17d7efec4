import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';

async function destroyed(cloud: YcCloud) {
  const ended = await cloud.run(['destroy', 'playbook.yaml', '--format', 'json']);
  const plan = JSON.parse(ended.stdout) as Awaited<ReturnType<YcCloud['plan']>>['plan'];
  return { ...ended, plan };
}

describe('a pre-existing resource', () => {
  it('is adopted when resource_id names it and an enforce plan changes it, so destroy covers it', async () => {
    const cloud = await openYcCloudInside();
    const { id } = (await cloud.yc('vpc', 'network', 'create', '--name', 'other')) as { id: string };
    cloud.gateway((text) =>
      (text.split('  - step: subnet')[0] ?? '').replace(
        /( +)action: yandex.vpc.network.ensure/,
        `$1resource_id: ${id}\n$&`,
      ),
    );
    await cloud.applied();
    const facts = cloud.rows.flatMap((row) => (row['type'] === 'provider.fact' ? [row['provider_fact']] : []));
    expect(facts).toMatchObject([{ resource_id: id, origin: 'adopted' }]);
    const { plan } = await destroyed(cloud);
    expect(stepAt(plan, 'network')).toMatchObject({ change: 'delete', held: null });
  });

  it('with deletion protection blocks its deletion in the plan, whatever uses it', async () => {
    const cloud = await openYcCloudInside();
    await cloud.applied();
    const address = Object.values(cloud.fake.state().resources.address)[0];
    await cloud.yc('vpc', 'address', 'update', '--id', address?.id ?? '', '--deletion-protection');
    const { code, plan } = await destroyed(cloud);
    expect(code).toBe(0);
    const step = stepAt(plan, 'address');
    expect(step.change).toBe('blocked');
    expect(JSON.stringify(step.diagnostics)).toContain('deletion protection');
  });

  it('with two possible matches is blocked by plan and refused by apply', async () => {
    const cloud = await openYcCloudInside();
    const labels =
      'managed-by=infra,infra-project=acme,infra-stack=gateway,infra-owner=platform,infra-resource=network';
    for (const name of ['one', 'two']) await cloud.yc('vpc', 'network', 'create', '--name', name, '--labels', labels);
    const { code, plan } = await cloud.plan('--target', 'network');
    expect([code, stepAt(plan, 'network').change]).toEqual([0, 'blocked']);
    expect((await cloud.plan('--target', 'network', '--detailed-exitcode')).code).toBe(2);
    expect((await cloud.apply(plan.digest, '--target', 'network')).code).toBe(5);
  });
});

it("every verb fails when the caller's yc does not exist", async () => {
  const cloud = await openYcCloudInside();
  const { code, plan } = await cloud.plan('--yc', '/nonexistent/yc');
  expect(code).toBe(6);
  expect(stepAt(plan, 'network').diagnostics).toMatchObject([{ code: 'UNAVAILABLE', severity: 'error' }]);
});
