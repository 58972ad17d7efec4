import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { openProjectWith } from '../../support/cloud/resources.ts';
import { topic } from '../../support/scenes/data-stores.ts';

it('records nothing for a new dependency alone', async () => {
  const cloud = await openProjectWith([topic('aaa'), topic('bbb')]);
  cloud.declare([topic('aaa'), topic('bbb', 'aaa')]);
  expect(stepAt((await cloud.plan()).plan, 'bbb').record).toBeNull();
});
