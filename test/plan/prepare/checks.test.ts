import { expect, test } from 'vitest';
import { detailText } from '../../../src/core/diagnostics.ts';
import { codesOf, House, thrownBy } from '../../support/in-memory/house.ts';
import { box, dropBox, playbookOf, stepOf } from '../../support/in-memory/playbooks.ts';

test('two unheld steps on one resource are an error that names both places', async () => {
  const house = new House();
  const found = await thrownBy(
    house.plan(playbookOf([box('one', { name: 'same' }), box('two', { name: 'same' })])),
    'DUPLICATE_URN',
  );
  expect(found).toMatchObject([{ address: 'two', urn: 'mem:store:box:same', source: { line: 11 } }]);
  expect(found[0]?.detail).toContain('one at org.yaml:10:5 and two at org.yaml:11:5');
  expect(house.cloud.calls).toEqual([]);
});

test('an ensure and a delete of one resource are two unheld steps as well', async () => {
  const house = new House();
  await thrownBy(house.plan(playbookOf([box('same'), dropBox('same')])), 'DUPLICATE_URN');
});

test('a held second step on the same resource is no error', async () => {
  const house = new House();
  const { plan } = await house.plan(
    playbookOf([box('one', { name: 'same' }), box('two', { name: 'same' }, { dryRun: true })]),
  );
  expect(plan.digest).not.toBeNull();
});

test("a cycle is printed with each step's position", async () => {
  const house = new House();
  const found = await thrownBy(
    house.plan(
      playbookOf([
        box('a', {}, { dependsOn: ['c'] }),
        box('b', {}, { dependsOn: ['a'] }),
        box('c', {}, { dependsOn: ['b'] }),
        box('free'),
      ]),
    ),
    'CYCLE',
  );
  expect(found[0]?.detail).toContain(
    'a (org.yaml:10:5) -> c (org.yaml:12:5) -> b (org.yaml:11:5) -> a (org.yaml:10:5)',
  );
  expect(found.map(detailText)[0]).not.toContain('free');
});

test('a step that depends on itself is a cycle', async () => {
  const house = new House();
  const found = await thrownBy(house.plan(playbookOf([box('a', {}, { dependsOn: ['a'] })])), 'CYCLE');
  expect(found[0]?.detail).toContain('a (org.yaml:10:5) -> a (org.yaml:10:5)');
});

test('every wrong input is reported, not only the first', async () => {
  const house = new House();
  const found = await thrownBy(
    house.plan(
      playbookOf([
        stepOf('one', 'mem.store.boxes.ensure', { name: 'x', nonsense: 1 }),
        stepOf('two', 'mem.store.boxes.ensure', { parent: 'organizations/1' }),
      ]),
    ),
    'UNKNOWN_KEY',
  );
  expect(codesOf(found)).toEqual(['UNKNOWN_KEY', 'MISSING_KEY', 'MISSING_KEY']);
});
