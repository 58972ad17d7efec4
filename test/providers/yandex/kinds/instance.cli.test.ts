import { describe, expect, it } from 'vitest';
import { stepAt } from '../../../support/cloud/google.ts';
import { openYcCloudInside } from '../../../support/cloud/yandex.ts';
import { declareWorkflow, NET, openConverged } from '../../../support/scenes/yandex.ts';
import { destroyAll, group, KEYS, machine, machineOf, reimport } from '../support/basic-kinds.ts';
import { KEY } from '../support/steps.ts';

const FAMILY = { image_id: null, image_family: 'ubuntu-2404-lts' };

describe('a machine', () => {
  it('has no public address and no security group by default', async () => {
    const cloud = await openConverged(machine());
    expect(machineOf(cloud)?.networkInterfaces).toMatchObject([{ natAddress: '', securityGroupIds: [] }]);
    declareWorkflow(cloud, machine({ nat: true }));
    expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({
      change: 'blocked',
      diff: { nat: { actual: false } },
    });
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

  it.each([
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
