import { expect, test } from 'vitest';
import { at, boxFact, House } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf } from '../../support/in-memory/playbooks.ts';

async function pruneOf(fact: Parameters<typeof boxFact>[1]) {
  const house = new House();
  house.cloud.addBox('old');
  house.log.remember(boxFact('old', { playbook: 'org', playbook_stack: '<unscoped>', ...fact }));
  return (await house.plan(playbookOf([box('stays')]), { options: { prune: true } })).plan;
}

test("the delete step of a fact has the provider's action and input, and the name of its former step", async () => {
  expect(at(await pruneOf({ step: 'former' }), boxUrn('old'))).toMatchObject({
    step: 'former',
    action: 'mem.store.boxes.delete',
    input: { name: 'old' },
    change: 'delete',
  });
});

test('a resource of a type without a delete action gets no step, and the plan says so', async () => {
  const plan = await pruneOf({ resource_type: 'crate' });
  expect(plan.steps.map(({ address }) => address)).toEqual(['stays']);
  expect(plan.diagnostics).toMatchObject([{ code: 'NOT_PRUNED' }]);
});
