import { expect, test } from 'vitest';
import { diagnostic } from '../../src/core/diagnostics.ts';
import { hasChanges } from '../../src/core/documents/plan.ts';
import { at, boxFact, House, outcomesOf } from '../support/in-memory/house.ts';
import { box, boxUrn, dropBox, playbookOf } from '../support/in-memory/playbooks.ts';

test('an explicit delete needs no ownership', async () => {
  const house = new House();
  house.cloud.addBox('a');
  expect(outcomesOf(await house.applied(playbookOf([dropBox('a')])))).toEqual({ drop_a: 'deleted' });
});

test('an obstacle blocks the delete and is named', async () => {
  const house = new House();
  house.cloud.addBox('a');
  house.cloud.blockers.set('a', diagnostic('LIEN', 'a lien of the network team.'));
  const report = await house.applied(playbookOf([dropBox('a')]));
  expect(at(report, 'drop_a')).toMatchObject({
    outcome: 'blocked',
    diagnostics: [{ code: 'LIEN', address: 'drop_a' }],
  });
  expect(house.cloud.writes).toEqual([]);
});

test('a resource pending deletion counts as absent', async () => {
  const house = new House();
  house.cloud.addBox('a', { state: 'DELETE_REQUESTED' });
  house.log.remember(boxFact('a'));
  const playbook = playbookOf([dropBox('a')]);
  expect(outcomesOf(await house.applied(playbook))).toEqual({ drop_a: 'absent' });
  expect(house.cloud.writes).toEqual([]);
  expect(hasChanges((await house.plan(playbook)).plan)).toBe(false);
});

test('deleting and recreating a resource takes two confirmed plans', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a')]));
  await house.applied(playbookOf([dropBox('a')]));
  await house.applied(playbookOf([box('a')]));
  expect(house.cloud.written).toEqual([boxUrn('a'), boxUrn('a'), boxUrn('a')]);
  expect((await house.log.read('cloud')).model.owned.has(boxUrn('a'))).toBe(true);
});

test('a resource already gone when the delete arrives is absent, not deleted', async () => {
  const house = new House();
  house.cloud.addBox('a');
  const gate = house.cloud.hold(boxUrn('a'));
  const running = house.applied(playbookOf([dropBox('a')]));
  await gate.reached;
  house.cloud.boxes.delete('a');
  gate.open();
  expect(outcomesOf(await running)).toEqual({ drop_a: 'absent' });
  expect(house.log.facts).toMatchObject([{ verb: 'delete', outcome: 'absent' }]);
});
