import { expect, test } from 'vitest';
import { at, boxFact, codesOf, House, outcomesOf } from '../../support/in-memory/house.ts';
import { dropBox, playbookOf } from '../../support/in-memory/playbooks.ts';

test('a delete is held when a fact or the step protects the resource', async () => {
  const house = new House();
  house.cloud.addBox('alpha');
  house.cloud.addBox('beta');
  house.cloud.addBox('gamma');
  house.log.remember(boxFact('alpha', { protect: true }), boxFact('gamma', { protect: false }));
  const { plan } = await house.plan(
    playbookOf([dropBox('alpha'), dropBox('beta', { protect: true }), dropBox('gamma')]),
  );
  expect(plan.steps.map((step) => step.held)).toEqual(['protected', 'protected', null]);
  expect(plan.summary).toMatchObject({ held: 2, delete: 1, blocked: 0 });
  expect(codesOf(at(plan, 'drop_alpha').diagnostics)).toEqual(['PROTECTED']);
});

test('protection outlives ownership', async () => {
  const house = new House();
  house.cloud.addBox('alpha');
  house.log.remember(
    boxFact('alpha', { protect: true }),
    boxFact('alpha', { verb: 'delete', outcome: 'absent', forgotten: true }),
  );
  expect(at((await house.plan(playbookOf([dropBox('alpha')]))).plan, 'drop_alpha').held).toBe('protected');
});

test('a protected resource is kept while others are deleted', async () => {
  const house = new House();
  house.cloud.addBox('kept');
  house.cloud.addBox('gone');
  house.log.remember(boxFact('kept', { protect: true }));
  const report = await house.applied(playbookOf([dropBox('kept'), dropBox('gone')]));
  expect(outcomesOf(report)).toEqual({ drop_gone: 'deleted', drop_kept: 'held' });
  expect(codesOf(at(report, 'drop_kept').diagnostics)).toEqual(['PROTECTED']);
});
