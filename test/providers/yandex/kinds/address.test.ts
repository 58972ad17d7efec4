import { describe, expect, it } from 'vitest';
import { cloudOf, mutations, run } from '../support/cloud.ts';
import { address } from '../support/steps.ts';

describe('an update', () => {
  it('of an address sends the whole map of labels back', async () => {
    const cloud = await cloudOf();
    await run(cloud, [address()]);
    cloud.fake.change((state) => {
      for (const item of Object.values(state.resources.address)) item.labels = { ...item.labels, theirs: 'kept' };
    });
    const changed = await run(cloud, [address({ deletion_protection: true })]);
    expect(changed[0]?.result).toMatchObject({ kind: 'done', resource: { labels: { theirs: 'kept' } } });
    expect(mutations(cloud)).not.toContain('vpc address add-labels');
  });
});
