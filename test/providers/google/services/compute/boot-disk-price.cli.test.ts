import { expect, it } from 'vitest';
import { stepAt } from '../../../../support/cloud/google.ts';
import { openProjectWith } from '../../../../support/cloud/resources.ts';
import { BOOT, machine } from '../../../../support/scenes/prices.ts';

it('prices the growth of a boot disk', async () => {
  const cloud = await openProjectWith([machine()]);
  cloud.declare([machine({ disks: [{ ...BOOT, initializeParams: { ...BOOT.initializeParams, diskSizeGb: 110 } }] })]);
  expect(stepAt((await cloud.plan()).plan, 'vm')).toMatchObject({ price: { monthly_before: 50.62, monthly: 67.62 } });
});
