import { describe, expect, it } from 'vitest';
import { expectExit } from '../../support/cloud/google.ts';
import { google } from '../../support/cloud/playbooks.ts';
import { PROJECT } from '../../support/cloud/resources.ts';
import { edited, found, methodsOf, network } from '../../support/scenes/successors.ts';

describe('data', () => {
  const cache = (name: string, step = name) =>
    google(
      step,
      'redis.instances.ensure',
      { name: `${PROJECT}/locations/us-west2/instances/${name}`, memorySizeGb: 1, reservedIpRange: '10.9.0.0/29' },
      { protect: false },
    );

  it('is never deleted first, and stays when its successor is refused', async () => {
    const cloud = await edited([cache('old')], [cache('new')]);
    expect(found((await cloud.plan()).plan, 'CONFLICT')[0]?.hint).toContain('save the data');
    const { plan } = await cloud.plan('--prune');
    expect(found(plan, 'DELETES_FIRST')).toEqual([]);
    expect(found(plan, 'CONFLICT')[0]?.detail).toContain('not deleted first, because it holds data');
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST']);
  });

  it('is named by the hint after a refused create', async () => {
    const cloud = await edited([cache('old', 'cache')], [cache('new', 'cache')]);
    expect((await cloud.converge('--prune')).report.diagnostics[0]?.hint).toContain('That deletes the data in');
  });

  it('is not deleted first as the user of a subnet, and the hint deletes both', async () => {
    const steps = (name: string) => [
      network,
      google('subnet', 'compute.subnetworks.ensure', {
        name: `${PROJECT}/regions/us-west2/subnetworks/${name}`,
        network: 'main',
        ipCidrRange: '10.0.0.0/24',
      }),
      google(
        'machine',
        'compute.instances.ensure',
        {
          name: `${PROJECT}/zones/us-west2-a/instances/${name}`,
          machineType: 'zones/us-west2-a/machineTypes/e2-small',
          disks: [{ boot: true, autoDelete: true, initializeParams: { diskSizeGb: 10 } }],
          networkInterfaces: [{ subnetwork: '{{ steps.subnet.resource.selfLink }}' }],
        },
        { protect: false },
      ),
    ];
    const cloud = await edited(steps('old'), steps('new'));
    const [warning] = found((await cloud.plan('--prune')).plan, 'CONFLICT');
    expect(warning?.detail).toContain('instances/old holds data');
    await cloud.converge('--prune');
    expect(methodsOf(cloud)).toEqual(['POST']);
    const alone = await cloud.run((/infra (plan .*)/.exec(warning?.hint ?? '')?.[1] ?? '').split(' '));
    expectExit(await cloud.run((/infra (apply .*)/.exec(alone.stdout)?.[1] ?? '').split(' ')), 0);
    await cloud.applied('--prune');
  });
});
