import { describe, expect, it } from 'vitest';
import { withTexts } from '../../../support/with-texts.ts';
import { cloudOf, idOf, mutations, NONCE, run, targetOf } from '../support/cloud.ts';
import { NETWORK, recoveryOf } from '../support/recovery.ts';
import { declared, firewall, network, subnet } from '../support/steps.ts';

describe('a rollback', () => {
  it("deletes only the resource with this run's nonce", async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    const other = await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: 'b'.repeat(32) }, null);
    expect(other).toMatchObject({ kind: 'failed', why: { code: 'NOT_OURS' } });
    expect(mutations(cloud)).toHaveLength(1);
    expect(await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: NONCE }, null)).toMatchObject({ kind: 'done' });
    expect(Object.keys(cloud.fake.state().resources.network)).toEqual([]);
    expect(await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: NONCE }, null)).toMatchObject({ kind: 'noop', id });
  });

  it.each(['infra-operation', 'infra-stack', 'infra-resource'])(
    'leaves a resource alone if its %s label has changed',
    async (label) => {
      const cloud = await cloudOf();
      const id = idOf(await run(cloud, [network()]), 'network');
      cloud.fake.change((state) => {
        for (const item of Object.values(state.resources.network)) item.labels = { ...item.labels, [label]: 'other' };
      });
      const result = await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: NONCE }, null);
      expect(result).toMatchObject({ kind: 'failed', why: { code: 'NOT_OURS', detail: expect.stringContaining(id) } });
      expect(mutations(cloud)).toHaveLength(1);
    },
  );

  it('reads by id instead of trusting an empty list', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    cloud.fake.addFaults({ match: 'vpc network list', action: { kind: 'exit', code: 0, stdout: '[]' } });
    expect(await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: NONCE }, null)).toMatchObject({ kind: 'done' });
    expect(Object.keys(cloud.fake.state().resources.network)).toEqual([]);
  });

  it('keeps a resource that now has a dependant', async () => {
    const cloud = await cloudOf();
    const turns = await run(cloud, [network(), subnet()], { nonces: { subnet: 'c'.repeat(32) } });
    const made = { id: idOf(turns, 'network'), nonce: NONCE };
    const result = await recoveryOf(cloud).rollBack(NETWORK(), made, null);
    expect(result).toMatchObject({
      kind: 'failed',
      why: { code: 'CONFLICT', detail: expect.stringContaining('resources that this run did not create: subnet') },
    });
    expect(mutations(cloud)).not.toContain('vpc network delete');
  });

  it('says when the remaining dependants belong to the same run', async () => {
    const cloud = await cloudOf();
    const turns = await run(cloud, [network(), subnet()]);
    const made = { id: idOf(turns, 'network'), nonce: NONCE };
    expect(await recoveryOf(cloud).rollBack(NETWORK(), made, null)).toMatchObject({
      kind: 'failed',
      why: {
        code: 'CONFLICT',
        detail: expect.stringMatching(/is used by resources of this run that still exist: subnet [a-z0-9]{20}\.$/),
      },
    });
  });

  it("deletes a run's resources newest first", async () => {
    const cloud = await cloudOf();
    const nonces = { network: '1'.repeat(32), subnet: '2'.repeat(32), firewall: '3'.repeat(32) };
    const turns = await run(cloud, [network(), subnet(), firewall()], { nonces });
    const recovery = recoveryOf(cloud);
    for (const step of [firewall(), subnet(), network()]) {
      const target = targetOf(declared(step, step.address === 'network' ? [] : [network()]));
      const nonce = nonces[step.address as keyof typeof nonces];
      const made = { id: idOf(turns, step.address), nonce };
      expect(await recovery.rollBack(target, made, null)).toMatchObject({ kind: 'done' });
    }
    expect(mutations(cloud).slice(3)).toEqual(['vpc security-group delete', 'vpc subnet delete', 'vpc network delete']);
  });

  it('never takes an update for a create', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    await run(cloud, [network({ description: 'x' })], { nonces: { network: 'd'.repeat(32) } });
    const made = { id, nonce: 'd'.repeat(32) };
    expect(await recoveryOf(cloud).rollBack(NETWORK(), made, null)).toMatchObject({ kind: 'failed' });
  });

  it('whose outcome cannot be read is uncertain', async () => {
    const cloud = await cloudOf();
    const id = idOf(await run(cloud, [network()]), 'network');
    cloud.fake.addFaults({ argv: ' delete ', action: { kind: 'exit', when: 'after' } });
    const result = await recoveryOf(cloud).rollBack(NETWORK(), { id, nonce: NONCE }, null);
    expect(withTexts(result)).toMatchObject({ kind: 'uncertain', why: { hint: expect.stringContaining(id) } });
  });
});
