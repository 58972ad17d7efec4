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
    expect(flat(applied)).toContain('Needs attention: web (waiting for somebody)');
    expect(flat(await cloud.drift('--stack', 'shop'))).toContain('gets no traffic');
    writeShop(cloud, web('2', { traffic }));
    expect(await codes(cloud)).toEqual([]);
  });

  it('is named by drift if the step wants the latest revision, and an apply undoes it', async () => {
    const cloud = await open();
    writeShop(cloud, web('1', { traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }] }));
    await cloud.applied();
    await cloud.outOfBand('PATCH', `/v2/${AT}/services/web?updateMask=traffic`, { traffic }, 'run');
    cloud.clock.advance(MINUTE);
    expect(flat(await cloud.drift('--stack', 'shop'))).toMatch(/traffic\[0\]\.revision: .*web-00001-emu/);
    await cloud.applied();
    expectExit(await cloud.drift('--stack', 'shop', '--strict'), 0);
    const live = await cloud.outOfBand('GET', `/v2/${AT}/services/web`, undefined, 'run');
    expect(Object(live).traffic).toEqual([{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 }]);
  });
});
