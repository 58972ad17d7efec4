import { expect, test } from 'vitest';
import { PROVIDER } from '../../support/in-memory/actions.ts';
import { memoryCatalogue } from '../../support/in-memory/catalogue.ts';
import { at, boxFact, codesOf, House } from '../../support/in-memory/house.ts';
import { box, boxUrn, dropBox, playbookOf, type StepMaker } from '../../support/in-memory/playbooks.ts';
import { MemoryPool } from '../../support/in-memory/provider.ts';
import { withTexts } from '../../support/with-texts.ts';

/** The plan for a provider that says a cluster manages each resource. The stack owns the box `disk`. */
async function planOf(step: StepMaker, origin: 'found' | 'created' = 'found') {
  const originsAmong = async () => ({ managerOf: async () => 'a cluster', unwatchedBeside: () => null });
  const { cloud } = new House();
  const catalogues = new Map([
    [PROVIDER, { ...memoryCatalogue, deletion: { ...memoryCatalogue.deletion, originsAmong } }],
  ]);
  const house = new House({ catalogues, pool: new MemoryPool(cloud) });
  cloud.addBox('disk');
  house.log.remember(boxFact('disk', { origin, playbook: 'org', playbook_stack: '<unscoped>' }));
  return (await house.plan(playbookOf([step]))).plan;
}

const ADVICE = { code: 'MANAGED_ELSEWHERE', hint: expect.stringContaining(`forget ${boxUrn('disk')}`) };

test('the delete of a found resource names its manager, and the plan advises to forget it', async () => {
  const plan = await planOf(dropBox('disk'));
  expect(at(plan, 'drop_disk').diagnostics).toMatchObject([{ detail: expect.stringContaining('by a cluster') }]);
  expect(withTexts(plan.diagnostics)).toMatchObject([ADVICE]);
});

test('a found resource that has lost its step gets the same advice', async () => {
  expect(withTexts((await planOf(box('other'))).diagnostics)).toMatchObject([ADVICE]);
});

test('an unchanged step, and the delete of a resource that the stack made, get none', async () => {
  expect(codesOf((await planOf(box('disk'))).diagnostics)).toEqual([]);
  expect(codesOf((await planOf(dropBox('disk'), 'created')).diagnostics)).toEqual([]);
});
