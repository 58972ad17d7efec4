import { expect, test } from 'vitest';
import { House, thrownBy } from '../support/in-memory/house.ts';
import { box, ORG_GUARD, playbookOf, readBox, shelf } from '../support/in-memory/playbooks.ts';

test('the guard is checked live in the plan, over every parent that the plan touches', async () => {
  const house = new House();
  const top = house.cloud.addBox('top', { parent: 'organizations/2' });
  const guard = {
    requireOrg: '1',
    requireOrgDisplayName: 'acme.example',
    requireBillingAccount: null,
    requireCloudId: null,
    requireFolder: null,
  };
  await expect(
    house.plan(playbookOf([box('child', { parent: top.id }, { guard }), box('free')])),
  ).rejects.toMatchObject({
    diagnostics: [{ code: 'GUARD', address: 'child', source: { file: expect.any(String) } }],
  });
  expect(house.cloud.writes).toEqual([]);
  expect(house.cloud.calls.flatMap((call) => (call.kind === 'guard' ? call.what : []))).toEqual([top.id]);
});

test('the guard also checks the source of a move', async () => {
  const house = new House();
  const foreign = house.cloud.addBox('foreign', { parent: 'organizations/2' });
  house.cloud.addBox('child', { parent: foreign.id });
  const guard = {
    requireOrg: '1',
    requireOrgDisplayName: null,
    requireBillingAccount: null,
    requireCloudId: null,
    requireFolder: null,
  };
  await thrownBy(house.plan(playbookOf([box('child', {}, { guard })])), 'GUARD');
  expect(house.cloud.writes).toEqual([]);
});

test('the guard refuses another organisation before anything is read', async () => {
  const house = new House();
  const found = await thrownBy(
    house.plan(playbookOf([box('a', { parent: 'organizations/2' }, { guard: ORG_GUARD }), readBox('look', 'a')])),
    'GUARD',
  );
  expect(found).toMatchObject([{ address: 'a', source: { file: 'org.yaml', line: 10 } }]);
  expect(house.cloud.calls).toEqual([]);
  expect(house.pool.opened).toEqual([]);
});

test('the guard looks at held steps and dry ones as well', async () => {
  const house = new House();
  await thrownBy(
    house.plan(playbookOf([box('a', { parent: 'organizations/2' }, { guard: ORG_GUARD, dryRun: true })])),
    'GUARD',
  );
});

test('a parent that only the cloud can resolve is checked once it is known', async () => {
  const house = new House();
  house.cloud.boxes.set('odd', { ...house.cloud.addBox('odd'), id: 'organizations/2' });
  const { plan } = await house.plan(playbookOf([shelf('s', { parent: 'by-name/odd' }, { guard: ORG_GUARD })]));
  expect(plan.steps[0]).toMatchObject({ change: 'blocked', diagnostics: [{ code: 'GUARD', address: 's' }] });
});
