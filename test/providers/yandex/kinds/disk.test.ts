import { describe, expect, it } from 'vitest';
import { changes, cloudOf, results, run } from '../support/cloud.ts';
import { disk } from '../support/steps.ts';

describe('an update', () => {
  it('grows a disk in place, and refuses to shrink it', async () => {
    const cloud = await cloudOf();
    await run(cloud, [disk()]);
    expect(results(await run(cloud, [disk({ size_gib: 30 })]))).toEqual({ boot_disk: 'done' });
    const shrunk = await run(cloud, [disk({ size_gib: 20 })]);
    expect(changes(shrunk)).toEqual({ boot_disk: 'blocked' });
    expect(shrunk[0]?.declaration.hindrances?.['size_gib']).toContain('grow in place, but not shrink');
  });
});
