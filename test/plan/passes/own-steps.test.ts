import { expect, test } from 'vitest';
import { House, thrownBy } from '../../support/in-memory/house.ts';
import { playbookOf, shelf } from '../../support/in-memory/playbooks.ts';

test('two spellings that turn out to be one resource are found once they are resolved', async () => {
  const house = new House();
  const top = house.cloud.addBox('top');
  const found = await thrownBy(
    house.plan(
      playbookOf([shelf('one', { parent: top.id, title: 's' }), shelf('two', { parent: 'by-name/top', title: 's' })]),
    ),
    'DUPLICATE_URN',
  );
  expect(found[0]?.detail).toContain('org.yaml:10:5');
  expect(found[0]?.detail).toContain('org.yaml:11:5');
});
