import { expect, test } from 'vitest';
import { at, boxFact, House } from '../../support/in-memory/house.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

test('a stack comes from the step, else from the flag, and reads have none', async () => {
  const house = new House();
  const { plan } = await house.plan(playbookOf([box('a', {}, { stack: 'own' }), box('b')]), {
    options: { stack: 'flag' },
  });
  expect(plan).toMatchObject({ stacks: ['flag', 'own'], stack: null });
  expect(plan.steps.map((step) => step.stack)).toEqual(['own', 'flag']);
});

test("another target's facts are ignored", async () => {
  const house = new House();
  house.cloud.addBox('alpha');
  house.log.remember(boxFact('alpha', { desired: { name: 'alpha', parent: 'organizations/1' } }));
  const { plan } = await house.plan(playbookOf([box('alpha')]), { options: { emulator: true } });
  expect(plan.target).toBe('emulator');
  expect(at(plan, 'alpha')).toMatchObject({ record: 'own', recorded: null });
});
