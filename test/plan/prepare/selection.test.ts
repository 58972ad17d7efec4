import { expect, test } from 'vitest';
import { unknownTargets } from '../../../src/plan/prepare/selection.ts';
import { at, changesOf, House, thrownBy } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf, ref } from '../../support/in-memory/playbooks.ts';

const STEPS = [
  box('top'),
  box('mid', { parent: ref('top', 'resource.id') }),
  box('leaf', { parent: ref('mid', 'resource.id') }),
  box('list[a]', { name: 'la' }),
  box('list[b]', { name: 'lb' }),
  box('list_of_others', { name: 'other' }),
];

async function selected(house: House, targets: readonly string[], excludes: readonly string[] = []) {
  const result = await house.plan(playbookOf(STEPS), { options: { targets, excludes } });
  return Object.entries(changesOf(result)).flatMap(([address, change]) => (change === 'skipped' ? [] : [address]));
}

test('a target includes its dependencies', async () => {
  expect(await selected(new House(), ['mid'])).toEqual(['top', 'mid']);
});

test('a step name means all its instances and no other step', async () => {
  expect(await selected(new House(), ['list'])).toEqual(['list[a]', 'list[b]']);
});

test('an address means one instance, a URN the step that manages it', async () => {
  expect(await selected(new House(), ['list[b]'])).toEqual(['list[b]']);
  expect(await selected(new House(), [boxUrn('other')])).toEqual(['list_of_others']);
});

test('an exclusion also excludes its dependants', async () => {
  expect(await selected(new House(), [], ['mid'])).toEqual(['list[a]', 'list[b]', 'list_of_others', 'top']);
});

test('target and exclusion together', async () => {
  expect(await selected(new House(), ['leaf', 'list'], ['mid', 'list[a]'])).toEqual(['list[b]', 'top']);
});

test('unselected steps are shown as skipped and never read', async () => {
  const house = new House();
  const { plan } = await house.plan(playbookOf(STEPS), { options: { targets: ['top'] } });
  expect(at(plan, 'leaf')).toMatchObject({ change: 'skipped', diagnostics: [{ code: 'STEP_SKIPPED' }] });
  expect(house.cloud.calls).toMatchObject([{ what: [boxUrn('top')] }]);
});

test('an unknown name is an error that lists the steps', async () => {
  const found = await thrownBy(selected(new House(), ['nothing', 'none']), 'UNKNOWN_STEP');
  expect(found).toHaveLength(2);
  expect(found[0]?.hint).toContain('top, mid, leaf');
});

test('an unknown name says so if there are no steps to list', () => {
  expect(unknownTargets([], ['top'])).toMatchObject([{ hint: 'There are no steps. Leave out "top".' }]);
});

test('two targets make another digest than one', async () => {
  const house = new House();
  const all = await house.plan(playbookOf(STEPS));
  const some = await house.plan(playbookOf(STEPS), { options: { targets: ['top'] } });
  expect(some.plan.digest).not.toBe(all.plan.digest);
});
