import { expect, it } from 'vitest';
import { stepAt } from '../../support/cloud/google.ts';
import { applySteps, openProjectWith } from '../../support/cloud/resources.ts';
import { ageFacts, database, FREE, instance } from '../../support/scenes/locked-database.ts';
import { remove } from '../../support/scenes/removing.ts';

it.each([
  ['outlasts the removal of the line', {}, ['orders']],
  ['ends when the line moves to defaults', FREE, []],
])('a release %s', async (_, defaults, sent) => {
  const cloud = await openProjectWith([instance(), database(FREE)]);
  await applySteps(cloud, [instance(), database()], defaults);
  expect((await remove(cloud, 'prune')).sent).toEqual(sent);
});

it('keeps a database by an older fact, until an apply with an unchanged digest records the release', async () => {
  const steps = [instance(), database(FREE)];
  const cloud = await openProjectWith(steps);
  const { digest } = (await cloud.plan()).plan;
  ageFacts(cloud);
  expect((await remove(cloud, 'prune')).sent).toEqual([]);
  const { plan } = await applySteps(cloud, steps);
  expect([plan.digest, stepAt(plan, 'orders').record]).toEqual([digest, 'protect']);
  expect(stepAt((await cloud.plan()).plan, 'orders').record).toBeNull();
  expect((await remove(cloud, 'prune')).sent).toEqual(['orders']);
});
