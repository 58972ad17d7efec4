import { expect, test } from 'vitest';
import { House } from '../../support/in-memory/house.ts';
import { box, boxUrn, playbookOf, ref } from '../../support/in-memory/playbooks.ts';

async function writesOfPrune(before: Parameters<typeof playbookOf>[0], after: typeof before) {
  const house = new House();
  await house.applied(playbookOf(before));
  house.cloud.forgetCalls();
  await house.applied(playbookOf(after), { options: { prune: true } });
  return house.cloud.written;
}

test("a prune comes after the playbook's own writes, whatever their addresses", async () => {
  expect(await writesOfPrune([box('a')], [box('z')])).toEqual([boxUrn('z'), boxUrn('a')]);
});

test('a resource is deleted after its pruned user', async () => {
  const before = [box('a'), box('z', { parent: ref('a', 'resource.id') }), box('stays')];
  expect(await writesOfPrune(before, [box('stays')])).toEqual([boxUrn('z'), boxUrn('a')]);
});

test('the writes of an environment wait for those of the environment before it', async () => {
  const house = new House();
  const playbook = playbookOf([box('a', {}, { stack: 'prod' }), box('z', {}, { stack: 'dev' })]);
  const ports = house.ports({ earlierStacks: (stack) => (stack === 'prod' ? ['dev'] : []) });
  await house.apply(playbook, {}, ports);
  expect(house.cloud.written).toEqual([boxUrn('z'), boxUrn('a')]);
});
