import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { openYcCloudInside, type YcCloud } from '../../../support/cloud/yandex.ts';
import { declareWorkflow, NET, openConverged } from '../../../support/scenes/yandex.ts';
import { destroyAll, group, KEYS, machine, machineOf, reimport } from '../support/basic-kinds.ts';
import { KEY } from '../support/steps.ts';

const FAMILY = { image_id: null, image_family: 'ubuntu-2404-lts' };

describe('a machine', () => {
  it('has no public address and no security group by default', async () => {
    const cloud = await openConverged(machine());
    expect(machineOf(cloud)?.networkInterfaces).toMatchObject([{ natAddress: '', securityGroupIds: [] }]);
    await reimport(cloud, 4);
  });

  it('takes an unreserved address, a hostname and an image family', async () => {
    const cloud = await openConverged(machine({ nat: true, hostname: 'web-1' }, FAMILY));
    expect(machineOf(cloud)).toMatchObject({ hostname: 'web-1', networkInterfaces: [{ natAddress: '203.0.113.1' }] });
    declareWorkflow(cloud, machine({ nat: true, hostname: 'web-1' }, { ...FAMILY, image_family: 'debian-12' }));
    expect(stepAt((await cloud.plan()).plan, 'boot').diagnostics[0]?.detail).toContain('another image family');
    expect(await reimport(cloud, 4)).toMatch(/hostname: web-1.*nat: true/s);
    await destroyAll(cloud);
  });

  const GROUPS = ['web', 'admin'].map((name) => group(name, { cidr: '10.0.0.0/8' }));
  const BOTH = { security_group_ids: ['{{ steps.web.resource.id }}', '{{ steps.admin.resource.id }}'] };
  const groupIds = (cloud: YcCloud, ...names: readonly string[]) =>
    Object.values(cloud.fake.state().resources.security_group).flatMap(({ id, name }) =>
      names.includes(name) ? id : [],
    );
  const attach = (cloud: YcCloud, ...names: readonly string[]) => {
    const securityGroupIds = groupIds(cloud, ...names);
    cloud.fake.change(({ resources }) => {
      for (const { networkInterfaces } of Object.values(resources.instance))
        Object.assign(networkInterfaces[0] ?? {}, { securityGroupIds });
    });
  };

  it('takes several security groups, whose change is drift, and is deleted before them', async () => {
    const cloud = await openConverged([...machine(BOTH), ...GROUPS]);
    const attached = machineOf(cloud)?.networkInterfaces[0]?.securityGroupIds;
    expect(attached?.toSorted()).toEqual(groupIds(cloud, 'web', 'admin').sort());
    attach(cloud, 'web');
    const { resources } = await cloud.json('drift playbook.yaml');
    expect(resources.filter(({ drift }: { drift: string }) => drift !== 'in_sync')).toMatchObject([
      { drift: 'modified', diff: { security_group_ids: {} }, unmanaged_fields: [] },
    ]);
    expect(stepAt((await cloud.plan()).plan, 'vm').change).toBe('update');
    attach(cloud, 'web', 'admin');
    expect(await reimport(cloud, 6)).toContain('security_group_ids:');
    await destroyAll(cloud);
  });

  it('goes from one group to a list once somebody has attached the second', async () => {
    const cloud = await openConverged([...machine({ security_group_dependency: 'web' }), ...GROUPS]);
    attach(cloud, 'web', 'admin');
    declareWorkflow(cloud, [...machine(BOTH), ...GROUPS]);
    expect(stepAt((await cloud.plan()).plan, 'vm').diagnostics).toEqual([]);
    await cloud.applied();
    expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({ change: 'none', diagnostics: [] });
  });

  it.each([
    [machine({ security_group_id: 'enpone', security_group_ids: ['enptwo'] }), 'INPUT_CONFLICT'],
    [machine({ ssh_public_keys: KEYS }), 'INPUT_CONFLICT'],
    [machine({ ssh_public_key: null, ssh_public_keys: [KEY, 'nonsense'] }), 'INVALID_VALUE'],
    [machine({ nat: false, address_dependency: 'ip' }), 'INPUT_CONFLICT'],
    [machine({ hostname: '--help' }), 'INVALID_VALUE'],
    [machine({}, { image_family: 'debian-12' }), 'INPUT_CONFLICT'],
    [machine({}, { image_id: null }), 'MISSING_KEY'],
    [[NET, group('web', { cidr: '10.0.0.0/8', cidrs: ['10.0.0.0/8'] })], 'INPUT_CONFLICT'],
    [[NET, group('web', { security_group_dependency: 'wbe' })], 'UNKNOWN_STEP'],
  ])('bad input %# is refused', async (steps, code) => {
    const cloud = await openYcCloudInside();
    declareWorkflow(cloud, steps);
    expect((await cloud.fail(['plan', 'playbook.yaml'])).failure.diagnostics).toMatchObject([{ code }]);
  });
});
