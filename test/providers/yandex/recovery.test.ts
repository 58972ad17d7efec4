import { describe, expect, it } from 'vitest';
import { cloudOf, NONCE, run } from './support/cloud.ts';
import { NETWORK, recoveryOf } from './support/recovery.ts';
import { network } from './support/steps.ts';

describe('a lost create', () => {
  it('is found by its nonce', async () => {
    const cloud = await cloudOf();
    cloud.fake.addFaults({ argv: ' create ', action: { kind: 'exit', when: 'after' } });
    await run(cloud, [network()]);
    cloud.fake.clearFaults();
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toMatchObject({
      kind: 'found',
      resource: { name: 'gateway-network', kind: 'network' },
    });
    expect(await recoveryOf(cloud).findOperation(NETWORK(), 'b'.repeat(32))).toEqual({ kind: 'not_found' });
  });

  it('that was never made is not found, which proves nothing', async () => {
    const cloud = await cloudOf();
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toEqual({ kind: 'not_found' });
  });

  it('whose lookup fails is unreadable', async () => {
    const cloud = await cloudOf();
    cloud.fake.addFaults({ argv: ' list ', action: { kind: 'fail', failure: 'unavailable' } });
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toMatchObject({ kind: 'unreadable' });
  });

  it("whose nonce is on someone else's resource, or on two, is a conflict", async () => {
    const cloud = await cloudOf();
    await run(cloud, [network({}, { stack: 'theirs' })]);
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toMatchObject({ kind: 'conflict' });
    await run(cloud, [network({ name: 'second' })]);
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toMatchObject({ kind: 'found' });
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.network))
        item.labels = { ...item.labels, 'infra-stack': 'gateway' };
    });
    expect(await recoveryOf(cloud).findOperation(NETWORK(), NONCE)).toMatchObject({ kind: 'conflict' });
  });
});
