import { expect, test } from 'vitest';
import { House } from '../../support/in-memory/house.ts';
import { box, playbookOf } from '../../support/in-memory/playbooks.ts';

test("an adoption's fact keeps the playbook's value of a field that it accepts, also after a second adoption", async () => {
  const house = new House();
  const playbook = playbookOf([box('a', { title: 'declared' })]);
  await house.applied(playbook);
  for (const title of ['by hand', 'by another hand']) {
    house.cloud.changeBox('a', { title });
    await house.applied(playbook, { verb: 'adopt' });
    expect(house.log.facts.at(-1)).toMatchObject({
      desired: { title },
      memory: { before_adoption: { title: 'declared' } },
    });
  }
});

test('the adoption of a resource that matches its step keeps no such value', async () => {
  const house = new House();
  house.cloud.addBox('a', { title: 'declared' });
  await house.applied(playbookOf([box('a', { title: 'declared' })]), { verb: 'adopt' });
  expect(house.log.facts.map(({ memory }) => memory?.before_adoption)).toEqual([undefined]);
});
