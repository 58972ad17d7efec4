import { expect, test } from 'vitest';
import { at, House, thrownBy } from '../../support/in-memory/house.ts';
import { box, playbookOf, shelf } from '../../support/in-memory/playbooks.ts';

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

const DESTROY = { verb: 'destroy' } as const;

test('destroy cannot plan without auth', async () => {
  const house = new House();
  await house.applied(playbookOf([box('a')]));
  await thrownBy(house.plan(playbookOf([box('a', {}, { auth: null })]), DESTROY), 'AUTH_REQUIRED');
});

const ADOPT = { verb: 'adopt' } as const;

test('adopt cannot read without auth', async () => {
  await thrownBy(new House().plan(playbookOf([box('a', {}, { auth: null })]), ADOPT), 'AUTH_REQUIRED');
});

const NONE = { auth: null };

test('destroy reports missing auth even if every resource would be kept', async () => {
  const house = new House();
  await house.applied(playbookOf([box('alpha', {}, { protect: true })]));
  const destroyed = (auth: object) =>
    house.plan(playbookOf([box('alpha', {}, { protect: true, ...auth })]), { verb: 'destroy' });
  expect(at((await destroyed(NONE)).plan, 'alpha')).toMatchObject({
    held: 'protected',
    diagnostics: [{ code: 'AUTH_REQUIRED', severity: 'error' }],
  });
  expect(at((await destroyed({})).plan, 'alpha').diagnostics).toEqual([]);
});

test('a --replace that names a step which adopts is refused before any read', async () => {
  const house = new House();
  const playbook = playbookOf([box('a', {}, { reconcile: 'adopt' })]);
  const [found] = await thrownBy(house.plan(playbook, { options: { replaces: ['a'] } }), 'USAGE');
  expect(found?.detail).toBe('--replace a has nothing to replace.');
  expect(house.cloud.calls).toEqual([]);
});
