import { describe, expect, it } from 'vitest';
import { changes, cloudOf, idOf, mutations, results, run } from '../support/cloud.ts';
import { network } from '../support/steps.ts';

describe('an update', () => {
  it('changes the name and description of a recorded resource, and writes the digest last', async () => {
    const cloud = await cloudOf();
    const made = await run(cloud, [network()]);
    const recorded = { network: idOf(made, 'network') };
    const changed = await run(cloud, [network({ name: 'renamed', description: 'ours' })], { recorded });
    expect(results(changed)).toEqual({ network: 'done' });
    expect(mutations(cloud).slice(1)).toEqual(['vpc network update', 'vpc network add-labels']);
    expect(changed[0]?.result).toMatchObject({
      resource: { name: 'renamed', labels: { 'infra-operation': 'a'.repeat(32) } },
    });
    expect(changes(await run(cloud, [network({ name: 'renamed', description: 'ours' })]))).toEqual({ network: 'none' });
  });
});
