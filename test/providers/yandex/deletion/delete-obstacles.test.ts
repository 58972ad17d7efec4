import { describe, expect, it } from 'vitest';
import { changes, cloudOf, idOf, run, whyOf } from '../support/cloud.ts';
import { address, gateway, network, stepOf } from '../support/steps.ts';

describe('a deletion', () => {
  it('of an address is blocked while a machine uses it, and names the machine', async () => {
    const cloud = await cloudOf();
    await run(cloud, gateway());
    const drop = stepOf('drop', 'vpc.address.delete', {}, { logicalId: 'address' });
    const [turn] = await run(cloud, [drop]);
    expect(turn?.change).toBe('blocked');
    expect(turn?.assessment).toMatchObject({
      obstacles: [{ code: 'CONFLICT', urn: 'yandex:compute:instance:b1gexamplefolder0001/acme/gateway/instance' }],
    });
  });

  it('of a protected address is refused before anything is sent', async () => {
    const cloud = await cloudOf();
    await run(cloud, [address({ deletion_protection: true })]);
    const turns = await run(cloud, [stepOf('drop', 'vpc.address.delete', {}, { logicalId: 'address' })]);
    expect(whyOf(turns, 'drop')).toContain('deletion protection is on');
  });

  it('of a resource that lost its labels is refused', async () => {
    const cloud = await cloudOf();
    const made = await run(cloud, [network()]);
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.network)) item.labels = {};
    });
    const drop = stepOf('drop', 'vpc.network.delete', {}, { logicalId: 'network' });
    expect(changes(await run(cloud, [drop]))).toEqual({ drop: 'none' });
    const recorded = { drop: idOf(made, 'network') };
    expect(await run(cloud, [drop], { recorded })).toMatchObject([
      { assessment: { obstacles: [{ code: 'NOT_OURS', hint: expect.stringContaining('put it back for one apply') }] } },
    ]);
  });
});
