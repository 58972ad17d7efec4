import { describe, expect, it } from 'vitest';
import { codesOf, expectExit, stepAt } from '../../../../support/cloud/google.ts';
import type { RealisticCloud } from '../../../../support/cloud/realistic.ts';
import { AT, applyAsText, flat, open, web } from '../../../../support/scenes/readiness.ts';
import { MINUTE, writeShop } from '../../../../support/scenes/realistic-shop.ts';

describe('pinned traffic', () => {
  const traffic = [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'web-00001-emu', percent: 100 }];
  const codes = async (cloud: RealisticCloud) => codesOf(stepAt((await cloud.plan()).plan, 'web').diagnostics);

  it('is named as soon as a newer revision is planned, unless the step declares it', async () => {
    const cloud = await open();
    writeShop(cloud, web('1'));
    await cloud.applied();
    await cloud.outOfBand('PATCH', `/v2/${AT}/services/web?updateMask=traffic`, { traffic }, 'run');
    cloud.clock.advance(MINUTE);
    expect(await codes(cloud)).toEqual([]);
    writeShop(cloud, web('2'));
    expect(await codes(cloud)).toEqual(['ACTION_NEEDED']);
    const applied = await applyAsText(cloud);
    expectExit(applied, 0);
    expect(flat(applied)).toContain('gets no traffic, because somebody has pinned web-00001-emu');
    expect(flat(applied)).toContain('Still open: web (waiting for somebody)');
    expect(flat(await cloud.drift('--stack', 'shop'))).toContain('gets no traffic');
    writeShop(cloud, web('2', { traffic }));
    expect(await codes(cloud)).toEqual([]);
  });
});
